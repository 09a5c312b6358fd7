import { readdirSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { kitRoot } from "../../base/kit-root";
import { filesIn, folderWith, put } from "../folder/files.fixture";
import { gradesFileIn, hasGrades } from "../folder/grades-file";
import { noListener } from "../listener";
import { adjustClass } from "./adjust-class";

const SAMPLES = join(kitRoot(), "tester/released/files");
const FOLDERS = readdirSync(SAMPLES)
  .flatMap((release) => [`${release}/graded`, `${release}/shard-1`])
  .filter((folder) => hasGrades(join(SAMPLES, folder)));

/** The copy has no class folder, roster or salt. */
const copyOf = (sample: string): string => folderWith(filesIn(join(SAMPLES, sample)));

/** Returns what the command says. */
function adjust(out: string, options: Partial<Parameters<typeof adjustClass>[0]> = {}): string {
  const hear = jest.fn();
  adjustClass({ out, env: {}, ...options }, { ...noListener, note: hear, result: hear });
  return hear.mock.calls.join("\n");
}

function pointsIn(out: string): string[] {
  const rows = parse<{ points: string }>(filesIn(out)["grades.csv"] ?? "", { bom: true, columns: true });
  return rows.map(({ points }) => points);
}

test.each(FOLDERS)("in %s, a row changes one grade, and removing it restores the published ones", (sample) => {
  const out = copyOf(sample);
  const stored = gradesFileIn(out);
  const published = pointsIn(out);
  const [{ submission }, ...others] = stored.grades;
  const table = filesIn(out)["adjustments.csv"] ?? "student,add,reason\n";
  put(out, { "adjustments.csv": `${table}${submission},1,Complaint\n` });
  expect(adjust(out).match(/\w+(?=: .* → )/g)).toEqual([submission]);
  expect(gradesFileIn(out).grades.slice(1)).toEqual(others);
  expect(filesIn(out)[`students/${submission}/index.html`]).toContain("Complaint");
  put(out, { "adjustments.csv": table });
  expect(adjust(out)).toContain("The adjustment was removed.");
  expect(gradesFileIn(out)).toEqual(stored);
  expect(pointsIn(out).slice(0, published.length)).toEqual(published);
});

test("a total settles an open submission until it is removed, and other pages and timelines stay", () => {
  const out = copyOf("0.7/graded");
  const sent = { "students/ada/index.html": "sent", "students/ada/timelines/2a-initial-election-1.html": "drawn" };
  put(out, { ...sent, "adjustments.csv": "student,total,reason\nCyd Orr,4,By hand" });
  expect(adjust(out)).toContain("cyd: no grade → 4");
  put(out, { "adjustments.csv": "" });
  expect(adjust(out)).toContain("cyd: 4 → no grade");
  expect(filesIn(out)).toMatchObject(sent);
});

test.each([
  ["0.5", "1.8"],
  ["0.7", "18"],
])("a gradebook is scaled as in release %s, whatever the course's defaults are now", (release, points) => {
  const out = copyOf(`${release}/graded`);
  const course = folderWith({ "book.csv": "Student,SIS Login ID,Raft (41)\nPoints Possible,,50\nAda Lee,ada,\n" });
  adjust(out, { gradebook: join(course, "book.csv") });
  expect(filesIn(out)["gradebook.csv"]).toContain(`ada,${points}\n`);
});

test("an option that would change other grades is refused, and so is a folder without grades", () => {
  expect(() => adjust(copyOf("0.7/graded"), { latePenalty: 0 })).toThrow("--late-penalty needs the folder");
  expect(() => adjust(folderWith())).toThrow("has no grades yet");
});

/** Uses a roster and a gradebook together. Either one may say which of two namesakes a submission belongs to. */
import { join } from "node:path";
import { UNCONFINED } from "../../run/sandbox/sandbox";
import { LocalExecutor } from "../execute/local";
import { ClassList } from "../students/adjustments/class-list";
import { filesIn, folderWith } from "../folder/files.fixture";
import { labWith, testWith } from "../grade.fixture";
import { noListener } from "../listener";
import { gradeClass } from "./grade-class";

const BOOK = 'Student,ID,SIS User ID,SIS Login ID,Raft (17)\n"Lee, Kim",53,203,kl1,\n"Lee, Kim",54,204,kl2,\n';
const FIRST = "Kim Lee,203,kl1,2026-12-09 10:00,\n";
const BOTH = `${FIRST}Kim Lee,204,kl2,,\n`;

jest.spyOn(LocalExecutor.prototype, "execute").mockImplementation(async (_, { tests: [{ name, points }] }) => ({
  result: labWith([testWith({ scenario: name, points, earned: points, seedsPlanned: 1, seedsRun: 1, seedsPassed: 1 })]),
  cost: { cpuMs: 0, wallMs: 0, attempts: 1 },
}));

/** Grades a submission that earns 3 points. Returns the cells of the two namesakes, and the command's messages. */
async function gradeIntoGradebook(name: string, rows: string, { match = "", latePenalty = 10 } = {}) {
  const root = folderWith({
    [/_\d+$/.test(name)
      ? `class/${rows === BOTH ? name.replace("_", "_LATE_") : name}_9001_raft.ts`
      : `class/${name}/raft.ts`]: "export class Raft {}",
    "roster.csv": `name,id,login,submitted,team\n${rows}`,
    "book.csv": BOOK,
  });
  const [out, roster, gradebook] = ["out", "roster.csv", "book.csv"].map((file) => join(root, file));
  const hear = jest.fn();
  await gradeClass(
    join(root, "class"),
    {
      out,
      roster,
      gradebook,
      match: match === "" ? [] : [`${name}=${match}`],
      due: "2026-12-07 23:59",
      latePenalty,
      labs: ["2a/lone-server"],
      seeds: 1,
      env: {},
      jobs: 1,
      timeoutMs: 600_000,
      confined: { confinement: UNCONFINED },
    },
    { ...noListener, note: hear, result: hear },
  );
  const lines = filesIn(out)["gradebook.csv"].split("\n");
  const cells = ["kl1,", "kl2,"].map((login) => lines.find((line) => line.includes(login))?.split(login)[1] ?? "");
  return { cells, said: hear.mock.calls.join("\n") };
}

test("a user number in the gradebook outranks a name on the roster", async () => {
  const { cells, said } = await gradeIntoGradebook("leekim_54", FIRST, { latePenalty: 0 });
  expect(cells).toEqual(["", ""]);
  expect(said).toContain("aren't on the roster: Lee, Kim (kl2).");
  expect(said).not.toContain("To confirm it");
});

test("a row of the gradebook links a submission to the roster's student and her late days", async () => {
  const { cells, said } = await gradeIntoGradebook("leekim_53", BOTH);
  expect(cells).toEqual(["2.4", ""]);
  expect(said).not.toContain("goes to");
});

test("no cell is filled if one student's id on the roster is another's user number", async () => {
  expect((await gradeIntoGradebook("leekim_54", "Kim Lee,54,kl1,,\n")).cells).toEqual(["", ""]);
});

test.each(["", "kl2"])("a student off the roster gets no cell without a time, with the match %j", async (match) => {
  expect(await gradeIntoGradebook("leekim_54", "Bo Ek,1,bo,,\n", { match })).toEqual({
    cells: ["", ""],
    said: expect.stringContaining("aren't on the roster: Lee, Kim (kl2)."),
  });
});

test.each([
  ["work", "kl1", BOTH, ["2.4", ""]],
  ["work", "kl1+kl2", BOTH, ["2.4", "2.4"]],
  ["kim", "kl1", "Kim Lee,999,kim,2026-12-09 10:00,\n", ["2.4", ""]],
  ["work", "kl1", BOTH.replace(/,$/gm, ",owls"), ["2.4", "2.4"]],
  ["work", "wizard+kl1", "Bo Ek,1,wizard,2026-12-09 10:00,\nKim Lee,203,kl1,,\n", ["2.4", ""]],
])("--match %s=%s charges the late days on the roster", async (name, match, rows, cells) => {
  expect((await gradeIntoGradebook(name, rows, { match })).cells).toEqual(cells);
});

test.each(["leekim_54", "kl2"])("a match that takes %s from its student lists her as missing", async (name) => {
  const { cells, said } = await gradeIntoGradebook(name, BOTH, { match: "kl1" });
  expect(cells).toEqual(["2.4", ""]);
  expect(said).toMatch(/Kim Lee \(kl2\) +none +no submission/);
});

test("a suggested student isn't said to have submitted nothing", async () => {
  const { said } = await gradeIntoGradebook("kim-work", FIRST);
  expect(said).toContain("add --match kim-work=kl1");
  expect(said).not.toContain("submitted nothing");
});

test("a word that is one student's login and another's name selects neither", () => {
  const lin = { name: "Lin Ing", id: "", login: "li" };
  const list = new ClassList([{ submission: "Li", students: [lin] }], [{ name: "Li", id: "", login: "l11" }]);
  expect(list.resolveName("Li")).toMatchObject({ objection: expect.stringContaining("matches 2 students") });
  expect(list.resolveName("Lin Ing")).toMatchObject({ entries: [{ submission: "Li" }] });
});

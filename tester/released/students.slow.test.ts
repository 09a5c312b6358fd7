/** A folder of version 0.8 has no table of students, but a record of the cells that it has written. */
import { join } from "node:path";
import { kitRoot } from "../base/kit-root";
import { adjustClass } from "../grade/commands/adjust-class";
import { gradeClass } from "../grade/commands/grade-class";
import { filesIn, folderWith, put } from "../grade/folder/files.fixture";
import { noListener } from "../grade/listener";
import { UNCONFINED } from "../run/sandbox/sandbox";

const SAMPLE = filesIn(join(kitRoot(), "tester/released/files/0.8/with-gradebook"));
/** The platform still has the 2 points that Ann got before her submission went to Bob. */
const EXPORT = SAMPLE["gradebook.csv"].replace("ann,A,,", "ann,A,,2.00");

const cellsIn = (out: string) =>
  filesIn(out)
    ["gradebook.csv"].match(/^\w+|[\d.]*$/gm)!
    .filter(Boolean)
    .join(" ");
const CELLS = "Student 3 Ann Bob 2 Cyd 1 Dov 0 Eve 0";

test("a complaint keeps its totals and its pages' paths, and a withdrawn grade stays withdrawn", () => {
  const out = folderWith(SAMPLE);
  adjustClass({ out, env: {} }, noListener);
  expect(cellsIn(out)).toBe(CELLS);
  const pagesIn = (paths: string[]): string[] => paths.filter((path) => path.startsWith("students/")).sort();
  const { files } = JSON.parse(SAMPLE["outputs.json"]) as { files: object };
  expect(pagesIn(Object.keys(filesIn(out)))).toEqual(pagesIn(Object.keys(files)));
  adjustClass({ out, env: {}, gradebook: join(folderWith({ "export.csv": EXPORT }), "export.csv") }, noListener);
  expect(cellsIn(out)).toBe(CELLS);
});

test("a regrade knows who has a published grade", async () => {
  const out = folderWith(SAMPLE);
  const root = folderWith({ "export.csv": EXPORT, "class/work/raft.py": "work", "class/cyd/raft.py": "cyd" });
  const machine = { jobs: 1, timeoutMs: 600_000, confined: { confinement: UNCONFINED }, env: {} };
  const grade = () => gradeClass(join(root, "class"), { ...machine, out, gradebook: join(root, "export.csv") });
  const { exitCode, graded } = await grade();
  expect(exitCode).toBe(2);
  expect(graded!.absent!.map(({ open }) => open).join()).toContain(
    'Dov Tal (dov) has no grade, because "Kites" is gone',
  );
  put(root, { "class/Kites/raft.py": "Kites" });
  await grade();
  expect(cellsIn(out)).toBe(CELLS);
});

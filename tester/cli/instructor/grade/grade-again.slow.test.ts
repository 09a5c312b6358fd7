/** Tests `raftlab grade` with an output folder that already holds grades. */
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { filesIn, folderWith, put } from "../../../grade/folder/files.fixture";
import { readGradesFile } from "../../../grade/folder/grades-file";
import { newSalt } from "../../../grade/salt";
import { kitRoot } from "../../../base/kit-root";
import { toyRaft } from "../../../run/toy.fixture";
import { raftlab, type Printed } from "../../command.fixture";

/** Passes the single-server test, which is worth 3 points. */
const LEADER = toyRaft("").replace("{ term: 0, isLeader: false }", "{ term: 1, isLeader: true }");
const course = folderWith({
  "class/ada/raft.ts": LEADER,
  "class/bob/raft.ts": LEADER,
  "class/cyd/raft.ts": toyRaft(`throw new Error("no");`),
  "roster.csv": "name,login,submitted\nAda Quill,ada,2026-12-07 23:00\nBob Marsh,bob,2026-12-09 10:00\nCyd Fenn,cyd,\n",
  "canvas.csv": "Student,ID,SIS Login ID,Raft (17)\nAda Quill,1,ada,\nBob Marsh,2,bob,\n",
});
const out = join(course, "grades");
const SALT = newSalt();
const read = (path: string): string => readFileSync(join(out, path), "utf8");

function gradeFrom(cwd: string, env: NodeJS.ProcessEnv, ...more: string[]): Promise<Printed> {
  const args = ["grade", join(course, "class"), "--out", out, "--sandbox", "none", "--jobs", "1", ...more];
  return raftlab(args, { cwd, env });
}

/** Grades as if from a new terminal: in another directory, and in a time zone that would make Ada's submission late. */
function gradeAgain(salt: string, ...more: string[]): Promise<Printed> {
  return gradeFrom(kitRoot(), { RAFTLAB_SALT: salt, TZ: "America/Los_Angeles" }, ...more);
}

let first: Record<string, string>;

beforeAll(async () => {
  const tests = ["--labs", "2a/lone-server", "--seeds", "2"];
  const students = ["--roster", "roster.csv", "--due", "2026-12-07 23:59", "--late-penalty", "10"];
  const outputs = ["--gradebook", "canvas.csv", "--format", "autolab", "--anonymous"];
  await gradeFrom(course, { RAFTLAB_SALT: SALT, TZ: "Europe/Berlin" }, ...tests, ...students, ...outputs);
  first = filesIn(out);
});

test("the output folder records the late penalty but not the salt", () => {
  expect(first["gradebook.csv"]).toContain("ada,3\nBob Marsh,2,bob,2.4\n");
  expect(Object.values(first).join("")).not.toContain(SALT);
});

test("a folder with public seeds keeps them, also through --compare, and says that students know them", async () => {
  const [open, next] = ["open-grades", "next-grades"].map((name) => join(course, name));
  await gradeFrom(course, {}, "--out", open, "--labs", "2a/lone-server", "--seeds", "1", "--salt", "none");
  const { stderr } = await gradeFrom(course, { RAFTLAB_SALT: SALT }, "--out", next, "--compare", open);
  expect(readGradesFile(next).provenance!.salt).toBeUndefined();
  for (const text of [stderr, filesIn(next)["report.html"]]) expect(text).toMatch(/keeps\s+its\s+public\s+seeds/);
});

test("a regrade in a new terminal stops without the salt, and changes nothing", async () => {
  const { code, stderr } = await gradeAgain("none", "--only", "cyd", "--force");
  expect({ code, stderr }).toEqual({ code: 1, stderr: expect.stringContaining("but the salt is missing") });
  expect(filesIn(out)).toEqual(first);
});

test("with the salt, a regrade retests one student, and keeps the roster, penalties and all outputs", async () => {
  const { code, stderr } = await gradeAgain(SALT, "--only", "Cyd Fenn");
  expect({ code, stderr }).toEqual({ code: 0, stderr: expect.stringContaining("Reusing the options") });
  expect(stderr).not.toContain("Columns used");
  expect(stderr.match(/(?<=^\d\/3 )\w+/gm)).toEqual(["cyd"]);
  const again = filesIn(out);
  expect(again).toEqual({ ...first, "journal.jsonl": expect.any(String) });
});

test("the outputs reflect an adjustment and a dropped student, and the old grades are kept", async () => {
  put(out, { "adjustments.csv": "student,add,reason\nBob Marsh,0.5,was ill\n", "students/cyd/mail.txt": "mine" });
  rmSync(join(course, "class", "cyd"), { recursive: true });
  const { code, stdout } = await gradeAgain(SALT, "--compare", out, "--forget", "anonymous", "--match", "cyd=");
  expect(code).toBe(0);
  expect(stdout.split("\n").slice(0, 4)).toEqual([
    "2 of 3 grades change:",
    '  Bob Marsh (bob)  2.4 → 2.9  adjustment: +0.5, "was ill"',
    "  Cyd Fenn (cyd)   0 → none   no submission",
    expect.stringContaining("2 submissions graded"),
  ]);
  for (const path of ["grades.csv", "gradebook.csv", "autolab/bob.txt", "students/bob/index.html"])
    expect(read(path)).toContain("2.9");
  expect(read("report.html")).toContain("Cyd Fenn");
  expect(existsSync(join(out, "anonymous"))).toBe(false);
  const left = Object.keys(filesIn(out)).filter((path) => path.includes("cyd"));
  expect(left.sort()).toEqual([
    "earlier/1/students/cyd/index.html",
    expect.stringMatching(/^earlier\/1\/students\/cyd\/timelines\/2a-lone-server-\d+\.html$/),
    "earlier/1/submissions/cyd/raft.ts",
    "students/cyd/mail.txt",
  ]);
  expect(read("earlier/1/grades.csv")).toBe(first["grades.csv"]);
});

test("regrading a folder without recorded options asks for the roster", async () => {
  for (const name of ["grading.json", "outputs.json"]) rmSync(join(out, name));
  const { code, stderr } = await gradeAgain(SALT);
  expect({ code, stderr }).toEqual({ code: 1, stderr: expect.stringContaining("was graded with --roster, but") });
});

/** Tests `raftlab grade` with inputs other than folders, and checks the files that it writes besides the grades. */
import { builtPath } from "../../../base/outputs";
import { zipSync, type Zippable } from "fflate";
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { gradesFileSchema, type Grade } from "../../../grade/result";
import { raftlab, type Printed } from "../../command.fixture";
import { badSubmission } from "../../../run/bad-submissions.fixture";

const RAFT = join(badSubmission("throw-in-timer"), "raft.ts");
const BOOK = [
  "Student,ID,SIS Login ID,Raft (4711)",
  "    Points Possible,,,20",
  "Ada,12,plain,",
  "Bob,13,nobody,7",
  "",
].join("\r\n");

let folder: string;
let submissions: string;
let out: string;
let first: Printed;

/** Returns a clone of the handout in which everything outside starter/ leaves a marker if it is run. */
function cloneFiles(marker: string): Record<string, string> {
  const bad = `require("node:fs").writeFileSync(${JSON.stringify(marker)}, "run");`;
  return {
    "starter/raft.ts": readFileSync(RAFT, "utf8"),
    "tester/cli.ts": bad,
    "tester/run/run-once.ts": bad,
    [builtPath("cli.js")]: bad,
    [builtPath("child.js")]: bad,
    "node_modules/raftlab/index.js": bad,
    "node_modules/esbuild/lib/main.js": bad,
    "package.json": JSON.stringify({
      name: "raftlab",
      main: builtPath("cli.js"),
      scripts: { prepare: `node -e '${bad}'` },
    }),
    Makefile: `all:\n\ttouch ${marker}\n`,
    ".git/config": "[core]\n\tfsmonitor = touch marker\n",
    ".git/hooks/post-checkout": `#!/bin/sh\ntouch ${marker}\n`,
  };
}

function writeTree(top: string, files: Record<string, string>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(top, name)), { recursive: true });
    writeFileSync(join(top, name), text);
  }
}

const FEW = ["--labs", "2a/lone-server,2a/two-servers", "--seeds", "2", "--sandbox", "none"];
const grade = (...more: string[]): Promise<Printed> => raftlab(["grade", submissions, "--out", out, ...FEW, ...more]);
const grades = (): Map<string, Grade> => {
  const file = gradesFileSchema.parse(JSON.parse(readFileSync(join(out, "grades.json"), "utf8")));
  return new Map(file.grades.map((each) => [each.submission, each]));
};
const page = (name: string): string => readFileSync(join(out, "students", name, "index.html"), "utf8");
const timelines = (name: string): string[] => {
  const own = join(out, "students", name, "timelines");
  return existsSync(own) ? readdirSync(own) : [];
};

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "outputs-"));
  submissions = join(folder, "class");
  out = join(folder, "grades");
  cpSync(RAFT, join(submissions, "plain", "raft.ts"));
  const clone = cloneFiles(join(folder, "marker"));
  writeTree(join(submissions, "clone"), clone);
  const contents = Object.entries(clone).map(([name, text]) => [`handout-main/${name}`, Buffer.from(text)]);
  writeFileSync(join(submissions, "packed.zip"), zipSync(Object.fromEntries(contents) as Zippable));
  writeFileSync(join(submissions, "broken.zip"), zipSync({}));
  writeFileSync(join(submissions, "notes.txt"), "");
  writeFileSync(join(folder, "book.csv"), BOOK);
  first = await grade("--format", "gradescope,junit", "--gradebook", join(folder, "book.csv"));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test("a folder, a handout clone and a zip grade the same; the clone's tester is ignored, with a note", () => {
  expect(first.code).toBe(0);
  const all = grades();
  expect([...all.keys()]).toEqual(["broken", "clone", "packed", "plain"]);
  expect(all.get("plain")!.labs[0]).toMatchObject({ status: "graded", earned: 0 });
  for (const name of ["clone", "packed"]) {
    expect(all.get(name)!.labs).toEqual(all.get("plain")!.labs);
    expect(all.get(name)!.notes.join(" ")).toContain(
      "The grader uses only the files in starter/, and runs its own tester",
    );
    expect(page(name)).toContain("runs its own tester");
  }
  expect(all.get("broken")!.labs[0]).toMatchObject({
    status: "rejected",
    because: "There is no raft.ts, server.ts or client.ts in the submission.",
  });
  expect(existsSync(join(folder, "marker"))).toBe(false);
  expect(readdirSync(join(out, "submissions", "packed"))).toEqual(["raft.ts"]);
});

test("the platforms' result files are written, and the gradebook is filled in", () => {
  expect(readdirSync(join(out, "gradescope"))).toHaveLength(4);
  expect(readdirSync(join(out, "junit")).length).toBeGreaterThan(0);
  expect(first.stdout).toContain("gradebook: 1 of 2 rows filled in");
  expect(readFileSync(join(out, "gradebook.csv"), "utf8")).toBe(
    BOOK.replace("plain,", "plain,0").replace(/Bob.*\r\n/, ""),
  );
});

test("a lab part's first failed test links to a timeline, and missing or partial ones are rerendered", async () => {
  const [name, ...others] = timelines("plain");
  expect(others).toEqual([]);
  expect(page("plain")).toContain(`href="timelines/${name}">See how it happened</a>`);
  const file = join(out, "students", "plain", "timelines", name);
  const drawn = readFileSync(file, "utf8");
  const clones = join(out, "students", "clone", "timelines", name);
  writeFileSync(file, drawn.slice(0, -10));
  appendFileSync(`${file}.4711`, drawn.slice(0, 1_000));
  rmSync(clones);
  const { stdout, stderr } = await grade();
  expect(stdout).toContain("3 of 3 timelines drawn, ");
  expect(stderr).not.toMatch(/^\d+\/\d+ /m);
  expect(readFileSync(file, "utf8")).toBe(drawn);
  expect(timelines("plain")).toEqual([name]);
  expect(existsSync(clones)).toBe(true);
});

test("--timelines none", async () => {
  await grade("--timelines", "none");
  expect(page("plain")).not.toContain("See how it happened");
  expect(timelines("plain")).toEqual([expect.stringMatching(/\.code$/)]);
});

test.each([
  [["--format", "gradescope,excel"], 'There is no format "excel". The formats are gradescope, '],
  [["--gradebook", "nowhere.csv"], "nowhere.csv can't be read: there is no such file."],
  [["--gradebook", "LICENSE"], "LICENSE can't be used as a gradebook: "],
  [["--timelines", "some"], '--timelines takes first, all, none, not "some".\n'],
  [["--salt", ""], "The salt is empty, perhaps because a variable isn't set. "],
  [
    ["--hidden-tests", "never"],
    '--hidden-tests takes visible, hidden, after_due_date, after_published, not "never".\n',
  ],
])("%j is rejected with a one-line error before anything is graded", async (args, sentence) => {
  const { code, stdout, stderr } = await raftlab(["grade", submissions, "--out", join(folder, "none"), ...args]);
  expect({ code, stdout, stderr }).toEqual({
    code: 1,
    stdout: "",
    stderr: expect.stringContaining(`raftlab: ${sentence}`),
  });
  expect(existsSync(join(folder, "none", "journal.jsonl"))).toBe(false);
});

test("an open entry has no points and no result file until the instructor sets its total", async () => {
  const download = join(folder, "unclear");
  const graded = join(folder, "unclear-grades");
  mkdirSync(download);
  writeFileSync(join(download, "ada.rar"), "Rar!");
  const ended = await raftlab(["grade", download, "--out", graded, "--labs", "2a", "--format", "gradescope"]);
  expect(ended).toMatchObject({ code: 2, stdout: expect.stringContaining("ada has no grade yet. ada.rar:") });
  expect(readFileSync(join(graded, "grades.csv"), "utf8")).toContain("\nada,open,,100,,");
  expect(readFileSync(join(graded, "ledger.csv"), "utf8")).toMatch(/\nada\.rar,open,ada,.*To settle this/);
  expect(existsSync(join(graded, "gradescope", "ada.json"))).toBe(false);
  writeFileSync(join(graded, "adjustments.csv"), "submission,total,reason\nada,70,Read by hand\n");
  expect((await raftlab(["grade", download, "--out", graded])).code).toBe(0);
  expect(readFileSync(join(graded, "grades.csv"), "utf8")).toContain("\nada,graded,70,100,");
  expect(JSON.parse(readFileSync(join(graded, "gradescope", "ada.json"), "utf8"))).toMatchObject({ score: 70 });
});

test("an empty class folder is rejected", async () => {
  mkdirSync(join(folder, "empty"));
  expect(await raftlab(["grade", join(folder, "empty"), "--out", out])).toMatchObject({
    code: 1,
    stderr: `raftlab: ${join(folder, "empty")} has no submissions in it. It must contain a folder or a zip for each submission.\n`,
  });
});

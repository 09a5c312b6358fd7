/** A store on Paxos or VR is accepted on every route, without a flag. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kitRoot } from "../../tester/base/kit-root";
import { readFiles } from "../../tester/base/read-text";
import { writeWholeFile } from "../../tester/base/whole-file";
import { listFiles } from "../../tester/build/course-sources/list-files";
import { INSTALLED } from "../../tester/build/handout/selection";
import { LAUNCHER } from "../../tester/build/lab-scripts";
import { raftlab, runNode, type Printed } from "../../tester/cli/command.fixture";
import { install } from "../../tester/cli/instructor/handout.fixture";
import { collectForLabs } from "../../tester/grade/candidate/for-labs";
import { bankOf, sourcesOf } from "./bank";

const scratch = mkdtempSync(join(tmpdir(), "any-replica-"));
afterAll(() => rmSync(scratch, { recursive: true }));

type Files = Readonly<Record<string, string | Buffer | undefined>>;

function write(folder: string, files: Files): string {
  for (const [name, text] of Object.entries(files)) writeWholeFile(join(folder, name), text!);
  return folder;
}

const folderWith = (files: Files): string => write(mkdtempSync(join(scratch, "work-")), files);

function solutionIn(protocol: string, folder = "."): Files {
  const files = Object.entries(sourcesOf(bankOf(protocol).variants[0]));
  return Object.fromEntries(files.map(([name, text]) => [`${folder}/${name}`, text]));
}

const STARTERS = Object.fromEntries(readFiles(kitRoot(), listFiles(kitRoot(), "starter")));

/** A Paxos whose handlers have other names than the starter's. */
const RENAMED = Object.fromEntries(
  Object.entries(solutionIn("px")).map(([name, text]) => [name, String(text).replace(/prepare/gi, "solicit")]),
);

test.each<[string, Files, string[], string | undefined]>([
  ["Raft's files", solutionIn("raft"), ["3a"], undefined],
  ["Paxos's files", solutionIn("px"), ["3a", "3b"], "px"],
  ["VR's files", solutionIn("vr"), ["3a"], "vr"],
  ["Raft's files beside an unused Paxos", { ...solutionIn("px"), ...solutionIn("raft") }, ["3a"], undefined],
  ["Paxos's files beside an unused Raft", { ...solutionIn("raft"), ...solutionIn("px") }, ["3a"], "px"],
  ["an untouched repository", STARTERS, ["3a"], undefined],
  ["a repository with a store on VR", { ...STARTERS, ...solutionIn("vr", "starter/vr") }, ["3a"], "vr"],
  ["that repository, for another service", { ...STARTERS, ...solutionIn("vr", "starter/vr") }, ["4a"], undefined],
  [
    "a repository with two stores",
    { ...solutionIn("raft", "starter"), ...solutionIn("px", "starter/px") },
    ["3a"],
    undefined,
  ],
  [
    "that repository, with Paxos's part",
    { ...solutionIn("raft", "starter"), ...solutionIn("px", "starter/px") },
    ["px-1", "3a"],
    "px",
  ],
  ["renamed handlers, with Paxos's part", RENAMED, ["px-1", "3a"], "px"],
  ["Paxos's files, with Raft's part", solutionIn("px"), ["2a", "3a"], undefined],
])("the protocol under the service in %s", (_, files, labs, protocol) => {
  const found = collectForLabs(folderWith(files), labs);
  expect([found.protocol, found.problem, found.doubt]).toEqual([protocol, undefined, undefined]);
});

test("a class gets full points on either protocol, and a replica that can't be recognized gets no grade", async () => {
  const downloaded = join(scratch, "class");
  write(join(downloaded, "ada"), solutionIn("px"));
  write(join(downloaded, "bob"), { ...STARTERS, ...solutionIn("vr", "starter/vr") });
  write(join(downloaded, "cyd"), RENAMED);
  const out = join(scratch, "grades");
  const { stderr } = await raftlab(["grade", downloaded, "--out", out, "--labs", "3a", "--seeds", "1", "--jobs", "1"]);
  expect(stderr).toMatch(/ada 3a: 100 of 100[^]*bob 3a: 100 of 100[^]*cyd 3a: no grade/);
  const grades = readFileSync(join(out, "grades.json"), "utf8");
  expect(grades).toContain("The service was tested on Viewstamped Replication.");
  expect(grades).toContain("can't tell which protocol replica.ts implements");
});

test("a handout of Paxos with Lab 3A begins with Paxos, and tests, checks and watches the store on it", async () => {
  const cwd = join(scratch, "handout");
  await raftlab(["handout", cwd, "--labs", "px,3a"]);
  install(cwd);
  const run = (command: string, when?: string): Promise<Printed> =>
    runNode([join(INSTALLED, LAUNCHER), ...command.split(" ")], { cwd, when });
  const watched = await run("test --watch --part-by-part --jobs 1", "Not started");
  expect(watched.stdout).toContain("the constructor of Replica for Lab PX-1");
  expect((await run("progress")).stdout.match(/^\S+(?= *\[)/gm)).toEqual(["PX-1", "PX-2", "3A"]);
  write(cwd, solutionIn("px", "starter/px"));
  expect((await run("test 3a/basic --watch --seed 1", "Waiting for")).stdout).toMatch(/^Passed [^]*in starter\/px\//m);
  expect((await run("submit-check")).stdout.match(/^Lab \S+(?= +can be graded$)/gm)).toHaveLength(3);
});

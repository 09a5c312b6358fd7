/** A store on Paxos or VR is accepted on every route, without a flag. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { INSTALLED } from "../../tester/build/handout/selection";
import { LAUNCHER } from "../../tester/build/launcher";
import { raftlab, runNode, type Printed } from "../../tester/cli/command.fixture";
import { install } from "../../tester/cli/instructor/handout.fixture";
import { RENAMED, scratch, solutionIn, STARTERS, write } from "./any-replica.fixture";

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

/** Tests that `raftlab test` plays the failures of earlier commands. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { readText } from "../../../tester/base/read-text";
import { folderWith } from "../../../tester/build/course-sources/course.fixture";
import { raftlab } from "../../../tester/cli/command.fixture";
import { saveRun, savedRunsFileOf } from "../../../tester/cli/student-suite/saved-runs";
import { REFERENCE, sourcesOf } from "../../programs/bank";

/** The test has one server, but this list has three. */
const LIST = "2a/lone-server/1+y3.0.1_t2.0.5000.send.requestVote.-";
const RIGHT = sourcesOf(REFERENCE)["raft.ts"];
const WRONG = `import { Raft as Right } from "./right";
export class Raft extends Right {
  constructor(...args: ConstructorParameters<typeof Right>) {
    super(...args);
    if (args[1] === 2) throw new Error("a third server");
  }
}
`;

test("a failed replay fails the command until it is fixed, but changes no points and no grade", async () => {
  const impl = folderWith({ "raft.ts": WRONG, "right.ts": RIGHT });
  const run = (...words: string[]) =>
    raftlab([...words, "--impl", impl], { env: { RAFTLAB_SKIP_KEPT_RUNS: undefined } });
  const pointsIn = (text: string): string => /Lab 2A: \d+/.exec(text)![0];
  await run("replay", LIST);

  const kept = await run("test", "2a/lone-server");
  expect(kept).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/^FAILED {2}a counterexample [^]*a third server[^]*the grader may find/),
  });
  expect(existsSync(join(kitRoot(), /Timeline: +(\S+)/.exec(kept.stdout)![1]))).toBe(true);
  const graded = await run("test", "2a/lone-server", "--seeds", "grade");
  expect([graded.code, pointsIn(graded.stdout)]).toEqual([0, pointsIn(kept.stdout)]);

  saveRun(impl, "2a/lone-server/99");
  folderWith({ "raft.ts": RIGHT }, impl);
  expect((await run("test", "2a/lone-server")).code).toBe(0);
  expect(readText(savedRunsFileOf(impl))).toBe(LIST);
});

test("a replay and its pages have the type check's warnings, and its kept run isn't called free", async () => {
  const impl = folderWith({ "raft.ts": RIGHT.replace("() => this.startElection()", "this.startElection") });
  const asked = join(impl, "page.html");
  const env = { RAFTLAB_SKIP_KEPT_RUNS: undefined };
  const { stdout } = await raftlab(["replay", "2a/lone-server/99", "--impl", impl, "--html", asked], { env });
  const pages = [asked, join(kitRoot(), /Timeline: +(\S+)/.exec(stdout)![1])].map((file) => readText(file));
  for (const text of [stdout.split("In short")[1], ...pages]) expect(text).toMatch(/warning:\s+startElection/);
  const tested = await raftlab(["test", "2a/lone-server", "--impl", impl], { env });
  expect(tested.stdout).toContain("it fails with your code now");
});

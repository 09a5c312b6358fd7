/** Tests `raftlab test` on a program that uses up its CPU time. */
import { raftlab } from "./command.fixture";
import { badSubmission } from "../run/bad-submissions.fixture";

test("after an infinite loop the other tests are skipped, unless --all is given", async () => {
  const loop = ["--seed", "1", "--no-shrink", "--impl", badSubmission("endless-loop")];
  const run = ["test", "2a/initial-election", "2a/re-election", ...loop];
  expect((await raftlab(run)).stdout.replace(/\s+/g, " ")).toContain(
    "Other tests: 1 not run (a server got stuck or used too many resources)",
  );
  expect((await raftlab([...run, "--all"])).stdout).toMatch(/\n2 runs of 2 tests in [\d.]+ s\n/);
});

/** A right Raft stands for election as soon as it is deposed: then another server may lead than the one that a scenario chose. */
import { raftlab } from "../../../tester/cli/command.fixture";

jest.setTimeout(300_000);

test("nobody has to keep a lead that it has lost for a good reason", async () => {
  const one = ["--scenario", "2d/stale-snapshots", "--seeds", "3..3", "--jobs", "1", "--fresh"];
  const { code, stdout } = await raftlab(["mutants", "deadlines", ...one]);
  expect(stdout).toContain("deadlines");
  expect(code).toBe(0);
});

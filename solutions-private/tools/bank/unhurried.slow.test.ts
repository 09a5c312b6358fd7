/** A correct service on a slow Raft, whose last leader has to back up over a long log. */
import { raftlab } from "../../../tester/cli/command.fixture";

jest.setTimeout(300_000);

test.each([
  ["the limit for the longest wait doesn't hold while a leader stays away", "3a/longest-wait"],
  ["the last leader backs up over a reliable network", "3a/persist-partition-unreliable-linearizable"],
])("%s", async (_, scenario) => {
  const one = ["--scenario", scenario, "--seeds", "900002..900002", "--jobs", "1", "--fresh"];
  expect(await raftlab(["mutants", "unhurried", ...one])).toMatchObject({ code: 0 });
});

/** Checks that a code frame shows the function with the mistake, for mistakes made in the reference. */
import { screenOf } from "../frames/screen";
import { subjectOf } from "./bank-programs";
import { withTrial } from "./trial";

test.each([
  ["isUpToDate", "2a/initial-election", "raft.ts", "args.lastLogIndex >= this", "args.lastLogIndex > this"],
  ["heeds", "2a/initial-election", "raft.ts", "this.resetElectionTimer();\n    return true;", "return true;"],
  ["readPersist", "2c/servers-restart", "raft.ts", "this.currentTerm = saved.currentTerm;", ""],
  ["makeSnapshot", "3b/retry-over-a-snapshot", "server.ts", "[...this.lastRequest]", "[]"],
  ["readSnapshot", "3b/retry-over-a-snapshot", "server.ts", "new Map(saved.lastRequest)", "new Map()"],
] as const)("a mistake in %s is framed in %s", async (name, test, file, find, replace) => {
  const [lab, scenario] = test.split("/");
  const subject = subjectOf({ name, changes: [{ file, find, replace }] });
  const result = await withTrial(subject, new AbortController().signal, async (trial) =>
    trial.inspected((await trial.failureOf({ lab, scenario, seed: 1, edits: "" }))!),
  );
  expect(screenOf(result)).toMatch(new RegExp(`${file}:\\d+, in ${name},`));
});

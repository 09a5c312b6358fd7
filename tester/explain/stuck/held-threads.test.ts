import { VIOLATION } from "../../run/result.fixture";
import { withBlockedCall } from "../wording/failure";

const LEFTOVER = "a goroutine waits to send on a channel at Raft.push (raft/raft.go:9)";
const START = [
  "a goroutine waits in a select at Raft.await (raft/raft.go:5)",
  "  called by Raft.Start (raft/raft.go:2)",
];

function deadlockOf(...frames: string[]) {
  return { ...VIOLATION, servers: [1], error: { kind: "deadlock", text: "" } as const, frames };
}

test("the tester's blocked call is named, and comes first", () => {
  expect(withBlockedCall(deadlockOf(LEFTOVER, ...START), 3)).toMatchObject({
    what: "S1 is stuck in the tester's call of Start, which must return at once.",
    frames: [...START, LEFTOVER],
  });
});

test.each([
  ["the tester waits for a lock", ["a goroutine waits for a lock at Raft.GetState (raft/raft.go:1)", ...START]],
  ["the method belongs to another type", ["a goroutine waits for a condition at replicator.Start (raft/raft.go:7)"]],
  ["a service has made the call", [...START, "  called by KVServer.Get (kvraft/server.go:4)"]],
])("the report stays as it is if %s", (_, frames) => {
  const violation = deadlockOf(LEFTOVER, ...frames);
  expect(withBlockedCall(violation, 3)).toBe(violation);
});

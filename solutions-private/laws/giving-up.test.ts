import type { EventData, TraceEvent } from "../../tester/engine/trace/event";
import { mayGiveUp } from "../../labs/shared/sharded/giving-up";

const CLIENT = 9;

/** A request for a shard, and the status of its reply if that arrives. */
type Try = [shard: number, status?: string];

function eventsOf(tries: readonly Try[]): TraceEvent[] {
  const calls = tries.flatMap(([shard, status], call): EventData[] => [
    { kind: "send", server: CLIENT, to: 1, call, method: "freeze", args: JSON.stringify({ shard, id: call }) },
    { kind: "answer", server: 1, to: CLIENT, call, reply: JSON.stringify({ status: status ?? "OK" }) },
    status === undefined
      ? { kind: "noreply", server: CLIENT, to: 1, call }
      : { kind: "return", server: CLIENT, from: 1, call },
  ]);
  const invoke: EventData = { kind: "invoke", server: CLIENT, operation: 0, op: "changeConfigTo", key: "" };
  return [invoke, ...calls].map((data, n) => ({ ...data, n, atUs: 0 }));
}

test.each<[string, Try[], number, boolean]>([
  ["gets only refusals", [[0, "ErrWrongLeader"]], 2_001, true],
  ["gets no reply", [[0]], 2_001, true],
  ["skips one shard", [[0], [1, "OK"]], 2_001, true],
  ["gets its result in the end", [[0], [0, "ErrNoKey"]], 2_001, false],
  ["waits no longer than in the course", [[0]], 2_000, false],
])("whether a client may give up if it %s", (_, tries, faultsEndMs, isFair) => {
  expect(mayGiveUp(eventsOf(tries), { server: CLIENT, operation: 0 }, faultsEndMs * 1_000)).toBe(isFair);
});

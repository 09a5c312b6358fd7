import type { EventData, TraceEvent } from "../../tester/engine/trace/event";
import { mayGiveUp } from "../../labs/shared/sharded/giving-up";

const CLIENT = 9;

/** A request for a shard, and the status of its reply if that arrives. Each try comes 1.5 s after the last. */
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
  return [invoke, ...calls].map((data, n) => ({ ...data, n, atUs: "call" in data ? data.call * 1_500_000 : 0 }));
}

test.each<[string, Try[], number, boolean]>([
  ["gets no result for 3 s", [[0], [0, "ErrWrongLeader"], [0]], 3_000, true],
  ["gives up on one shard, and goes on", [[0], [0], [0], [1, "OK"]], 9_000, true],
  ["gets its result in the end", [[0], [0], [0, "ErrNoKey"]], 9_000, false],
  ["tries no request for 2 s", [[0], [0], [1], [2, "ErrWrongGroup"]], 9_000, false],
  [
    "is refused by a healthy cluster",
    [
      [0, "ErrWrongGroup"],
      [0, "ErrWrongGroup"],
      [0, "ErrWrongGroup"],
    ],
    9_000,
    false,
  ],
  ["meets faults for only 2 s", [[0], [0], [0]], 2_000, false],
])("whether a client may give up if it %s", (_, tries, faultsEndMs, isFair) => {
  expect(mayGiveUp(eventsOf(tries), { server: CLIENT, operation: 0 }, faultsEndMs * 1_000)).toBe(isFair);
});

import type { EventData } from "../../engine/trace/event";
import { runEvent } from "../../engine/trace/run-event.fixture";
import { Trace } from "../../engine/trace/trace";
import { tellWhole } from "./whole-run.fixture";

let calls = 0;

function told(protocol: string, ...events: (EventData | EventData[])[]): string {
  const trace = new Trace();
  const boots = [0, 1, 2].map((server): EventData => ({ kind: "boot", server, incarnation: 1 }));
  for (const each of [runEvent({ protocol, servers: 3 }), ...boots, ...events.flat()]) trace.record(0, each);
  return tellWhole(trace.events).join(" ");
}

/** Returns a request, its delivery, and the reply with its arrival if there is one. */
function rpc(from: number, to: number, method: string, args: object, reply?: object): EventData[] {
  const call = ++calls;
  const request: EventData[] = [
    { kind: "send", server: from, to, call, method: `Replica.${method}`, args: JSON.stringify(args) },
    { kind: "deliver", server: to, from, call, copy: 0 },
  ];
  if (reply === undefined) return request;
  const answer: EventData = { kind: "answer", server: to, to: from, call, reply: JSON.stringify(reply) };
  return [...request, answer, { kind: "return", server: from, from: to, call }];
}

const wins = (term: number): EventData => ({ kind: "state", server: 1, term, isLeader: true });

test.each([
  [["a", "b"], "It takes S2's log (last normal view 0, op-number 2)."],
  [["a", "c"], "It takes a log up to op-number 2, rather than S2's log (last normal view 0, op-number 2)."],
  [[], "It takes an empty log, rather than S2's log"],
])("a new primary starts its view with %j", (log, sentence) => {
  const offer = rpc(2, 1, "doViewChange", { view: 1, log: ["a", "b"], lastNormalView: 0, opNumber: 2 });
  const [start] = rpc(1, 0, "startView", { view: 1, log, opNumber: log.length });
  expect(told("vr", offer, start, wins(1))).toContain(sentence);
});

test("a backup's reply is told in words, and one of an unknown form is cut between its values", () => {
  expect(told("vr", rpc(0, 1, "prepare", { view: 0, opNumber: 1 }, { view: 0, opNumber: 2 }))).toContain(
    "S1 gets S0's prepare with op-number 1 (a request of view 0) and replies that it has a log up to op-number 2.",
  );
  const entries = Array.from({ length: 9 }, () => "command");
  expect(told("vr", rpc(0, 1, "fetch", {}, { entries }))).toContain('{entries:["command","command","command",…]}');
});

test.each([
  ["a", 'It proposes "a" for slot 1 (S2 had accepted it with ballot 3).'],
  [null, 'It proposes a no-op for slot 1 (S2 had accepted "a" with ballot 3).'],
])("a new leader in Paxos proposes %j for a reported slot", (command, sentence) => {
  const promise = { decisions: { from: 1, commands: [] }, accepted: [{ slot: 1, ballot: 3, command: "a" }] };
  const prepare = rpc(1, 2, "prepare", { ballot: 7, from: 1 }, { promised: 7, promise });
  const [accept] = rpc(1, 0, "accept", { ballot: 7, proposals: [{ slot: 1, command }], decided: 0 });
  expect(told("px", prepare, accept, wins(7))).toContain(sentence);
});

test.each([
  [7, "accepts"],
  [9, "refuses with ballot 9"],
  [3, "replies that it has promised ballot 3"],
])("an acceptor that reports ballot %d %s", (promised, words) => {
  const args = { ballot: 7, proposals: [{ slot: 2, command: "a" }], decided: 1 };
  expect(told("px", rpc(1, 0, "accept", args, { promised, decided: 0 }))).toContain(
    `S0 gets S1's proposal of "a" for slot 2 (decided up to slot 1) (a request of ballot 7) and ${words}.`,
  );
});

import type { EventData } from "../../engine/trace/event";
import type { Recorded, RecordedTurn } from "./record";
import { TraceConverter } from "./trace-converter";

function convertLines(...lines: Recorded[]): EventData[] {
  const converter = new TraceConverter();
  return lines.flatMap((line) => [...converter.convert(line)]);
}

const turn = (node: number, event: RecordedTurn["event"], more: Partial<RecordedTurn> = {}): Recorded => {
  return { kind: "turn", atUs: 1, node, event, effects: [], ...more };
};
const crash = (server: number): Recorded => {
  return { kind: "deed", atUs: 1, happening: { kind: "crash", server, incarnation: 1, kept: 0, cut: 0 } };
};
const boots = [0, 1].map((node) => turn(node, ["boot", "{}"], { incarnation: 1 }));

test("a call keeps one ID from request to reply, even if the request is duplicated", () => {
  const sent = turn(0, ["fire", 1], { effects: [["send", 5, 1, "Raft.requestVote", "{}"]] });
  const arrives = (id: number): Recorded =>
    turn(1, ["request", id, "Raft.requestVote", "{}"], { call: "0.1.5", effects: [["answer", id, "true"]] });
  expect(convertLines(...boots, sent, arrives(8), arrives(9), turn(0, ["reply", 5, "true"])).slice(3)).toEqual([
    { kind: "send", server: 0, to: 1, call: 1, method: "Raft.requestVote", args: "{}" },
    { kind: "deliver", server: 1, from: 0, call: 1, copy: 0 },
    { kind: "answer", server: 1, to: 0, call: 1, reply: "true" },
    { kind: "deliver", server: 1, from: 0, call: 1, copy: 1 },
    { kind: "answer", server: 1, to: 0, call: 1, reply: "true" },
    { kind: "return", server: 0, from: 1, call: 1 },
  ]);
});

test("a crash records how many effects of the last event happened, and the rest are omitted", () => {
  const cut = turn(0, ["fire", 1], {
    effects: [
      ["state", 1, false],
      ["save", "é", undefined],
    ],
    kept: 1,
  });
  expect(convertLines(boots[0], cut, crash(0)).slice(2)).toEqual([
    { kind: "state", server: 0, term: 1, isLeader: false },
    { kind: "crash", server: 0, incarnation: 1, kept: 1, cut: 1 },
  ]);
  expect(convertLines(boots[0], crash(0)).at(-1)).toMatchObject({ kept: 0, cut: 0 });
});

import { FAULT_VERBS, type Fault } from "./event";
import { EventDescriber, describeExpected } from "./event-describer";
import { buildFaultEvent } from "./fault-text";
import { runEvent } from "./run-event.fixture";
import { describeFault } from "./sentences";
import { Trace } from "./trace";

/** The examples assume three servers. Stored traces contain these texts, so the reader must always accept them. */
const FAULTS: [Fault, string][] = [
  [{ verb: "disconnect", nodes: [0, 4] }, "disconnect S0, C1"],
  [{ verb: "disconnect", nodes: [] }, "disconnect "],
  [{ verb: "reconnect", nodes: [2] }, "reconnect S2"],
  [{ verb: "cut", link: [3, 1] }, "cut C0 → S1"],
  [{ verb: "mend", link: [1, 0] }, "restore S1 → S0"],
  [{ verb: "partition", sides: [[0, 3], [], [2, 1]] }, "partition {S0, C0} | {} | {S2, S1}"],
  [{ verb: "heal" }, "heal all links"],
  [{ verb: "network", profile: "long reordering" }, "the network becomes long reordering"],
  [{ verb: "hold", messages: "replies from S0 to S1, S2" }, "hold replies from S0 to S1, S2"],
  [{ verb: "release", count: 1, messages: "request to S1", isAbandoned: false }, "release 1 request to S1"],
  [{ verb: "release", count: 0, messages: "messages", isAbandoned: true }, "drop 0 messages"],
  [{ verb: "echo", count: 1, everyMs: 2.5 }, "deliver 1 old request again every 2.5 ms"],
  [{ verb: "echo", count: 1_200, everyMs: 1_500 }, "deliver 1200 old requests again every 1500 ms"],
];

function traceWith(fault: Fault): Trace {
  const trace = new Trace();
  trace.record(0, runEvent({ servers: 3 }));
  trace.record(5, buildFaultEvent(fault, 7, 3));
  return trace;
}

test("every verb has an example", () => {
  expect(new Set(FAULTS.map(([{ verb }]) => verb))).toEqual(new Set(FAULT_VERBS));
});

test.each(FAULTS)("%j is stored as text only and parsed back without loss", (fault, text) => {
  const trace = traceWith(fault);
  const stored = JSON.stringify({ n: 1, atUs: 5, kind: "fault", verb: fault.verb, fault: 7, text });
  expect(trace.jsonl().split("\n")[1]).toBe(stored);
  expect(Trace.parse(trace.jsonl()).events[1]).toEqual(trace.events[1]);
});

test("a restored link is also read from the wording of older traces", () => {
  const jsonl = traceWith({ verb: "mend", link: [1, 0] }).jsonl();
  const { events } = Trace.parse(jsonl.replace("restore S1", "mend S1"));
  expect(events[1]).toMatchObject({ verb: "mend", link: [1, 0], text: "mend S1 → S0" });
});

test("an unparsable fault is rejected instead of silently skipped", () => {
  const jsonl = traceWith({ verb: "cut", link: [0, 1] }).jsonl();
  expect(() => Trace.parse(jsonl.replace(" → S1", ""))).toThrow("line 2 is not event 1 of a trace");
});

test.each<[Fault, string, string]>([
  [
    { verb: "hold", messages: "messages from S1 to S1" },
    "hold messages from S1 to itself",
    "The network holds back messages from S1 to itself",
  ],
  [
    { verb: "hold", messages: "messages from S1 to S1, S2" },
    "hold messages from S1 to S1, S2",
    "The network holds back messages from S1 to S1, S2",
  ],
  [
    { verb: "release", count: 0, messages: "messages to S1", isAbandoned: false },
    "stop holding messages to S1",
    "The hold ends",
  ],
])("a reader is told of %j as %j, in a new trace and in a stored one", (fault, line, sentence) => {
  const trace = traceWith(fault);
  const describer = new EventDescriber([], 3);
  for (const event of [trace.events[1], Trace.parse(trace.jsonl()).events[1]])
    expect([describer.line(event), describeFault(event as Fault, describer)]).toEqual([line, sentence]);
});

test.each([
  ["S0 apply everything", "S0 applies everything"],
  ['1 of S0, S1 apply "x"', '1 of S0, S1 applies "x"'],
  ['S0, S1 apply "S2 apply "', 'S0, S1 apply "S2 apply "'],
])("a demand that stores %s reads %s", (expected, text) => {
  expect(describeExpected({ expected })).toBe(text);
});

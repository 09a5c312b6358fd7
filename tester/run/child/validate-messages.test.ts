import { createHash } from "node:crypto";
import { programOf, raftWith } from "../../engine/runtime/lone-server.fixture";
import { LoadedProgram } from "../../engine/runtime/realm";
import { findScenario } from "../../course/registry";
import { QUICK_FOLLOW_UPS, type RunReply, type RunRequest } from "./child-messages";
import { runOnce } from "../run-once";
import { InvalidMessage, parseChildMessage } from "./validate-messages";

const REQUEST: RunRequest = { lab: "2a", scenario: "lone-server", seed: 3, edits: "", trace: "always" };

let reply: RunReply;
beforeAll(async () => {
  const loaded = new LoadedProgram(await programOf({ "raft.ts": raftWith("begin() { throw new Error('no'); }") }));
  const { outcome, trace } = await runOnce(loaded, findScenario("2a", "lone-server")!, 3, "");
  reply = { outcome, trace: trace.jsonl() };
});

/** Parses a reply that contains `trace`. The hash is correct unless `traceHash` overrides it. */
function read(trace: string, traceHash = createHash("sha256").update(trace).digest("hex")) {
  const outcome = { ...reply.outcome, traceHash };
  return parseChildMessage(JSON.stringify({ kind: "reply", reply: { outcome, trace }, residentMb: 1 }), REQUEST);
}

test("an unmodified trace is accepted", () => {
  expect(read(reply.trace!)).toMatchObject({ kind: "reply", reply: { trace: reply.trace } });
});

test.each<[string, (trace: string) => string, string]>([
  ["is no trace", () => "nonsense\n", "line 1 is not event 0 of a trace"],
  ["lacks an event", (trace) => trace.replace(/\n.*\n/, "\n"), "line 2 is not event 1 of a trace"],
  ["has a misshapen event", (trace) => trace.replace('"incarnation":1', '"incarnation":"1"'), "line 2 is not event 1"],
  [
    "goes back in time",
    (trace) => `${trace}{"n":${trace.split("\n").length - 1},"atUs":0,"kind":"end"}\n`,
    "is not event",
  ],
  ["is another run's", (trace) => trace.replace('"seed":3', '"seed":4'), "the trace belongs to another run"],
  ["has an older format", (trace) => trace.replace('"format":2', '"format":1'), "the trace has an older format"],
  ["ends before the violation", (trace) => trace.split("\n", 1)[0], "the trace ends before the violation"],
])("a trace that %s is rejected", (_, change, complaint) => {
  expect(() => read(change(reply.trace!))).toThrow(InvalidMessage);
  expect(() => read(change(reply.trace!))).toThrow(complaint);
});

test.each<[string, true | undefined, boolean]>([
  ["pass", true, true],
  ["pass", undefined, false],
  ["fail", true, false],
])("a %s without a hash, where skipsHash is %s, is believed: %s", (verdict, skipsHash, isBelieved) => {
  const violation = verdict === "fail" ? reply.outcome.violation : undefined;
  const outcome = { ...reply.outcome, verdict, violation, traceHash: "" };
  const text = JSON.stringify({ kind: "reply", reply: { outcome }, residentMb: 1 });
  const reading = () => parseChildMessage(text, { ...REQUEST, skipsHash });
  if (isBelieved) expect(reading()).toMatchObject({ reply: { outcome: { verdict } } });
  else expect(reading).toThrow("traceHash is not a hash");
});

test("a trace that doesn't match its hash is rejected", () => {
  expect(() => read(reply.trace!, "0".repeat(64))).toThrow("the trace doesn't match its hash");
});

test.each<[string, true | undefined, string, boolean]>([
  ["an audit is believed if follow-ups were asked for", true, "a12.0", true],
  ["an audit that nobody asked for is not believed", undefined, "a12.0", false],
  ["a follow-up whose edits are none is not believed", true, "z;rm", false],
])("%s", (_, followsUp, edits, isBelieved) => {
  const outcome = { ...reply.outcome, edits, token: `2a/lone-server/3+${edits}` };
  const text = JSON.stringify({ kind: "reply", reply: { outcome }, residentMb: 1 });
  const reading = () => parseChildMessage(text, { ...REQUEST, followUpPlan: followsUp && QUICK_FOLLOW_UPS });
  if (isBelieved) expect(reading()).toMatchObject({ reply: { outcome: { edits } } });
  else expect(reading).toThrow("the reply is not for the run 2a/lone-server/3");
});

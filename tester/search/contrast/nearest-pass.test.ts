import type { RunSize } from "../../run/run-size";
import type { RunReply, RunRequest } from "../../run/child/child-messages";
import { runEvent } from "../../engine/trace/run-event.fixture";
import { parseEdits } from "../../engine/trace/edit";
import type { EventData } from "../../engine/trace/event";
import { Trace } from "../../engine/trace/trace";
import { contrastTo } from "./nearest-pass";

const NAME = { lab: "2a", scenario: "s", seed: 7, edits: "" };
const RUN_SIZE = { dispensable: parseEdits("f1,c1,f2,f3") } as unknown as RunSize;

function traceOf(edits: string, last: EventData): string {
  const trace = new Trace();
  trace.record(0, runEvent({ scenario: "s", edits }));
  for (const fault of [1, 2, 3]) {
    if (edits === `f${fault}`) continue;
    trace.record(fault, {
      kind: "fault",
      verb: "disconnect",
      fault,
      nodes: [fault - 1],
      text: `disconnect S${fault - 1}`,
    });
  }
  trace.record(9, last);
  return trace.jsonl();
}

/** A run passes if `passes` returns true for it. */
async function contrastWhere(passes: (request: RunRequest) => boolean, last: EventData = { kind: "end" }) {
  const asked: string[] = [];
  const run = (request: RunRequest): Promise<RunReply> => {
    if (request.runSize) return Promise.resolve(failed);
    const { seed, edits } = request;
    asked.push(`${seed}+${edits}`);
    const outcome = { token: `2a/s/${seed}+${edits}`, seed, verdict: passes(request) ? "pass" : "fail" };
    return Promise.resolve({ outcome, trace: traceOf(edits, { kind: "end" }) } as unknown as RunReply);
  };
  const failed = { trace: traceOf("", last), runSize: RUN_SIZE } as unknown as RunReply;
  return { contrast: await contrastTo(NAME, { run }), asked };
}

test("prefers the same run with one fault removed, and names that fault", async () => {
  const { contrast } = await contrastWhere(({ edits }) => edits === "f2");
  expect(contrast).toEqual({ token: "2a/s/7+f2", without: "disconnect S1" });
});

test("tries nearby seeds next, and reports nothing if the servers behave the same", async () => {
  const { contrast, asked } = await contrastWhere(({ seed }) => seed !== 7);
  expect(contrast).toBeUndefined();
  expect(asked).toEqual(["7+f3", "7+f2", "7+f1", "8+", "6+"]);
});

test("no fault is removed for an unmet demand, because the demand may depend on it", async () => {
  const unmet: EventData = { kind: "unmet", demand: "leader", servers: [], expected: "", got: "" };
  const { asked } = await contrastWhere(() => false, unmet);
  expect(asked.filter((each) => each.startsWith("7"))).toEqual([]);
});

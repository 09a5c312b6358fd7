import type { TraceEvent } from "../../engine/trace/event";
import { inspectLines } from "../../explain/replay/lines.fixture";
import { recordingOf } from "../../explain/replay/recording";
import type { NarrativeStep } from "../narrative/step";
import { GREETER } from "./greeter.fixture";
import { buildTimelineReport } from "./page-content";
import { collectStepCode } from "./step-code";
import { findOpeningStep } from "./steps";

let result: Awaited<ReturnType<typeof inspectLines>>;
beforeAll(async () => (result = await inspectLines(GREETER)));

/** Returns the code of a step about the first event that fits: for each end, its title and its lines. */
function codeOf(fits: (event: TraceEvent) => boolean): [title: string, lines: string][] {
  const { events, states, code } = result;
  const { n, atUs } = events.find(fits)!;
  const step: NarrativeStep = { n, atUs, kind: "event", text: "", nodes: [], arrows: [], signs: [] };
  const [ends] = collectStepCode(recordingOf(events, states, code), [step], undefined);
  return ends.map(({ title, sections }) => [
    title,
    sections
      .flatMap(({ lines }) => lines.map(({ text, values, note }) => [text.trim(), values, note].filter(Boolean)))
      .map((parts) => parts.join(" | "))
      .join("\n"),
  ]);
}

test.each([
  [1, "args.number = 10 | false"],
  [2, "args.number = 20 | true"],
])("the request to S%d has the sender's pass for that peer, and the handler", (peer, handled) => {
  const [sender, receiver] = codeOf((event) => event.kind === "deliver" && event.server === peer);
  expect(sender).toEqual([`S0 sends the request to S${peer}`, expect.stringContaining(`10 }; | peer = ${peer}\n`)]);
  expect(receiver).toEqual([`S${peer} gets S0's request`, expect.stringContaining(handled)]);
  expect(sender[1]).not.toMatch(/console|getState/);
});

test("a reply has the handler that made it, and the code that read it", () => {
  expect(codeOf((event) => event.kind === "return" && event.from === 1)).toEqual([
    ["S1 gets S0's request, and replies", expect.stringContaining("args.number * 2 }; | args.number = 10")],
    ["S0 gets S1's reply", expect.stringContaining("reply.doubled = 20")],
  ]);
});

test("a step without a message has only its own turn", () => {
  expect(codeOf(({ kind }) => kind === "throw")).toEqual([["S0 runs after a timer", expect.stringContaining("throw")]]);
});

test("only the opening step has the frame, and a page without whole files still has the steps' code", () => {
  const site = { file: "raft.ts", source: ["a", "b"], within: { name: "f", first: 1, last: 2 }, line: 2, when: "" };
  const { n } = result.events.find(({ kind }) => kind === "deliver")!;
  const drawn = { ...result, runReport: result.runReport!, impl: "starter", omitsFiles: true };
  const { steps, stepCode, listings } = buildTimelineReport({ ...drawn, codeContext: { site: { ...site, n } } }).data;
  const framed = stepCode.map((ends) => ends.some(({ sections }) => sections[0].isFrame));
  expect(framed).toEqual(steps.map(({ hasCode }) => hasCode === true));
  expect(framed).toContain(false);
  expect(findOpeningStep(steps)).toBe(framed.indexOf(true));
  expect([listings, stepCode.filter((ends) => ends.length === 0)]).toEqual([undefined, []]);
});

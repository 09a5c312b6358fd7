import { runReportOf } from "../explain/run-report";
import { FAILED } from "../run/result.fixture";
import { keyEventsPart } from "./brief-key-events";
import { paintFor } from "./terminal/paint";

const story = [10, 20, 30].map((n) => ({ n, atUs: 1_000, text: `event ${n}` }));
const { failure } = runReportOf(FAILED, { broken: [], facts: [], story, waiting: [], hidden: [], readAgain: "" });
const printed = [15, 25].map((n) => ({ n, at: "0.001 s", server: "S0", text: `print ${n}` }));
const part = keyEventsPart(failure!, { impl: "starter", paint: paintFor(false), codeContext: { printed } });

test.each([
  [4, "event 20, event 30"],
  [5, "event 10, event 20, event 30"],
  [6, "event 10, event 20, print 25, event 30"],
  [7, "event 10, print 15, event 20, print 25, event 30"],
])("in %i rows, prints get only the rows that the events leave, and keep their place: %s", (rows, expected) => {
  const listed = part(rows).flatMap((text) => /(?:event|print) \d+/.exec(text) ?? []);
  expect(listed.join(", ")).toBe(expected);
});

import { failureText } from "../report/failure";
import { paintFor } from "../report/terminal/paint";
import type { RunOutcome } from "../run/outcome";
import { FAILED } from "../run/result.fixture";
import { explain } from "./explain";

function textWithoutTrace(shown: RunOutcome): string {
  return failureText(explain({ shown }), { impl: "starter", paint: paintFor(false) });
}

test("a failure whose trace was over the limit says why it has no diagnosis", () => {
  expect(textWithoutTrace(FAILED)).toContain("No diagnosis: this run's trace is too large.");
});

test("a run that was killed never had a trace, so its size isn't blamed", () => {
  expect(textWithoutTrace({ ...FAILED, traceHash: "" })).not.toContain("too large");
});

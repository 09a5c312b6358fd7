import { renderStepLines } from "./narrative-text";
import type { NarrativeStep } from "./step";

test("a step doesn't refer to one that was left out", () => {
  const steps = ["S0 asks.", "S1 asks.", "S2 gets the request from step 1, and the request from step 2."].map(
    (text, n): NarrativeStep => ({ n, atUs: 0, kind: "event", text, nodes: [], arrows: [], signs: [] }),
  );
  expect(renderStepLines(steps, 200).at(-1)).toContain("from step 1");
  expect(renderStepLines(steps, 200, 1).at(-1)).toContain("S2 gets the request, and the request from step 2.");
});

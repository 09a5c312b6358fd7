import { toThrown } from "../../engine/runtime/thrown";
import { upgradeAction, upgradeEffect } from "./older-records";

test.each([
  ["misuse", 'called "Raft.x", but class Raft has no public method x', "no-handler"],
  ["misuse", 'calls "Raft.x", but class Raft has no public method x', "no-such-method"],
  ["contract", "start's index must be an integer from 1 to 2^53 - 1, but is 0", "start-index"],
  ["throw", 'called "x"', undefined],
] as const)("an old error gets its code: %s, %s", (how, text, code) => {
  const effect = upgradeEffect(["throw", how, text, "", undefined, undefined]);
  expect(effect[0] === "throw" && toThrown(effect)).toEqual({ how, code, text, frames: [] });
});

test("an old early end and an old tie get their fields", () => {
  expect(upgradeAction({ kind: "step", text: "the test ends early: no leader" })).toHaveProperty("endsEarly", true);
  const expected = "a leader of half of the cluster within 5000 ms";
  expect(upgradeAction({ kind: "unmet", demand: "leader", servers: [], expected, got: "" })).toHaveProperty(
    "isTie",
    true,
  );
});

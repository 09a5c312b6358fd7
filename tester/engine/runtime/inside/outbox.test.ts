import { EFFECT_COUNT_MAX, EFFECTS_MAX } from "../wire";
import { dropEffectsAfter, emit, emitArm, firstSideEffectAfter, markEffects, outbox, takeEffects } from "./outbox";
import { registerStepSetter } from "./steps";

const setSteps = jest.fn();
const HALF = "x".repeat(EFFECTS_MAX / 2);

beforeEach(() => {
  takeEffects();
  registerStepSetter(setSteps.mockClear());
});

test("each event may fill the outbox to its last character", () => {
  for (let event = 0; event < 2; event++) {
    emit("save", HALF, HALF);
    emitArm(1, 2);
    emit("disarm", 1);
    expect([takeEffects(), outbox[0]![0]]).toEqual([3, "save"]);
  }
  expect(setSteps).not.toHaveBeenCalled();
});

test("one more character is a misuse, which stops the submission and is its last effect", () => {
  emit("save", HALF, HALF);
  emit("answer", 1, "1");
  emitArm(1, 2);
  emit("disarm", 1);
  expect([takeEffects(), outbox[1]!.slice(0, 2)]).toEqual([2, ["throw", "misuse"]]);
  expect(setSteps.mock.calls).toEqual([[Infinity]]);
});

test.each([
  ["timer", () => emitArm(1, 2)],
  ["effect", () => emit("disarm", 1)],
])("one %s too many stops the submission", (_, cause) => {
  for (let i = 0; i < EFFECT_COUNT_MAX; i++) cause();
  expect(setSteps).not.toHaveBeenCalled();
  cause();
  expect(setSteps.mock.calls).toEqual([[Infinity]]);
});

test("the effects after a mark can be searched and dropped, and the earlier ones stay", () => {
  emit("save", "s", undefined);
  emitArm(1, 2);
  const mark = markEffects();
  emit("log", "log", "a");
  emit("throw", "throw", "b", "", undefined, undefined);
  expect(firstSideEffectAfter(mark)).toBe("");
  emit("disarm", 1);
  expect([0, mark].map(firstSideEffectAfter)).toEqual(["save", "disarm"]);
  dropEffectsAfter(mark);
  expect(Array.from({ length: takeEffects() }, (_, i) => outbox[i])).toEqual([
    ["save", "s", undefined],
    ["arm", 1, 2],
  ]);
});

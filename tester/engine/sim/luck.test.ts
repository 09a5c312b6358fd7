import { drawCloseLuck, HASTY } from "./luck";
import { takeUnlucky } from "./unlucky-draw";
import { Randomness } from "./random";

test("a series of unlucky draws ends, so a loop that waits for a high one does too", () => {
  const luck = { ...HASTY };
  const values = Array.from({ length: HASTY.draws + 2 }, () => takeUnlucky(luck, 0.5));
  expect(values.slice(-3)).toEqual([1 / 128, undefined, undefined]);
});

test("close draws give the same timeout to a hundredth of a millisecond, but different seeds", () => {
  const values = drawCloseLuck(new Randomness(1).stream("luck"), 3).map((luck) => takeUnlucky(luck, 0.5)!);
  expect(300 * (Math.max(...values) - Math.min(...values))).toBeLessThan(0.01);
  expect(new Set(values.map((value) => Math.floor(value * 1e6))).size).toBe(3);
});

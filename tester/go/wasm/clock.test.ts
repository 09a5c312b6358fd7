import { TIMER_MAX_MS } from "../../engine/runtime/wire";
import { GoClock } from "./clock";

const MS = 1_000_000;

/** Returns a clock at 1 ms, with a timer that is due in `delayNs`. */
function sleeping(delayNs: number): GoClock {
  const clock = new GoClock();
  clock.advanceTo(1_000);
  clock.idle(delayNs);
  return clock;
}

test("the clock never reads zero, repeats a reading or goes back", () => {
  const clock = new GoClock();
  expect([clock.read(), clock.read()]).toEqual([1, 2]);
  expect([clock.advanceTo(0), clock.read()]).toEqual([0, 3]);
  expect([clock.advanceTo(1), clock.read()]).toEqual([996, 1_000]);
});

test("the clock stays ahead by the sum of its skips", () => {
  const clock = sleeping(Infinity);
  clock.skip(2 * MS);
  clock.skip(3 * MS);
  expect(clock.read()).toBe(6 * MS);
  clock.advanceTo(10_000);
  expect(clock.read()).toBe(15 * MS);
});

test.each([
  [5 * MS + 1, Infinity, 5_001],
  [5 * MS, 2 * MS, 2_000],
  [1, Infinity, 1_000],
  [TIMER_MAX_MS * MS, Infinity, TIMER_MAX_MS * 1_000],
])("a timer in %d ns and a limit of %d ns wake the server after %d µs", (delayNs, withinNs, delayUs) => {
  expect(sleeping(delayNs).arm(withinNs)).toEqual(["arm", 1, delayUs]);
});

test("a host timer is armed only if no other wakes the server in time", () => {
  expect(sleeping(Infinity).arm(Infinity)).toBeUndefined();
  const clock = sleeping(5 * MS);
  clock.arm(Infinity);
  expect(clock.arm(Infinity)).toBeUndefined();
  expect(clock.arm(2 * MS)).toEqual(["arm", 2, 2_000]);
});

test("an obsolete host timer wakes nothing, and the next one is armed", () => {
  const clock = sleeping(5 * MS);
  clock.arm(Infinity);
  clock.idle(8 * MS);
  clock.advanceTo(6_000);
  expect(clock.recordFiring(1)).toBe(false);
  expect(clock.arm(Infinity)).toEqual(["arm", 2, 3_000]);
});

test.each([
  [5_000, 6 * MS, MS],
  [5_001, 6 * MS, 0],
  [7_000, 7 * MS, 0],
])("a timer for 6 ms that fires at %d µs sets the clock to %d ns, and keeps it %d ns ahead", (atUs, nowNs, aheadNs) => {
  const clock = sleeping(5 * MS);
  clock.arm(Infinity);
  clock.advanceTo(atUs);
  expect([clock.recordFiring(1), clock.read()]).toEqual([true, nowNs]);
  clock.advanceTo(10_000);
  expect(clock.read()).toBe(10 * MS + aheadNs);
});

test("while timers are held, the clock stops just before the first one", () => {
  const clock = sleeping(5 * MS);
  clock.advanceTo(7_000);
  clock.holdTimers(true);
  expect(clock.read()).toBe(6 * MS - 100);
  clock.holdTimers(false);
  expect(clock.read()).toBe(7 * MS + 1);
});

import { steadyUs, WallClock } from "./wall-clock";

test("the clock advances past every received timestamp and never goes backward", () => {
  const clock = new WallClock(steadyUs());
  const before = clock.nowUs;
  clock.see(before + 5_000_000);
  expect(clock.nowUs).toBeGreaterThan(before + 5_000_000);
  clock.see(0);
  expect(clock.nowUs).toBeGreaterThan(before + 5_000_000);
});

test("timers don't fire early, and canceled timers don't fire", async () => {
  const clock = new WallClock(steadyUs());
  const happened: string[] = [];
  const beganUs = clock.nowUs;
  clock.cancel(clock.after(1_000, () => happened.push("cancelled")));
  clock.after(0, () => happened.push("at once"));
  expect(happened).toEqual([]);
  await new Promise<void>((resolve) => clock.after(20_500, resolve));
  expect(clock.nowUs - beganUs).toBeGreaterThanOrEqual(20_500);
  expect(happened).toEqual(["at once"]);
});

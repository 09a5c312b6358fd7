import { STEPS_MAX } from "../wire";
import { clockReadings, currentTimeUs, dateNowMs, markBoot, setNow, sinceBootMs } from "./clock";
import { registerStepSetter } from "./steps";

test("the date counts whole milliseconds from 2020, and the uptime counts microseconds from the boot", () => {
  setNow(1_000);
  markBoot();
  setNow(3_999);
  expect([dateNowMs(), sinceBootMs()]).toEqual([Date.UTC(2020, 0) + 3, 2.999]);
});

test.each([dateNowMs, sinceBootMs])("%p counts as stuck only after 500,000 reads in one event", (read) => {
  const setSteps = jest.fn();
  registerStepSetter(setSteps);
  setNow(0);
  read();
  setNow(0);
  for (let i = 1; i < 500_000; i++) read();
  expect(setSteps).not.toHaveBeenCalled();
  read();
  expect(setSteps).toHaveBeenCalledWith(STEPS_MAX);
});

test("only the submission's reads of the clock are counted", () => {
  setNow(7);
  dateNowMs();
  sinceBootMs();
  expect([currentTimeUs(), clockReadings()]).toEqual([7, 2]);
});

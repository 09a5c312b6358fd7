import { HangDetector } from "./hang-detector";

/** Returns the number of samples until a hang is detected, up to 10,000. */
function samplesUntilHung(hangDetector: HangDetector, cpuMs: (sample: number) => number): number {
  for (let sample = 0; sample < 10_000; sample++) if (hangDetector.isHung(cpuMs(sample))) return sample;
  return Infinity;
}

test("a process that uses no CPU time for a minute is hung", () => {
  expect(samplesUntilHung(new HangDetector(), () => 250)).toBe(600);
});

test("a process that occasionally gets 10 ms of CPU time isn't hung", () => {
  expect(samplesUntilHung(new HangDetector(), (sample) => Math.floor(sample / 500) * 10)).toBe(Infinity);
});

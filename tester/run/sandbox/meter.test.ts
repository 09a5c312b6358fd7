import { Meter } from "./meter";

/** Returns the meter's CPU time after each sample, given the values that the system reports. */
function measureCpu(said: (number | undefined)[]): number[] {
  const meter = new Meter((_, look) => {
    const cpuMs = said[look - 1];
    return cpuMs === undefined ? undefined : { cpuMs, residentMb: 1 };
  });
  return said.map(() => meter.sample(7).cpuMs);
}

test("CPU time used before the first sample doesn't count", () => {
  expect(measureCpu([60_000, 60_030, 60_030, 60_130])).toEqual([0, 30, 30, 130]);
});

test("without usage data, each sample counts as one interval regardless of uptime", () => {
  const clock = jest.spyOn(performance, "now").mockReturnValue(3_600_000);
  expect(measureCpu([undefined, undefined, undefined])).toEqual([100, 200, 300]);
  clock.mockRestore();
});

test("measured time doesn't decrease when a child exits", () => {
  expect(measureCpu([0, 500, 200, 300])).toEqual([0, 500, 500, 600]);
});

/** Returns the number of samples until a hang is detected, up to 10,000. */
function samplesUntilHung(cpuMs: (sample: number) => number): number {
  const meter = new Meter((_, sample) => ({ cpuMs: cpuMs(sample), residentMb: 1 }));
  for (let sample = 0; sample < 10_000; sample++) if (meter.sample(7).isHung) return sample;
  return Infinity;
}

test("a process that uses no CPU time for a minute is hung", () => {
  expect(samplesUntilHung(() => 250)).toBe(600);
});

test("a process that occasionally gets 10 ms of CPU time isn't hung", () => {
  expect(samplesUntilHung((sample) => Math.floor(sample / 500) * 10)).toBe(Infinity);
});

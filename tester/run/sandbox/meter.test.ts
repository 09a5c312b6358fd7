import { Meter } from "./meter";

/** Returns the meter's CPU time after each sample, given the values that the system reports. */
function measured(said: (number | undefined)[]): number[] {
  const meter = new Meter((_, look) => {
    const cpuMs = said[look - 1];
    return cpuMs === undefined ? undefined : { cpuMs, residentMb: 1 };
  });
  return said.map(() => meter.look(7).cpuMs);
}

test("what a process had used before the first look doesn't count", () => {
  expect(measured([60_000, 60_030, 60_030, 60_130])).toEqual([0, 30, 30, 130]);
});

test("where the system says nothing, each look counts as an interval, however old the command is", () => {
  const clock = jest.spyOn(performance, "now").mockReturnValue(3_600_000);
  expect(measured([undefined, undefined, undefined])).toEqual([100, 200, 300]);
  clock.mockRestore();
});

test("a child that ends takes no time back", () => {
  expect(measured([0, 500, 200, 300])).toEqual([0, 500, 500, 600]);
});

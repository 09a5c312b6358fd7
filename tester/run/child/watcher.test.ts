import type { PositionReport } from "./child-messages";
import { Watch } from "./watch";

beforeEach(() => jest.useFakeTimers());
afterEach(() => jest.useRealTimers());

/** Starts a watcher on a run that has spent some CPU time in one event. */
async function afterOneEvent(ms = 4_000, heapMb = Infinity): Promise<{ watch: Watch; reports: PositionReport[] }> {
  const watch = new Watch();
  const reports = [] as PositionReport[];
  jest.resetModules();
  jest.doMock("node:worker_threads", () => ({ workerData: { memory: watch.memory, heapMb } }));
  jest.doMock("node:fs", () => ({ writeSync: (_: number, line: string) => reports.push(JSON.parse(line) as never) }));
  jest.doMock("../../base/platform/cpu-clock", () => ({ cpuMs: () => jest.now() }));
  jest.doMock("./common-frames", () => ({ findCommonFrames: () => ["tick (submission.js:1:1)"] }));
  jest.doMock("./main-thread", () => ({
    MainThread: class {
      sample = () => Promise.resolve([{}]);
      disconnect = () => undefined;
    },
  }));
  jest.requireActual("./watcher");
  await jest.advanceTimersByTimeAsync(ms);
  return { watch, reports };
}

test("a run that stays in its event is reported at a line", async () => {
  const { reports } = await afterOneEvent();
  expect(reports.at(-1)).toEqual({ server: 0, atUs: 0, frames: ["tick (submission.js:1:1)"] });
});

test("a run that moves on after the last sample is only slow", async () => {
  const { watch, reports } = await afterOneEvent();
  watch.atUs = 5;
  await jest.advanceTimersByTimeAsync(100);
  expect(reports.at(-1)).toEqual({ server: 0, atUs: 5, goesOn: true });
});

test("a run of many slow events is never sampled or called stuck", async () => {
  const { watch, reports } = await afterOneEvent(500);
  while (++watch.atUs < 10) await jest.advanceTimersByTimeAsync(500);
  expect(reports).toEqual(Array.from({ length: 10 }, (_, atUs) => ({ server: 0, atUs, goesOn: true })));
});

test("an event that starts near the heap limit is sampled, but never called stuck", async () => {
  const { reports } = await afterOneEvent(4_000, 1);
  expect(reports.at(-1)!.frames).toHaveLength(1);
  expect(reports.filter(({ goesOn }) => !goesOn)).toEqual([]);
});

test.each([
  [100, 900, undefined],
  [900, 100, true],
])("if %i ms of other events and %i ms of one fill the heap, goesOn is %s", async (beforeMs, eventMs, goesOn) => {
  const resident = jest.spyOn(process.memoryUsage, "rss").mockReturnValue(0);
  const { watch, reports } = await afterOneEvent(beforeMs, 1);
  watch.atUs = 5;
  await jest.advanceTimersByTimeAsync(eventMs);
  resident.mockRestore();
  await jest.advanceTimersByTimeAsync(1_000);
  expect(reports.at(-1)).toEqual({ server: 0, atUs: 5, frames: ["tick (submission.js:1:1)"], goesOn });
});

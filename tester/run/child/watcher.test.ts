import type { PositionReport } from "./child-messages";
import { Watch } from "./watch";

beforeEach(() => jest.useFakeTimers());
afterEach(() => jest.useRealTimers());

/** Starts a watcher on a run that is past its CPU time, and whose samples all land in the same event. */
async function sampledInOneEvent(): Promise<{ watch: Watch; reports: PositionReport[] }> {
  const [watch, reports] = [new Watch(), [] as PositionReport[]];
  jest.resetModules();
  jest.doMock("node:worker_threads", () => ({ workerData: { memory: watch.memory, heapMb: Infinity } }));
  jest.doMock("node:fs", () => ({ writeSync: (_: number, line: string) => reports.push(JSON.parse(line) as never) }));
  jest.doMock("../../base/platform/cpu-clock", () => ({ cpuMs: () => Infinity }));
  jest.doMock("./places", () => ({ commonFrames: () => ["tick (submission.js:1:1)"] }));
  jest.doMock("./main-thread", () => ({
    MainThread: class {
      look = () => Promise.resolve([{}]);
      disconnect = () => undefined;
    },
  }));
  jest.requireActual("./watcher");
  await jest.advanceTimersByTimeAsync(1_000);
  return { watch, reports };
}

test("a run that stays in its event is reported at a line", async () => {
  const { reports } = await sampledInOneEvent();
  expect(reports.at(-1)).toEqual({ server: 0, atUs: 0, frames: ["tick (submission.js:1:1)"] });
});

test("a run that moves on after the last sample is only slow", async () => {
  const { watch, reports } = await sampledInOneEvent();
  watch.atUs = 5;
  await jest.advanceTimersByTimeAsync(100);
  expect(reports.at(-1)).toEqual({ server: 0, atUs: 5, goesOn: true });
});

import { PassThrough } from "node:stream";
import type { WriteStream } from "node:tty";
import { line } from "../../base/text/shown";
import { noProgress, createProgress } from "./progress";

/** Returns a fake 80-column terminal that records what is written to it. */
function terminal(): { stream: WriteStream; last: () => string } {
  const through = new PassThrough();
  const written: string[] = [];
  through.on("data", (bytes: Buffer) => written.push(bytes.toString()));
  const last = () => written.filter((text) => text.includes(" of ")).at(-1) ?? "";
  return { stream: Object.assign(through, { isTTY: true, columns: 80 }) as unknown as WriteStream, last };
}

beforeEach(() => jest.useFakeTimers({ now: 1_000_000 }));
afterEach(() => jest.useRealTimers());

test("no progress bar is shown if the stream isn't a terminal", () => {
  const { stream } = terminal();
  stream.isTTY = false;
  expect(createProgress(stream)).toBe(noProgress);
});

test("a terminal shows a bar, the completed count and, once known, the remaining time", () => {
  const { stream, last } = terminal();
  const progress = createProgress(stream, "lab parts");
  jest.advanceTimersByTime(1_000);
  progress.update(1, 1_806);
  expect(last()).toMatch(/^=* +1 of 1806 lab parts$/);
  jest.advanceTimersByTime(10_000);
  progress.update(11, 1_806);
  jest.advanceTimersByTime(1_000);
  expect(last()).toMatch(/ 11 of 1806 lab parts, about 30 min left$/);
  expect(last().length).toBeLessThan(80);
  progress.clear();
});

test.each([
  [30, "less than a minute left"],
  [5_930, "about 99 min left"],
  [7_300, "about 2 h left"],
])("%d s is shown as %s", (seconds, words) => {
  const { stream, last } = terminal();
  const progress = createProgress(stream);
  jest.advanceTimersByTime(1_000);
  progress.update(0, seconds + 1);
  jest.advanceTimersByTime(1_000);
  progress.update(1, seconds + 1);
  jest.advanceTimersByTime(1_000);
  expect(last()).toContain(`, ${words}`);
  progress.clear();
});

test("redraws are throttled", () => {
  const { stream, last } = terminal();
  const progress = createProgress(stream);
  jest.advanceTimersByTime(1_000);
  progress.update(1, 9);
  progress.update(2, 9);
  expect(last()).toContain(" 1 of 9 runs");
  progress.clear();
});

test("a note takes the bar's place until it is erased", () => {
  const { stream } = terminal();
  const write = jest.spyOn(stream, "write");
  const progress = createProgress(stream);
  progress.note(line`Broken law`);
  jest.advanceTimersByTime(1_000);
  progress.update(1, 9);
  progress.clear();
  progress.clear();
  expect(write.mock.calls.flat()).toEqual(["Broken law", "\r\x1b[2K"]);
  progress.update(2, 9);
  expect(write.mock.calls.join()).toContain("2 of 9 runs");
  progress.clear();
});

import { setImmediate as tick } from "node:timers/promises";
import { runCampaign } from "./campaign";

test("a free job takes the next item, and the results keep the items' order", async () => {
  const events: string[] = [];
  const step = async (ticks: number): Promise<number> => {
    events.push(`+${ticks}`);
    for (let i = 0; i < ticks; i++) await tick();
    events.push(`-${ticks}`);
    return ticks;
  };
  expect(await runCampaign([9, 1, 2], step, { jobs: 2 })).toEqual([9, 1, 2]);
  expect(events).toEqual(["+9", "+1", "-1", "+2", "-2", "-9"]);
});

test("no step starts after an interrupt", async () => {
  const interrupt = new AbortController();
  const step = jest.fn(async () => interrupt.abort());
  await runCampaign([1, 2], step, { signal: interrupt.signal });
  expect(step).toHaveBeenCalledTimes(1);
});

test("no step starts after an error", async () => {
  const step = jest.fn(() => Promise.reject(new Error("broken")));
  await expect(runCampaign([1, 2], step, {})).rejects.toThrow("broken");
  expect(step).toHaveBeenCalledTimes(1);
});

test("a step that Ctrl-C breaks is no error, even if it fails before the signal arrives", async () => {
  const interrupt = new AbortController();
  const step = async (): Promise<void> => {
    setImmediate(() => interrupt.abort());
    throw new Error("The service was stopped");
  };
  expect(await runCampaign([1], step, { signal: interrupt.signal })).toEqual([]);
});

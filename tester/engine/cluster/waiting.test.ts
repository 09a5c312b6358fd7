import { endOfEvent } from "../../base/platform/end-of-event";
import { Simulator } from "../sim/simulator";
import { Waiting } from "./waiting";

/** Runs a scenario while an event happens every 10 µs. The conditions are checked after each event. */
async function play(script: (waiting: Waiting, sim: Simulator) => Promise<void>): Promise<void> {
  const sim = new Simulator();
  const waiting = new Waiting(sim);
  let finished: Promise<void> | undefined;
  sim.at(0, () => {
    finished = script(waiting, sim);
    return endOfEvent();
  });
  for (let atUs = 10; atUs <= 200; atUs += 10) sim.at(atUs, () => waiting.checkConditions());
  await sim.run();
  await finished;
}

test("a wait ends immediately if its condition already holds", async () => {
  await play(async (waiting, sim) => {
    expect(await waiting.until(() => true, 0)).toBe(true);
    expect(sim.nowUs).toBe(0);
  });
});

test("a wait ends at the first event that satisfies it, and the scenario resumes before the next event", async () => {
  await play(async (waiting, sim) => {
    expect(await waiting.until(() => sim.nowUs >= 35, 1_000)).toBe(true);
    expect(sim.nowUs).toBe(40);
  });
});

test("a wait times out exactly at its deadline", async () => {
  await play(async (waiting, sim) => {
    expect(await waiting.until(() => false, 77)).toBe(false);
    expect(sim.nowUs).toBe(77);
    await waiting.sleep(5);
    expect(sim.nowUs).toBe(82);
  });
});

test("an earlier wait's timeout doesn't end a later wait", async () => {
  await play(async (waiting, sim) => {
    await waiting.until(() => sim.nowUs >= 10, 50);
    expect(await waiting.until(() => sim.nowUs >= 100, 500)).toBe(true);
    expect(sim.nowUs).toBe(100);
  });
});

test("several waits can run concurrently", async () => {
  await play(async (waiting, sim) => {
    const order: string[] = [];
    const wait = (name: string, atUs: number): Promise<void> =>
      waiting.until(() => sim.nowUs >= atUs, 1_000).then(() => void order.push(`${name} ${sim.nowUs}`));
    await Promise.all([
      wait("b", 50),
      wait("a", 20),
      waiting.sleep(33).then(() => void order.push(`slept ${sim.nowUs}`)),
    ]);
    expect(order).toEqual(["a 20", "slept 33", "b 50"]);
  });
});

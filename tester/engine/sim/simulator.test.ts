import { endEventNow } from "../../base/platform/end-of-event";
import { Simulator } from "./simulator";

/** Returns a simulator, and a factory for actions that record their name and time. */
function makeNotingSimulator(): { sim: Simulator; done: string[]; note: (name: string) => () => void } {
  const sim = new Simulator();
  const done: string[] = [];
  return { sim, done, note: (name) => () => void done.push(`${name} ${sim.nowUs}`) };
}

test("the clock jumps from event to event, ties in the order of scheduling", async () => {
  const { sim, done, note } = makeNotingSimulator();
  sim.at(5, () => void sim.after(25, note("d")));
  sim.at(10, note("a"));
  sim.at(20, note("b"));
  sim.at(20, note("c"));
  await sim.run();
  expect(done).toEqual(["a 10", "b 20", "c 20", "d 30"]);
});

test("an action scheduled for the current time runs after those already scheduled for that time", async () => {
  const { sim, done, note } = makeNotingSimulator();
  sim.at(5, () => void sim.after(0, note("new")));
  sim.at(5, note("old"));
  await sim.run();
  expect(done).toEqual(["old 5", "new 5"]);
});

test("a canceled action doesn't run or advance the clock", async () => {
  const { sim, done, note } = makeNotingSimulator();
  const late = sim.at(99, note("late"));
  sim.at(1, () => sim.cancel(late));
  await sim.run();
  expect(done).toEqual([]);
  expect([sim.nowUs, late.action]).toEqual([1, undefined]);
  sim.cancel(late);
});

test.each([-1, 4, 4.5, NaN, Infinity, 2 ** 60])(
  "scheduling for time %p is rejected when the clock is at 5 µs",
  async (atUs) => {
    const sim = new Simulator();
    sim.at(5, () => undefined);
    await sim.run();
    expect(() => sim.at(atUs, () => undefined)).toThrow(
      `an event can't be scheduled at ${atUs} µs: the current time is 5 µs`,
    );
  },
);

test("an action that returns a promise ends before the next begins", async () => {
  const { sim, done, note } = makeNotingSimulator();
  sim.at(1, async () => {
    note("begins")();
    await new Promise((resolve) => setImmediate(resolve));
    note("ends")();
  });
  sim.at(1, note("next"));
  await sim.run();
  expect(done).toEqual(["begins 1", "ends 1", "next 1"]);
});

test("stop ends the run before the next event, and an action's error ends it too", async () => {
  const { sim, done, note } = makeNotingSimulator();
  sim.at(1, () => sim.stop());
  sim.at(1, note("never"));
  await sim.run();
  expect(done).toEqual([]);

  const broken = new Simulator();
  broken.at(1, () => Promise.reject(new Error("own bug")));
  await expect(broken.run()).rejects.toThrow("own bug");
});

test("an action can drain microtasks synchronously, even after an async action, but a microtask can't", async () => {
  const sim = new Simulator();
  const seen: unknown[] = [];
  const drains = (): void => {
    void Promise.resolve().then(() => seen.push(`in a microtask: ${endEventNow()}`));
    seen.push(endEventNow());
  };
  sim.at(1, drains);
  sim.at(2, () => Promise.resolve());
  sim.at(3, drains);
  await sim.run();
  expect(seen).toEqual(["in a microtask: false", true, "in a microtask: false", true]);
  expect(endEventNow()).toBe(false);
});

test("a long run yields after 256 events", async () => {
  const { sim, done, note } = makeNotingSimulator();
  sim.at(1, () => queueMicrotask(note("yields")));
  for (let atUs = 2; atUs <= 300; atUs++) sim.at(atUs, () => undefined);
  await sim.run();
  expect([done, sim.nowUs]).toEqual([["yields 256"], 300]);
});

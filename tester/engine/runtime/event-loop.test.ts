import { Simulator } from "../sim/simulator";
import { EventLoop } from "./event-loop";

/** A loop with a host that notes each firing as `timer@µs`, and then calls the timer's entry in `callbacks`. */
function makeHostedLoop() {
  const sim = new Simulator();
  const fired: string[] = [];
  const callbacks: Record<number, () => unknown> = {};
  const loop: EventLoop = new EventLoop(sim, () => {
    for (let timer = loop.next(); timer !== undefined; timer = loop.next()) {
      fired.push(`${timer}@${sim.nowUs}`);
      callbacks[timer]?.();
    }
  });
  return { sim, loop, callbacks, run: () => sim.run().then(() => fired.join(" ")) };
}

/** A loop with a host that is paused, so the test calls `next` itself. */
function makePausedLoop() {
  const sim = new Simulator();
  return { sim, loop: new EventLoop(sim, () => {}) };
}

// Each timer is `set at, delay, lateness`, in µs.
test.each([
  ["a timer keeps its lateness", "0,5000,300", "1@5300"],
  ["a shorter timer overtakes a longer one", "0,5000,300 100,2000,7", "2@2107 1@5300"],
  ["timers that are set together fire together", "0,1000,500 0,1000,100 0,1000,900", "1@1500 2@1500 3@1500"],
  ["a timer waits for a late one that expired before it", "0,5000,900 3100,2000,0", "1@5900 2@5900"],
  ["lateness that keeps the order stays", "0,5000,100 200,5000,300", "1@5100 2@5500"],
  ["fractions don't change the order", "0,1900,0 100,1100,0", "1@1900 2@1900"],
  ["no timer fires before its fraction has passed", "500,1100,0 500,1900,50", "1@2400 2@2400"],
  ["immediates take no time, and keep their order", "0,1000,0 0,0,900 0,0,100", "2@0 3@0 1@1000"],
])("%s", async (_, timers, expected) => {
  const { sim, loop, run } = makeHostedLoop();
  for (const [i, timer] of timers.split(" ").entries()) {
    const [atUs, delayUs, lateUs] = timer.split(",").map(Number);
    sim.at(atUs, () => loop.set(i + 1, delayUs, lateUs));
  }
  expect(await run()).toBe(expected);
});

test("exact timers are ordered by their fractions too", async () => {
  const { loop, run } = makeHostedLoop();
  loop.setExact(1, 1_900);
  loop.setExact(2, 1_100);
  expect(await run()).toBe("2@1100 1@1900");
});

describe("an immediate", () => {
  test("that a timer sets follows the timers that expired with it", async () => {
    const { loop, callbacks, run } = makeHostedLoop();
    loop.set(1, 1_000);
    loop.set(2, 1_000);
    callbacks[1] = () => loop.set(3, 0, 500);
    expect(await run()).toBe("1@1000 2@1000 3@1000");
  });

  test("that an immediate sets lets time pass", async () => {
    const { loop, callbacks, run } = makeHostedLoop();
    loop.set(1, 0);
    loop.set(2, 0);
    callbacks[1] = () => loop.set(3, 0, 500);
    callbacks[2] = () => loop.set(4, 0, 100);
    expect(await run()).toBe("1@0 2@0 3@1500 4@1500");
  });

  test("stops waiting at the next input or timer", async () => {
    const { sim, loop, callbacks, run } = makeHostedLoop();
    loop.set(1, 1_000);
    loop.set(2, 0);
    callbacks[2] = () => loop.set(3, 0);
    callbacks[3] = () => loop.set(4, 0);
    sim.at(200, () => loop.beforeInput());
    expect(await run()).toBe("2@0 3@200 1@1000 4@1000");
    expect(sim.nowUs).toBe(1_000);
  });

  test("that an input sets precedes overdue timers, which precede the next round's immediates", async () => {
    const { sim, loop } = makePausedLoop();
    loop.set(1, 2_000);
    loop.set(2, 1_000);
    await sim.run();
    loop.beforeInput();
    loop.set(3, 0);
    expect(loop.next()).toBe(3);
    loop.set(4, 0);
    await sim.run();
    expect([loop.next(), loop.next(), loop.next(), loop.next()]).toEqual([2, 1, 4, undefined]);
  });
});

describe("clearing", () => {
  test.each([0, 1_000])("works once, before or during a phase, with a delay of %i µs", async (us) => {
    const { loop, callbacks, run } = makeHostedLoop();
    for (const timer of [1, 2, 3, 4]) loop.set(timer, us);
    expect([loop.clear(1), loop.clear(1), loop.clear(9), loop.size]).toEqual([true, false, false, 3]);
    callbacks[2] = () => loop.clear(3);
    expect(await run()).toBe(`2@${us} 4@${us}`);
    expect([loop.clear(2), loop.size]).toEqual([false, 0]);
  });

  test("frees a timer that waited for the cleared one", async () => {
    const { sim, loop, run } = makeHostedLoop();
    loop.set(1, 1_000, 900);
    sim.at(100, () => loop.set(2, 1_000));
    sim.at(1_500, () => void loop.clear(1));
    expect(await run()).toBe("2@1500");
  });

  test("leaves nothing for the next timer to inherit", async () => {
    const { sim, loop, run } = makeHostedLoop();
    for (const timer of [1, 3]) loop.set(timer, 1_000, 900);
    for (const timer of [1, 3]) loop.clear(timer);
    loop.set(2, 1_000, 100);
    expect([await run(), sim.nowUs]).toEqual(["2@1100", 1_100]);
  });

  test("everything leaves nothing scheduled", async () => {
    const { sim, loop } = makePausedLoop();
    loop.set(1, 0);
    loop.set(2, 0);
    loop.next();
    loop.set(3, 0);
    loop.set(4, 5_000);
    loop.clearAll();
    loop.clearAll();
    await sim.run();
    expect([sim.nowUs, loop.size, loop.idleUs, loop.next()]).toEqual([0, 0, Infinity, undefined]);
  });
});

test("a round lasts from its first timer to its last immediate", async () => {
  const { sim, loop } = makePausedLoop();
  for (const timer of [1, 2, 3]) loop.set(timer, 1_000);
  loop.clear(3);
  await sim.run();
  expect(loop.isAmidRound).toBe(false);
  expect([loop.next(), loop.isAmidRound, loop.idleUs]).toEqual([1, true, 0]);
  expect([loop.next(), loop.isAmidRound]).toEqual([2, false]);
  loop.set(4, 0);
  loop.clear(4);
  expect(loop.isAmidRound).toBe(false);
  loop.set(5, 0);
  expect([loop.isAmidRound, loop.next()]).toEqual([true, 5]);
  loop.set(6, 0);
  expect([loop.isAmidRound, loop.idleUs, loop.leftUs(6)]).toEqual([false, 1_000, undefined]);
  loop.skip(300);
  expect(loop.idleUs).toBe(700);
});

describe("skipping time", () => {
  test("keeps old and new timers in order", async () => {
    const { loop, run } = makeHostedLoop();
    loop.set(1, 10_000, 5);
    loop.set(2, 2_000);
    expect([loop.idleUs, loop.leftUs(1), loop.leftUs(9)]).toEqual([2_000, 10_005, undefined]);
    loop.skip(7_000);
    loop.set(3, 5_000);
    loop.set(4, 1_000);
    expect(await run()).toBe("2@0 4@1000 1@3005 3@5000");
  });

  test("leaves an overdue timer overdue", async () => {
    const { sim, loop } = makePausedLoop();
    loop.set(1, 1_000);
    sim.at(5_000, () => loop.skip(100));
    sim.at(5_000, () => sim.stop());
    await sim.run();
    expect([loop.idleUs, loop.next()]).toEqual([0, 1]);
  });
});

test("an immediate that an input sets runs at once, even after another immediate", async () => {
  const { sim, loop, run } = makeHostedLoop();
  loop.set(1, 0);
  sim.at(200, () => {
    loop.beforeInput();
    loop.set(2, 0);
  });
  expect(await run()).toBe("1@0 2@200");
});

test("a timer that is brought forward leaves no alarm at its old time", async () => {
  const { sim, loop, run } = makeHostedLoop();
  loop.set(1, 9_000);
  loop.skip(7_000);
  expect([await run(), sim.nowUs]).toEqual(["1@2000", 2_000]);
});

test("a whole millisecond counts for the order", async () => {
  const { loop, run } = makeHostedLoop();
  loop.set(1, 2_000);
  loop.set(2, 1_999);
  expect(await run()).toBe("2@1999 1@2000");
});

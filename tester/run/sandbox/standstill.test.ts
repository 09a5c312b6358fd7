import { Standstill } from "./standstill";

/** Returns the number of samples until a standstill is detected, up to 10,000. */
function looksUntilSeen(standstill: Standstill, cpuMs: (look: number) => number): number {
  for (let look = 0; look < 10_000; look++) if (standstill.isSeen(cpuMs(look))) return look;
  return Infinity;
}

test("a process that uses no CPU time for a minute is stalled", () => {
  expect(looksUntilSeen(new Standstill(), () => 250)).toBe(600);
});

test("a process that occasionally gets 10 ms of CPU time isn't stalled", () => {
  expect(looksUntilSeen(new Standstill(), (look) => Math.floor(look / 500) * 10)).toBe(Infinity);
});

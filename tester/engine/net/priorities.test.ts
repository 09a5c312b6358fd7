import { Priorities } from "./priorities";

const delays = (priorities: Priorities, count: number): number[] =>
  Array.from({ length: count }, () => priorities.delayUs(0, 1));

test("each link has its own speed, which is fixed for a run and differs between draws", () => {
  const priorities = new Priorities({ draw: 7, depth: 1, within: 60 });
  const [first, ...rest] = delays(priorities, 20);
  expect(rest.every((delay) => delay === first)).toBe(true);
  expect(priorities.delayUs(1, 0)).not.toBe(first);
  expect(new Priorities({ draw: 8, depth: 1, within: 60 }).delayUs(0, 1)).not.toBe(first);
});

test("each of six links is sometimes the fastest", () => {
  const fastest = new Set<string>();
  for (let draw = 0; draw < 40; draw++) {
    const priorities = new Priorities({ draw, depth: 1, within: 60 });
    const links = [0, 1, 2].flatMap((a) => [0, 1, 2].filter((b) => a !== b).map((b) => [a, b] as const));
    const paces = links.map(([a, b]) => ({ link: `${a}>${b}`, us: priorities.delayUs(a, b) }));
    fastest.add(paces.sort((x, y) => x.us - y.us)[0].link);
  }
  expect(fastest.size).toBe(6);
});

test("a link slows down permanently at depth − 1 points in the run", () => {
  const all = delays(new Priorities({ draw: 4, depth: 3, within: 30 }), 40);
  expect([...all].sort((a, b) => a - b)).toEqual(all);
  expect(all.at(-1)! - all[0]).toBeGreaterThanOrEqual(400_000);
  expect(all.at(-1)).toBeGreaterThanOrEqual(800_000);
});

test("a link's delay is 2–30 ms", () => {
  const priorities = new Priorities({ draw: 1, depth: 1, within: 1 });
  const all = Array.from({ length: 500 }, (_, to) => priorities.delayUs(0, to) / 1_000);
  expect([Math.floor(Math.min(...all)), Math.ceil(Math.max(...all))]).toEqual([2, 30]);
});

test.each([1, 2, 3])("in draw %i, a demotion within one message adds 400 ms to that message's link only", (draw) => {
  const [plain, demoting] = [1, 2].map((depth) => new Priorities({ draw, depth, within: 1 }));
  expect([1, 2, 1].map((to) => demoting.delayUs(0, to) - plain.delayUs(0, to))).toEqual([400_000, 0, 400_000]);
});

import * as fc from "fast-check";
import { DueQueue, type Due } from "./queue";

/** Times come from a small range, so that ties are common. `undefined` means a pop. */
const steps = fc.array(fc.option(fc.nat({ max: 20 }), { nil: undefined }), { maxLength: 200 });

test("pops items in sorted order, breaking ties by scheduling order", async () => {
  await fc.assert(
    fc.property(steps, (atUsOrPop) => {
      const queue = new DueQueue<Due>();
      let sorted: Due[] = [];
      for (const [order, atUs] of atUsOrPop.entries()) {
        if (atUs === undefined) {
          expect(queue.pop()).toEqual(sorted.shift());
        } else {
          queue.push({ atUs, order });
          sorted = [...sorted, { atUs, order }].sort((a, b) => a.atUs - b.atUs || a.order - b.order);
        }
        expect(queue.size).toBe(sorted.length);
      }
      while (sorted.length > 0) expect(queue.pop()).toEqual(sorted.shift());
      expect(queue.pop()).toBeUndefined();
    }),
    { seed: 1, numRuns: 30 },
  );
});

test("a removed item is never popped, and the others keep their order", async () => {
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat({ max: 20 }), fc.boolean()), { maxLength: 100, size: "max" }), (wishes) => {
      const queue = new DueQueue<Due>();
      const items = wishes.map(([atUs], order): Due => ({ atUs, order }));
      for (const item of items) queue.push(item);
      // The second removal of an item does nothing.
      for (const item of [...items, ...items]) if (wishes[item.order][1]) queue.remove(item);
      const left = items.filter(({ order }) => !wishes[order][1]).sort((a, b) => a.atUs - b.atUs);
      expect(Array.from({ length: queue.size }, () => queue.pop())).toEqual(left);
    }),
    { seed: 1, numRuns: 30 },
  );
});

test("a queue ignores the removal of another queue's item", () => {
  const one = new DueQueue<Due>();
  const other = new DueQueue<Due>();
  one.push({ atUs: 1, order: 0 });
  other.push({ atUs: 2, order: 0 });
  one.remove(other.peek()!);
  expect([one.pop()?.atUs, other.pop()?.atUs, other.size]).toEqual([1, 2, 0]);
});

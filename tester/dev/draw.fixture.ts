/** Draws values from an arbitrary at once. `fc.sample` is asynchronous, so it can't fill a table of tests. */
import * as fc from "fast-check";
import { xoroshiro128plus } from "pure-rand/generator/xoroshiro128plus";

export function draw<T>(arbitrary: fc.Arbitrary<T>, { numRuns, seed }: { numRuns: number; seed: number }): T[] {
  // A property favors edge cases in its first runs, as in `fc.assert`.
  const property = fc.property(arbitrary, () => true);
  const source = xoroshiro128plus(seed);
  return Array.from({ length: numRuns }, (_, run) => {
    source.jump();
    return property.generate(new fc.Random(source), run).value[0];
  });
}

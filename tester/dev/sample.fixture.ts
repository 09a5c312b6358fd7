/** Test sampling: CI runs a fixed sample of similar cases. `make test-long` sets WHOLE and runs all of them. */

const IS_WHOLE = process.env.WHOLE !== undefined;

/** Returns every `oneIn`th item, starting with the first, or all items in `make test-long`. */
export function sampleOf<T>(all: readonly T[], oneIn: number): T[] {
  return IS_WHOLE ? [...all] : all.filter((_, i) => i % oneIn === 0);
}

/** Returns the number of cases to run: `all` in `make test-long`, and `all / oneIn` rounded up otherwise. */
export function shareOf(all: number, oneIn: number): number {
  return IS_WHOLE ? all : Math.ceil(all / oneIn);
}

/** Declares a slow test that only `make test-long` runs. CI has other tests for the same command. */
export const longTest = IS_WHOLE ? test : test.skip;

/** Like {@link longTest}, for all tests that `define` declares. */
export function longTests(define: () => void): void {
  (IS_WHOLE ? describe : describe.skip)("in make test-long", define);
}

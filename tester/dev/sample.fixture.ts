/** Lets a suite run a fixed sample of its similar cases. With LONG_TESTS=1, as in `make test-long`, it runs more. */

export const IS_LONG = process.env.LONG_TESTS === "1";

/** Returns every `oneIn`th item, starting with the first. A long run gets every `longOneIn`th. */
export function sampleOf<T>(all: readonly T[], oneIn: number, longOneIn = 1): T[] {
  return all.filter((_, i) => i % (IS_LONG ? longOneIn : oneIn) === 0);
}

/** Returns the number of cases to run: `all` in a long run, and `all / oneIn` rounded up otherwise. */
export function shareOf(all: number, oneIn: number): number {
  return IS_LONG ? all : Math.ceil(all / oneIn);
}

/**
 * Declares a slow test that only a long run includes. CI has other tests for the same command. The long run then
 * skips the suite's other tests, because CI runs those.
 */
export const longTest = IS_LONG ? test.only : test.skip;

/** Like {@link longTest}, for all tests that `define` declares. */
export function longTests(define: () => void): void {
  (IS_LONG ? describe.only : describe.skip)("in make test-long", define);
}

/** Like {@link longTest}, but the other tests still run. Use it if they prepare something, or take a sample. */
export const extraTest = IS_LONG ? test : test.skip;

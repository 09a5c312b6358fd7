/** For tests: CI runs a fixed share of what is alike. `make test-long` sets WHOLE, and runs all of it. */

const IS_WHOLE = process.env.WHOLE !== undefined;

/** Every `oneIn`th of them, from the first; all of them where everything is run. */
export function sampleOf<T>(all: readonly T[], oneIn: number): T[] {
  return IS_WHOLE ? [...all] : all.filter((_, i) => i % oneIn === 0);
}

/** A number of cases: `all` where everything is run, and else one in `oneIn` of them. */
export function shareOf(all: number, oneIn: number): number {
  return IS_WHOLE ? all : Math.ceil(all / oneIn);
}

/** A dear test that only `make test-long` runs. CI has other tests of the same command. */
export const longTest = IS_WHOLE ? test : test.skip;

/** The same for tests that `define` declares in a way of their own. */
export function longTests(define: () => void): void {
  (IS_WHOLE ? describe : describe.skip)("in make test-long", define);
}

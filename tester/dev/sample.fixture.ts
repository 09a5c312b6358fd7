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

/** Applies {@link sampleOf} to a table of tests: `sampled(test, 3).each([…])`. */
export function sampled(declare: Pick<jest.It, "each">, oneIn: number): Pick<jest.It, "each"> {
  const each = (table: readonly unknown[]) => declare.each(sampleOf(table, oneIn));
  return { each: each as jest.Each };
}

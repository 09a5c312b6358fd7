/** Lets CI run a fixed sample of a table's similar rows. With LONG_TESTS=1, as in `make test-long`, all of them run. */

export const IS_LONG = process.env.LONG_TESTS === "1";

/** Returns every `oneIn`th item, starting with the first. */
export function sampleOf<T>(all: readonly T[], oneIn: number): T[] {
  return all.filter((_, i) => IS_LONG || i % oneIn === 0);
}

/** Applies {@link sampleOf} to a table of tests: `sampled(test, 3).each([…])`. */
export function sampled(declare: Pick<jest.It, "each">, oneIn: number): Pick<jest.It, "each"> {
  const each = (table: readonly unknown[]) => declare.each(sampleOf(table, oneIn));
  return { each: each as jest.Each };
}

/** For tests: CI runs a fixed share of what is alike. `make test-long` sets WHOLE, and runs all of it. */

/** Every `oneIn`th of them, from the first; all of them where everything is run. */
export function sampleOf<T>(all: readonly T[], oneIn: number): T[] {
  return process.env.WHOLE === undefined ? all.filter((_, i) => i % oneIn === 0) : [...all];
}

import TestSequencer from "@jest/test-sequencer";
import type { Test } from "@jest/test-result";

/** Orders the kit's suites for `make test`. Slow suites go first, so that the workers finish at about the same time. */
export default class SlowFirst extends TestSequencer {
  override async sort(tests: Test[]): Promise<Test[]> {
    const sorted = await super.sort(tests);
    const rankOf = ({ path }: Test): number =>
      [".long.test.ts", ".slow.test.ts", ""].findIndex((end) => path.endsWith(end));
    return sorted.sort((a, b) => rankOf(a) - rankOf(b));
  }
}

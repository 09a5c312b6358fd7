import TestSequencer from "@jest/test-sequencer";
import type { Test } from "@jest/test-result";

/** Orders the kit's suites for `make test`. Slow ones go first, or the last one would run while the other workers sat idle. */
export default class SlowFirst extends TestSequencer {
  override async sort(tests: Test[]): Promise<Test[]> {
    const sorted = await super.sort(tests);
    const rankOf = ({ path }: Test): number =>
      [".long.test.ts", ".slow.test.ts", ""].findIndex((end) => path.endsWith(end));
    return sorted.sort((a, b) => rankOf(a) - rankOf(b));
  }
}

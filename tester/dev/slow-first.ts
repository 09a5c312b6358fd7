/** Orders the kit's own suites in `make test`. Without timings from earlier runs, jest would start with the largest file. */
import TestSequencer from "@jest/test-sequencer";
import type { Test } from "@jest/test-result";

/** Runs long and slow suites first. If one started last, it would keep a single worker busy while the others sat idle. */
export default class SlowFirst extends TestSequencer {
  override async sort(tests: Test[]): Promise<Test[]> {
    const sorted = await super.sort(tests);
    const rankOf = ({ path }: Test): number =>
      [".long.test.ts", ".slow.test.ts", ""].findIndex((end) => path.endsWith(end));
    return sorted.sort((a, b) => rankOf(a) - rankOf(b));
  }
}

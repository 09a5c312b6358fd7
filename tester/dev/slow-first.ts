/** The order of the kit's own suites in `make test`. Without times of earlier runs, jest would begin with the largest file. */
import TestSequencer from "@jest/test-sequencer";
import type { Test } from "@jest/test-result";

/** Slow suites come first: one that begins last keeps a single worker busy while the other has nothing to do. */
export default class SlowFirst extends TestSequencer {
  override async sort(tests: Test[]): Promise<Test[]> {
    const sorted = await super.sort(tests);
    const isSlow = ({ path }: Test): boolean => path.endsWith(".slow.test.ts");
    return [...sorted.filter(isSlow), ...sorted.filter((test) => !isSlow(test))];
  }
}

import TestSequencer from "@jest/test-sequencer";
import type { Test } from "@jest/test-result";

/** Without timings, jest starts the largest files first. The budgets' suite is small, but grades every lab part. */
const SLOWEST = /(?<!\.whole)\.long\.test\.ts$|work\.slow/;

/** Orders the kit's suites for checks.cjs. Slow suites go first, so that the workers finish at about the same time. */
export default class SlowFirst extends TestSequencer {
  override async sort(tests: Test[]): Promise<Test[]> {
    const sorted = await super.sort(tests);
    const rankOf = ({ path }: Test): number =>
      [SLOWEST, /\.(long|slow|e2e)\.test\.ts$/, /$/].findIndex((end) => end.test(path));
    return sorted.sort((a, b) => rankOf(a) - rankOf(b));
  }
}

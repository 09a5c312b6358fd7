/** Runs the labs' jest suites in name order, 2A before 2B. By default, jest starts with the slowest. */
import TestSequencer from "@jest/test-sequencer";
import type { Test } from "@jest/test-result";

export default class LabSequencer extends TestSequencer {
  override sort(tests: readonly Test[]): Test[] {
    return [...tests].sort((a, b) => (a.path < b.path ? -1 : 1));
  }
}

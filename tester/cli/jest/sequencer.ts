/** The order of the labs' jest suites: by their names, 2A before 2B. jest would begin with the slowest. */
import TestSequencer from "@jest/test-sequencer";
import type { Test } from "@jest/test-result";

export default class LabSequencer extends TestSequencer {
  override sort(tests: readonly Test[]): Test[] {
    return [...tests].sort((a, b) => (a.path < b.path ? -1 : 1));
  }
}

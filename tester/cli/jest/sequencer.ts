/** Runs a student's own suites first, and then the labs', 2A before 2B. By default, jest starts with the slowest. */
import TestSequencer from "@jest/test-sequencer";
import type { Test } from "@jest/test-result";

export default class LabSequencer extends TestSequencer {
  override sort(tests: readonly Test[]): Test[] {
    const keyOf = ({ context, path }: Test): string => `${context.config.displayName?.name === "mine" ? 0 : 1}${path}`;
    return [...tests].sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
  }
}

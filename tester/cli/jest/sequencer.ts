/** Runs a student's own suites first, and then the labs', 2A before 2B. By default, jest starts with the slowest. */
import TestSequencer from "@jest/test-sequencer";
import type { Test } from "@jest/test-result";

function suitesOf(project: string, tests: readonly Test[]): Test[] {
  const own = tests.filter(({ context }) => context.config.displayName?.name === project);
  return own.sort((a, b) => (a.path < b.path ? -1 : 1));
}

export default class LabSequencer extends TestSequencer {
  override async sort(tests: Test[]): Promise<Test[]> {
    const students = [...suitesOf("mine", tests), ...suitesOf("labs", tests)];
    const others = await super.sort(tests.filter((test) => !students.includes(test)));
    return [...students, ...others];
  }
}

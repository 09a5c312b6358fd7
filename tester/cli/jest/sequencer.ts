/** Runs a student's own suites first, and then the labs', 2A before 2B. By default, jest starts with the slowest. */
import TestSequencer, { type TestSequencerOptions } from "@jest/test-sequencer";
import type { AggregatedResult, Test } from "@jest/test-result";
import { without } from "../../base/lists";
import { sortBy } from "../../base/sort-by";

function suitesOf(project: string, tests: readonly Test[]): Test[] {
  const projectTests = tests.filter(({ context }) => context.config.displayName?.name === project);
  return sortBy(projectTests, ({ path }) => path);
}

export default class LabSequencer extends TestSequencer {
  constructor(private readonly options: TestSequencerOptions) {
    super(options);
  }

  override async sort(tests: Test[]): Promise<Test[]> {
    const studentSuites = [...suitesOf("mine", tests), ...suitesOf("labs", tests)];
    const others = await super.sort(without(tests, studentSuites));
    return [...studentSuites, ...others];
  }

  /**
   * Projects with the same id share one file of results, which jest would overwrite with each project's own copy. A new
   * sequencer reads the file again, so it keeps what the earlier projects have written.
   */
  override cacheResults(tests: Test[], results: AggregatedResult): void {
    for (const project of new Set(tests.map(({ context }) => context))) {
      const projectTests = tests.filter(({ context }) => context === project);
      new TestSequencer(this.options).cacheResults(projectTests, results);
    }
  }
}

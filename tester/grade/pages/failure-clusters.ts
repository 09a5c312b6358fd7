/** Groups a class's failed tests by their cause, so that the class report can show the most common mistakes. */
import { groupsBy, unique } from "../../base/lists";
import { testsOf, type Grade, type TestGrade, type Failure } from "../result";
import { causeAmong } from "./best-explained";
import { sheetOf } from "../sheet";

/** The failures of one test that have the same cause. */
export interface TestCluster {
  lab: string;
  scenario: string;
  title: string;
  /** The indexes of the submissions, in ascending order. */
  submissions: number[];
  /**
   * An example run from the highest-scoring submission, which has the fewest other bugs and so shows the cause best.
   */
  example: { submission: number; token: string };
}

/** All failures in a class that have the same cause. */
export interface FailureCluster {
  /** The first rule that was broken, or the law's title if the diagnosis found none. */
  cause: string;
  /**
   * The sections of the Raft paper that the cause refers to. Empty unless the cause is a law, as grades cite only laws.
   */
  sources: string[];
  /** The indexes of all affected submissions, in ascending order and without duplicates. */
  submissions: number[];
  failures: number;
  /** Sorted by the number of submissions that failed each test, highest first. */
  tests: TestCluster[];
}

interface FailedSubmissionTest {
  submission: number;
  /** The submission's total. */
  points: number;
  lab: string;
  test: TestGrade;
  failure: Failure;
}

function collectFailures(grades: readonly Grade[]): FailedSubmissionTest[] {
  return grades.flatMap((grade, submission) => {
    const points = sheetOf(grade).earned;
    return grade.labs.flatMap(({ lab, tests }) =>
      tests.flatMap((test) =>
        test.verdict === "fail" && test.failure !== undefined
          ? [
              {
                submission,
                points,
                lab,
                test,
                failure: { ...test.failure, cause: causeAmong(test.failure, testsOf(grade)) },
              },
            ]
          : [],
      ),
    );
  });
}

/**
 * Groups the failures by cause, and then by test. Causes are sorted by number of submissions, then by number of
 * failures.
 */
export function clusterFailures(
  grades: readonly Grade[],
  causeOf = (failure: FailedSubmissionTest["failure"]) => failure.cause,
): FailureCluster[] {
  const clusters = [...Map.groupBy(collectFailures(grades), ({ failure }) => causeOf(failure))].map(
    ([cause, own]): FailureCluster => ({
      cause,
      sources: unique(
        own.map(({ failure: { violation } }) => (violation.title === cause ? violation.source : "")),
      ).filter(Boolean),
      submissions: unique(own.map(({ submission }) => submission)),
      failures: own.length,
      tests: groupsBy(own, ({ lab, test }) => `${lab}/${test.scenario}`)
        .map(testCluster)
        .sort((a, b) => b.submissions.length - a.submissions.length),
    }),
  );
  return clusters.sort((a, b) => b.submissions.length - a.submissions.length || b.failures - a.failures);
}

function testCluster(own: readonly FailedSubmissionTest[]): TestCluster {
  const { lab, test } = own[0];
  const best = own.reduce((found, each) => (each.points > found.points ? each : found));
  return {
    lab,
    scenario: test.scenario,
    title: test.title,
    submissions: own.map(({ submission }) => submission),
    example: { submission: best.submission, token: best.failure.token },
  };
}

/** Holds the timeline's lists of writes against the fields that it shows, for the bank's programs. */
import { withRunReport, type ExplainedResult } from "../../../tester/explain/explain";
import { traceOf } from "../../../tester/explain/parsed-trace";
import { buildTimelineReport } from "../../../tester/report/timeline/page-content";
import { PageRun } from "../../../tester/report/timeline/page/run";
import { describeTrigger } from "../../../tester/report/timeline/page/writes-view";
import type { TimelineData } from "../../../tester/report/timeline/timeline-data";
import { checkLists } from "../../../tester/report/timeline/write-history.fixture";
import { allVariants } from "../../programs/bank";
import { subjectOf } from "../mutate/bank-programs";
import { trialOf } from "../mutate/bank-programs.fixture";
import { inspectedFailure, raftMutants } from "./failures";

/** In this program's failure, two requests arrive at the same time. */
const SIMULTANEOUS = "empty-log-restarts-at-index-zero";

/** The lists depend little on the bug, so the first two of each lab part are enough. */
const PROGRAMS = [
  ...[...Map.groupBy(raftMutants, ({ lab }) => lab).values()].flatMap((alike) => alike.slice(0, 2)),
  ...raftMutants.filter(({ name }) => name === SIMULTANEOUS),
];

function pageOf(result: Pick<ExplainedResult, "runReport" | "trace" | "states" | "code">): TimelineData {
  const runReport = result.runReport!;
  const { events } = traceOf(runReport.run, result.trace!);
  return buildTimelineReport({ ...result, runReport, events, impl: "bank" }).data;
}

describe("each change of a field has a row, and the newest row has the shown value", () => {
  const changes: { hasLine: boolean }[] = [];

  test.each(PROGRAMS)("in the failure of $name", async (mutant) => {
    const failure = await inspectedFailure(mutant, trialOf(mutant));
    const checked = failure === undefined ? { changes: [], faults: [] } : checkLists(pageOf(failure));
    changes.push(...checked.changes);
    expect(checked.faults).toEqual([]);
  });

  // A long run's page keeps only the writes near its steps.
  test("and most of those rows name a line", () => {
    const withLine = changes.filter(({ hasLine }) => hasLine);
    expect(withLine.length).toBeGreaterThan(changes.length / 2);
  });
});

test("a write for an event that arrived during a pause is listed only once the pause has ended", async () => {
  const run = { lab: "2a", scenario: "paused-leader", seed: 1, edits: "", trace: "always" } as const;
  const [variant] = allVariants;
  const { outcome, trace, states } = await trialOf(variant).run({ ...run, inspects: true });
  const code = await subjectOf(variant).program("raft");
  const page = new PageRun(pageOf(withRunReport({ shown: outcome, trace, states, code })));
  const resume = page.events.find((event) => event.kind === "resume")!;
  const termRowsAt = (place: number) => page.writes.list(resume.server, "Raft.currentTerm", place);

  const [late, earlier] = termRowsAt(page.turns[page.turnOf[resume.n]].last);
  expect(late.kind).toBe("write");
  expect(describeTrigger(page, late.ns[0])).toBe("after a pause");
  expect(termRowsAt(resume.n - 1)[0]).toEqual(earlier);
  expect(describeTrigger(page, earlier.ns[0])).not.toBe("after a pause");
  expect(checkLists(page.data).faults).toEqual([]);
});

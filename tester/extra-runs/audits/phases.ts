/** The two phases that audit a passing run: without stalls, and with them. */
import { isAudit, printEdits } from "../../engine/trace/edit";
import { summarizeLocks } from "../../engine/trace/stalls";
import { mergeGoals } from "../../laws/goals/goal";
import { runOnce, type Run } from "../../run/run-once";
import { languageOf } from "../../submission/languages";
import { unlessStopped, zeroOrOne, type Phase } from "../phase";
import { Auditor } from "./auditor";

/**
 * If a replayed audit passes, it is retried from this many events, since a code change may have shifted the event
 * numbers.
 */
const RETRY_STARTING_EVENTS = 6;

export const audits: Phase = {
  applies: ({ scenario }) => scenario.abilities?.isAudited === true,
  // The passing run may itself be an audit that a student replays after a code change. The audit is then removed from
  // its edits, and similar audits are tried from other events. If it played stories, the same ones are played.
  async play({ loaded, scenario, passed, options }) {
    const { seed } = passed.outcome;
    const edits = passed.edited.all.filter((edit) => !isAudit(edit));
    const isReplayedAudit = edits.length < passed.edited.all.length;
    const base = isReplayedAudit ? await runOnce(loaded, scenario, seed, printEdits(edits), options) : passed;
    if (base.outcome.verdict !== "pass") return { failed: [base], runs: 0 };
    const auditor = new Auditor(loaded, scenario, seed, options, isReplayedAudit ? RETRY_STARTING_EVENTS : undefined);
    const replayedAudit = passed.edited.last("isolation", "continuation");
    const { events } = base.trace;
    let failed: Run[] = [];
    if (replayedAudit?.kind === "continuation")
      failed = zeroOrOne(await auditor.retryFromOtherEvents(replayedAudit, { events, edits }));
    else if (options.audits === "all") await unlessStopped(addAll(auditor.failures(events, edits), failed));
    else failed = zeroOrOne(await auditor.findFirstFailure(events, edits));
    const auditGoals = mergeGoals(auditor.goals);
    const { count: runs, unfinished } = auditor;
    return { failed, runs, unfinished, reported: auditGoals.length > 0 ? { auditGoals } : {} };
  },
};

async function addAll(runs: AsyncIterable<Run>, to: Run[]): Promise<void> {
  for await (const run of runs) to.push(run);
}

export const stalls: Phase = {
  // A test with a `race` has a single server. Its only audit is this one, which needs a language with threads.
  applies: ({ loaded, scenario: { abilities } }) =>
    abilities?.isAudited === true || (abilities?.race !== undefined && languageOf(loaded.program)?.hasThreads === true),
  costsPoints: ({ abilities }) => abilities?.stallsCount === true,
  async play({ loaded, scenario, passed, options }) {
    if (passed.edited.all.some(isAudit)) return { failed: [], runs: 0 };
    const auditor = new Auditor(loaded, scenario, passed.outcome.seed, options);
    return {
      failed: zeroOrOne(await auditor.stall(passed.trace.events, passed.edited.all)),
      runs: auditor.count,
      unfinished: auditor.unfinished,
      // In a service's test, leave out the locks of the Raft underneath: earlier lab parts have stalled those.
      reported: summarizeLocks(
        auditor.locks.filter(({ isInReplica }) => !isInReplica || (scenario.role ?? "raft") === "raft"),
      ),
    };
  },
};

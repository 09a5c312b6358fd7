/**
 * Lists the detectors of the Raft diagnosis. Each reads a run's trace, and reports the servers that break one rule or a
 * few related ones.
 */
import { AppliedEntries } from "./commits/applied-entries";
import { LeaderCommits } from "./commits/leader-commits";
import type { Detector } from "./detector";
import { CandidateLog, VoteByLog } from "./elections/candidate-log";
import { OneVote } from "./elections/one-vote";
import { SilentHandlers } from "./elections/silent-handlers";
import { TimerResets } from "./elections/timer-resets";
import { VoteCount } from "./elections/vote-count";
import { AppendSuccess } from "./log/append-success";
import { AppliedAsSent, SentEntries } from "./log/sent-entries";
import { LateCuts, RemovedEntries } from "./log/removals";
import { LogAfterAppend } from "./log/log-after-append";
import { ReportedLogs } from "./log/reported-logs";
import { SavedCommands } from "./log/saved-commands";
import { StartPromises } from "./log/start-promises";
import { IncompleteSaves, SavedBeforeAnswered, RestoredState } from "./persistence";
import { InstalledSnapshots, SentSnapshots } from "./snapshots/transfers";
import { SavedSnapshots } from "./snapshots/saved-snapshots";
import { HigherTerm } from "./terms/higher-term";
import { Leadership } from "./terms/leadership";
import { LowerTerm } from "./terms/lower-term";
import { ReportedTerm, TermsGrow } from "./terms/reported-term";
import type { RaftFindings } from "../rule";

/** Creates the detectors for one run. If two report the same event, the one listed earlier takes priority. */
export function createDetectors(findings: RaftFindings): Detector[] {
  const oneVote = new OneVote(findings);
  const appendSuccess = new AppendSuccess(findings);
  const leaderCommits = new LeaderCommits(findings);

  return [
    new ReportedTerm(findings),
    new IncompleteSaves(findings),
    oneVote,
    new VoteByLog(findings, oneVote),
    new TermsGrow(findings),
    new HigherTerm(findings),
    new LowerTerm(findings),
    new TimerResets(findings),
    new Leadership(findings),
    new VoteCount(findings),
    new CandidateLog(findings),
    new AppliedAsSent(findings),
    appendSuccess,
    new LogAfterAppend(findings, appendSuccess),
    new RemovedEntries(findings),
    new AppliedEntries(findings, leaderCommits),
    leaderCommits,
    new LateCuts(findings),
    new StartPromises(findings),
    new SavedCommands(findings),
    new SentEntries(findings),
    new SavedBeforeAnswered(findings),
    new RestoredState(findings),
    new SavedSnapshots(findings),
    new InstalledSnapshots(findings),

    new SentSnapshots(findings),
    new SilentHandlers(findings),
    new ReportedLogs(findings),
  ];
}

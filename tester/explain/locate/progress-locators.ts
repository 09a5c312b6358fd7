/**
 * The locators for a Raft run that makes no progress in elections or replication. Each takes one kind of fact from the
 * diagnosis, such as "no-heartbeat", and picks the recorded hit (a read, write, call or condition) of the submission's
 * code that the report shows as the suspect.
 *
 * The cursor starts at the fact's node and event, and `cursor.is` tests the fact's subcase. `changes("next")` matches
 * writes to nextIndex, whatever the program calls it. `whyNot` and its relatives find the hit that kept an action from
 * happening. A suspect's `remark` is a sentence for the report.
 */
import type { Probe } from "../../engine/runtime/program";
import { findChoosingHit, inputsOf, readsOf } from "../replay/flow";
import type { RecordedHit } from "../replay/probed";
import { isKind } from "../search-lists";
import { findTimerSource } from "../stuck/timers";
import {
  APPENDS,
  APPLIES,
  ASKS_FOR_VOTES,
  builds,
  calls,
  changes,
  reads,
  READS_MESSAGE,
  TESTS,
  TIMERS,
} from "./actions";
import { locateRestore, locateUnsaved, locateVoteCount } from "./raft-locators";
import type { Suspect, RunCursor, Locator } from "./run-cursor";
import { findMessage, activityFrom, timerResets, findWaitOfRequest, whyNot, whyNotHere, whyUnchanged } from "./why-not";

/** Suspects the handler that keeps clearing the timer, or else whatever stands in the way of an election. */
function locateSilentServer(cursor: RunCursor): Suspect {
  const reset = cursor.is("timer-cleared") ? cursor.deciderOf(cursor.back("disarm").lastInTurn(TIMERS)) : undefined;
  const message = reset && findMessage(cursor, reset.turn);
  if (reset) return { ...reset, remark: message && { kind: "timer-cleared", message } };
  return whyNot(cursor, ASKS_FOR_VOTES);
}

/** Whether a condition is a helper's check for a higher term, which rightly does nothing for a heartbeat. */
function isHelpersTermCheck(cursor: RunCursor, condition: RecordedHit): boolean {
  const functionOf = ({ probe }: RecordedHit) => cursor.run.structure.functionAround(probe);
  const terms = cursor.probesOf(reads("term"));
  return (
    readsOf(cursor.run, condition).some(({ probe }) => terms.includes(probe)) &&
    !cursor.hits(READS_MESSAGE).some((hit) => functionOf(hit) === functionOf(condition))
  );
}

/** Suspects the handler of the leader's last message. */
function locateLeaderMessageHandler(cursor: RunCursor): Suspect {
  const lastDelivery = cursor.back("deliver");
  const resets = timerResets(cursor);
  const blocking = whyNotHere(lastDelivery, resets, 1);
  const suspect = blocking && isHelpersTermCheck(lastDelivery, blocking) ? undefined : blocking;
  return lastDelivery.first(resets) ?? suspect ?? lastDelivery.lastInTurn(changes("role"));
}

/** If the leader's last message set no new timer, its handler is at fault. Otherwise the old timer wasn't cleared. */
function locateOldTimer(cursor: RunCursor): Suspect {
  const timer = findTimerSource(cursor.run, cursor.turn);
  const hasSetTimer = cursor.back("deliver").turn?.effects.some(isKind("arm"));
  const handler = hasSetTimer ? undefined : locateLeaderMessageHandler(cursor);
  return handler === undefined ? timer : { ...handler, remark: timer?.remark };
}

/** Suspects the line that set the timer whose firing the cursor is at. */
export function locateTimer(cursor: RunCursor): Suspect {
  return cursor.is("unplaced-timer") ? undefined : findTimerSource(cursor.run, cursor.turn);
}

/**
 * Suspects the comparison of the logs, unless the last condition on the vote didn't depend on it. Then it suspects that
 * condition.
 */
function locateRefusedVote(cursor: RunCursor): Suspect {
  const votes = cursor.probesOf(reads("vote"));
  const logs = cursor.probesOf(reads("lastLog"));
  const uses = (test: RecordedHit, probes: Probe[]) =>
    inputsOf(cursor.run, test).some(({ probe }) => probes.includes(probe));
  const last = cursor.hits(TESTS).findLast((test) => uses(test, [...votes, ...logs]));
  const comparison = cursor.check("lastLog");
  if (last === undefined || uses(last, logs)) return comparison ?? cursor.mostSpecificHit;
  // A condition's inputs may lack those of a helper function, so a comparison after the vote's check stays suspect.
  const vote = inputsOf(cursor.run, last).find(({ probe }) => votes.includes(probe))!;
  return comparison !== undefined && comparison.position > vote.position ? comparison : last;
}

/** Locates why a follower keeps rejecting entries. The cursor's nodes are that follower and its leader. */
function locateRefusal(cursor: RunCursor): Suspect {
  const [follower, leaderId] = cursor.subject.nodes;
  const leader = cursor.on(leaderId).atEnd;
  // The leader asks for a previous entry that can't exist, so suspect the code that built the request.
  if (cursor.is("impossible-entry")) return leader.lastBuilt("previous");
  if (cursor.is("had-entry-at-boot")) return locateRestore(cursor);
  // The follower's own handler is at fault.
  if (cursor.is("has-entry", "other-term", "same-hint")) return cursor.mostSpecificHit;
  if (cursor.is("lost-snapshot")) return undefined;
  // The follower may have lost entries in a crash. The suspect has a note only if a turn changed the log and saved
  // nothing.
  const lost = locateUnsaved(cursor.back("crash"), "log");
  if (lost?.note !== undefined) return lost;
  // Otherwise, suspect how the leader moves nextIndex after a rejection.
  const reply = leader.back("return", ({ from }) => from === follower);
  return reply.first(changes("next")) ?? whyUnchanged(reply, "next");
}

/**
 * Locates why a leader doesn't commit the fact's index, although followers confirmed it. The search follows the data:
 * from matchIndex to the commit index, and then to the code that applies.
 */
function locateNotCommitted(cursor: RunCursor): Suspect {
  if (cursor.is("commit-announced")) return locateNotApplied(cursor);
  // A write without a recorded value gives NaN, so it never counts as behind.
  const isBehind = (write: RecordedHit | undefined) => Number(write?.result || NaN) < cursor.subject.index!;
  const match = cursor.lastInTurn(changes("match"));
  const commit = cursor.lastInTurn(changes("commit"));
  // The commit index moved in this turn, and no stale matchIndex held it back, so the trouble lies in applying.
  if (commit !== undefined && !(isBehind(commit) && isBehind(match))) return locateNotApplied(cursor);
  if (match === undefined) return whyUnchanged(cursor, "match");
  if (isBehind(match)) return cursor.lastChange("match");
  return (
    whyNotHere(cursor, changes("commit")) ?? whyNot(cursor, changes("commit"), activityFrom(cursor, cursor.n)) ?? match
  );
}

/** Suspects what stops the applier, if the commit index is ahead. Otherwise suspects what should have moved that. */
function locateNotApplied(cursor: RunCursor): Suspect {
  const commit =
    findUnappliedCommit(cursor) ?? (cursor.is("commit-announced") ? cursor.last(changes("commit")) : undefined);
  if (commit !== undefined || cursor.is("commit-announced")) return locateStoppedApplier(cursor, commit);
  return findChoosingHit(cursor.run, cursor.first(changes("commit"))) ?? whyUnchanged(cursor, "commit");
}

/** Returns the server's last write of its commit index, if it hasn't applied that far. */
function findUnappliedCommit({ atEnd }: RunCursor): RecordedHit | undefined {
  const commit = atEnd.last(changes("commit"));
  const applied = [atEnd.back("apply"), atEnd.back("applySnapshot")].map(({ event }) =>
    event !== undefined && "index" in event ? event.index : 0,
  );
  return Number(commit?.result) > Math.max(...applied) ? commit : undefined;
}

/**
 * Locates why a server doesn't apply what it has committed. `commit` is the write of the commit index, if it was found,
 * and `blocking` is the hit that keeps the applier from running.
 */
function locateStoppedApplier(cursor: RunCursor, commit: RecordedHit | undefined): Suspect {
  const blocking = whyNot(cursor, APPLIES, activityFrom(cursor, commit?.turn.n ?? cursor.n));
  if (commit === undefined) return blocking;
  // The applier waits for a signal, which the code that committed should have sent.
  if (blocking?.kind === "signal") return { ...commit, remark: blocking.remark };
  if (blocking !== undefined && blocking.kind !== "condition") return blocking;
  // If the turn that committed went on toward applying and stopped at a condition, prefer that condition to those of
  // later turns.
  const closest = whyNotHere(cursor.to(commit), APPLIES);
  return closest !== undefined && closest.position > commit.position ? closest : (blocking ?? commit);
}

/** The messages don't show why a server is behind, but its commit index may. */
function locateWaitToApply(cursor: RunCursor): Suspect {
  const commit = findUnappliedCommit(cursor);
  return commit && locateStoppedApplier(cursor, commit);
}

/** If a leader repeats entries after a late refusal, which is the fact's second event, suspects how it took that. */
function locateLateRefusal(cursor: RunCursor): Suspect {
  return cursor.subject.at.length > 1 ? cursor.earlier.first(changes("next")) : undefined;
}

/** For a fact that has too many causes to point to a line. */
const noSuspect: Locator = () => undefined;

/** The locators by kind of fact, in order of priority: the first kind that a run has is followed. */
export const PROGRESS_LOCATORS: Record<string, Locator> = {
  "other-voters": noSuspect,
  "votes-ignored": locateVoteCount,
  "old-timer": locateOldTimer,
  "same-term": (cursor) => cursor.last(changes("vote")),
  "one-by-one": (cursor) => cursor.last(calls("send")),
  "refused-vote": locateRefusedVote,
  "silent-server": locateSilentServer,
  "no-candidate": locateSilentServer,
  "split-votes": noSuspect,
  "few-votes": noSuspect,
  "no-heartbeat": (cursor) => whyNot(cursor, APPENDS),
  "needless-election": locateLeaderMessageHandler,
  "steps-down": (cursor) => cursor.deciderOf(cursor.first(changes("role"))),
  "start-refuses": (cursor) => cursor.back("start").lastInTurn(TESTS),
  "no-reply": findWaitOfRequest,
  refusals: locateRefusal,
  "same-snapshot": noSuspect,
  "not-sent": noSuspect,
  "not-offered": noSuspect,
  "not-committed": locateNotCommitted,
  alone: noSuspect,
  "commit-not-told": (cursor) => cursor.lastBuilt("leaderCommit") ?? cursor.last(builds("previous")),
  "not-applied": locateNotApplied,
  "leader-waits": locateWaitToApply,
  "follower-waits": locateWaitToApply,
  traffic: locateLateRefusal,
  "no-compaction": noSuspect,
  "misplaced-log": noSuspect,
  "other-snapshot": noSuspect,
};

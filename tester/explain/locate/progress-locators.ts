/**
 * The locators for a Raft run that makes no progress in elections or replication. Each takes one kind of fact from the
 * diagnosis, such as "no-heartbeat", and picks the recorded step of the submission's code that the report shows as the
 * suspect.
 */
import type { Probe } from "../../engine/runtime/program";
import { chooserOf, inputsOf } from "../replay/flow";
import type { Step } from "../replay/probed";
import { timerOf } from "../stuck/timers";
import { APPENDS, APPLIES, ASKS_FOR_VOTES, builds, calls, changes, reads, TESTS, TIMERS } from "./actions";
import type { Suspect, RunCursor, Locator } from "./run-cursor";
import { messageOf, activityFrom, timerResets, waitOfRequest, whyNot, whyNotHere, whyUnchanged } from "./questions";
import { restores, locateUnsaved, wins } from "./raft-locators";

/** Suspects the handler that keeps clearing the timer, or else whatever stands in the way of an election. */
function silent(cursor: RunCursor): Suspect {
  const reset = cursor.is("timer-cleared") ? cursor.deciderOf(cursor.back("disarm").final(TIMERS)) : undefined;
  const message = reset && messageOf(cursor, reset.turn);
  if (reset) return { ...reset, says: message && `It last cleared one while handling ${message}.` };
  return whyNot(cursor, ASKS_FOR_VOTES);
}

/** Suspects the handler of the leader's last message. */
function heardLeader(cursor: RunCursor): Suspect {
  const heard = cursor.back("deliver");
  const resets = timerResets(cursor);
  return heard.first(resets) ?? whyNotHere(heard, resets, 1) ?? heard.final(changes("role"));
}

/** If the leader's last message set no new timer, its handler is at fault. Otherwise the old timer wasn't cleared. */
function oldTimer(cursor: RunCursor): Suspect {
  const timer = timerOf(cursor.run, cursor.turn);
  const hasSetTimer = cursor.back("deliver").turn?.effects.some(({ kind }) => kind === "arm");
  const handler = hasSetTimer ? undefined : heardLeader(cursor);
  return handler === undefined ? timer : { ...handler, says: timer?.says };
}

const timeouts: Locator = (cursor) => cursor.last(calls("random")) ?? cursor.last(timerResets(cursor));

/**
 * Suspects the comparison of the logs, unless the last condition on the vote didn't depend on it. Then it suspects that
 * condition.
 */
function refusedVote(cursor: RunCursor): Suspect {
  const votes = cursor.probesOf(reads("vote"));
  const logs = cursor.probesOf(reads("lastLog"));
  const uses = (test: Step, probes: Probe[]): boolean =>
    inputsOf(cursor.run, test).some(({ probe }) => probes.includes(probe));
  const last = cursor.steps(TESTS).findLast((test) => uses(test, [...votes, ...logs]));
  const comparison = cursor.check("lastLog");
  if (last === undefined || uses(last, logs)) return comparison ?? cursor.focus;
  // A condition's inputs may lack those of a helper function, so a comparison after the vote's check stays suspect.
  const vote = inputsOf(cursor.run, last).find(({ probe }) => votes.includes(probe))!;
  return comparison !== undefined && comparison.position > vote.position ? comparison : last;
}

/** The cursor's nodes are a follower that keeps rejecting entries, and its leader. */
function locateRefusal(cursor: RunCursor): Suspect {
  const [follower, id] = cursor.subject.nodes;
  const leader = cursor.on(id).atEnd;
  if (cursor.is("impossible-entry")) return leader.lastBuilt("previous");
  if (cursor.is("had-entry-at-boot")) return restores(cursor);
  if (cursor.is("has-entry", "other-term", "same-hint")) return cursor.focus;
  if (cursor.is("lost-snapshot")) return undefined;
  const lost = locateUnsaved(cursor.back("crash"), "log");
  if (lost?.note !== undefined) return lost;
  const reply = leader.back("return", ({ from }) => from === follower);
  return reply.first(changes("next")) ?? whyUnchanged(reply, "next");
}

/** The leader's record of its follower is suspect only if it hasn't reached the index that was confirmed. */
function notCommitted(cursor: RunCursor): Suspect {
  if (cursor.is("commit-announced")) return notApplied(cursor);
  const isBehind = (write: Step | undefined): boolean => Number(write?.result || NaN) < cursor.subject.index!;
  const match = cursor.final(changes("match"));
  const commit = cursor.final(changes("commit"));
  if (commit !== undefined && !(isBehind(commit) && isBehind(match))) return notApplied(cursor);
  if (match === undefined) return whyUnchanged(cursor, "match");
  if (isBehind(match)) return cursor.lastChange("match");
  return (
    whyNotHere(cursor, changes("commit")) ?? whyNot(cursor, changes("commit"), activityFrom(cursor, cursor.n)) ?? match
  );
}

/** Suspects what stops the applier, if the commit index is ahead. Otherwise suspects what should have moved that. */
function notApplied(cursor: RunCursor): Suspect {
  const commit = commitAhead(cursor) ?? (cursor.is("commit-announced") ? cursor.last(changes("commit")) : undefined);
  if (commit !== undefined || cursor.is("commit-announced")) return stoppedApplier(cursor, commit);
  return chooserOf(cursor.run, cursor.first(changes("commit"))) ?? whyUnchanged(cursor, "commit");
}

/** Returns the server's last write of its commit index, if it hasn't applied that far. */
function commitAhead({ atEnd }: RunCursor): Step | undefined {
  const commit = atEnd.last(changes("commit"));
  const applied = [atEnd.back("apply"), atEnd.back("applySnapshot")].map(({ event }) =>
    event !== undefined && "index" in event ? event.index : 0,
  );
  return Number(commit?.result) > Math.max(...applied) ? commit : undefined;
}

function stoppedApplier(cursor: RunCursor, commit: Step | undefined): Suspect {
  const blocking = whyNot(cursor, APPLIES, activityFrom(cursor, commit?.turn.n ?? cursor.n));
  if (commit === undefined) return blocking;
  if (blocking?.kind === "signal") return { ...commit, says: blocking.says };
  if (blocking !== undefined && blocking.kind !== "condition") return blocking;
  // The turn that committed came closer to applying than later ones did.
  const closest = whyNotHere(cursor.to(commit), APPLIES);
  return closest !== undefined && closest.position > commit.position ? closest : (blocking ?? commit);
}

/** The messages don't show why a server is behind, but its commit index may. */
function waitsToApply(cursor: RunCursor): Suspect {
  const commit = commitAhead(cursor);
  return commit && stoppedApplier(cursor, commit);
}

/** For a fact that has too many causes to point to a line. */
const nowhere: Locator = () => undefined;

/** The locators by kind of fact, in order of priority: the first kind that a run has is followed. */
export const PROGRESS_LOCATORS: Record<string, Locator> = {
  "other-voters": nowhere,
  "votes-ignored": wins,
  "old-timer": oldTimer,
  "same-timeouts": timeouts,
  "short-timeouts": timeouts,
  "same-term": (cursor) => cursor.last(changes("vote")),
  "one-by-one": (cursor) => cursor.last(calls("send")),
  "refused-vote": refusedVote,
  "silent-server": silent,
  "no-candidate": silent,
  "split-votes": nowhere,
  "few-votes": nowhere,
  "no-heartbeat": (cursor) => whyNot(cursor, APPENDS),
  "needless-election": heardLeader,
  "steps-down": (cursor) => cursor.deciderOf(cursor.first(changes("role"))),
  "start-refuses": (cursor) => cursor.back("start").final(TESTS),
  "no-reply": waitOfRequest,
  refusals: locateRefusal,
  "same-snapshot": nowhere,
  "not-sent": nowhere,
  "not-offered": nowhere,
  "not-committed": notCommitted,
  alone: nowhere,
  "commit-not-told": (cursor) => cursor.lastBuilt("leaderCommit") ?? cursor.last(builds("previous")),
  "not-applied": notApplied,
  "leader-waits": waitsToApply,
  "follower-waits": waitsToApply,
  traffic: nowhere,
  "no-compaction": nowhere,
  "misplaced-log": nowhere,
  "other-snapshot": nowhere,
};

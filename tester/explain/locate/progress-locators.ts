/** Says which steps to suspect for each fact about elections and replication that make no progress. */
import type { Probe } from "../../engine/realm/program";
import { chooserOf, conditionsOf } from "../replay/flow";
import { timerOf } from "../stuck/timers";
import { ANYTHING, APPENDS, APPLIES, ASKS_FOR_VOTES, builds, calls, changes, reads, TESTS, TIMERS } from "./actions";
import type { RankedSteps, RunCursor, Locator } from "./run-cursor";
import { messageOf, activityFrom, timerResets, waitOfRequest, whyNot, whyNotHere } from "./questions";
import { compacts, restores, locateUnsaved, wins, wrongSnapshot } from "./raft-locators";

/** A timer that nothing has set again is the fault of the code that should have set it. */
function silent(cursor: RunCursor): RankedSteps {
  const blockingSteps = whyNot(cursor, ASKS_FOR_VOTES);
  const role = cursor.last(changes("role"));
  const cleared = cursor.back("disarm");
  const reset = cursor.is("timer-cleared") ? cursor.deciderOf(cleared.final(TIMERS)) : undefined;
  const message = reset && messageOf(cursor, reset.turn);
  if (reset) return [{ ...reset, says: message && `The last time was for ${message}.` }, ...blockingSteps];
  if (blockingSteps.some(({ kind }) => kind !== "lapse" && kind !== "signal")) return [...blockingSteps, role];
  const creates = (probe: Probe): boolean =>
    ["constructor", "Make"].includes(cursor.run.structure.functionAround(probe)?.name ?? "");
  return [role, ...blockingSteps, cursor.back("boot").final([creates])];
}

/** Suspects the handler of the leader's last message, unless that handler did reset the timer. */
function heardLeader(cursor: RunCursor): RankedSteps {
  const heard = cursor.back("deliver");
  const resets = timerResets(cursor);
  const reset = heard.first(resets);
  if (reset !== undefined) return [reset, cursor.guardOf(cursor.first(changes("term")))];
  return [whyNotHere(heard, resets, 1), heard.final(changes("role")), heard.check("previous"), heard.first(TESTS)];
}

/** If nothing stands in the way, then the last round didn't ask for another. */
function noHeartbeat(cursor: RunCursor): RankedSteps {
  const { earlier } = cursor;
  const round = earlier.turn?.trigger?.kind === "fire" ? earlier.first(ANYTHING) : undefined;
  return [...whyNot(cursor, APPENDS), round ?? cursor.deciderOf(cursor.last(APPENDS))];
}

const timeouts: Locator = (cursor) => [cursor.last(calls("random")), cursor.last(timerResets(cursor))];

const refusedVote: Locator = (cursor) => [cursor.check("lastLog") ?? cursor.focus, cursor.last(changes("term"))];

/** The cursor's nodes are a follower that keeps rejecting entries, and its leader. */
function locateRefusal(cursor: RunCursor): RankedSteps {
  const [follower, id] = cursor.subject.nodes;
  const leader = cursor.on(id).atEnd;
  const request = leader.last(builds("previous"));
  if (cursor.is("impossible-entry")) return [request];
  if (cursor.is("had-entry-at-boot")) return restores(cursor);
  if (cursor.is("has-entry", "other-term")) return [cursor.focus, request];
  if (cursor.is("lost-snapshot")) return [cursor.backToMessage("deliver", "included").focus, ...compacts(cursor)];
  const reply = leader.back("return", ({ from }) => from === follower);
  const step = reply.first(changes("next")) ?? whyNotHere(reply, changes("next")) ?? reply.focus;
  const lost = locateUnsaved(cursor.back("crash"), "log").filter((annotated) => annotated?.note !== undefined);
  return cursor.is("same-hint") ? [cursor.focus, step, request] : [...lost, step, cursor.focus, request];
}

/** The leader's record of its follower is suspect only if it hasn't reached the index that was confirmed. */
function notCommitted(cursor: RunCursor): RankedSteps {
  if (cursor.is("commit-announced") || cursor.first(changes("commit"))) return notApplied(cursor);
  const match = cursor.final(changes("match"));
  if (match === undefined) return [whyNotHere(cursor, changes("match")), cursor.first(changes("next"))];
  const count =
    whyNotHere(cursor, changes("commit")) ?? whyNot(cursor, changes("commit"), activityFrom(cursor, cursor.n)).at(0);
  const written = Number(match.result || NaN);
  if (written >= cursor.subject.index!) return [count ?? match];
  return written < cursor.subject.index!
    ? [...cursor.lastChange("match"), count]
    : [count, ...cursor.lastChange("match")];
}

/** Suspects what stops the applier, if the commit index is ahead. Otherwise suspects what should have moved that. */
function notApplied(cursor: RunCursor): RankedSteps {
  const commit = cursor.last(changes("commit"));
  const blockingSteps = whyNot(cursor, APPLIES, activityFrom(cursor, commit?.turn.n ?? cursor.n));
  const applied = cursor.atEnd.back("apply").event;
  if (!(Number(commit?.result) > (applied?.kind === "apply" ? applied.index : 0)) && !cursor.is("commit-announced"))
    return [
      chooserOf(cursor.run, cursor.first(changes("commit"))) ?? whyNotHere(cursor, changes("commit")),
      cursor.check("leaderCommit"),
      ...blockingSteps,
    ];
  if (blockingSteps.at(0)?.kind === "signal")
    return [commit && { ...commit, says: blockingSteps[0].says }, ...blockingSteps];
  return [...blockingSteps, cursor.atEnd.last(APPLIES), commit];
}

const locateOffer: Locator = (cursor) => [cursor.last(builds("entries")), ...cursor.lastChange("next").slice(0, 1)];

/** Suspects how the leader took the reply to its snapshot, and why it chose to send another. */
function sameSnapshot(cursor: RunCursor): RankedSteps {
  const reply = cursor.backToMessage("return", "included");
  const again = reply.first(builds("included"));
  const choices = conditionsOf(cursor.run, again);
  const check = reply
    .steps(TESTS)
    .findLast((test) => test.position < (again?.position ?? Infinity) && !choices.includes(test));
  return [
    reply.first(changes("next")) ?? reply.first(changes("match")) ?? check,
    cursor.guardOf(cursor.last(builds("included"))),
  ];
}

/** Suspects what makes the server send once more: a timer, or the handling of a reply. */
function busy(cursor: RunCursor): RankedSteps {
  if (cursor.is("resent-entries")) return [...cursor.back("return").lastChange("next"), cursor.last(builds("entries"))];
  if (cursor.first(builds("lastLog"))) return timeouts(cursor);
  return [timerOf(cursor.run, cursor.turn), cursor.deciderOf(cursor.last(APPENDS)), cursor.last(calls("send"))];
}

/** The locators by kind of fact. The first kind that a run has decides. */
export const PROGRESS_LOCATORS: Record<string, Locator> = {
  "old-timer": (cursor) => [timerOf(cursor.run, cursor.turn), ...heardLeader(cursor)],
  "same-timeouts": timeouts,
  "short-timeouts": timeouts,
  "same-term": (cursor) => [cursor.last(changes("vote")), cursor.last(builds("lastLog"))],
  "one-by-one": (cursor) => [cursor.last(calls("send"))],
  "votes-ignored": wins,
  "refused-vote": refusedVote,
  "silent-server": silent,
  "no-candidate": silent,
  "split-votes": timeouts,
  "few-votes": refusedVote,
  "no-heartbeat": noHeartbeat,
  "needless-election": heardLeader,
  "steps-down": (cursor) => [cursor.deciderOf(cursor.first(changes("role")))],
  "start-refuses": (cursor) => [cursor.back("start").final(TESTS)],
  "no-reply": (cursor) => [waitOfRequest(cursor)],
  refusals: locateRefusal,
  "same-snapshot": sameSnapshot,
  "not-sent": locateOffer,
  "not-offered": locateOffer,
  "not-committed": notCommitted,
  // A server without peers must commit when it accepts a command.
  alone: (cursor) => [
    whyNotHere(cursor.back("start"), changes("commit"), 3),
    cursor.last(changes("log")),
    cursor.last(changes("term")),
  ],
  "commit-not-told": (cursor) => [cursor.last(builds("leaderCommit")) ?? cursor.last(builds("previous"))],
  "not-applied": notApplied,
  "leader-waits": notCommitted,
  "follower-waits": notApplied,
  traffic: busy,
  "no-compaction": (cursor) => [
    cursor.back("snapshot").first(changes("log")) ?? cursor.back("snapshot").final(reads("base")),
  ],
  "misplaced-log": compacts,
  "other-snapshot": wrongSnapshot,
};

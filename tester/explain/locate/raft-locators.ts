/**
 * The locators for Raft's rules and laws. Each takes one kind of finding from the diagnosis, such as "one-vote-a-term",
 * and picks the hit of the student's code (a read, write, call or condition that a replay recorded) that the report
 * shows as the suspect.
 *
 * The cursor starts at the finding's server and event, and `cursor.is` tests the finding's subcase. `changes("vote")`
 * matches writes to votedFor, whatever the program calls it. "base" is the index of the server's snapshot, "previous"
 * is a request's prevLogIndex or prevLogTerm, and "included" is its lastIncludedIndex or lastIncludedTerm.
 */
import type { RuleName } from "../raft/rule";
import { conditionsOf, inputsOf, readsOf } from "../replay/flow";
import type { RecordedHit } from "../replay/probed";
import { isKind } from "../search-lists";
import { APPENDS, builds, calls, changes, CHANGES, PRINTS, reads, TESTS } from "./actions";
import { findStatementBehind } from "./effect";
import type { Suspect, RunCursor, Locator } from "./run-cursor";
import type { StatePart } from "./vocabulary";
import { timerResets, findWaitAfterMajority, whyNotHere, whyUnchanged } from "./why-not";

/**
 * Returns a hit in the middle of the code that restores decoded state. That code is taken to be the writes that follow
 * the decoder's call, in the function of the first one.
 */
export function findRestoringWrite(cursor: RunCursor, decoder: RecordedHit | undefined): RecordedHit | undefined {
  const { structure } = cursor.run;
  const later = cursor
    .to(decoder)
    .hits(CHANGES)
    .filter(({ position }) => position > decoder!.position);
  const restoringWrites = later.filter(
    ({ probe }) => structure.functionAround(probe) === structure.functionAround(later[0].probe),
  );
  return restoringWrites.at(restoringWrites.length >> 1) ?? decoder;
}

/** Suspects the code that reads the saved state. */
export const locateRestore: Locator = (cursor) =>
  findRestoringWrite(cursor, cursor.back("boot").first(calls("decode")));

const locateCommit: Locator = (cursor) => cursor.lastChange("commit");

const locateLogWrite: Locator = (cursor) => cursor.first(changes("log")) ?? whyNotHere(cursor, changes("log"));

/** Suspects the count of the votes, or whatever kept a candidate from counting them. */
export function locateVoteCount(cursor: RunCursor): Suspect {
  const { run, turn } = cursor;
  // The finding is at the arrival of a vote, so the candidate had its majority and didn't become leader.
  if (cursor.event?.kind === "return") return findWaitAfterMajority(cursor) ?? whyNotHere(cursor, changes("role"));
  // A new leader sends heartbeats at once, so they show where it won if no field holds its role.
  const victory = cursor.lastInTurn(changes("role")) ?? cursor.first(APPENDS);
  const roles = cursor.probesOf(reads("role"));
  const isRoleCheck = (all: RecordedHit[]) => all.length <= 2 && all.some(({ probe }) => roles.includes(probe));
  // A condition of an earlier turn ran before the deciding vote arrived.
  const guardsOf = (hit: RecordedHit | undefined): RecordedHit[] =>
    conditionsOf(run, hit).filter((test) => test.turn === turn);
  // Skip a condition such as `role === CANDIDATE`, to reach the one that counts the votes.
  return guardsOf(victory).find((test) => !isRoleCheck(readsOf(run, test))) ?? guardsOf(victory).at(0);
}

/**
 * Suspects the hit that decided the last change of the vote. A change in the finding's own turn is taken to be the new
 * vote and is skipped, unless the finding is about a save.
 */
function locateClearedVote(cursor: RunCursor): Suspect {
  return cursor.deciderOf(
    cursor.last(changes("vote"), ({ turn }) => turn !== cursor.turn || cursor.event?.kind === "save"),
  );
}

/**
 * Suspects the code that cleared the vote, if it ran after the first vote (`cursor.earlier`). Otherwise suspects the
 * check that let the second vote through.
 */
function locateSecondVote(cursor: RunCursor): Suspect {
  const cleared = locateClearedVote(cursor);
  return (cleared?.turn.n ?? 0) > cursor.earlier.n ? cleared : cursor.check("vote");
}

/**
 * Suspects the last change to this part of the state. If its turn went on to encode and save the state, suspects the
 * call that encodes it instead.
 */
export function locateUnsaved(cursor: RunCursor, part: StatePart): Suspect {
  const change = cursor.last(changes(part));
  if (change === undefined) return undefined;
  const isSaved = change.turn.effects.some(isKind("save", "crash"));
  if (!isSaved) return { ...change, note: { kind: "saved-nothing" } };
  const encoder = cursor.last(calls("encode"));
  return encoder?.turn === change.turn && encoder.position > change.position ? encoder : change;
}

/** Shows the print that exceeded a budget of output. Under any other budget, the last event is only the last straw. */
export function locateLastPrint(cursor: RunCursor): Suspect {
  const { event } = cursor;
  if (event?.kind !== "overrun" || !["logs", "logBytes"].includes(event.budget)) return undefined;
  const print = cursor.deciderOf(cursor.last(PRINTS));
  return print && { ...print, note: { kind: "printed" }, isUnmarked: false };
}

function locateNotSaved(cursor: RunCursor): Suspect {
  if (cursor.is("incomplete-save")) return cursor.lastInTurn(calls("encode"));
  if (cursor.is("unsaved-vote")) return locateUnsaved(cursor, "vote");
  return locateUnsaved(cursor, cursor.is("unsaved-term") ? "term" : cursor.is("unsaved-snapshot") ? "base" : "log");
}

/** Suspects `matchIndex` if it reaches an index that the follower didn't confirm. Otherwise, suspects the commit. */
function locateEarlyCommit(cursor: RunCursor): Suspect {
  if (cursor.is("earlier-term")) return undefined;
  const isAhead =
    cursor.is("unfit-reply") &&
    cursor.event?.kind === "apply" &&
    // An unrecorded value gives NaN, which counts as ahead.
    !(Number(cursor.last(changes("match"))?.result || NaN) < cursor.event.index);
  return isAhead ? cursor.lastChange("match") : locateCommit(cursor);
}

/** Returns the last comparison with the previous entry before the handler went on to the new ones. */
function locatePreviousCheck(cursor: RunCursor): RecordedHit | undefined {
  const previous = cursor.probesOf(reads("previous"));
  const end = cursor.first(reads("entries"))?.position ?? Infinity;
  const compares = (test: RecordedHit) => inputsOf(cursor.run, test).some(({ probe }) => previous.includes(probe));
  return cursor.hits(TESTS).findLast((test) => test.position < end && compares(test));
}

/** Suspects the code that applies, unless a snapshot may have moved the server's place in the log. */
function locateOutOfOrderApply(cursor: RunCursor): Suspect {
  const snapshots = [cursor.back("applySnapshot"), cursor.back("save", ({ snapshot }) => snapshot !== undefined)];
  return snapshots.some(({ event }) => event !== undefined) ? undefined : findStatementBehind(cursor);
}

/**
 * The locator for each rule. A rule is left out if the code that its locator showed usually missed the mistake
 * (docs/internals/diagnosis.md).
 */
export const RULE_LOCATORS: Partial<Record<RuleName, Locator>> = {
  "one-vote-a-term": locateSecondVote,
  "vote-kept-in-its-term": locateClearedVote,
  "vote-survives-a-crash": locateRestore,
  "vote-for-up-to-date-logs": (cursor) => cursor.check("lastLog") ?? cursor.mostSpecificHit,
  "no-vote-unasked": (cursor) => cursor.last(changes("term")),
  "request-vote-tells-the-own-log": (cursor) => cursor.lastBuilt("lastLog"),
  "majority-elects": locateVoteCount,
  "higher-term-adopted": (cursor) => cursor.first(changes("term")) ?? whyUnchanged(cursor, "term"),
  "lower-term-refused": (cursor) => cursor.check("term"),
  "terms-only-grow": (cursor) => {
    if (cursor.turn?.trigger?.kind === "boot") return locateRestore(cursor);
    if (cursor.is("unsaved-term")) return locateNotSaved(cursor);
    const lowered = cursor.lastChange("term");
    return lowered && { ...lowered, isUnmarked: lowered.turn !== cursor.turn };
  },
  "timer-reset-by-the-right-things": (cursor) => cursor.deciderOf(cursor.first(timerResets(cursor))),
  "leader-steps-down": (cursor) => cursor.first(changes("term")),
  "leader-leads-on": (cursor) => cursor.guardOf(cursor.first(changes("term"))),
  "append-tells-the-own-log": (cursor) => cursor.lastBuilt("previous"),
  "previous-entry-checked": locatePreviousCheck,
  "refusal-changes-nothing": locateLogWrite,
  "conflicts-removed": locateLogWrite,
  "matching-entries-kept": locateLogWrite,
  "entries-stored-as-sent": locateLogWrite,
  "start-keeps-its-word": (cursor) => cursor.mostSpecificHit,
  "commit-to-the-last-new-entry": locateCommit,
  "majority-commits": locateEarlyCommit,
  "own-term-commits": locateCommit,
  "match-index-is-acknowledged": (cursor) => cursor.lastChange("match"),
  "applied-once-in-order": locateOutOfOrderApply,
  "saved-before-answered": locateNotSaved,
  "restored-as-saved": locateRestore,
  "old-snapshots-ignored": (cursor) =>
    cursor.turn?.trigger?.kind === "deliver" ? cursor.check("included") : undefined,
  "snapshot-replaces-its-prefix": (cursor) => cursor.last(changes("base")),
  "positions-count-the-snapshot": (cursor) => cursor.first(builds("included")),
  "one-current-term": findStatementBehind,
  "command-stays-as-taken": findStatementBehind,
  "log-holds-commands-alone": findStatementBehind,
  "snapshot-saved-with-its-state": findStatementBehind,
  "silent-when-killed": findStatementBehind,
};

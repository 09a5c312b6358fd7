/** Says which steps to suspect for the rules and laws of Raft, where the focus of the event's turn isn't enough. */
import { fieldsOf } from "../../engine/trace/json-text";
import type { RuleName } from "../raft/rule";
import { callerOf, conditionsOf, inputsOf, readsOf, withCauses } from "../replay/flow";
import type { Step } from "../replay/probed";
import { timerOf } from "../stuck/timers";
import { ANYTHING, APPENDS, APPLIES, builds, calls, changes, CHANGES, reads, TESTS } from "./actions";
import type { RankedSteps, RunCursor, Locator } from "./run-cursor";
import { timerResets, whyNotHere } from "./questions";
import type { StatePart } from "./vocabulary";

/** Returns the middle one of the writes with which a function takes over what a decoder has read. */
export function restoredBy(cursor: RunCursor, decoder: Step | undefined): Step | undefined {
  const { structure } = cursor.run;
  const later = cursor
    .to(decoder)
    .steps(CHANGES)
    .filter(({ position }) => position > decoder!.position);
  const own = later.filter(({ probe }) => structure.functionAround(probe) === structure.functionAround(later[0].probe));
  return own.at(own.length >> 1) ?? decoder;
}

/** Suspects the code that reads the saved state, the code that follows it at boot, and the code that wrote it. */
export const restores: Locator = (cursor) => {
  const boot = cursor.back("boot");
  const encoder = cursor.back("crash").last(calls("encode"));
  return [
    restoredBy(cursor, boot.first(calls("decode"))),
    boot.final(changes("commit")),
    boot.first(calls("load")),
    encoder,
  ];
};

export const compacts: Locator = (cursor) => [cursor.last(changes("base")), cursor.last(changes("log"))];

/** A program without a commit index decides where it calls its applier. */
const commits: Locator = (cursor) =>
  cursor.probesOf(changes("commit")).length > 0
    ? cursor.lastChange("commit")
    : [callerOf(cursor.run, cursor.last(APPLIES))];

const stores: Locator = (cursor) => [cursor.first(changes("log")) ?? whyNotHere(cursor, changes("log"))];

/** Suspects the count of the votes. If the last one was asked for in another term, the checks before it come first. */
export function wins(cursor: RunCursor): RankedSteps {
  const { run, turn, event } = cursor;
  // A new leader sends heartbeats at once, so they show where it won if no field holds its role.
  const won = cursor.final(changes("role")) ?? cursor.first(APPENDS);
  const roles = cursor.probesOf(reads("role"));
  const isOfRole = (all: Step[]): boolean => all.length <= 2 && all.some(({ probe }) => roles.includes(probe));
  const count = won
    ? conditionsOf(run, won).find((test) => !isOfRole(readsOf(run, test)))
    : whyNotHere(cursor, changes("role"));
  const request = turn?.trigger?.kind === "return" ? run.requestOf(turn.trigger.call) : undefined;
  const isLate =
    request !== undefined &&
    event?.kind === "state" &&
    Object.entries(fieldsOf(request.args)).some(([key, term]) =>
      cursor.names.has("term", key.toLowerCase()) || key.toLowerCase() === "term" ? term !== event.term : false,
    );
  const terms = cursor.probesOf(reads("term"));
  const checks = conditionsOf(run, count);
  const check = checks.find((test) =>
    readsOf(run, test).some(({ probe }) => terms.includes(probe) || roles.includes(probe)),
  );
  return isLate ? [check ?? checks.at(0), count] : [count, cursor.deciderOf(cursor.last(changes("term")))];
}

function clearsVote(cursor: RunCursor): RankedSteps {
  const cleared = cursor.last(changes("vote"), ({ turn }) => turn !== cursor.turn || cursor.event?.kind === "save");
  return [cursor.deciderOf(cleared), cleared];
}

function secondVote(cursor: RunCursor): RankedSteps {
  const { earlier } = cursor;
  const cleared = clearsVote(cursor);
  if ((cleared[0]?.turn.n ?? 0) > earlier.n) return cleared;
  return [cursor.check("vote"), earlier.final(builds("verdict")) ?? cursor.deciderOf(earlier.first(changes("term")))];
}

/** A change that wasn't saved points to the change. If a save followed, it points to the list of what to save. */
export function locateUnsaved(cursor: RunCursor, part: StatePart): RankedSteps {
  const change = cursor.last(changes(part));
  const encoder = cursor.last(calls("encode"));
  if (change === undefined) return [encoder];
  const isSaved = change.turn.effects.some(({ kind }) => kind === "save" || kind === "crash");
  const own = [
    { ...change, note: isSaved ? undefined : "this ran, and the event saved nothing" },
    cursor.deciderOf(change),
    isSaved ? undefined : whyNotHere(cursor.to(change), calls("save"), 0),
  ];
  return isSaved && encoder?.turn === change.turn && encoder.position > change.position ? [encoder, ...own] : own;
}

function notSaved(cursor: RunCursor): RankedSteps {
  if (cursor.is("unsaved-vote")) return locateUnsaved(cursor, "vote");
  return locateUnsaved(cursor, cursor.is("unsaved-term") ? "term" : cursor.is("unsaved-snapshot") ? "base" : "log");
}

/** The record of a follower is wrong if it reaches an index that wasn't confirmed. Otherwise the count is. */
function earlyCommit(cursor: RunCursor): RankedSteps {
  const match = cursor.lastChange("match");
  const commit = commits(cursor);
  if (cursor.is("earlier-term")) return [...match, cursor.earlier.final(changes("next"))];
  const isAhead =
    cursor.is("unfit-reply") &&
    cursor.event?.kind === "apply" &&
    !(Number(match[1]?.result || NaN) < cursor.event.index);
  return isAhead ? [...match, ...commit] : [commit[0], ...match];
}

/** Returns the last comparison with the previous entry before the handler went on to the new ones. */
function previousCheck(cursor: RunCursor): Step | undefined {
  const previous = cursor.probesOf(reads("previous"));
  const end = cursor.first(reads("entries"))?.position ?? Infinity;
  const compares = (test: Step): boolean => inputsOf(cursor.run, test).some(({ probe }) => previous.includes(probe));
  return cursor.steps(TESTS).findLast((test) => test.position < end && compares(test));
}

export const RULE_LOCATORS: Partial<Record<RuleName, Locator>> = {
  "one-vote-a-term": secondVote,
  "vote-kept-in-its-term": clearsVote,
  "vote-survives-a-crash": restores,
  "no-vote-unasked": (cursor) => [cursor.last(changes("term"))],
  "request-vote-tells-the-own-log": (cursor) => [cursor.last(builds("lastLog"))],
  "majority-elects": wins,
  "higher-term-adopted": (cursor) => [
    cursor.first(changes("term")) ?? whyNotHere(cursor, changes("term")),
    cursor.first(TESTS),
  ],
  "lower-term-refused": (cursor) => [cursor.check("term")],
  "terms-only-grow": (cursor) => {
    if (cursor.turn?.trigger?.kind === "boot") return restores(cursor);
    return cursor.is("unsaved-term") ? notSaved(cursor) : cursor.lastChange("term");
  },
  "timer-reset-by-the-right-things": (cursor) => [cursor.deciderOf(cursor.first(timerResets(cursor)))],
  "leader-steps-down": (cursor) => [cursor.first(changes("term")), cursor.first(TESTS)],
  "only-leaders-append": (cursor) => [
    cursor.first(ANYTHING),
    cursor.last(builds("previous")),
    cursor.last(changes("role")),
  ],
  "leader-leads-on": (cursor) => {
    const change = cursor.first(changes("role"));
    return [
      cursor.guardOf(change) ?? change,
      cursor.at(cursor.n - 1).last(changes("role")),
      timerOf(cursor.run, cursor.turn),
    ];
  },
  "append-tells-the-own-log": (cursor) => [
    cursor.last(builds("previous")),
    cursor.last(changes("base"), ({ turn }) => turn.previous !== undefined),
    cursor.last(builds("entries")),
  ],
  "previous-entry-checked": (cursor) => [previousCheck(cursor), cursor.check("previous")],
  "conflicts-removed": stores,
  "matching-entries-kept": stores,
  "entries-stored-as-sent": stores,
  "one-entry-a-command": stores,
  "commit-to-the-last-new-entry": commits,
  "majority-commits": earlyCommit,
  "own-term-commits": commits,
  "match-index-is-acknowledged": (cursor) => cursor.lastChange("match"),
  "applied-as-sent": (cursor) => [cursor.last(changes("log")), cursor.last(APPLIES)],
  "command-stays-as-taken": (cursor) => [cursor.last(changes("log"))],
  "applied-once-in-order": (cursor) => withCauses(cursor.run, cursor.last(APPLIES)),
  "saved-before-answered": notSaved,
  "restored-as-saved": restores,
  "snapshot-replaces-its-prefix": compacts,
  "positions-count-the-snapshot": (cursor) => [
    cursor.first(builds("included")),
    cursor.first(APPLIES),
    ...compacts(cursor),
  ],
  "snapshot-saved-with-its-state": (cursor) => [...compacts(cursor), cursor.last(calls("save"))],
};

/** A server that has compacted nothing since its boot still has the snapshot that it restored, or failed to. */
export function wrongSnapshot(cursor: RunCursor): RankedSteps {
  const base = cursor.last(changes("base"));
  const isRestored = base?.turn.previous === undefined;
  return [isRestored ? cursor.back("boot").first(calls("load")) : undefined, base, cursor.last(calls("save"))];
}

export const LAW_LOCATORS: Record<string, Locator> = {
  "elected-by-a-majority": wins,
  "one-leader-a-term": (cursor) => wins(cursor.on().back("state")),
  leader: (cursor) => [cursor.on().back("deliver").focus],
  "same-term": (cursor) => [cursor.back("deliver").focus],
  submission: (cursor) => (cursor.turn?.trigger?.kind === "boot" ? restores(cursor) : []),
  "snapshots-cover-what-was-applied": wrongSnapshot,
  // If two servers apply different commands, one of them has usually lost an entry.
  "same-command-same-index": (cursor) =>
    cursor.subject.nodes.map((node) =>
      cursor.on(node).last(changes("log"), ({ turn }) => turn.trigger?.kind === "deliver"),
    ),
  "start-keeps-its-promise": (cursor) => [cursor.back("start").focus],
  "committed-by-a-majority": (cursor) => [...commits(cursor), cursor.last(reads("leaderCommit"))],
};

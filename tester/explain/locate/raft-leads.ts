/** Says which steps to suspect for the rules and laws of Raft, where the focus of the event's turn isn't enough. */
import { fieldsOf } from "../../engine/trace/json-text";
import type { RuleName } from "../raft/rule";
import { callerOf, conditionsOf, inputsOf, readsOf, withCauses } from "../replay/flow";
import type { Step } from "../replay/probed";
import { timerOf } from "../stuck/timers";
import { ANYTHING, APPENDS, APPLIES, builds, calls, changes, CHANGES, reads, TESTS } from "./actions";
import type { RankedSteps, Lead, Locator } from "./lead";
import { timerResets, whyNotHere } from "./questions";
import type { StatePart } from "./vocabulary";

/** Returns the middle one of the writes with which a function takes over what a decoder has read. */
export function restoredBy(lead: Lead, decoder: Step | undefined): Step | undefined {
  const { outline } = lead.run;
  const later = lead
    .to(decoder)
    .steps(CHANGES)
    .filter(({ position }) => position > decoder!.position);
  const own = later.filter(({ probe }) => outline.hostOf(probe) === outline.hostOf(later[0].probe));
  return own.at(own.length >> 1) ?? decoder;
}

/** Suspects the code that reads the saved state, the code that follows it at boot, and the code that wrote it. */
export const restores: Locator = (lead) => {
  const boot = lead.back("boot");
  const encoder = lead.back("crash").last(calls("encode"));
  return [
    restoredBy(lead, boot.first(calls("decode"))),
    boot.final(changes("commit")),
    boot.first(calls("load")),
    encoder,
  ];
};

export const compacts: Locator = (lead) => [lead.last(changes("base")), lead.last(changes("log"))];

/** A program without a commit index decides where it calls its applier. */
const commits: Locator = (lead) =>
  lead.probesOf(changes("commit")).length > 0 ? lead.lastChange("commit") : [callerOf(lead.run, lead.last(APPLIES))];

const stores: Locator = (lead) => [lead.first(changes("log")) ?? whyNotHere(lead, changes("log"))];

/** Suspects the count of the votes. If the last one was asked for in another term, the checks before it come first. */
export function wins(lead: Lead): RankedSteps {
  const { run, turn, event } = lead;
  // A new leader sends heartbeats at once, so they show where it won if no field holds its role.
  const won = lead.final(changes("role")) ?? lead.first(APPENDS);
  const roles = lead.probesOf(reads("role"));
  const isOfRole = (all: Step[]): boolean => all.length <= 2 && all.some(({ probe }) => roles.includes(probe));
  const count = won
    ? conditionsOf(run, won).find((test) => !isOfRole(readsOf(run, test)))
    : whyNotHere(lead, changes("role"));
  const request = turn?.trigger?.kind === "return" ? run.requestOf(turn.trigger.call) : undefined;
  const isLate =
    request !== undefined &&
    event?.kind === "state" &&
    Object.entries(fieldsOf(request.args)).some(([key, term]) =>
      lead.names.has("term", key.toLowerCase()) || key.toLowerCase() === "term" ? term !== event.term : false,
    );
  const terms = lead.probesOf(reads("term"));
  const checks = conditionsOf(run, count);
  const check = checks.find((test) =>
    readsOf(run, test).some(({ probe }) => terms.includes(probe) || roles.includes(probe)),
  );
  return isLate ? [check ?? checks.at(0), count] : [count, lead.deciderOf(lead.last(changes("term")))];
}

function clearsVote(lead: Lead): RankedSteps {
  const cleared = lead.last(changes("vote"), ({ turn }) => turn !== lead.turn || lead.event?.kind === "save");
  return [lead.deciderOf(cleared), cleared];
}

function secondVote(lead: Lead): RankedSteps {
  const { earlier } = lead;
  const cleared = clearsVote(lead);
  if ((cleared[0]?.turn.n ?? 0) > earlier.n) return cleared;
  return [lead.check("vote"), earlier.final(builds("verdict")) ?? lead.deciderOf(earlier.first(changes("term")))];
}

/** A change that wasn't saved points to the change. If a save followed, it points to the list of what to save. */
export function locateUnsaved(lead: Lead, part: StatePart): RankedSteps {
  const change = lead.last(changes(part));
  const encoder = lead.last(calls("encode"));
  if (change === undefined) return [encoder];
  const isSaved = change.turn.effects.some(({ kind }) => kind === "save" || kind === "crash");
  const own = [
    { ...change, note: isSaved ? undefined : "this ran, and the event saved nothing" },
    lead.deciderOf(change),
    isSaved ? undefined : whyNotHere(lead.to(change), calls("save"), 0),
  ];
  return isSaved && encoder?.turn === change.turn && encoder.position > change.position ? [encoder, ...own] : own;
}

function notSaved(lead: Lead): RankedSteps {
  if (lead.is("unsaved-vote")) return locateUnsaved(lead, "vote");
  return locateUnsaved(lead, lead.is("unsaved-term") ? "term" : lead.is("unsaved-snapshot") ? "base" : "log");
}

/** The record of a follower is wrong if it reaches an index that wasn't confirmed. Otherwise the count is. */
function earlyCommit(lead: Lead): RankedSteps {
  const match = lead.lastChange("match");
  const commit = commits(lead);
  if (lead.is("earlier-term")) return [...match, lead.earlier.final(changes("next"))];
  const isAhead =
    lead.is("unfit-reply") && lead.event?.kind === "apply" && !(Number(match[1]?.result || NaN) < lead.event.index);
  return isAhead ? [...match, ...commit] : [commit[0], ...match];
}

/** Returns the last comparison with the previous entry before the handler went on to the new ones. */
function previousCheck(lead: Lead): Step | undefined {
  const previous = lead.probesOf(reads("previous"));
  const end = lead.first(reads("entries"))?.position ?? Infinity;
  const compares = (test: Step): boolean => inputsOf(lead.run, test).some(({ probe }) => previous.includes(probe));
  return lead.steps(TESTS).findLast((test) => test.position < end && compares(test));
}

export const RULE_LEADS: Partial<Record<RuleName, Locator>> = {
  "one-vote-a-term": secondVote,
  "vote-kept-in-its-term": clearsVote,
  "vote-survives-a-crash": restores,
  "no-vote-unasked": (lead) => [lead.last(changes("term"))],
  "request-vote-tells-the-own-log": (lead) => [lead.last(builds("lastLog"))],
  "majority-elects": wins,
  "higher-term-adopted": (lead) => [
    lead.first(changes("term")) ?? whyNotHere(lead, changes("term")),
    lead.first(TESTS),
  ],
  "lower-term-refused": (lead) => [lead.check("term")],
  "terms-only-grow": (lead) => {
    if (lead.turn?.trigger?.kind === "boot") return restores(lead);
    return lead.is("unsaved-term") ? notSaved(lead) : lead.lastChange("term");
  },
  "timer-reset-by-the-right-things": (lead) => [lead.deciderOf(lead.first(timerResets(lead)))],
  "leader-steps-down": (lead) => [lead.first(changes("term")), lead.first(TESTS)],
  "only-leaders-append": (lead) => [lead.first(ANYTHING), lead.last(builds("previous")), lead.last(changes("role"))],
  "leader-leads-on": (lead) => {
    const change = lead.first(changes("role"));
    return [lead.guardOf(change) ?? change, lead.at(lead.n - 1).last(changes("role")), timerOf(lead.run, lead.turn)];
  },
  "append-tells-the-own-log": (lead) => [
    lead.last(builds("previous")),
    lead.last(changes("base"), ({ turn }) => turn.previous !== undefined),
    lead.last(builds("entries")),
  ],
  "previous-entry-checked": (lead) => [previousCheck(lead), lead.check("previous")],
  "conflicts-removed": stores,
  "matching-entries-kept": stores,
  "entries-stored-as-sent": stores,
  "one-entry-a-command": stores,
  "commit-to-the-last-new-entry": commits,
  "majority-commits": earlyCommit,
  "own-term-commits": commits,
  "match-index-is-acknowledged": (lead) => lead.lastChange("match"),
  "applied-as-sent": (lead) => [lead.last(changes("log")), lead.last(APPLIES)],
  "command-stays-as-taken": (lead) => [lead.last(changes("log"))],
  "applied-once-in-order": (lead) => withCauses(lead.run, lead.last(APPLIES)),
  "saved-before-answered": notSaved,
  "restored-as-saved": restores,
  "snapshot-replaces-its-prefix": compacts,
  "positions-count-the-snapshot": (lead) => [lead.first(builds("included")), lead.first(APPLIES), ...compacts(lead)],
  "snapshot-saved-with-its-state": (lead) => [...compacts(lead), lead.last(calls("save"))],
};

/** A server that has compacted nothing since its boot still has the snapshot that it restored, or failed to. */
export function wrongSnapshot(lead: Lead): RankedSteps {
  const base = lead.last(changes("base"));
  const isRestored = base?.turn.previous === undefined;
  return [isRestored ? lead.back("boot").first(calls("load")) : undefined, base, lead.last(calls("save"))];
}

export const LAW_LEADS: Record<string, Locator> = {
  "elected-by-a-majority": wins,
  "one-leader-a-term": (lead) => wins(lead.on().back("state")),
  leader: (lead) => [lead.on().back("deliver").focus],
  "same-term": (lead) => [lead.back("deliver").focus],
  submission: (lead) => (lead.turn?.trigger?.kind === "boot" ? restores(lead) : []),
  "snapshots-cover-what-was-applied": wrongSnapshot,
  // If two servers apply different commands, one of them has usually lost an entry.
  "same-command-same-index": (lead) =>
    lead.subject.nodes.map((node) =>
      lead.on(node).last(changes("log"), ({ turn }) => turn.trigger?.kind === "deliver"),
    ),
  "start-keeps-its-promise": (lead) => [lead.back("start").focus],
  "committed-by-a-majority": (lead) => [...commits(lead), lead.last(reads("leaderCommit"))],
};

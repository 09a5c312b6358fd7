/** Says which steps to suspect for each fact about elections and replication that make no progress. */
import type { Probe } from "../../engine/realm/program";
import { chooserOf, conditionsOf } from "../replay/flow";
import { timerOf } from "../stuck/timers";
import { ANYTHING, APPENDS, APPLIES, ASKS_FOR_VOTES, builds, calls, changes, reads, TESTS, TIMERS } from "./actions";
import type { RankedSteps, Lead, Locator } from "./lead";
import { messageOf, periodFrom, timerResets, waitOfRequest, whyNot, whyNotHere } from "./questions";
import { compacts, restores, locateUnsaved, wins, wrongSnapshot } from "./raft-leads";

/** A timer that nothing has set again is the fault of the code that should have set it. */
function silent(lead: Lead): RankedSteps {
  const blockers = whyNot(lead, ASKS_FOR_VOTES);
  const role = lead.last(changes("role"));
  const cleared = lead.back("disarm");
  const reset = lead.is("timer-cleared") ? lead.deciderOf(cleared.final(TIMERS)) : undefined;
  const message = reset && messageOf(lead, reset.turn);
  if (reset) return [{ ...reset, says: message && `The last time was for ${message}.` }, ...blockers];
  if (blockers.some(({ kind }) => kind !== "lapse" && kind !== "signal")) return [...blockers, role];
  const creates = (probe: Probe): boolean =>
    ["constructor", "Make"].includes(lead.run.outline.hostOf(probe)?.name ?? "");
  return [role, ...blockers, lead.back("boot").final([creates])];
}

/** Suspects the handler of the leader's last message, unless that handler did reset the timer. */
function heardLeader(lead: Lead): RankedSteps {
  const heard = lead.back("deliver");
  const resets = timerResets(lead);
  const reset = heard.first(resets);
  if (reset !== undefined) return [reset, lead.guardOf(lead.first(changes("term")))];
  return [whyNotHere(heard, resets, 1), heard.final(changes("role")), heard.check("previous"), heard.first(TESTS)];
}

/** If nothing stands in the way, then the last round didn't ask for another. */
function noHeartbeat(lead: Lead): RankedSteps {
  const { earlier } = lead;
  const round = earlier.turn?.trigger?.kind === "fire" ? earlier.first(ANYTHING) : undefined;
  return [...whyNot(lead, APPENDS), round ?? lead.deciderOf(lead.last(APPENDS))];
}

const timeouts: Locator = (lead) => [lead.last(calls("random")), lead.last(timerResets(lead))];

const refusedVote: Locator = (lead) => [lead.check("lastLog") ?? lead.focus, lead.last(changes("term"))];

/** The lead's nodes are a follower that keeps rejecting entries, and its leader. */
function locateRefusal(lead: Lead): RankedSteps {
  const [follower, id] = lead.subject.nodes;
  const leader = lead.on(id).atEnd;
  const request = leader.last(builds("previous"));
  if (lead.is("impossible-entry")) return [request];
  if (lead.is("had-entry-at-boot")) return restores(lead);
  if (lead.is("has-entry", "other-term")) return [lead.focus, request];
  if (lead.is("lost-snapshot")) return [lead.backToMessage("deliver", "included").focus, ...compacts(lead)];
  const reply = leader.back("return", ({ from }) => from === follower);
  const step = reply.first(changes("next")) ?? whyNotHere(reply, changes("next")) ?? reply.focus;
  const lost = locateUnsaved(lead.back("crash"), "log").filter((annotated) => annotated?.note !== undefined);
  return lead.is("same-hint") ? [lead.focus, step, request] : [...lost, step, lead.focus, request];
}

/** The leader's record of its follower is suspect only if it hasn't reached the index that was confirmed. */
function notCommitted(lead: Lead): RankedSteps {
  if (lead.is("commit-announced") || lead.first(changes("commit"))) return notApplied(lead);
  const match = lead.final(changes("match"));
  if (match === undefined) return [whyNotHere(lead, changes("match")), lead.first(changes("next"))];
  const count = whyNotHere(lead, changes("commit")) ?? whyNot(lead, changes("commit"), periodFrom(lead, lead.n)).at(0);
  const written = Number(match.result || NaN);
  if (written >= lead.subject.index!) return [count ?? match];
  return written < lead.subject.index! ? [...lead.lastChange("match"), count] : [count, ...lead.lastChange("match")];
}

/** Suspects what stops the applier, if the commit index is ahead. Otherwise suspects what should have moved that. */
function notApplied(lead: Lead): RankedSteps {
  const commit = lead.last(changes("commit"));
  const blockers = whyNot(lead, APPLIES, periodFrom(lead, commit?.turn.n ?? lead.n));
  const applied = lead.atEnd.back("apply").event;
  if (!(Number(commit?.result) > (applied?.kind === "apply" ? applied.index : 0)) && !lead.is("commit-announced"))
    return [
      chooserOf(lead.run, lead.first(changes("commit"))) ?? whyNotHere(lead, changes("commit")),
      lead.check("leaderCommit"),
      ...blockers,
    ];
  if (blockers.at(0)?.kind === "signal") return [commit && { ...commit, says: blockers[0].says }, ...blockers];
  return [...blockers, lead.atEnd.last(APPLIES), commit];
}

const locateOffer: Locator = (lead) => [lead.last(builds("entries")), ...lead.lastChange("next").slice(0, 1)];

/** Suspects how the leader took the reply to its snapshot, and why it chose to send another. */
function sameSnapshot(lead: Lead): RankedSteps {
  const reply = lead.backToMessage("return", "included");
  const again = reply.first(builds("included"));
  const choices = conditionsOf(lead.run, again);
  const check = reply
    .steps(TESTS)
    .findLast((test) => test.position < (again?.position ?? Infinity) && !choices.includes(test));
  return [
    reply.first(changes("next")) ?? reply.first(changes("match")) ?? check,
    lead.guardOf(lead.last(builds("included"))),
  ];
}

/** Suspects what makes the server send once more: a timer, or the handling of a reply. */
function busy(lead: Lead): RankedSteps {
  if (lead.is("resent-entries")) return [...lead.back("return").lastChange("next"), lead.last(builds("entries"))];
  if (lead.first(builds("lastLog"))) return timeouts(lead);
  return [timerOf(lead.run, lead.turn), lead.deciderOf(lead.last(APPENDS)), lead.last(calls("send"))];
}

/** The leads by kind of fact. The first kind that a run has decides. */
export const PROGRESS_LEADS: Record<string, Locator> = {
  "old-timer": (lead) => [timerOf(lead.run, lead.turn), ...heardLeader(lead)],
  "same-timeouts": timeouts,
  "short-timeouts": timeouts,
  "same-term": (lead) => [lead.last(changes("vote")), lead.last(builds("lastLog"))],
  "one-by-one": (lead) => [lead.last(calls("send"))],
  "votes-ignored": wins,
  "refused-vote": refusedVote,
  "silent-server": silent,
  "no-candidate": silent,
  "split-votes": timeouts,
  "few-votes": refusedVote,
  "no-heartbeat": noHeartbeat,
  "needless-election": heardLeader,
  "steps-down": (lead) => [lead.deciderOf(lead.first(changes("role")))],
  "start-refuses": (lead) => [lead.back("start").final(TESTS)],
  "no-reply": (lead) => [waitOfRequest(lead)],
  refusals: locateRefusal,
  "same-snapshot": sameSnapshot,
  "not-sent": locateOffer,
  "not-offered": locateOffer,
  "not-committed": notCommitted,
  // A server without peers must commit when it accepts a command.
  alone: (lead) => [
    whyNotHere(lead.back("start"), changes("commit"), 3),
    lead.last(changes("log")),
    lead.last(changes("term")),
  ],
  "commit-not-told": (lead) => [lead.last(builds("leaderCommit")) ?? lead.last(builds("previous"))],
  "not-applied": notApplied,
  "leader-waits": notCommitted,
  "follower-waits": notApplied,
  traffic: busy,
  "no-compaction": (lead) => [
    lead.back("snapshot").first(changes("log")) ?? lead.back("snapshot").final(reads("base")),
  ],
  "misplaced-log": compacts,
  "other-snapshot": wrongSnapshot,
};

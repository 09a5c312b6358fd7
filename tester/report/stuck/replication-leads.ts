/** Finds the line to mark for each fact about replication. */
import { ACTIONS } from "../frame/actions";
import { sourceOfValue } from "../frame/decisions";
import { checked, restores, shifted, unsaved } from "../frame/raft-leads";
import type { Hit, Locator, Search } from "../frame/search";
import { blockerOf } from "./blocker";
import { deepened } from "./deepened";
import { Period } from "./period";
import { exitOf, framing, waitOfRequest, whyNotHere } from "./questions";
import { timerFiredAt } from "./timers";

const CALLS_TO_COMMIT = 3;

function refused(search: Search): Hit | undefined {
  const leader = search.on(1);
  if (search.is("impossible-entry")) return leader.latest("buildsAppend");
  if (search.is("had-entry-at-boot")) return restores(search);
  if (search.is("has-entry")) return exitOf(search) ?? checked(search, search.latest("checksPrevious"), /prev/i);
  if (search.is("other-term")) return exitOf(search);
  if (search.is("lost-snapshot")) return exitOf(search.back("deliver", /snapshot/i));
  const change = search.back("crash").latest("changesLog");
  const isSaved = search
    .from(change?.n)
    .effects()
    .some(({ kind }) => kind === "save");
  if (change !== undefined && !isSaved) return unsaved(search.from(change.n), /./, "changesLog");
  return notBackedUp(search);
}

/** The follower rightly rejects a request, but the leader doesn't get to an earlier index. */
function notBackedUp(search: Search): Hit | undefined {
  const leader = search.on(1);
  const reply = leader.from(
    leader.past().find((event) => event.kind === "return" && event.from === search.lead.nodes[0])?.n,
  );
  const step = reply.here("backsUp", "setsNext");
  // If the leader follows a hint that names the rejected index again, the follower keeps the exchange going.
  if (search.is("same-hint") && step !== undefined && !search.run.lines.valuesOf(step.turn, step.line).some(isOwnIndex))
    return exitOf(search) ?? step;
  return (
    leader.latest("assumesMatch") ?? step ?? whyNotHere(reply, "backsUp") ?? shifted(leader.latest("setsNext"), 0.2)
  );
}

function isOwnIndex({ text }: { text: string }): boolean {
  return /prev|next/i.test(text) && !/reply|res/i.test(text);
}

/** Returns the line that records how far a follower has got, or the caller that passes it that index. */
function progressIn(reply: Search): Hit | undefined {
  return shifted(sourceOfValue(reply, reply.here("setsMatch", "setsNext")), 0.5);
}

function notCommitted(leader: Search): Hit | undefined {
  if (leader.is("commit-announced") || leader.here("commits")) return notApplied(leader);
  const count = leader.here("setsMatch") && whyNotHere(leader, "commits");
  const hit = count && isConfirmed(leader) ? (leader.here("countsCopies") ?? count) : progressIn(leader);
  return framing(hit ?? whyNotHere(leader, "setsMatch") ?? exitOf(leader), count || undefined);
}

/**
 * Whether the leader's record of its followers reaches the confirmed index, as far as the turn has read that record.
 */
function isConfirmed({ run, turn, lead }: Search): boolean {
  const write = run.lines.linesOf(turn!).find(({ text }) => ACTIONS.setsMatch.patterns[0].test(text));
  const reads = run.lines
    .reportsOf(turn!)
    .filter(({ probe }) => probe.kind === "read" && probe.line !== write?.line && /match|acked/i.test(probe.text));
  const numbers = reads.flatMap(({ result }) => result.match(/(?<!\()\b\d+/g) ?? []).map(Number);
  return numbers.length === 0 || Math.max(...numbers) >= (lead.index ?? 0);
}

/** Whether the server's own commit index, as it last read it, is beyond the last entry that it applied. */
function isCommitAhead(search: Search): boolean {
  const { run, turn } = search;
  const applied = search.from(run.events.length - 1).back("apply").event;
  const reads = turn === undefined ? [] : run.lines.reportsOf(turn);
  const commit = reads.findLast(
    ({ probe }) => probe.kind === "read" && /^(?!arg|req)\w+\.#?commit\w*$/.test(probe.text),
  );
  return search.is("commit-announced") || Number(commit?.result) > (applied?.kind === "apply" ? applied.index : 0);
}

/** Whether the turn was kept from moving the commit index, although that index isn't known to be ahead. */
function isCommitSkipped(search: Search): boolean {
  return !isCommitAhead(search) && whyNotHere(search, "commits") !== undefined;
}

/**
 * Frames what stops the applier. If the applier only waits to be woken, it frames the code that moved the commit index.
 */
function notApplied(search: Search): Hit | undefined {
  const { run, lead } = search;
  const applied = search.from(run.events.length - 1).back("apply").lead.at[0];
  const commit = search.latest("commits");
  const hasApplied = commit !== undefined && search.from(applied).turn === commit.turn;
  // The applier ran after the last change of the commit index, but stopped short of it.
  if (hasApplied && isCommitAhead(search)) return shifted(search.from(applied).here("applies"), 0.5);
  if (commit === undefined || commit.n < applied || hasApplied || isCommitSkipped(search)) {
    const blocker = whyNotHere(search, "commits");
    const source = search.here("readsCommit");
    if (blocker !== undefined || source !== undefined) return framing(source, blocker);
  }
  const period = new Period(run, lead.nodes[0], commit?.n ?? lead.at[0], run.events.length - 1);
  const { outline } = period;
  const applies = outline.spotsOf(...ACTIONS.applies.patterns);
  const ofCommands = applies.filter(
    (spot) => !/snapshot/i.test(outline.textAt(spot) + outline.textAt({ ...spot, line: spot.line + 1 })),
  );
  const blocker = deepened(period, blockerOf(period, ofCommands.length > 0 ? ofCommands : applies));
  return blocker === undefined || blocker.kind === "signal" ? framing(shifted(commit, 0.5), blocker) : blocker;
}

/** A server without peers must commit when it accepts a command. */
function alone(search: Search): Hit | undefined {
  const start = search.back("start");
  return whyNotHere(start, "commits", CALLS_TO_COMMIT) ?? start.here("changesLog") ?? search.latest("campaigns");
}

const offered: Locator = (search) => search.latest("offersEntries") ?? search.latest("buildsAppend");

/** Frames what makes the server send once more: a timer, or the handling of a reply. */
function busy(search: Search): Hit | undefined {
  const reply = search.back("return");
  if (search.event?.kind === "send" && /vote/i.test(search.event.method)) return search.latest("setsTimeout");
  if (search.is("resent-entries")) return progressIn(reply) ?? search.latest("offersEntries");
  if (search.turn?.trigger?.kind === "fire") return timerFiredAt(search.from(search.turn.trigger.n));
  return (
    search.caller(search.caller(search.here("sends"))) ?? search.caller(search.here("sends")) ?? search.here("sends")
  );
}

/** The leads by kind of fact. The first kind that a run has decides. */
export const REPLICATION_LEADS: Record<string, Locator> = {
  "start-refuses": (search) => exitOf(search.back("start")),
  "no-reply": waitOfRequest,
  refusals: refused,
  "same-snapshot": (search) => {
    const reply = search.back("return", /snapshot/i);
    return progressIn(reply) ?? shifted(reply.here("checksTerm"), 0.3);
  },
  "not-sent": offered,
  "not-offered": offered,
  "not-committed": notCommitted,
  alone,
  "commit-not-told": (search) => search.latest("tellsCommit") ?? search.latest("buildsAppend"),
  "not-applied": notApplied,
  "leader-waits": notCommitted,
  "follower-waits": notApplied,
  traffic: busy,
  "no-compaction": (search) => search.back("snapshot").here("compacts", "anything"),
  "misplaced-log": (search) => search.latest("compacts"),
};

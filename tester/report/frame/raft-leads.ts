/** Says which action to look for, for each rule and law of Raft. A lead that isn't listed gets no frame. */
import type { RuleName } from "../../explain/raft/rule";
import type { RanLine } from "../branches/lines-that-ran";
import { isSameFunction } from "../branches/ran-line";
import { callbackOf, guardOf, predicateOf, saverOf, sourceOfValue } from "./decisions";
import { END_OF_LOG, type ActionName } from "./actions";
import type { Hit, LawLocator, Locator, Search } from "./search";

const INSTALL = /snapshot/i;

const here =
  (...actions: ActionName[]): Locator =>
  (search) =>
    search.here(...actions);
const latest =
  (action: ActionName): Locator =>
  (search) =>
    search.latest(action);

export function shifted(hit: Hit | undefined, above: number): Hit | undefined {
  return hit && { ...hit, above };
}

/** Moves a check into the predicate that it calls, if there is one. */
export function checked(search: Search, hit: Hit | undefined, subject: RegExp): Hit | undefined {
  return predicateOf(search, hit, subject) ?? hit;
}

const commits: Locator = (search) => sourceOfValue(search, search.latest("commits"));
const setsMatch: Locator = (search) => shifted(sourceOfValue(search, search.latest("setsMatch")), 1);
const comparesLogs: Locator = (search) =>
  predicateOf(search, search.here("passesLog"), /last/i) ?? search.here("comparesLogs");
export const restores: Locator = (search) => search.back("boot").here("decodes");
const stores = here("changesLog", "readsEntries");

/** A change that wasn't saved points to the change, unless the saved state leaves out what changed. */
export function unsaved(search: Search, field: RegExp, ...actions: ActionName[]): Hit | undefined {
  const encoder = search.latest("encodes");
  const body = search.bodyOf(encoder);
  const hasSaved = search.effects().some(({ kind }) => kind === "save");
  const isListed = [/term/i, /vote/i, /log|entries/i].filter((each) => each.test(body)).length > 1;
  if (isListed && !field.test(body)) return encoder;
  const hit = shifted(saverOf(search, search.here(...actions) ?? search.latest(actions[0])), 0.4);
  const isCut = search.effects().some(({ kind }) => kind === "crash");
  if (hit === undefined || hasSaved || isCut || hit.turn !== search.turn || hit.line.outcome) return hit;
  return { ...hit, note: "this ran, and the event saved nothing" };
}

function notSaved(search: Search): Hit | undefined {
  if (search.is("unsaved-vote")) return unsaved(search, /vote/i, "votes", "campaigns", "checksVote");
  if (search.is("unsaved-term")) return unsaved(search, /term/i, "setsTerm");
  if (search.is("unsaved-snapshot")) return unsaved(search, /./, "compacts");
  return unsaved(search, /^(?![^]*slice)[^]*(log|entries)/i, "changesLog", "checksPrevious");
}

/** If the function that changes the term or role compares nothing, it relies on its caller to do so. */
function decided(search: Search, hit: Hit | undefined): Hit | undefined {
  return / [<>]=? /.test(search.bodyOf(hit)) ? hit : (search.caller(hit) ?? hit);
}

const clearedVote: Locator = (search) => decided(search, search.latest("clearsVote"));

function secondVote(search: Search): Hit | undefined {
  if (search.earlier.here("votes") === undefined) return search.earlier.here("campaigns", "checksVote");
  const isCleared = (search.latest("clearsVote")?.n ?? 0) > search.earlier.effects().at(-1)!.n;
  return isCleared ? clearedVote(search) : search.here("checksVote", "votes");
}

/**
 * Most tests have an odd number of servers. If a majority fails with an even number, the threshold is the likely cause.
 */
function evenThreshold(search: Search): Hit | undefined {
  const [run] = search.run.events;
  return run.kind === "run" && run.servers % 2 === 0 ? search.latest("halves") : undefined;
}

/** The function that moves the commit index may leave the counting to another. */
function miscounted(search: Search): Hit | undefined {
  const commit = commits(search);
  const count = search.from(commit?.n).here("readsMatches");
  return evenThreshold(search) ?? (count && !/match/i.test(search.bodyOf(commit)) ? count : commit);
}

/** If one function counts the votes and another judges the count, either may be wrong. */
function earlyLeader(search: Search): Hit | undefined {
  const count = search.here("countsVotes");
  const isSplit = /^\s*return /.test(count?.line.text ?? "");
  return evenThreshold(search) ?? (isSplit ? undefined : (count ?? search.caller(search.here("leads"))));
}

function earlyCommit(search: Search): Hit | undefined {
  const assumed = search.latest("assumesMatch");
  if (assumed !== undefined) return assumed;
  const source = setsMatch(search);
  if (search.is("unfit-reply") || (source !== undefined && isAssumed(search, source))) return source;
  const isKept = search.earlier.here("setsNext") && !/match/i.test(search.bodyOf(search.earlier.here("setsNext")));
  if (isKept) return search.earlier.here("setsNext");
  if (!search.is("earlier-term")) return miscounted(search);
  const guard = guardOf(search, source, /term/i);
  return guard !== undefined && !isSameFunction(guard.line, source?.line) ? guard : source;
}

/** Whether a follower's progress is set from the end of the leader's log, directly or through a local variable. */
function isAssumed({ run }: Search, { line, turn }: Hit): boolean {
  const [, name] = /[=,] (\w+)\)?;?\s*$/.exec(line.text) ?? [];
  const defines = (each: RanLine): boolean =>
    isSameFunction(each, line) && new RegExp(`\\b${name} :?= `).test(each.text);
  const definition = name === undefined ? undefined : run.lines.linesOf(turn).find(defines);
  return !/\bme\b/.test(line.text) && END_OF_LOG.test((definition ?? line).text);
}

/** Returns the installation of a snapshot, if the server has applied no entry since. */
export function freshInstall(search: Search): Hit | undefined {
  const hit = search.latest("compacts");
  const applied = search.from(search.lead.at[0] - 1).back("apply").lead.at[0];
  const isInstall = hit && search.from(hit.n).back("deliver", INSTALL).turn === hit.turn;
  return isInstall && hit.n > Math.max(applied, search.back("boot").lead.at[0])
    ? { ...hit, above: 0.2, note: "this ran when a snapshot arrived" }
    : undefined;
}

export const RULE_LEADS: Partial<Record<RuleName, Locator>> = {
  "one-vote-a-term": secondVote,
  "vote-kept-in-its-term": clearedVote,
  "vote-survives-a-crash": (search) => search.here("decodes"),
  "vote-for-up-to-date-logs": (search) => comparesLogs(search) ?? search.here("checksVote", "votes"),
  "no-vote-unasked": latest("setsTerm"),
  "request-vote-tells-the-own-log": here("describesLog"),
  "majority-elects": earlyLeader,
  "higher-term-adopted": here("clearsVote", "checksTerm", "anything"),
  "lower-term-refused": (search) => checked(search, search.here("anything"), /term/i),
  "terms-only-grow": (search) => {
    if (search.event?.kind === "state" && search.turn?.trigger?.kind === "boot") return restores(search);
    return search.is("unsaved-term") ? notSaved(search) : decided(search, search.here("setsTerm"));
  },
  "timer-reset-by-the-right-things": here("resetsTimer"),
  "leader-steps-down": here("setsTerm"),
  "only-leaders-append": deposedSender,
  "leader-leads-on": timedOutLeader,
  "append-tells-the-own-log": (search) => (search.is("wrong-term") ? search.here("buildsAppend") : undefined),
  "previous-entry-checked": (search) => checked(search, search.here("checksPrevious", "readsEntries"), /prev/i),
  "refusal-changes-nothing": here("checksPrevious"),
  "conflicts-removed": stores,
  "matching-entries-kept": latest("cutsLog"),
  "entries-stored-as-sent": stores,
  "one-entry-a-command": stores,
  "commit-to-the-last-new-entry": commits,
  "majority-commits": earlyCommit,
  "own-term-commits": commits,
  "match-index-is-acknowledged": setsMatch,
  "applied-as-sent": latest("changesLog"),
  "command-stays-as-taken": latest("changesLog"),
  "confirmed-entries-survive": (search) => unsaved(search.back("crash"), /log|entries/i, "changesLog"),
  "applied-once-in-order": (search) => freshInstall(search) ?? search.here("applies"),
  "start-keeps-its-word": here("changesLog"),
  "saved-before-answered": notSaved,
  "restored-as-saved": restores,
  "old-snapshots-ignored": (search) => shifted(search.latest("compacts"), 1),
  "snapshot-replaces-its-prefix": (search) => shifted(search.here("compacts"), 0.8),
  "positions-count-the-snapshot": (search) =>
    search.here(
      search.event?.kind === "send" ? "buildsInstall" : search.event?.kind !== "save" ? "applies" : "compacts",
    ),
  "snapshot-saved-with-its-state": (search) => shifted(search.latest("compacts"), 0.3),
  "requests-are-answered": here("anything"),
};

/** If the program cancels its heartbeat timer somewhere, then the function that steps down should have. */
function deposedSender(search: Search): Hit | undefined {
  if (search.turn?.trigger?.kind !== "fire") return search.caller(search.here("sends"));
  return callbackOf(search, search.here("anything")) ?? shifted(search.latest("follows"), 0.5);
}

/** A ticker must check the role before an election. A timer is usually cleared when the server becomes leader. */
function timedOutLeader(search: Search): Hit | undefined {
  if (search.here("campaigns") === undefined) return shifted(decided(search, search.here("follows")), 0.8);
  const caller = search.caller(search.here("campaigns"));
  return caller === undefined || search.bodyOf(caller).includes("setTimeout") ? search.latest("leads") : caller;
}

/** A server that has compacted nothing since its boot still has the snapshot that it restored. */
function wrongSnapshot(search: Search): Hit | undefined {
  const save = search.event?.kind === "save" && !search.here("compacts") ? search.here("saves") : undefined;
  if (save !== undefined && /\b(nil|null|undefined)\)|""\)/.test(save.line.text)) return save;
  const [compaction, restoration] = [search.latest("compacts"), restores(search)];
  const isRestored =
    restoration !== undefined &&
    (compaction === undefined || compaction.turn === restoration.turn || compaction.n < restoration.n);
  return isRestored ? restoration : shifted(compaction, 0.3);
}

/** If two servers apply different commands, one of them has usually lost an entry. */
function lastCut(search: Search): Hit | undefined {
  const cuts = search.lead.nodes.flatMap((_, i) => search.on(i).latest("cutsLog") ?? []);
  return cuts
    .filter(({ turn }) => turn.trigger?.kind === "deliver")
    .sort((a, b) => b.n - a.n)
    .at(0);
}

/** Returns the decision that made a server leader in the violation's turn. */
function wonElection(search: Search): Hit | undefined {
  return earlyLeader(search) ?? search.caller(search.here("leads")) ?? search.here("leads");
}

export const LAW_LEADS: Record<string, LawLocator> = {
  "elected-by-a-majority": wonElection,
  "one-leader-a-term": wonElection,
  submission: (search) => (search.turn?.trigger?.kind === "boot" ? search.here("decodes") : undefined),
  "snapshots-cover-what-was-applied": wrongSnapshot,
  "same-command-same-index": lastCut,
  "start-keeps-its-promise": (search) => (search.event?.kind === "started" ? search.here("anything") : undefined),
  "committed-by-a-majority": (search) => search.on(Infinity).latest("tellsOtherCommit"),
};

/** Says which action to look for, for each rule, fact and law of Raft. A lead that isn't listed gets no frame. */
import type { RuleName } from "../../explain/raft/rule";
import { callbackOf, predicateOf, saverOf, sourceOfValue } from "./decisions";
import type { ActionName } from "./actions";
import type { Hit, LawLocator, Locator, Search } from "./search";

const [VOTE, APPEND, INSTALL] = [/vote/i, /append/i, /snapshot/i];

const here =
  (...actions: ActionName[]): Locator =>
  (search) =>
    search.here(...actions);
const latest =
  (action: ActionName): Locator =>
  (search) =>
    search.latest(action);

function shifted(hit: Hit | undefined, above: number): Hit | undefined {
  return hit && { ...hit, above };
}

/** Moves a check into the predicate that it calls, if there is one. */
function checked(search: Search, hit: Hit | undefined, subject: RegExp): Hit | undefined {
  return predicateOf(search, hit, subject) ?? hit;
}

const commits: Locator = (search) => sourceOfValue(search, search.latest("commits"));
const setsMatch: Locator = (search) => shifted(sourceOfValue(search, search.latest("setsMatch")), 1);
const comparesLogs: Locator = (search) =>
  predicateOf(search, search.here("passesLog"), /last/i) ?? search.here("comparesLogs");
const restores: Locator = (search) => search.back("boot").here("decodes");
const stores = here("changesLog", "readsEntries");

/** A change that wasn't saved points to the change, unless the saved state leaves out what changed. */
function unsaved(search: Search, field: RegExp, ...actions: ActionName[]): Hit | undefined {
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

/** Most tests have an odd number of servers. If a majority fails with an even number, the threshold is the likely cause. */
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
  if (search.is("unfit-reply")) return setsMatch(search);
  const isKept = search.earlier.here("setsNext") && !/match/i.test(search.bodyOf(search.earlier.here("setsNext")));
  if (isKept) return search.earlier.here("setsNext");
  return search.is("earlier-term") ? setsMatch(search) : miscounted(search);
}

/** Returns the installation of a snapshot, if the server has applied no entry since. */
export function freshInstall(search: Search): Hit | undefined {
  const hit = search.latest("compacts");
  const applied = search.from(search.lead.at[0] - 1).back("apply").lead.at[0];
  const isInstall = hit && search.from(hit.n).back("deliver", INSTALL).turn === hit.turn;
  return isInstall && hit.n > applied ? { ...hit, above: 0.2, note: "this ran when a snapshot arrived" } : undefined;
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
  "only-leaders-append": (search) =>
    search.turn?.trigger?.kind === "fire" ? callbackOf(search, search.here("anything")) : undefined,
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

function refused(search: Search): Hit | undefined {
  const leader = search.on(1);
  if (search.is("impossible-entry")) return leader.latest("buildsAppend");
  if (search.is("had-entry-at-boot")) return restores(search);
  if (search.is("has-entry")) return checked(search, search.latest("checksPrevious"), /prev/i);
  if (search.is("other-term", "lost-snapshot")) return undefined;
  const change = search.back("crash").latest("changesLog");
  const isUnsaved =
    change &&
    !search
      .from(change.n)
      .effects()
      .some(({ kind }) => kind === "save");
  if (isUnsaved) return unsaved(search.from(change.n), /./, "changesLog");
  const reply = leader.past().find((event) => event.kind === "return" && event.from === search.lead.nodes[0]);
  return (
    leader.latest("assumesMatch") ??
    leader.from(reply?.n).here("backsUp", "setsNext") ??
    shifted(leader.latest("setsNext"), 0.2)
  );
}

function notCommitted(leader: Search): Hit | undefined {
  if (leader.is("commit-announced")) return notApplied(leader);
  const reply = leader.back("return", APPEND);
  return reply.here("countsCopies") ?? shifted(reply.here("setsMatch", "setsNext"), 0.4);
}

function notApplied(search: Search): Hit | undefined {
  const commit = search.latest("commits");
  if (commit === undefined) return search.latest("readsCommit");
  const apply = search.latest("setsApplied");
  return apply !== undefined && apply.n >= commit.n ? apply : shifted(commit, 0.5);
}

function silent(search: Search): Hit | undefined {
  if (search.is("timer-cleared")) return search.latest("resetsTimer");
  if (!search.is("no-timer", "candidate-without-timer")) return undefined;
  const boot = search.back("boot");
  if (search.back("arm").lead.at[0] < boot.lead.at[0]) return boot.here("anything");
  return search.latest(search.is("candidate-without-timer") ? "campaigns" : "setsTerm");
}

const heardLeader: Locator = (search) => search.back("deliver", APPEND).here("checksTerm");

/** If the function that sets the timer also clears it, then the handler didn't call that function. */
function oldTimer(search: Search): Hit | undefined {
  const hit = search.latest("setsTimeout");
  return search.bodyOf(hit).includes("clearTimeout") ? heardLeader(search) : hit;
}

/** A ticker must check the role before an election. A timer is usually cleared when the server becomes leader. */
function timedOutLeader(search: Search): Hit | undefined {
  if (search.here("campaigns") === undefined) return shifted(decided(search, search.here("follows")), 0.8);
  const caller = search.caller(search.here("campaigns"));
  return caller === undefined || search.bodyOf(caller).includes("setTimeout") ? search.latest("leads") : caller;
}

/** The leads for facts, by kind. The first kind that a run has decides. */
export const FACT_LEADS: Record<string, Locator> = {
  "old-timer": oldTimer,
  "same-timeouts": latest("setsTimeout"),
  "short-timeouts": latest("setsTimeout"),
  "same-term": latest("campaigns"),
  "one-by-one": (search) => search.back("send", VOTE).here("sends"),
  "refused-vote": (search) => predicateOf(search, search.latest("passesLog"), /last/i) ?? search.latest("comparesLogs"),
  "silent-server": silent,
  "open-call": latest("pacesHeartbeats"),
  "no-heartbeat": latest("pacesHeartbeats"),
  "needless-election": heardLeader,
  "start-refuses": (search) => search.back("start").here("anything"),
  refusals: refused,
  "same-snapshot": (search) => shifted(search.back("return", INSTALL).here("setsNext", "setsMatch", "checksTerm"), 0.4),
  "not-sent": latest("offersEntries"),
  "not-committed": notCommitted,
  "commit-not-told": latest("tellsCommit"),
  "not-applied": notApplied,
  "no-compaction": (search) => search.back("snapshot").here("compacts", "anything"),
  "misplaced-log": latest("compacts"),
};

export const LAW_LEADS: Record<string, LawLocator> = {
  "start-keeps-its-promise": (search) => (search.event?.kind === "started" ? search.here("anything") : undefined),
  "committed-by-a-majority": (search) => search.on(Infinity).latest("tellsOtherCommit"),
};

/**
 * For the report on a Raft run in which commands make no progress, follows a command from a stable leader to its
 * followers. It collects facts about the stage at which the command is stuck: accepting, sending, confirming,
 * committing or applying it.
 */
import { listed } from "../../../base/text/shown";
import { counted } from "../../../base/text/counted";
import { brief } from "../../../engine/trace/brief";
import { canonical } from "../../../engine/trace/canonical";
import { formatSeconds, type EventOf, type TraceEvent } from "../../../engine/trace/event";
import { parseVoterChange } from "../../../engine/trace/voters";
import type { Fact } from "../../diagnosis";
import { hasFollowerApplied } from "../../trace-index";
import { endOf } from "../message";
import { appliedBy, type ObservedNode, type ObservedCall } from "../observed-node";
import { REPEATS_MIN, fact, IN_LAST_2_S, type Ending } from "./ending";
import { describeRefusals } from "./refusals";

/** A leader that sends heartbeats at all sends them more often than this. */
const SILENCE_US = 700_000;

/** The RPCs that the leader sent to one follower in its current term. */
interface FollowerCalls {
  leader: ObservedNode;
  follower: ObservedNode;
  sent: readonly ObservedCall[];
  /** The RPCs that the follower received recently. */
  recent: readonly ObservedCall[];
}

/** The facts that say that a follower is behind what its leader has applied. */
const FOLLOWER_BEHIND = ["not-offered", "commit-not-told", "not-applied", "follower-waits"];

/**
 * Collects the facts. If no follower has ever applied an entry, a first fact about a follower that is behind starts by
 * saying so.
 */
export function replicationFacts(ending: Ending): Fact[] {
  const noFollowerApplied = !hasFollowerApplied(ending.events);
  return findStuckStage(ending).map((each, i) =>
    noFollowerApplied && i === 0 && FOLLOWER_BEHIND.includes(each.kind)
      ? { ...each, text: `No follower has ever applied an entry. ${each.text}` }
      : each,
  );
}

/**
 * Looks at the stages in the order in which a command passes them, because a command that is stuck early also misses
 * every later stage. It says nothing unless a leader has been stable for the last 2 s, which is what "recent" means in
 * this file. `ending` is a view of the run up to its failure: `rpcs` are the calls between servers, and `up` are the
 * running servers.
 */
function findStuckStage(ending: Ending): Fact[] {
  const leader = newestLeader(ending);
  if (leader === undefined || ending.isRecent(ending.last(leader.id, "state")!)) return [];
  const links = ending.up.filter((each) => each !== leader).map((follower) => linkOf(ending, leader, follower));
  const relevantLinks = links.filter(
    ({ follower, recent }) => recent.length > 0 || ending.violation.servers.includes(follower.id),
  );
  const firstFactOf = (findFacts: (ending: Ending, link: FollowerCalls) => Fact[]): Fact[] =>
    relevantLinks.flatMap((link) => findFacts(ending, link)).slice(0, 1);
  const startRefusals = findRefusedStart(ending, leader);
  const silences = firstFactOf(findMissingMessages);
  const refused = firstFactOf(describeRefusals);
  const orWaitingServer = (facts: Fact[]): Fact[] =>
    facts.length > 0 ? facts : describeWaitingServer(ending, leader, relevantLinks);
  // The later stages depend on what the followers confirmed.
  if (!ending.world.canReadAppendReplies) return orWaitingServer([...startRefusals, ...silences]);
  const sending = [...startRefusals, ...silences, ...refused, ...firstFactOf(findRepeatedSnapshot)];
  const stuck = [...findUnsentCommand(ending, leader, relevantLinks), ...findUnappliedEntry(ending, leader, links)];
  if (sending.length + stuck.length > 0) return [...sending, ...stuck];
  return orWaitingServer([...firstFactOf(findUnofferedEntries), ...firstFactOf(findFollowerBehind)]);
}

function linkOf(ending: Ending, leader: ObservedNode, follower: ObservedNode): FollowerCalls {
  const sent = ending.rpcs.filter(({ send, request, isByLeader }) => {
    const isOfTerm = request === undefined ? isByLeader : request.kind !== "vote" && request.term === leader.term;
    return send.server === leader.id && send.to === follower.id && isOfTerm;
  });
  return {
    leader,
    follower,
    sent,
    recent: sent.filter(({ delivery }) => delivery !== undefined && ending.isRecent(delivery.at)),
  };
}

function findRefusedStart(ending: Ending, { id, term }: ObservedNode): Fact[] {
  const last = ending.eventsOf("started", id).at(-1);
  // A leader may refuse a change of voters.
  if (parseVoterChange(ending.eventsOf("start", id).at(-1)?.command ?? "null") !== undefined) return [];
  if (last === undefined || last.isLeader || last.n < ending.last(id, "state")!.n) return [];
  return fact(
    "start-refuses",
    `getState says that ${ending.name(id)} leads term ${term}, but its start returned isLeader: false`,
    [id],
    { method: "start" },
  );
}

/** Reports the newest leader, if it has stopped sending to a server that the violation names. */
export function findSilentLeader(ending: Ending): Fact[] {
  const leader = newestLeader(ending);
  if (leader === undefined) return [];
  const others = ending.up.filter((each) => each !== leader && ending.violation.servers.includes(each.id));
  const links = others.map((follower) => linkOf(ending, leader, follower));
  const link = links.find((each) => ending.violation.atUs - lastSend(ending, each).atUs > SILENCE_US);
  return link === undefined ? [] : describeSilence(ending, link);
}

function newestLeader(ending: Ending): ObservedNode | undefined {
  return ending.up
    .filter(({ isLeader }) => isLeader)
    .sort((a, b) => b.term - a.term)
    .at(0);
}

function lastSend(ending: Ending, { leader, sent }: FollowerCalls): TraceEvent {
  return sent.at(-1)?.send ?? ending.last(leader.id, "state")!;
}

function describeSilence(ending: Ending, link: FollowerCalls): Fact[] {
  const { leader, follower } = link;
  const since = lastSend(ending, link);
  const text = `${leader.name}, leader of term ${leader.term}, has sent ${follower.name} nothing since ${formatSeconds(since.atUs)}`;
  return fact("no-heartbeat", text, [leader.id, follower.id], { at: [ending.violation.n, since.n] });
}

function findMissingMessages(ending: Ending, { leader, follower, sent, recent }: FollowerCalls): Fact[] {
  if (!sent.some(({ send }) => ending.isRecent(send)))
    return describeSilence(ending, { leader, follower, sent, recent });
  if (recent.length < REPEATS_MIN || ending.world.isOneWay || recent.some(({ answer }) => answer !== undefined))
    return [];
  const text = `${follower.name} received ${recent.length} requests from ${leader.name} ${IN_LAST_2_S} and replied to none`;
  return fact("no-reply", text, [follower.id], { at: [ending.violation.n, recent[0].delivery!.at.n] });
}

function findRepeatedSnapshot(_: Ending, { leader, follower, recent }: FollowerCalls): Fact[] {
  const index = endOf(recent.at(-1)?.request);
  const same = recent.filter(({ request }) => request?.kind === "install" && request.lastIncludedIndex === index);
  if (same.length < REPEATS_MIN) return [];
  const to = follower.name;
  const isInstalled = appliedBy(follower) >= index!;
  return fact(
    "same-snapshot",
    `${to} received the same snapshot (up to index ${index}) from ${leader.name} ${same.length} times ${IN_LAST_2_S}. ${to} has applied up to index ${appliedBy(follower)}`,
    [isInstalled ? leader.id : follower.id],
    isInstalled ? {} : { at: [same.at(-1)!.delivery!.at.n] },
  );
}

/** Returns the commands that a leader has accepted in its current term. */
function acceptedBy(ending: Ending, { id, term }: ObservedNode): EventOf<"started">[] {
  return ending.eventsOf("started", id).filter((each) => each.isLeader && each.term === term);
}

/** Reports a leader that never sent the last command it accepted. */
function findUnsentCommand(ending: Ending, leader: ObservedNode, links: readonly FollowerCalls[]): Fact[] {
  const started = acceptedBy(ending, leader).at(-1);
  const start = ending.eventsOf("start", leader.id, 0, started?.n).at(-1);
  if (started === undefined || start === undefined) return [];
  const since = links.flatMap(({ sent }) => sent.filter(({ send }) => send.n > start.n));
  const mayCarry = ({ request }: ObservedCall): boolean => {
    if (request?.kind !== "append") return request?.kind !== "heartbeat" || request.isLoaded;
    return request.entries.some(
      ({ command }) => command === undefined || canonical(command) === canonical(start.command),
    );
  };
  if (since.length < REPEATS_MIN || since.some(mayCarry)) return [];
  const last = since.at(-1)!.request!;
  const form =
    last.kind === "append"
      ? `. The last one has ${counted(last.entries.length, "entry", "entries")} after index ${ending.world.describeNumber(last.prevLogIndex, "index")}`
      : "";
  return fact(
    "not-sent",
    `start returned index ${started.index} for ${brief(start.command, 30)}, but that command is in none of the ${since.length} AppendEntries that ${leader.name} has sent since${form}`,
    [leader.id],
    { method: "start" },
  );
}

/** Reports an entry from the leader's term that a majority has confirmed, but that the leader hasn't applied. */
function findUnappliedEntry(ending: Ending, leader: ObservedNode, links: readonly FollowerCalls[]): Fact[] {
  const confirmedIndices = links.map(({ sent }) =>
    maxOverCalls(
      sent.filter(({ isReturned }) => isReturned),
      confirmedBy,
    ),
  );
  const sent = links.flatMap((link) => link.sent);
  const started = acceptedBy(ending, leader);
  // `isMadeBy` says whether some servers are a majority of every membership that may be in force.
  const { possible } = ending.world.voters;
  const holdersOf = (at: number): ObservedNode[] =>
    links.filter((_, i) => confirmedIndices[i] >= at).map(({ follower }) => follower);
  const isAlone = possible.isMadeBy([leader.id]);
  const isStored = (at: number): boolean => possible.isMadeBy([leader, ...holdersOf(at)].map(({ id }) => id));
  const index = isAlone ? (started.at(-1)?.index ?? 0) : Math.max(0, ...confirmedIndices.filter(isStored));
  const carriesOwnTermEntry = ({ request }: ObservedCall): boolean =>
    request?.kind === "append" && request.entries[index - request.prevLogIndex - 1]?.term === leader.term;
  const name = leader.name;
  const applied = appliedBy(leader);
  if (index <= applied) return [];
  if (isAlone)
    return fact(
      "alone",
      `${name} is the only ${ending.servers === 1 ? "server, so it never gets a reply" : "voter, so it needs no reply"}. It accepted a command at index ${index}, but has applied only up to index ${applied}`,
      [leader.id],
    );
  // Replicating an entry from an earlier term doesn't commit it (Raft §5.4.2).
  if (!sent.some(carriesOwnTermEntry)) return [];
  const holderNames = holdersOf(index).map((follower) => follower.name);
  const confirmations = sent.filter((call) => call.isReturned && confirmedBy(call) >= index);
  const firsts = links.flatMap(({ follower }) => confirmations.find(({ send }) => send.to === follower.id) ?? []);
  const [lastReply] = firsts.map((call) => ending.returnOf(call)!).sort((a, b) => b.n - a.n);
  const sentCommit = maxOverCalls(sent, commitIn);
  const commit = Number.isNaN(sentCommit)
    ? ""
    : `, and its highest leaderCommit is ${ending.world.describeNumber(sentCommit, "commit")}`;
  return fact(
    "not-committed",
    `${listed(holderNames)} confirmed index ${index} to ${name}, leader of term ${leader.term}. ${name} has applied up to index ${applied}${commit}`,
    [leader.id],
    { index, at: [lastReply.n], subcase: sentCommit > applied ? "commit-announced" : undefined },
  );
}

/**
 * Reports a leader that has applied entries but doesn't send them to a follower, or doesn't report them as committed.
 */
function findUnofferedEntries(ending: Ending, { leader, follower, sent, recent }: FollowerCalls): Fact[] {
  const from = leader.name;
  const to = follower.name;
  const applied = appliedBy(leader);
  if (recent.length < REPEATS_MIN) return [];
  // The leader has had no chance to report what it applied after its last request.
  const since = ending.eventsOf("apply", leader.id, recent.at(-1)!.send.n).at(0);
  const expectedIndex = since === undefined ? applied : since.index - 1;
  if (appliedBy(follower) >= expectedIndex) return [];
  const sentenceStart = `${from} has applied up to index ${applied}, but`;
  // A request that may carry unreadable entries gives NaN, which suppresses the fact.
  const offered = maxOverCalls(
    recent,
    ({ request }) => endOf(request) ?? (request?.kind === "heartbeat" && !request.isLoaded ? 0 : NaN),
  );
  if (Math.max(offered, maxOverCalls(sent, confirmedBy)) < expectedIndex)
    return fact(
      "not-offered",
      `${sentenceStart} its ${recent.length} requests that reached ${to} ${IN_LAST_2_S} ${offered === 0 ? "had no entries" : `went only up to index ${offered}`}`,
      [leader.id],
    );
  const sentCommit = maxOverCalls(recent, commitIn);
  return sentCommit < expectedIndex
    ? fact(
        "commit-not-told",
        `${sentenceStart} ${IN_LAST_2_S} ${to} received no leaderCommit above ${ending.world.describeNumber(sentCommit, "commit")}`,
        [leader.id],
      )
    : [];
}

function findFollowerBehind(ending: Ending, { follower, recent }: FollowerCalls): Fact[] {
  const accepted = recent.filter(
    ({ reply, delivery }) => reply?.isSuccess === true && delivery!.incarnation === follower.incarnation,
  );
  const confirmed = maxOverCalls(accepted, confirmedBy);
  const sentCommit = maxOverCalls(accepted, commitIn);
  if (accepted.length < REPEATS_MIN || !(Math.min(confirmed, sentCommit) > appliedBy(follower))) return [];
  return fact(
    "not-applied",
    `${follower.name} confirmed index ${confirmed} and received leaderCommit ${ending.world.describeNumber(sentCommit, "commit")}, but has applied only up to index ${appliedBy(follower)}`,
    [follower.id],
    { at: [accepted.at(-1)!.delivery!.at.n] },
  );
}

/**
 * Names the server that is behind, if its messages don't show why. It relies only on `start` and on what was applied.
 */
function describeWaitingServer(ending: Ending, leader: ObservedNode, links: readonly FollowerCalls[]): Fact[] {
  const name = leader.name;
  const applied = appliedBy(leader);
  const own = acceptedBy(ending, leader);
  const open = own.find((each) => each.index > applied && !ending.isRecent(each));
  const reply = ending.last(leader.id, "return");
  if (open !== undefined && reply !== undefined) {
    const text = `${name}, leader of term ${leader.term}, accepted a command for index ${open.index} at ${formatSeconds(open.atUs)}, but has applied only up to index ${applied}`;
    return fact("leader-waits", text, [leader.id], { at: [reply.n], index: open.index });
  }
  const expectedIndex =
    ending.eventsOf("apply", leader.id, leader.bootAt).findLast((each) => !ending.isRecent(each))?.index ?? 0;
  const behind = links.find(({ follower, recent }) => appliedBy(follower) < expectedIndex && recent.length > 0);
  if (behind === undefined) return [];
  const { follower, recent } = behind;
  const text = `${follower.name} waits to apply index ${appliedBy(follower) + 1}. It hears from ${name}, the leader, which has applied up to index ${applied}`;
  return fact("follower-waits", text, [follower.id], { at: [recent.at(-1)!.delivery!.at.n] });
}

/**
 * Returns the maximum, or NaN if any number is unreadable. Comparisons with NaN are false, so no fact is reported then.
 */
function maxOverCalls(calls: readonly ObservedCall[], numberOf: (call: ObservedCall) => number): number {
  return calls.reduce((most, call) => Math.max(most, numberOf(call)), 0);
}

/** Returns the last index that a call's reply confirms, or 0 unless it is a successful AppendEntries. */
export function confirmedBy({ request, reply }: ObservedCall): number {
  return request?.kind === "append" && reply?.isSuccess === true ? endOf(request)! : 0;
}

/** Returns a request's leaderCommit. It is 0 if the request carries none, and NaN if it can't be read. */
function commitIn({ request }: ObservedCall): number {
  if (request === undefined) return NaN;
  if (request.kind === "append") return request.leaderCommit === undefined ? NaN : (request.leaderCommit ?? 0);
  return request.kind === "heartbeat" ? (request.leaderCommit ?? 0) : 0;
}

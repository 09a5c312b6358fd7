import type { EventOf, NodeId } from "../../../engine/trace/event";
import { claimOf, isBelieved, type Claim } from "../claimed-match";
import type { DetectorOf } from "../findings";
import { endOf, type RaftReply } from "../message";
import { lastIndex, NOTHING, termOfEntry, type Saved } from "../saved-state";
import { proofOf } from "./copies";
import { GuessedMatch } from "./guessed-match";
import { isOfTurn, isSettled, type Scene, type SeenCall, type World } from "../world";

/** What a server may know to be committed, in this life. */
interface Known {
  incarnation: number;
  commit: number;
  /** Whether any message told it of a commit. */
  isTold: boolean;
  /** In the newest term of a leader that it follows: how far its log matches, and what it was told. */
  term: number;
  matched: number;
  told: number;
  /** Highest leaderCommit of any message, and those that were lower than one before. */
  highest: number;
  lower: Set<number>;
  /** The last entry before the newest message's, where the log lacks it. */
  lacking?: { index: number; from: NodeId } | undefined;
}

/**
 * When entries are committed (Raft §5.3, §5.4.2), seen at what is applied: by a leader once a majority has acknowledged an
 * entry of its own term, by a follower once it was told, up to the last new entry.
 */
export const commits: DetectorOf = (findings) => {
  const known = new Map<NodeId, Known>();
  /** What followers acknowledged to a leader: `leader incarnation term` → follower → index. */
  const acks = new Map<string, Map<NodeId, number>>();
  /** The same with what they say that they have, though nobody sent it. */
  const claimed = new Map<string, Map<NodeId, number>>();
  /** The same of successes that reached a leader for what it had sent in an earlier term, by the term in which they came. */
  const stale = new Map<string, Map<NodeId, number>>();
  const guessed = new GuessedMatch();
  /** Commits on an answer to a shorter message. What is wrong with them, the whole run shows. */
  const beyond: { at: EventOf<"apply">; on: number; sent: number; follower: NodeId; what: string; proof: object }[] =
    [];
  return {
    begin({ now, turn, call, world }) {
      if (turn.trigger.kind === "boot") restart(now.id, world);
      if (turn.trigger.kind === "deliver")
        hear(now.id, call, turn.waited.length > 0 ? 0 : now.term, world, turn.waited.length > 0);
      if (turn.trigger.kind !== "return" || call === undefined) return;
      const { request, reply } = call;
      if (request?.kind === "append" && reply !== undefined && mayConfirm(reply, request.term)) {
        const index = request.prevLogIndex + request.entries.length;
        if (now.isLeader && request.term < now.term) acknowledge(stale, now.id, now.term, call.send.to, index);
        acknowledge(acks, now.id, request.term, call.send.to, index);
        acknowledge(claimed, now.id, request.term, call.send.to, Math.max(index, reply.upTo ?? 0));
      }
      if (request?.kind === "heartbeat") {
        acknowledge(acks, now.id, request.term, call.send.to, confirmedBy(call, world));
      }
      if (request?.kind === "install" && reply !== undefined && !isOfLaterTerm(reply, request.term)) {
        acknowledge(acks, now.id, request.term, call.send.to, request.lastIncludedIndex);
      }
      credit(now, world);
    },
    effect(effect, scene) {
      if (effect.kind === "applySnapshot") {
        const own = knownOf(scene);
        own.commit = Math.max(own.commit, effect.index);
      }
      if (effect.kind === "apply") onApply(effect, scene);
    },
    end: (scene) => guessed.see(scene),
    close() {
      for (const { at, on, sent, follower, what, proof } of beyond) {
        // One entry too many may come of a wrong count as well.
        const isGuess = at.index > sent + 1 && guessed.explains(on, at.index);
        const rule = isGuess ? "match-index-is-acknowledged" : "majority-commits";
        findings.add(rule, at, [at.server, follower], what, { index: at.index, ...proof });
      }
    },
  };

  function acknowledge(all: typeof acks, leader: NodeId, term: number, follower: NodeId, index: number): void {
    const key = `${leader} ${term}`;
    const of = all.get(key) ?? new Map<NodeId, number>();
    all.set(key, of);
    of.set(follower, Math.max(of.get(follower) ?? 0, index));
  }

  /** What a leader may commit now, it may apply later, as a follower too. */
  function credit(now: Scene["now"], world: World): void {
    const of = acks.get(`${now.id} ${now.term}`);
    if (of === undefined || of.size < world.majority - 1) return void knownOf({ now, world });
    const index = world.reachedWith(ofOthers(of, now.id));
    const { disk, savesNothing, told } = now;
    const isToldAlone = disk === undefined || savesNothing;
    if (isToldAlone && (told.toldTermOf(index) ?? now.term) < now.term - 1) return;
    if (!isToldAlone && (lastIndex(disk) < index || (termOfEntry(disk, index) ?? 0) < now.term - 1)) return;
    const own = knownOf({ now, world });
    own.commit = Math.max(own.commit, index);
  }

  function knownOf({ now, world }: Pick<Scene, "now" | "world">): Known {
    const before = known.get(now.id);
    if (before !== undefined) return before;
    const base = world.server(now.id).booted?.base ?? 0;
    const fresh = {
      incarnation: now.incarnation,
      commit: base,
      isTold: false,
      term: 0,
      matched: 0,
      told: 0,
      highest: 0,
      lower: new Set<number>(),
    };
    known.set(now.id, fresh);
    return fresh;
  }

  function hear(id: NodeId, call: Scene["call"], term: number, world: World, isMerged: boolean): void {
    const own = knownOf({ now: world.server(id), world });
    const request = call?.request;
    if (request === undefined || request.term < term) return;
    if (request.kind === "install") {
      own.commit = Math.max(own.commit, request.lastIncludedIndex);
      own.isTold = true;
    }
    if (request.kind !== "append" && request.kind !== "heartbeat") return;
    if (request.term > own.term) Object.assign(own, { term: request.term, matched: 0, told: 0 });
    own.lacking = undefined;
    if (request.kind === "heartbeat") return hearCommit(own, request.leaderCommit);
    if (!isMerged && isSettled(world.server(id), call!.send.call) && lacks(world.server(id).disk, request, own)) {
      own.lacking = { index: request.prevLogIndex, from: call!.send.server };
      return;
    }
    own.matched = Math.max(own.matched, request.prevLogIndex + request.entries.length);
    hearCommit(own, request.leaderCommit);
  }

  function hearCommit(own: Known, leaderCommit: number | null = 0): void {
    if (leaderCommit !== null) {
      own.isTold ||= leaderCommit > 0;
      if (leaderCommit < own.highest) own.lower.add(leaderCommit);
      own.highest = Math.max(own.highest, leaderCommit);
      own.told = Math.max(own.told, leaderCommit);
    }
    own.commit = Math.max(own.commit, Math.min(own.told, own.matched));
  }

  /** What its log shares with a leader's is on its disk. */
  function restart(id: NodeId, world: World): void {
    const { term, matched } = known.get(id) ?? { term: 0, matched: 0 };
    known.delete(id);
    Object.assign(knownOf({ now: world.server(id), world }), { term, matched });
  }

  function onApply(effect: EventOf<"apply">, scene: Scene): void {
    const own = knownOf(scene);
    const { now, before, world } = scene;
    const isLeading = !isDeposed(scene) && (before.isLeader || now.isLeader || leadsAtEnd(scene));
    repeated(effect, scene, own);
    if (effect.index <= own.commit) return;
    const canRead = (world.hasSuccesses && world.sees.append) || world.servers === 1;
    if (isLeading && canRead && now.unreadReign !== now.term) onLeaders(effect, scene);
    else if (!isLeading && world.sees.append && !now.hasUnread) onFollowers(effect, scene, own);
    own.commit = Math.max(own.commit, effect.index);
  }

  /** Whether the log hasn't the entry before; what came earlier in this term it may have, saved or not. */
  function lacks(disk: Saved | undefined, request: { prevLogIndex: number; prevLogTerm: number }, own: Known): boolean {
    const { prevLogIndex: prev, prevLogTerm } = request;
    if (disk === undefined || prev <= disk.base || prev <= own.matched) return false;
    return termOfEntry(disk, prev) !== prevLogTerm;
  }

  function repeated(effect: EventOf<"apply">, { now }: Scene, own: Known): void {
    const { index } = effect;
    if (now.applied === 0 || index === now.applied + 1) return;
    const name = findings.name(now.id);
    if (index > now.applied) {
      const what = `${name} applies index ${index} right after index ${now.applied}`;
      findings.add("applied-once-in-order", effect, [now.id], what, { index });
      return;
    }
    const what = `${name}, which has applied up to index ${now.applied}, applies index ${index} again`;
    if (own.lower.has(index - 1)) {
      const late = ` after a late message that says leaderCommit ${index - 1}`;
      findings.add("commit-index-only-grows", effect, [now.id], `${what}${late}`, { index });
    } else findings.add("applied-once-in-order", effect, [now.id], what, { index });
  }

  function onLeaders(effect: EventOf<"apply">, scene: Scene): void {
    const { now, world, turn, call } = scene;
    const { index } = effect;
    const term = now.isLeader ? now.term : Math.max(now.term, scene.before.term);
    const of = acks.get(`${now.id} ${term}`);
    const sorted = ofOthers(of, now.id).sort((a, b) => b - a);
    const byMajority = world.majority === 1 ? Infinity : world.reachedWith(sorted);
    const name = findings.name(now.id);
    const more = { index, term };
    if (byMajority >= index) {
      judgeOwnCopy(effect, scene, sorted);
      // What it counts may reach further, up to an entry of its own term.
      const said = world.reachedWith(ofOthers(claimed.get(`${now.id} ${term}`), now.id));
      judgeTerm(effect, scene, Math.max(byMajority, said), term);
      return;
    }
    const count = 1 + sorted.filter((upTo) => upTo >= index).length;
    const lead = `${name}, leader of term ${term}, commits index ${index}`;
    const counting = holders(of, index).filter((node) => node !== now.id);
    const claims = sorted.length === 0 ? [] : claimsTo(world, now.id, term, effect);
    if (claims.length > 0 && areMostServers([...counting, ...claims.map(({ at }) => at.server)], world)) {
      // The leader may count right, and the number may mean something else.
      const beliefs = claims.map((claim) => claim.heard === turn.trigger.n || isBelieved(world, claim));
      if (beliefs.includes(false)) return;
      const isHint = beliefs.includes(undefined) && { isHint: true as const };
      const [{ at, upTo, sent }] = claims;
      const what = `${lead}, and counts ${findings.name(at.server)}, which says that it has entries up to index ${upTo} when it has been sent them up to index ${sent}`;
      const proof = proofOf(world, now.id, index);
      return findings.add("match-index-is-acknowledged", effect, [now.id, at.server], what, {
        ...more,
        ...proof,
        ...isHint,
      });
    }
    const { request, reply } = call ?? {};
    if (turn.trigger.kind === "return" && reply !== undefined && request !== undefined && reply.yes !== false) {
      const from = findings.name(call!.send.to);
      const sent = endOf(request) ?? -1;
      if (sent >= 0 && request.term !== term) {
        const what = `${lead} after an answer from ${from} to a message of term ${request.term}`;
        return findings.add("stale-replies-ignored", effect, [now.id, call!.send.to], what, more);
      }
      if (sent >= 0 && sent < index) {
        const what = `${lead} after an answer from ${from} to a message whose last entry is index ${sent}`;
        return void beyond.push({
          at: effect,
          on: turn.trigger.n,
          sent,
          follower: call!.send.to,
          what,
          proof: proofOf(world, now.id, index),
        });
      }
    }
    // A server that calls itself, too, counts itself once.
    const late = holders(stale.get(`${now.id} ${term}`), index).find((node) => !counting.includes(node));
    if (late !== undefined && areMostServers([...counting, ...holders(stale.get(`${now.id} ${term}`), index)], world)) {
      const what = `${lead}, but ${findings.name(late)} has confirmed that only in an answer to a message of an earlier term`;
      return findings.add("stale-replies-ignored", effect, [now.id, late], what, more);
    }
    if (areMostServers([...counting, ...acknowledgedEarlier(now.id, term, index)], world)) {
      const what = `${lead}, counting what it was told in an earlier term: in this one, too few servers have confirmed that index`;
      return findings.add("match-index-is-acknowledged", effect, [now.id], what, more);
    }
    const what = `${lead}, which ${count} of ${world.servers} servers ${count === 1 ? "has" : "have"} stored as far as it has been told`;
    findings.add("majority-commits", effect, [now.id], what, { ...more, ...proofOf(world, now.id, index) });
  }

  /** Of each follower that says it has an index which it was never sent. */
  function claimsTo(world: World, leader: NodeId, term: number, { index, n }: EventOf<"apply">): Claim[] {
    const followers = Array.from({ length: world.servers }, (_, id) => id).filter((id) => id !== leader);
    return followers.flatMap((follower) => claimOf(world, { leader, term, follower, index }, n) ?? []);
  }

  /** Who told it when it led before that they hold the index. */
  function acknowledgedEarlier(id: NodeId, term: number, index: number): NodeId[] {
    return [...acks].flatMap(([key, of]) => {
      const [leader, earlier] = key.split(" ").map(Number);
      return leader === id && earlier < term ? holders(of, index).filter((node) => node !== id) : [];
    });
  }

  /** The leader's own copy counts once it is saved. */
  function judgeOwnCopy(effect: EventOf<"apply">, { now, world }: Scene, others: readonly number[]): void {
    const { index } = effect;
    if (now.disk === undefined || lastIndex(now.disk) >= index) return;
    if ((others[world.majority - 1] ?? 0) >= index) return;
    const what = `${findings.name(now.id)} counts itself for index ${index}, and has saved its log up to index ${lastIndex(now.disk)} only`;
    findings.add("saved-before-answered", effect, [now.id], what, { index });
  }

  /** Copies count for an entry of the leader's own term; of the term right before nobody else can have made any. */
  function judgeTerm(effect: EventOf<"apply">, { now }: Scene, byMajority: number, term: number): void {
    const { disk, savesNothing, told } = now;
    // What isn't on the disk yet may be of its own term.
    const onDisk = disk === undefined || lastIndex(disk) < byMajority ? undefined : termOfEntry(disk, byMajority);
    const newest = disk === undefined || savesNothing ? told.toldTermOf(byMajority) : onDisk;
    if (newest === undefined || newest >= term - 1) return;
    const what = `${findings.name(now.id)}, leader of term ${term}, commits index ${effect.index}, of term ${newest}, by counting copies`;
    findings.add("own-term-commits", effect, [now.id], what, { index: effect.index, term });
  }

  function onFollowers(effect: EventOf<"apply">, { now, turn, call, world }: Scene, own: Known): void {
    const { index } = effect;
    const name = findings.name(now.id);
    const more = { index, term: now.term };
    // Nothing forbids to save the commit index, too.
    if (now.incarnation > 1 && now.save !== undefined && world.mayTellCommit(now.save.state, index)) return;
    if (!own.isTold && now.incarnation > 1) {
      const what = `${name}, restarted, applies index ${index} before anybody has told it what is committed`;
      return findings.add("restored-as-saved", effect, [now.id], what, more);
    }
    const isAppend = turn.trigger.kind === "deliver" && call?.request?.kind === "append";
    const request = isAppend ? (call.request as { term: number; prevLogIndex: number; entries: unknown[] }) : undefined;
    if (request !== undefined && request.term < now.term) return;
    if (own.lacking !== undefined) {
      // It may apply in a turn of its own what it took before.
      const from = findings.name(own.lacking.from);
      const answer = turn.effects.find((each) => each.kind === "answer" && isOfTurn(turn, each));
      const isRefused = answer?.kind === "answer" && world.replyOf(answer).yes === false;
      const what = `${name} ${isRefused ? "refuses" : "gets"} what ${from} sends after index ${own.lacking.index}, where its own log differs from ${from}'s, and applies index ${index} all the same`;
      const rule = isRefused ? "refusal-changes-nothing" : "previous-entry-checked";
      return findings.add(rule, effect, [now.id, own.lacking.from], what, more);
    }
    const told = `of leaderCommit up to ${own.told}, and of entries up to index ${own.matched}`;
    const what = `${name} applies index ${index}, and has been told ${told} in term ${own.term}`;
    findings.add("commit-to-the-last-new-entry", effect, [now.id], what, more);
  }
};

function isOfLaterTerm(reply: RaftReply, term: number): boolean {
  return (reply.term ?? 0) > term;
}

/** Whether an answer is a success. One that can't be read may be, unless its server has left the term. */
function mayConfirm(reply: RaftReply, term: number): boolean {
  return reply.yes ?? !isOfLaterTerm(reply, term);
}

/** What the answer to a heartbeat confirms. Where its copies were answered differently, that may be the follower's whole log. */
function confirmedBy({ send, reply }: SeenCall, world: World): number {
  if (reply === undefined || reply.upTo !== undefined || reply.term !== undefined) return reply?.upTo ?? 0;
  return lastIndex(world.server(send.to).disk ?? NOTHING);
}

/** Followers that have acknowledged an index. */
function holders(of: ReadonlyMap<NodeId, number> | undefined, index: number): NodeId[] {
  return [...(of ?? [])].flatMap(([node, upTo]) => (upTo >= index ? node : []));
}

/** The indices that others than the leader have acknowledged. */
function ofOthers(of: ReadonlyMap<NodeId, number> | undefined, leader: NodeId): number[] {
  return [...(of ?? [])].flatMap(([node, upTo]) => (node === leader ? [] : upTo));
}

/** Whether a leader and these others are one; somebody may be named twice. */
function areMostServers(others: readonly NodeId[], { majority }: World): boolean {
  return new Set(others).size + 1 >= majority;
}

/** Whether a message of a later term reaches it: the run may end before getState tells that it leads no more. */
function isDeposed({ turn, call, before }: Scene): boolean {
  return turn.trigger.kind === "deliver" && call?.request !== undefined && call.request.term > before.term;
}

/** In the turn in which a server wins, it may commit before getState says so. */
function leadsAtEnd({ turn }: Scene): boolean {
  return turn.effects.some((each) => each.kind === "state" && each.isLeader);
}

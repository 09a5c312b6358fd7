import type { EventOf, NodeId } from "../../../engine/trace/event";
import type { DetectorOf } from "../findings";
import type { LogEnd } from "../message";
import { lastIndex, lastTerm } from "../saved-state";
import { isSettled, type Scene, type Seen, type SeenCall, type World } from "../world";

/** A candidate that was elected. */
interface Elected {
  at: EventOf<"return">;
  term: number;
  incarnation: number;
  voters: NodeId[];
}

/** A program may take a step or two from the last vote to its office; no more than this, µs. */
const TAKES_OFFICE_US = 100_000;

/** A candidate may give up on an answer that takes longer than this, µs: several round trips over a bad network. */
const PROMPT_US = 50_000;

/** How elections are won (Raft §5.2): by a majority's votes of this term, asked for with the candidate's own log. */
export const elections: DetectorOf = (findings) => {
  /** Who may have voted for a candidate in a term; `true`: has, and it knows so for all that can be read. */
  const granted = new Map<string, Map<NodeId, boolean>>();
  const asked = new Map<string, number>();
  /** Candidates that have a majority's votes, and don't lead. */
  const elected = new Map<NodeId, Elected>();
  return {
    begin({ turn, now, call, world }) {
      judgeElected(now, turn.trigger.atUs);
      if (turn.trigger.kind === "boot") for (const key of granted.keys()) if (isOf(key, now.id)) granted.delete(key);
      if (turn.trigger.kind !== "return" || call?.request?.kind !== "vote" || call.isProbe) return;
      const { yes } = call.reply ?? {};
      const voters = votersOf(now.id, call.request.term);
      const isCertain = yes === true && turn.trigger.atUs - call.send.atUs <= PROMPT_US;
      if (yes !== false && world.hasVotes) voters.set(call.send.to, isCertain || voters.get(call.send.to) === true);
    },
    effect(effect, scene) {
      if (effect.kind === "state" && effect.isLeader && !scene.turn.isCut) onLeader(effect, scene);
    },
    end(scene) {
      onVote(scene);
      onCandidate(scene);
      onRefusedByCandidate(scene);
    },
  };

  function isOf(key: string, id: NodeId): boolean {
    return key.startsWith(`${id} `);
  }

  function votersOf(id: NodeId, term: number): Map<NodeId, boolean> {
    const key = `${id} ${term}`;
    const voters = granted.get(key) ?? new Map([[id, true]]);
    granted.set(key, voters);
    return voters;
  }

  /** A vote that makes a majority. */
  function onVote({ now, turn, call, world }: Scene): void {
    if (turn.trigger.kind !== "return" || turn.isCut || call?.request?.kind !== "vote" || !world.hasVotes) return;
    const { term } = call.request;
    const voters = [...votersOf(now.id, term)].flatMap(([voter, isCertain]) => (isCertain ? voter : []));
    const isElected = call.reply?.yes === true && now.term === term && !now.led.has(term) && now.stood.has(term);
    if (!isElected || voters.length < world.majority || elected.has(now.id)) return;
    const hasGivenItsVote = now.disk !== undefined && !now.savesNothing && now.disk.votedFor !== now.id;
    if (hasGivenItsVote || hasMovedOn(world, call, turn.trigger.n)) return;
    elected.set(now.id, { at: turn.trigger, term, incarnation: now.incarnation, voters });
  }

  function judgeElected(now: Seen, atUs: number): void {
    const last = elected.get(now.id);
    if (last === undefined) return;
    const isOver = now.term !== last.term || now.incarnation !== last.incarnation || now.led.has(last.term);
    if (!isOver && atUs - last.at.atUs < TAKES_OFFICE_US) return;
    elected.delete(now.id);
    if (isOver) return;
    const others = last.voters.filter((id) => id !== now.id).map((id) => findings.name(id));
    const what = `${findings.name(now.id)} has the votes of ${others.join(" and ")} and its own for term ${last.term}, which are a majority, and doesn't lead`;
    findings.add("majority-elects", last.at, [now.id], what, { term: last.term });
  }

  function onLeader(effect: EventOf<"state">, { now, world, turn, call, before }: Scene): void {
    if (now.led.has(effect.term) || ((!world.hasVotes || !world.sees.vote) && world.servers > 1)) return;
    const { size } = votersOf(now.id, effect.term);
    const name = findings.name(now.id);
    const more = { term: effect.term };
    if (size >= world.majority) {
      const { disk } = now;
      if (disk === undefined) return;
      // Whose vote a disk has can't be read where nobody has ever asked for one.
      const isOwn = disk.votedFor === undefined || disk.votedFor === now.id;
      const isSaved = disk.term > effect.term || (disk.term === effect.term && isOwn);
      if (isSaved || size - 1 >= world.majority) return;
      const what = `${name} leads term ${effect.term} by its own vote too, which it hasn't saved: its disk has term ${disk.term}`;
      findings.add("saved-before-answered", effect, [now.id], what, more);
      return;
    }
    if (now.unreadCandidacy === effect.term) return;
    // It was a leader, and carries its reign into another term: that is another rule.
    if (before.isLeader) return;
    const isStale =
      turn.trigger.kind === "return" && call?.request?.kind === "vote" && call.request.term !== effect.term;
    if (isStale && call.reply?.yes === true) {
      const what = `${name} counts the vote that ${findings.name(call.send.to)} gave in term ${call.request!.term} as one for term ${effect.term}, and leads`;
      findings.add("stale-replies-ignored", effect, [now.id, call.send.to], what, more);
      return;
    }
    const what = `${name} leads term ${effect.term} by ${size} ${size === 1 ? "vote" : "votes"} of that term, of ${world.servers} servers`;
    findings.add("majority-elects", effect, [now.id], what, more);
  }

  function onCandidate({ turn, now, before, world }: Scene): void {
    const call = firstVoteCall(turn.effects, world);
    if (call?.request?.kind !== "vote" || turn.isCut) return;
    const { term, log: end } = call.request;
    const name = findings.name(now.id);
    const key = `${now.id} ${now.incarnation} ${term}`;
    const at = asked.get(key);
    if (at !== undefined && turn.trigger.kind === "fire" && call.send.atUs - at >= 200_000) {
      const what = `${name} stands for election in term ${term} again, in which the others have voted`;
      findings.add("candidate-tries-again", call.send, [now.id], what, { term, isHint: true });
    }
    if (at === undefined) asked.set(key, call.send.atUs);
    if (end === undefined) return;
    if (end.term >= term && end.index > 0) {
      const what = `${name} stands for election in term ${term}, and says that its last entry is of term ${end.term}, which nobody has led yet`;
      const isCovered = now.disk?.base === end.index;
      const rule = isCovered ? "positions-count-the-snapshot" : "request-vote-tells-the-own-log";
      return findings.add(rule, call.send, [now.id], what, { term });
    }
    const logs = [before.disk, now.disk];
    if (logs.some((log) => log === undefined)) return;
    const told = `index ${end.index} (term ${end.term})`;
    const has = logs.some((log) => lastIndex(log!) === end.index && lastTerm(log!) === end.term);
    if (has) return;
    const log = now.disk!;
    const what = `${name} asks for votes in term ${term} as one whose log ends at ${told}, and has saved it up to index ${lastIndex(log)} (term ${lastTerm(log)})`;
    const isOlder = logs.every(
      (each) => end.term < lastTerm(each!) || (end.term === lastTerm(each!) && end.index < lastIndex(each!)),
    );
    const more = { term };
    if (isOlder && !isSettled(now)) return;
    if (log.base > 0 && isSettled(now) && lastIndex(log) === end.index && lastTerm(log) !== end.term) {
      findings.add("positions-count-the-snapshot", call.send, [now.id], what, more);
    } else if (isOlder && log.base > 0 && end.index === log.entries.length) {
      findings.add("positions-count-the-snapshot", call.send, [now.id], what, more);
    } else if (isOlder && now.incarnation > 1 && now.booted !== undefined && lastIndex(now.booted) > end.index) {
      findings.add("restored-as-saved", call.send, [now.id], what, more);
    } else if (isOlder) {
      findings.add("request-vote-tells-the-own-log", call.send, [now.id], what, more);
    } else if (isInvented(now, end, world)) {
      findings.add(
        "request-vote-tells-the-own-log",
        call.send,
        [now.id],
        `${what}; nobody has sent it such an entry`,
        more,
      );
    } else {
      findings.add("saved-before-answered", call.send, [now.id], what, { ...more, isHint: true });
    }
  }

  /** A candidate hears the leader of its term, and says no. */
  function onRefusedByCandidate({ turn, now, call, before, world }: Scene): void {
    const answer = turn.effects.find((each): each is EventOf<"answer"> => each.kind === "answer");
    if (turn.trigger.kind !== "deliver" || call?.request?.kind !== "append") return;
    if (answer?.call !== turn.trigger.call) return;
    const { term, prevLogIndex } = call.request;
    const reply = world.replyOf(answer);
    if (reply.yes !== false || before.term !== term || !now.stood.has(term) || now.led.has(term)) return;
    if (before.disk !== undefined && prevLogIndex > lastIndex(before.disk)) return;
    if (prevLogIndex > 0 && reply.term === undefined) return;
    if (before.disk === undefined || prevLogIndex > before.disk.base) {
      const own = before.disk?.entries[prevLogIndex - before.disk.base - 1]?.term;
      if (own === undefined || own !== call.request.prevLogTerm) return;
    }
    const what = `${findings.name(now.id)}, a candidate of term ${term}, refuses the AppendEntries of ${findings.name(call.send.server)}, which leads that term`;
    findings.add("candidate-yields", answer, [now.id, call.send.server], what, { term });
  }
};

function firstVoteCall(effects: Scene["turn"]["effects"], world: Scene["world"]): SeenCall | undefined {
  for (const effect of effects) {
    if (effect.kind !== "send") continue;
    const call = world.calls.get(effect.call)!;
    if (call.request?.kind === "vote" && !call.isProbe) return call;
  }
  return undefined;
}

/** Whether a candidate has asked for something else since: it may have given the election up, and ask for pre-votes. */
function hasMovedOn({ events }: World, { send }: SeenCall, until: number): boolean {
  const since = events.slice(send.n + 1, until);
  return since.some((each) => each.kind === "send" && each.server === send.server && each.method !== send.method);
}

/** Whether a server can't have an entry: it made none in that term, and nobody has sent it one. */
function isInvented({ id, led, hasUnread }: Seen, { index, term }: LogEnd, world: World): boolean {
  if (index === 0 || hasUnread || led.has(term)) return false;
  return ![...world.calls.values()].some(({ send, delivery, request }) => {
    if (send.to !== id || delivery === undefined) return false;
    if (request?.kind === "install") return request.lastIncludedIndex === index && request.lastIncludedTerm === term;
    if (request?.kind !== "append") return false;
    const { prevLogIndex: prev, prevLogTerm, entries } = request;
    return prev === index ? prevLogTerm === term : entries[index - prev - 1]?.term === term;
  });
}

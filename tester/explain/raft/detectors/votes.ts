import type { EventOf, NodeId } from "../../../engine/trace/event";
import type { DetectorOf } from "../findings";
import type { LogEnd, RaftRequest } from "../message";
import { reachesAsFar, lastIndex, lastTerm, type Saved } from "../saved-state";
import { isAnsweredAlone, isSettled, type Scene, type SeenCall, type Seen } from "../world";

type VoteRequest = Extract<RaftRequest, { kind: "vote" }>;

/** A vote that a server has given in a term. */
interface Vote {
  candidate: NodeId;
  /** Whether the server saved anything between the request and its answer. */
  isSaved: boolean;
  incarnation: number;
  n: number;
}

/**
 * Whom a server votes for (Raft §5.2, §5.4.1): one candidate a term, kept until the term is over, across a crash too, and
 * one whose log is at least as up to date.
 */
export const votes: DetectorOf = (findings) => {
  const given = new Map<string, Vote>();
  const cleared = new Set<string>();
  /** Some server has refused a candidate for its log: so logs are compared, and what is compared may be counted wrongly. */
  let comparesLogs = false;
  return {
    effect(effect, scene) {
      if (effect.kind === "save") onSave(scene, effect);
      if (effect.kind !== "answer") return;
      const call = scene.world.calls.get(effect.call);
      const request = call?.request;
      if (call?.delivery === undefined || request?.kind !== "vote" || call.isProbe) return;
      if (call.delivery.incarnation !== scene.now.incarnation) return;
      onAnswer(effect, call, scene);
    },
    end(scene) {
      const { now, turn, world } = scene;
      for (const effect of turn.effects) {
        if (effect.kind !== "send") continue;
        const call = world.calls.get(effect.call)!;
        if (call.request?.kind !== "vote" || call.isProbe) continue;
        // Whoever asks itself too votes when it answers that.
        const asksItself = turn.effects.some((each) => each.kind === "send" && each.to === now.id);
        if (!asksItself) enter(now, call.request.term, now.id, effect.n);
        return;
      }
    },
  };

  function enter(now: Seen, term: number, candidate: NodeId, n: number): void {
    const key = `${now.id} ${term}`;
    if (!given.has(key)) given.set(key, { candidate, isSaved: true, incarnation: now.incarnation, n });
  }

  /** A save shows that a vote went, or was changed, within its term. */
  function onSave({ now, world, turn }: Scene, { n, atUs, state }: EventOf<"save">): void {
    const { disk } = now;
    const next = world.read(state);
    if (disk === undefined || next === undefined || disk.term === 0) return;
    if (next.term !== disk.term || next.votedFor === disk.votedFor) return;
    if (disk.votedFor === null || disk.votedFor === undefined) return;
    const name = findings.name(now.id);
    const before = `the vote for ${findings.name(disk.votedFor)} in term ${disk.term}`;
    if (next.votedFor === null || turn.trigger.kind === "boot") cleared.add(`${now.id} ${disk.term}`);
    if (next.votedFor !== null) return;
    const isFirst = !now.hasSaved && now.incarnation > 1;
    if (isFirst) {
      findings.add(
        "vote-survives-a-crash",
        { n, atUs },
        [now.id],
        `${name}, restarted, saves its state without ${before}, which it had saved before the crash`,
        { term: disk.term },
      );
    } else {
      findings.add(
        "vote-kept-in-its-term",
        { n, atUs },
        [now.id],
        `${name} saves its state without ${before}, and is still in that term`,
        { term: disk.term },
      );
    }
  }

  function onAnswer(effect: EventOf<"answer">, call: SeenCall, scene: Scene): void {
    const { now } = scene;
    const { term, candidate } = call.request as { term: number; candidate: NodeId };
    const { yes, term: told } = scene.world.replyOf(effect);
    // An answer that can't be read may be either.
    if (yes === false) onRefusal(effect, call, scene, told);
    if (yes !== true) return;
    if (call.delivery!.before.term > term) return;
    const key = `${now.id} ${term}`;
    const before = given.get(key);
    if (before !== undefined && before.candidate !== candidate) second(effect, term, candidate, before, scene);
    else if (before === undefined) {
      const isSaved = (now.save?.n ?? -1) > call.delivery!.at.n;
      given.set(key, { candidate, isSaved, incarnation: now.incarnation, n: effect.n });
    }
    judgeLog(effect, call, scene);
  }

  function second(e: EventOf<"answer">, term: number, candidate: NodeId, before: Vote, { now }: Scene): void {
    const name = findings.name(now.id);
    const [first, other] = [findings.name(before.candidate), findings.name(candidate)];
    const more = { term, earlier: before.n };
    const isSelf = before.candidate === now.id;
    const having = `${name}, having voted for ${isSelf ? "itself" : first} in term ${term}`;
    if (before.incarnation === now.incarnation) {
      const rule = cleared.has(`${now.id} ${term}`) ? "vote-kept-in-its-term" : "one-vote-a-term";
      findings.add(rule, e, [now.id, candidate], `${having}, votes for ${other}`, more);
      return;
    }
    const { booted } = now;
    if (booted === undefined) {
      // Its disk can't be read: only that it has saved nothing at all shows.
      const rule = before.isSaved ? "vote-survives-a-crash" : "saved-before-answered";
      const how = before.isSaved ? "before its crash" : "and saved nothing before its crash";
      findings.add(rule, e, [now.id], `${having} ${how}, votes for ${other} after it`, { ...more, isMissed: true });
    } else if (booted.term === term && booted.votedFor === before.candidate) {
      // Whether it hasn't read the vote back, or doesn't look at it, doesn't show.
      const what = `${having} and having saved that, votes for ${other} after its restart`;
      findings.add("vote-survives-a-crash", e, [now.id, candidate], what, more);
    } else if (cleared.has(`${now.id} ${term}`)) {
      findings.add("vote-kept-in-its-term", e, [now.id], `${having}, votes for ${other} after a restart`, more);
    } else if (!isSelf) {
      const what = `${having} without saving it, votes for ${other} after its restart`;
      findings.add("saved-before-answered", e, [now.id, candidate], what, { ...more, isMissed: true });
    }
  }

  function judgeLog(effect: EventOf<"answer">, call: SeenCall, { now, turn }: Scene): void {
    const request = call.request as VoteRequest;
    const { log: told } = request;
    const isAlone = turn.waited.filter(({ kind }) => kind === "deliver").length <= 1;
    if (told === undefined || !isAlone || !isAnsweredAlone(call, now) || !isSettled(now)) return;
    const logs = [call.delivery!.before.disk, now.disk];
    if (logs.some((log) => log === undefined || reachesAsFar(log, told))) return;
    const log = now.disk!;
    const counted = countsEntriesLeft(log, told);
    const what =
      `${findings.name(now.id)}, whose log ends at index ${lastIndex(log)} (term ${lastTerm(log)}), votes in term ` +
      `${request.term} for ${findings.name(request.candidate)}, whose log ends at index ${told.index} (term ${told.term})`;
    const rule = counted && comparesLogs ? "positions-count-the-snapshot" : "vote-for-up-to-date-logs";
    findings.add(rule, effect, [now.id, request.candidate], what, { term: request.term });
  }

  function onRefusal(effect: EventOf<"answer">, call: SeenCall, scene: Scene, told: number | undefined): void {
    const { now } = scene;
    const request = call.request as VoteRequest;
    const vote = given.get(`${now.id} ${request.term}`);
    const { log: end } = request;
    const { before } = call.delivery!;
    if (
      end === undefined ||
      call.delivery!.isMerged ||
      !isAnsweredAlone(call, now) ||
      told !== request.term ||
      before.term > request.term ||
      before.isLeader
    )
      return;
    if (vote !== undefined || now.stood.has(request.term)) return;
    comparesLogs ||= before.disk !== undefined && !reachesAsFar(before.disk, end);
    const own = ownEnd(before.disk, now, end);
    if (own === undefined) return;
    const counts = (now.disk?.base ?? 0) > 0;
    const what =
      `${findings.name(now.id)}, which hasn't voted in term ${request.term}, refuses ${findings.name(request.candidate)}, ` +
      `whose log ends at index ${end.index} (term ${end.term}) where its own ends at index ${own.index} (term ${own.term})`;
    const rule = counts ? "positions-count-the-snapshot" : "vote-where-it-is-free";
    findings.add(rule, effect, [now.id, request.candidate], what, { term: request.term, isHint: true });
  }
};

/** The end of the server's own log, if it is certain that the other log is at least as up to date. */
function ownEnd(before: Saved | undefined, { disk, savesNothing, told }: Seen, other: LogEnd): LogEnd | undefined {
  if (before !== undefined && disk !== undefined && !savesNothing) {
    if (![before, disk].every((log) => reachesAsFar(log, other))) return undefined;
    return { index: lastIndex(disk), term: lastTerm(disk) };
  }
  const { end, isWhole } = told;
  if (end === undefined || !isWhole) return undefined;
  const isAsNew = other.term > end.term || (other.term === end.term && other.index >= end.index);
  return isAsNew ? end : undefined;
}

/** Whether the vote would be right if only the entries that a snapshot has left were counted. */
function countsEntriesLeft(log: Saved, told: LogEnd): boolean {
  return log.base > 0 && told.term === lastTerm(log) && told.index >= log.entries.length;
}

/** A request for a vote has the index and the term of the candidate's last entry (Raft §5.4.1). */
import type { LogEnd } from "../../message";
import type { RuleName } from "../../rule";
import { lastIndex, lastTerm, reachesAsFar, type Saved } from "../../saved-state";
import { isSettled, type Seen } from "../../seen";
import type { Scene, World } from "../../world";
import { Detector } from "../detector";
import { candidacyIn, type VoteCall } from "./vote-calls";

export class CandidateLog extends Detector {
  override end(scene: Scene): void {
    const { turn, now } = scene;
    const call = candidacyIn(scene);
    if (call?.request.log === undefined || turn.isCut) return;
    const { term, log: end } = call.request;
    if (end.term < term || end.index <= 0) return this.compareWithDisk(call, end, scene);
    const what = `${this.name(now.id)} stands for election in term ${term}, and says that its last entry is of term ${end.term}, which nobody has led yet`;
    const rule = now.disk?.base === end.index ? "positions-count-the-snapshot" : "request-vote-tells-the-own-log";
    this.report(rule, call.send, [now.id], what, { term });
  }

  private compareWithDisk({ send, request: { term } }: VoteCall, end: LogEnd, { now, before, world }: Scene): void {
    const [had, has] = [before.disk, now.disk];
    if (had === undefined || has === undefined) return;
    if ([had, has].some((log) => lastIndex(log) === end.index && lastTerm(log) === end.term)) return;
    const isOlder = !reachesAsFar(had, end) && !reachesAsFar(has, end);
    if (isOlder && !isSettled(now)) return;
    const what = `${this.name(now.id)} asks for votes in term ${term} as one whose log ends at index ${end.index} (term ${end.term}), and has saved it up to index ${lastIndex(has)} (term ${lastTerm(has)})`;
    if (has.base > 0 && isSettled(now) && lastIndex(has) === end.index) {
      this.report("positions-count-the-snapshot", send, [now.id], what, { term });
    } else if (isOlder) {
      this.report(ruleOfOlderLog(now, has, end), send, [now.id], what, { term });
    } else if (isInvented(now, end, world)) {
      const invented = `${what}; nobody has sent it such an entry`;
      this.report("request-vote-tells-the-own-log", send, [now.id], invented, { term });
    } else this.report("saved-before-answered", send, [now.id], what, { term, isHint: true });
  }
}

/** Says why a candidate reports less than it has saved. */
function ruleOfOlderLog({ incarnation, booted }: Seen, log: Saved, end: LogEnd): RuleName {
  if (log.base > 0 && end.index === log.entries.length) return "positions-count-the-snapshot";
  const isLost = incarnation > 1 && booted !== undefined && lastIndex(booted) > end.index;
  return isLost ? "restored-as-saved" : "request-vote-tells-the-own-log";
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

import type { EventOf, NodeId } from "../../../engine/trace/event";
import type { DetectorOf } from "../findings";
import { endOf, type RaftRequest } from "../message";
import { lastIndex, termOfEntry, type Saved } from "../saved-state";
import type { Scene, SeenCall } from "../world";

type Append = Extract<RaftRequest, { kind: "append" }>;

/** A log that is saved some time after it was cut, though nothing that its server was sent gives reason for that (Raft §5.3). */
export const lateCuts: DetectorOf = (findings) => {
  /** The entries that each server was sent since its last save; `undefined` where it may have been sent something else. */
  const sent = new Map<NodeId, SeenCall[] | undefined>();
  return {
    begin({ turn, now, call }) {
      if (turn.trigger.kind === "boot") sent.delete(now.id);
      if (turn.trigger.kind !== "deliver") return;
      const request = call?.request;
      const own = sent.has(now.id) ? sent.get(now.id) : [];
      const isHarmless = request?.kind === "vote" || (request?.kind === "heartbeat" && !request.isLoaded);
      if (request?.kind === "append") own?.push(call!);
      sent.set(now.id, request?.kind === "append" || isHarmless ? own : undefined);
    },
    effect(effect, scene) {
      if (effect.kind !== "save") return;
      judge(effect, scene);
      sent.delete(scene.now.id);
    },
  };

  function judge(effect: EventOf<"save">, { now, world }: Scene): void {
    const own = sent.get(now.id);
    const [had, has] = [now.disk, world.read(effect.state)];
    if (own === undefined || had === undefined || has === undefined) return;
    if (has.base !== had.base || lastIndex(has) >= lastIndex(had) || now.term !== has.term) return;
    if (!own.every(({ request }) => fits(request as Append, had))) return;
    const call = own.find(({ request }) => endOf(request) === lastIndex(has) && (request as Append).entries.length > 0);
    if (call === undefined) return;
    const what = `${findings.name(now.id)} cuts its log from index ${lastIndex(had)} to ${lastIndex(has)} on entries of ${findings.name(call.send.server)} that end at index ${lastIndex(has)} and match its own`;
    findings.add("matching-entries-kept", effect, [now.id, call.send.server], what, { index: lastIndex(has) + 1 });
  }
};

/** Whether a message begins in the log, and has no other entry than that, nor another before its first. */
function fits({ prevLogIndex: prev, prevLogTerm, entries }: Append, log: Saved): boolean {
  if (prev < log.base) return false;
  const isSame = (term: number, index: number): boolean => {
    const own = index > log.base ? termOfEntry(log, index) : undefined;
    return own === undefined || own === term;
  };
  return isSame(prevLogTerm, prev) && entries.every(({ term }, i) => isSame(term, prev + 1 + i));
}

import type { EventOf, NodeId, TraceEvent } from "../../../engine/trace/event";
import type { DetectorOf } from "../findings";
import { keepsTail } from "../kept-tail";
import { endOf, type LogEnd } from "../message";
import { lastIndex, termOfEntry } from "../saved-state";
import type { Scene, SeenCall } from "../world";

/** What is saved before it is told (Raft §5.6, Figure 2), and found again after a restart. */
export const persistence: DetectorOf = (findings) => {
  /** Servers whose first save after a restart was looked at. */
  const looked = new Set<string>();
  /** The end of the last entries that each server has confirmed, and its life then. */
  const confirmed = new Map<NodeId, LogEnd & { incarnation: number }>();
  return {
    effect(effect, scene) {
      if (effect.kind === "send") onCandidacy(effect, scene);
      if (effect.kind === "answer") for (const look of [onConfirmed, onAnswer]) look(effect, scene);
      if (effect.kind === "save") onSave(effect, scene);
      if (effect.kind === "apply" || effect.kind === "applySnapshot") onFirstApply(effect, scene);
    },
    end({ now, turn }) {
      if (turn.trigger.kind !== "boot" || turn.isCut || now.booted === undefined) return;
      const { term } = now.booted;
      if (now.term >= term) return;
      const what = `${findings.name(now.id)} had saved term ${term}, and begins in term ${now.term} after its restart`;
      findings.add("restored-as-saved", turn.trigger, [now.id], what, { term });
    },
  };

  function onConfirmed(effect: EventOf<"answer">, { now, world }: Scene): void {
    const request = world.requestOf(effect);
    if (request?.kind !== "append" || request.entries.length === 0 || world.replyOf(effect).yes !== true) return;
    const { incarnation } = now;
    confirmed.set(now.id, { index: endOf(request)!, term: request.entries.at(-1)!.term, incarnation });
  }

  /** Its own word after a restart shows what it has forgotten, where its disk can't be read. */
  function onCandidacy(effect: EventOf<"send">, { now, world }: Scene): void {
    const request = world.requestOf(effect);
    const had = confirmed.get(now.id);
    if (request?.kind !== "vote" || request.log === undefined || had === undefined || now.booted !== undefined) return;
    const isUntouched = now.incarnation > had.incarnation && now.cutAfter === Infinity && !now.hasUnread;
    const { index, term } = request.log;
    if (!isUntouched || term > had.term || (term === had.term && index >= had.index)) return;
    confirmed.delete(now.id);
    const what = `${findings.name(now.id)} had confirmed index ${had.index} (term ${had.term}) before its crash, and stands for election after it with a log that ends at index ${index}`;
    findings.add("saved-before-answered", effect, [now.id], what, { term: request.term, isHint: true, isMissed: true });
  }

  function onAnswer(effect: EventOf<"answer">, { now, world }: Scene): void {
    const call = world.calls.get(effect.call);
    if (now.disk === undefined || call?.request === undefined || call.isProbe) return;
    const { term, yes } = world.replyOf(effect);
    const name = findings.name(now.id);
    const to = findings.name(call.send.server);
    if (term !== undefined && term > now.disk.term) {
      const what = `${name} answers ${to} in term ${term}, and has saved term ${now.disk.term}`;
      findings.add("saved-before-answered", effect, [now.id, call.send.server], what, { term });
    }
    const { request } = call;
    if (request.kind === "vote" && yes === true && now.disk.term === request.term) {
      if (now.disk.votedFor === undefined || now.disk.votedFor === request.candidate) return;
      const what = `${name} grants ${to} its vote in term ${request.term}, and hasn't saved it`;
      if (now.disk.votedFor === null) {
        findings.add("saved-before-answered", effect, [now.id, call.send.server], what, { term: request.term });
      }
    }
    if (request.kind === "install") onInstalled(effect, call, request.lastIncludedIndex, now);
  }

  function onInstalled(effect: EventOf<"answer">, call: SeenCall, index: number, now: Scene["now"]): void {
    const disk = now.disk!;
    const isOld = (call.delivery?.before.term ?? 0) > call.request!.term;
    if (isOld || disk.base >= index || lastIndex(disk) >= index) return;
    if (now.applied < index) return;
    const to = findings.name(call.send.server);
    const what = `${findings.name(now.id)} answers ${to} for a snapshot up to index ${index}, and has saved one up to ${disk.base}`;
    findings.add("saved-before-answered", effect, [now.id, call.send.server], what, { index });
  }

  /** The first save after a restart: what isn't in it any more was not read back. */
  function onSave(effect: EventOf<"save">, { now, world }: Scene): void {
    const key = `${now.id} ${now.incarnation}`;
    if (now.incarnation === 1 || looked.has(key)) return;
    looked.add(key);
    const next = world.read(effect.state);
    const { booted } = now;
    if (next === undefined || booted === undefined || next.base !== booted.base) return;
    if (now.cutAfter < lastIndex(booted)) return;
    const name = findings.name(now.id);
    if (lastIndex(next) < lastIndex(booted)) {
      const what = `${name} had saved its log up to index ${lastIndex(booted)}, and saves it up to index ${lastIndex(next)} after its restart`;
      findings.add("restored-as-saved", effect, [now.id], what, { index: lastIndex(booted) });
      return;
    }
    const changed = booted.entries.findIndex(({ term }, i) => next.entries[i].term !== term);
    if (changed >= 0) {
      const index = booted.base + 1 + changed;
      const what = `${name} had saved index ${index} as of term ${booted.entries[changed].term}, and saves it as of term ${next.entries[changed].term} after its restart`;
      findings.add("restored-as-saved", effect, [now.id], what, { index });
    } else if (termOfEntry(next, next.base) !== termOfEntry(booted, booted.base)) {
      const what = `${name} had saved term ${booted.baseTerm} for index ${booted.base}, and saves term ${next.baseTerm} for it after its restart`;
      findings.add("positions-count-the-snapshot", effect, [now.id], what, { index: booted.base });
    }
  }

  /** After a restart the service is handed what follows its snapshot. */
  function onFirstApply(effect: EventOf<"apply" | "applySnapshot">, { now, world }: Scene): void {
    const { booted } = now;
    if (effect.kind !== "apply" || now.applied !== 0 || now.incarnation === 1 || booted === undefined) return;
    if (effect.index === booted.base + 1) return;
    // A log may keep entries that the snapshot covers: then the service is handed what follows those.
    const hasSnapshots = world.events.slice(0, effect.n).some((each) => hasSnapshot(each, now.id));
    if (effect.index > booted.base && hasSnapshots && keepsTail(world) !== false) return;
    const over = booted.base === 0 ? "without a snapshot" : `over a snapshot up to index ${booted.base}`;
    const what = `${findings.name(now.id)}, restarted ${over}, applies index ${effect.index} first`;
    findings.add("restored-as-saved", effect, [now.id], what, { index: effect.index });
  }
};

function hasSnapshot(event: TraceEvent, server: NodeId): boolean {
  return event.kind === "save" && event.server === server && (event.snapshot ?? "") !== "";
}

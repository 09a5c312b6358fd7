import type { EventOf, NodeId } from "../../../engine/trace/event";
import { parseJson } from "../../../engine/trace/json-text";
import type { DetectorOf } from "../findings";
import { keepsTail } from "../kept-tail";
import { listsIn } from "../reading/json";
import { lastIndex, termOfEntry, type Saved } from "../saved-state";
import { mayCarryMore, type RaftRequest } from "../message";
import { isSettled, type Scene, type Seen } from "../world";

/** What a snapshot does to a log and a disk (Raft §7, Figure 13). */
export const snapshots: DetectorOf = (findings) => {
  /** The index that a snapshot's text covers, where the tester made it or a save showed it. */
  const indices = new Map<string, number>();
  /** What each server has saved as its snapshots, oldest first. */
  const kept = new Map<NodeId, { index: number; text: string }[]>();
  /** Where each server has applied a command last: `server command`. */
  const applied = new Map<string, number>();
  /** Some server has cut a log that was whole, and kept the entries after its snapshot. */
  let hasCutWell = false;
  /** Its logs don't begin where its snapshots end: where they do, can't be read. */
  let isTailKept: boolean | undefined;
  /** Snapshots that servers were handed, and saved their states without: the next save may still have them. */
  const unsaved = new Map<NodeId, { at: EventOf<"save">; index: number }>();
  return {
    begin({ turn }) {
      if (turn.trigger.kind === "snapshot") indices.set(turn.trigger.snapshot, turn.trigger.index);
    },
    effect(effect, scene) {
      if (effect.kind === "applySnapshot") onHandedUp(effect, scene);
      if (effect.kind === "apply") onApply(effect, scene);
      if (effect.kind === "save") follow(effect, scene);
      if (effect.kind === "save" || effect.kind === "send") isTailKept ??= keepsTail(scene.world) ?? false;
      if (isTailKept) return;
      if (effect.kind === "save") onSave(effect, scene);
      if (effect.kind === "send") onSend(effect, scene);
    },
    end(scene) {
      if (!scene.turn.isCut && !isTailKept) onInstalled(scene);
    },
  };

  function onApply(effect: EventOf<"apply">, { now, world }: Scene): void {
    const { index, command } = effect;
    applied.set(`${now.id} ${command}`, index);
    const covers = now.snapshot === undefined ? undefined : indices.get(now.snapshot);
    if (now.applied !== 0 || now.incarnation === 1 || covers === undefined || covers < index) return;
    // It goes on where its state begins. If the state doesn't say where the snapshot ends, nobody can read that back.
    const { booted, save } = now;
    if (booted?.base !== index - 1 || save === undefined || world.mayTellCommit(save.state, covers)) return;
    const what = `${findings.name(now.id)} is restarted with a snapshot up to index ${covers} and a state that begins after index ${booted.base}`;
    findings.add("snapshot-saved-with-its-state", effect, [now.id], what, { index });
  }

  function follow(effect: EventOf<"save">, { turn, now }: Scene): void {
    const left = unsaved.get(now.id);
    if (effect.snapshot !== undefined) unsaved.delete(now.id);
    else if (left !== undefined && left.at.atUs < effect.atUs) {
      unsaved.delete(now.id);
      const what = `${findings.name(now.id)} gets a snapshot up to index ${left.index}, and saves its state without it`;
      findings.add("snapshot-saved-with-its-state", left.at, [now.id], what, { index: left.index });
    }
    if (turn.trigger.kind !== "snapshot" || effect.snapshot !== undefined) return;
    if (now.snapshot === turn.trigger.snapshot) return;
    unsaved.set(now.id, { at: effect, index: turn.trigger.index });
  }

  function onSave(effect: EventOf<"save">, scene: Scene): void {
    const { now, turn, world } = scene;
    const next = world.read(effect.state);
    const { disk } = now;
    if (next === undefined || disk === undefined) return;
    const name = findings.name(now.id);
    const index = next.base;
    if (effect.snapshot !== undefined && index > 0) {
      const list = kept.get(now.id) ?? [];
      kept.set(now.id, list);
      const last = list.at(-1);
      if (last?.text !== effect.snapshot || last.index !== index) list.push({ index, text: effect.snapshot });
    }
    const moved = next.base > disk.base;
    if (moved && effect.snapshot === undefined) {
      // A state may be saved in two steps: first with the snapshot, and then without what that covers.
      if (now.snapshot !== undefined && (indices.get(now.snapshot) ?? 0) >= index) return;
      const what = `${name} saves a state that begins after index ${index} without the snapshot that covers it`;
      return findings.add("snapshot-saved-with-its-state", effect, [now.id], what, { index });
    }
    const covers = effect.snapshot === undefined ? undefined : indices.get(effect.snapshot);
    if (
      effect.snapshot !== undefined &&
      covers !== undefined &&
      covers > next.base &&
      !isCutLater(effect, next, scene)
    ) {
      const what = `${name} saves a snapshot up to index ${covers} with a state that begins after index ${index}`;
      return findings.add("snapshot-saved-with-its-state", effect, [now.id], what, { index: covers });
    }
    if (next.base < disk.base) {
      const what = `${name}, whose snapshot covers index ${disk.base}, goes back to one that covers index ${index}`;
      return findings.add("old-snapshots-ignored", effect, [now.id], what, { index });
    }
    if (!moved) judgeMoved(effect, scene, disk, next);
    if (moved && turn.waited.length > 0) judgeInstalledAmongOthers(effect, scene, disk, next);
    if (moved && isOwn(scene, disk)) judgeCut(effect, scene, disk, next);
    if (!moved && turn.trigger.kind === "snapshot" && lastIndex(next) < lastIndex(disk)) {
      const what = `${name} gets a snapshot up to index ${turn.trigger.index}, which its own one up to ${index} covers, and cuts its log again`;
      findings.add("old-snapshots-ignored", effect, [now.id], what, { index });
    }
  }

  /** Whether the log is cut further by a later save of the same turn. */
  function isCutLater({ n }: EventOf<"save">, { base }: Saved, { turn, world }: Scene): boolean {
    return turn.effects.some((each) => {
      return each.kind === "save" && each.n > n && (world.read(each.state)?.base ?? 0) > base;
    });
  }

  /** An entry that the snapshot covers comes back in another's place. */
  function judgeMoved(effect: EventOf<"save">, { now }: Scene, had: Saved, has: Saved): void {
    const at = has.entries.findIndex((entry, i) => {
      const own = had.entries[i];
      return own?.term === entry.term && own.command !== entry.command;
    });
    const command = has.entries[at]?.command;
    const from = command === undefined ? undefined : applied.get(`${now.id} ${command}`);
    if (from === undefined || from > has.base) return;
    const index = has.base + 1 + at;
    const what = `${findings.name(now.id)} saves the entry of index ${from}, which its snapshot up to ${has.base} covers, at index ${index}`;
    findings.add("positions-count-the-snapshot", effect, [now.id], what, { index });
  }

  /** The log after a snapshot of the server's own: what follows it is the same as before. */
  function judgeCut(effect: EventOf<"save">, { now }: Scene, had: Saved, has: Saved): void {
    const name = findings.name(now.id);
    const { base } = has;
    const more = { index: base };
    const term = termOfEntry(had, base);
    if (term === undefined) return;
    if (has.baseTerm !== term && base > had.base) {
      const what = `${name} saves term ${has.baseTerm} for index ${base}, the last that its snapshot covers, whose term was ${term}`;
      findings.add("positions-count-the-snapshot", effect, [now.id], what, more);
    }
    const rest = had.entries.slice(base - had.base);
    const isSame = (a: typeof rest, b: typeof rest): boolean =>
      a.every((entry, i) => b[i]?.term === entry.term && b[i]?.command === entry.command);
    if (isSame(rest, has.entries)) {
      hasCutWell ||= rest.length > 0 && had.base === 0;
      return;
    }
    const lost = rest.length - has.entries.length;
    const isLoss = lost > 0 && isSame(has.entries, rest.slice(lost));
    const what = isLoss
      ? `${name} cuts its log at index ${base}, and loses ${lost === 1 ? "the entry" : `${lost} entries`} after it too`
      : `${name} cuts its log at index ${base}, and what follows is not the same as before: its log ended at index ${lastIndex(had)}, and ends at ${lastIndex(has)} now`;
    // A cut that went well over a whole log, and not over one that was cut before, counts from the wrong place.
    const isPrefix = isLoss && (lost === 1 || !hasCutWell);
    const rule = isPrefix ? "snapshot-replaces-its-prefix" : "positions-count-the-snapshot";
    findings.add(rule, effect, [now.id], what, more);
  }

  /** Whether nothing but a snapshot of its own can have cut the log. */
  function isOwn({ turn, now, call }: Scene, had: Saved): boolean {
    const { trigger, waited } = turn;
    if (trigger.kind === "return" || waited.length > 0) return false;
    if (trigger.kind !== "deliver") return isSettled(now);
    if (!isSettled(now, trigger.call) || (call !== undefined && mayCarryMore(call.request))) return false;
    return (
      call?.request?.kind !== "install" &&
      (call?.request?.kind !== "append" || call.request.prevLogIndex >= lastIndex(had))
    );
  }

  /** The log after a leader's snapshot. */
  function onInstalled(scene: Scene): void {
    const { now, before, call, turn } = scene;
    if (turn.trigger.kind !== "deliver" || call?.request?.kind !== "install" || hasEntries(call.send)) return;
    const [had, has] = [before.disk, now.disk];
    const { lastIncludedIndex: index, lastIncludedTerm: term } = call.request;
    // What a server has applied, it has had in memory, whatever its disk says.
    if (had !== undefined && lastIndex(had) < now.applied && now.applied > index) return;
    if (had === undefined || has === undefined || before.term > call.request.term) return;
    const save = turn.effects.find((each): each is EventOf<"save"> => each.kind === "save");
    if (save === undefined || has.base === had.base) {
      if (save !== undefined && lastIndex(has) < lastIndex(had) && index <= lastIndex(had) && has.base >= index) {
        const what = `${findings.name(now.id)} throws entries away on a snapshot up to index ${index}, which it has applied`;
        findings.add("snapshot-replaces-its-prefix", save, [now.id], what, { index });
      }
      return;
    }
    if (has.base !== index) return;
    const name = findings.name(now.id);
    if (has.baseTerm !== term) {
      const what = `${name} treats index ${index}, the last that a snapshot covers, as an entry of term ${has.baseTerm}, but its term is ${term}`;
      findings.add("positions-count-the-snapshot", save, [now.id], what, { index });
    }
    const fits = termOfEntry(had, index) === term && index >= had.base;
    if (fits && lastIndex(had) > index && lastIndex(has) < lastIndex(had)) {
      tellThrownAway(save, had, has);
    } else if (lastIndex(had) < index && lastIndex(has) > index && isSettled(now, turn.trigger.call)) {
      const what = `${name}, whose log ends at index ${lastIndex(had)}, takes a snapshot up to index ${index}, and has entries after it all the same`;
      findings.add("snapshot-replaces-its-prefix", save, [now.id], what, { index });
    } else if (termOfEntry(had, index) !== undefined && !fits && lastIndex(has) > index && index > had.base) {
      const what = `${name} keeps entries after index ${index}, whose own entry there is of another term than the snapshot's`;
      findings.add("snapshot-replaces-its-prefix", save, [now.id], what, { index });
    }
  }

  /** A leader's snapshot that came in a pause, with other messages: none of them can have cut entries of that leader's term. */
  function judgeInstalledAmongOthers(effect: EventOf<"save">, { turn, world }: Scene, had: Saved, has: Saved): void {
    const isFitting = turn.waited.some((each) => {
      const request = each.kind === "deliver" ? world.requestOf(each) : undefined;
      if (request?.kind !== "install" || request.lastIncludedIndex !== has.base) return false;
      return termOfEntry(had, has.base) === request.lastIncludedTerm && had.entries.at(-1)?.term === request.term;
    });
    if (isFitting && lastIndex(has) < lastIndex(had)) tellThrownAway(effect, had, has);
  }

  function tellThrownAway(effect: EventOf<"save">, had: Saved, has: Saved): void {
    const what = `${findings.name(effect.server)} takes a snapshot up to index ${has.base}, and throws away its entries from index ${lastIndex(has) + 1} to ${lastIndex(had)}, which fit it`;
    findings.add("snapshot-replaces-its-prefix", effect, [effect.server], what, { index: has.base });
  }

  function onHandedUp(effect: EventOf<"applySnapshot">, { now, call, turn }: Scene): void {
    const name = findings.name(now.id);
    const { index } = effect;
    const covers = indices.get(effect.snapshot);
    const sent = call?.request?.kind === "install" ? call.request.lastIncludedIndex : undefined;
    const right = covers ?? sent;
    if (right !== undefined && right !== index && turn.trigger.kind === "deliver") {
      const isSent = sent !== undefined && covers !== undefined && sent !== covers;
      if (isSent) return;
      const what = `${name} passes up a snapshot up to index ${right} as one up to index ${index}`;
      findings.add("positions-count-the-snapshot", effect, [now.id], what, { index });
    }
    if (index > now.applied || turn.trigger.kind === "boot" || now.applied === 0) return;
    const what = `${name}, which has applied up to index ${now.applied}, passes up a snapshot up to index ${index}`;
    findings.add("old-snapshots-ignored", effect, [now.id], what, { index });
  }

  /** The last entry that a snapshot covers keeps its term. */
  function judgeTerm(effect: EventOf<"send">, request: RaftRequest & { kind: "install" }, { id, disk }: Seen): void {
    const { lastIncludedIndex: index, lastIncludedTerm: told } = request;
    if (disk === undefined || disk.base !== index || disk.baseTerm === told) return;
    const what = `${findings.name(id)} sends a snapshot up to index ${index}, whose term it says is ${told}, and has saved term ${disk.baseTerm} for it`;
    findings.add("positions-count-the-snapshot", effect, [id], what, { index });
  }

  /** A leader sends the snapshot that it has, under that one's index. */
  function onSend(effect: EventOf<"send">, { now, world }: Scene): void {
    const list = kept.get(now.id);
    const request = world.requestOf(effect);
    if (list === undefined || request?.kind !== "install") return;
    judgeTerm(effect, request, now);
    const { texts, lastIncludedIndex: told } = request;
    const older = list.find(({ index, text }) => texts.includes(text) && index !== told);
    const isRight = list.some(({ index, text }) => texts.includes(text) && index === told);
    // Where nobody has seen what the snapshot covers, its log may begin before its end.
    const isKnown = texts.some((text) => indices.has(text));
    if (older === undefined || isRight || (!isKnown && told > older.index)) return;
    const what = `${findings.name(now.id)} sends the snapshot up to index ${older.index} as one up to index ${told}`;
    const isNewest = list.some(({ index }) => index === told);
    const rule =
      told > older.index && !isNewest ? "positions-count-the-snapshot" : "snapshot-sent-where-entries-are-gone";
    findings.add(rule, effect, [now.id], what, { index: older.index });
  }
};

/** Whether a message that carries a snapshot carries what follows it, too. */
function hasEntries({ args }: EventOf<"send">): boolean {
  return listsIn(parseJson(args)).some(({ items }) => items.some(([, item]) => typeof item === "object"));
}

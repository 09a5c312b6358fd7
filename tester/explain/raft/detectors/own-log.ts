/** What a server says of its own log, held against what it has saved: entries that it sends, commands that it takes. */
import { brief } from "../../../engine/trace/brief";
import type { EventOf, JsonText, NodeId } from "../../../engine/trace/event";
import { parseJson } from "../../../engine/trace/json-text";
import type { DetectorOf } from "../findings";
import type { RaftRequest } from "../message";
import { isObject } from "../reading/json";
import { lastIndex, termOfEntry, type Saved } from "../saved-state";
import type { Scene } from "../world";

type Append = Extract<RaftRequest, { kind: "append" }>;

/** A command that a leader has taken, and what it said of it. */
interface Promised {
  index: number;
  term: number;
}

export const ownLog: DetectorOf = (findings) => {
  /** What each server has applied: `server index`. */
  const applied = new Map<string, string>();
  /** All commands that were taken, with how often that was, and of each server those that its log hasn't shown yet. */
  const taken = new Map<string, number>();
  const promised = new Map<NodeId, Map<string, Promised>>();
  return {
    effect(effect, scene) {
      if (effect.kind === "apply") applied.set(`${effect.server} ${effect.index}`, effect.command);
      if (effect.kind === "send") onSend(effect, scene);
      if (effect.kind === "save") for (const look of [onSave, onChanged, onTwice]) look(effect, scene);
    },
    end(scene) {
      promise(scene);
      onStart(scene);
    },
  };

  function promise({ turn }: Scene): void {
    const { trigger } = turn;
    const told = turn.effects.find((each): each is EventOf<"started"> => each.kind === "started");
    if (trigger.kind !== "start" || told?.isLeader !== true) return;
    const { server, index, term } = told;
    // One that is taken again says nothing: nobody knows which is which.
    if (taken.has(trigger.command)) for (const own of promised.values()) own.delete(trigger.command);
    else
      promised.set(server, (promised.get(server) ?? new Map<string, Promised>()).set(trigger.command, { index, term }));
    taken.set(trigger.command, (taken.get(trigger.command) ?? 0) + 1);
  }

  /** Where a command first stands in the log of the server that took it. */
  function onSave(effect: EventOf<"save">, { now, world, turn }: Scene): void {
    const own = promised.get(now.id) ?? new Map<string, Promised>();
    if (turn.trigger.kind === "start") own.delete(turn.trigger.command);
    const log = own.size === 0 ? undefined : world.read(effect.state);
    for (const [command, { index, term }] of log === undefined ? [] : own) {
      const at = log!.entries.findIndex((entry) => entry.command === command);
      if (at < 0) continue;
      own.delete(command);
      const place = { index: log!.base + 1 + at, term: log!.entries[at].term };
      // Only its term can't have changed since: a log may have lost what stood before it.
      if (place.term === term || turn.waited.length > 0) continue;
      const what = `${findings.name(now.id)} has taken ${brief(command)} at index ${index} in term ${term}, and saves it at index ${place.index} as of term ${place.term}`;
      findings.add("start-keeps-its-word", effect, [now.id], what, { index });
    }
  }

  /** A command that one leader has taken once stands in no log twice. */
  function onTwice(effect: EventOf<"save">, { now, world }: Scene): void {
    const log = world.read(effect.state);
    const seen = new Map<string, number>();
    for (const [i, { term, command }] of (log?.entries ?? []).entries()) {
      const key = `${term} ${command}`;
      const first = seen.get(key);
      if (first === undefined || command === undefined || taken.get(command) !== 1) {
        seen.set(key, i);
        continue;
      }
      const { base } = log!;
      const index = base + 1 + i;
      const what = `${findings.name(now.id)} saves ${brief(command)} at index ${base + 1 + first}, and again at index ${index}`;
      const rule = base > 0 ? "positions-count-the-snapshot" : "entries-stored-as-sent";
      return findings.add(rule, effect, [now.id], what, { term, index });
    }
  }

  /** A leader's log only grows: a command in it that is another now, and that nobody has started, is the same object. */
  function onChanged(effect: EventOf<"save">, { now, before, world }: Scene): void {
    const [had, has] = [now.disk, world.read(effect.state)];
    if (had === undefined || has === undefined || !before.isLeader || had.term !== has.term) return;
    for (const [i, { term, command }] of has.entries.entries()) {
      const own = had.entries[has.base + i - had.base];
      if (own?.term !== term || command === undefined || taken.has(command) || !isChanged(own.command, command))
        continue;
      const index = has.base + 1 + i;
      const what = `${findings.name(now.id)}, leader of term ${has.term}, has saved a command at index ${index}, and a part of it has changed since`;
      return findings.add("command-stays-as-taken", effect, [now.id], what, { term, index });
    }
  }

  /** A leader's log only grows, so what it has saved in its term is what it holds (Raft §5.3, Figure 2). */
  function onSend(effect: EventOf<"send">, { now, world }: Scene): void {
    const request = world.requestOf(effect);
    const { disk } = now;
    if (request?.kind !== "append" || disk?.term !== request.term || !now.isLeader) return;
    const { prevLogIndex: prev, prevLogTerm } = request;
    const [name, to] = [findings.name(now.id), findings.name(effect.to)];
    const own = prev > disk.base ? termOfEntry(disk, prev) : undefined;
    const more = { term: request.term, index: prev };
    if (own !== undefined && own !== prevLogTerm) {
      const what = `${name} tells ${to} that its entry at index ${prev} is of term ${prevLogTerm}, and has saved one of term ${own} there`;
      return findings.add("append-tells-the-own-log", effect, [now.id], what, more);
    }
    const other = otherThanSaved(request, disk);
    if (other === undefined) return onDropped(effect, request, disk);
    const { index, isChanged } = other;
    if (prev < disk.base) {
      const what = `${name} sends ${to} entries after index ${prev}, which its snapshot up to index ${disk.base} has replaced, and at index ${index} another than it has`;
      findings.add("snapshot-sent-where-entries-are-gone", effect, [now.id], what, more);
    } else if (isChanged) {
      const what = `${name} sends ${to} the command at index ${index}, which has changed since it was saved`;
      findings.add("command-stays-as-taken", effect, [now.id], what, more);
    } else {
      const what = `${name} sends ${to} another entry at index ${index} than it has saved there`;
      findings.add("append-tells-the-own-log", effect, [now.id], what, more);
    }
  }

  /** What has left the log behind a snapshot is known only if it was applied. */
  function onDropped(effect: EventOf<"send">, { prevLogIndex: prev, entries, term }: Append, { base }: Saved): void {
    const { server, to } = effect;
    for (const [i, { command }] of entries.slice(0, Math.max(0, base - prev)).entries()) {
      const index = prev + 1 + i;
      const own = applied.get(`${server} ${index}`);
      if (own === undefined || command === undefined || own === command) continue;
      const what = `${findings.name(server)} sends ${findings.name(to)} entries after index ${prev}, which its snapshot up to index ${base} has replaced, and at index ${index} another than it has applied`;
      return findings.add("snapshot-sent-where-entries-are-gone", effect, [server], what, { term, index });
    }
  }

  /** Whoever says that it doesn't lead hasn't taken the command. */
  function onStart({ turn, now, before }: Scene): void {
    if (turn.trigger.kind !== "start" || turn.isCut || before.disk === undefined || now.disk === undefined) return;
    const told = turn.effects.find((each): each is EventOf<"started"> => each.kind === "started");
    const index = lastIndex(now.disk);
    if (told === undefined || told.isLeader || index !== lastIndex(before.disk) + 1) return;
    const { command } = turn.trigger;
    if (now.disk.entries.at(-1)?.command !== command) return;
    const what = `${findings.name(now.id)} says that it doesn't lead and can't take a command, and saves it at index ${index} all the same`;
    findings.add("start-keeps-its-word", turn.trigger, [now.id], what, { index });
  }
};

/** Whether two commands are objects that differ in one field. */
function isChanged(before: JsonText | undefined, after: JsonText): boolean {
  const [had, has] = [before, after].map((text) => (text?.startsWith("{") === true ? parseJson(text) : undefined));
  if (!isObject(had) || !isObject(has)) return false;
  const names = [...new Set([...Object.keys(had), ...Object.keys(has)])];
  return (
    names.filter((name) => JSON.stringify(had[name]) !== JSON.stringify(has[name])).length === 1 && names.length > 1
  );
}

/** The first index at which a message has another entry than the log; `isChanged`: one of the same term. */
function otherThanSaved(
  { prevLogIndex: prev, entries }: Append,
  { base, entries: own }: Saved,
): { index: number; isChanged: boolean } | undefined {
  for (const [i, { term, command }] of entries.entries()) {
    const saved = prev + i < base ? undefined : own[prev + i - base];
    if (saved === undefined) continue;
    const isKnown = saved.command !== undefined && command !== undefined;
    const isOther = isKnown && saved.command !== command;
    if (saved.term !== term || isOther) return { index: prev + 1 + i, isChanged: saved.term === term };
  }
  return undefined;
}

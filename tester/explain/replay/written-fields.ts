/**
 * Finds the field of a server that each recorded hit writes. A write belongs to an object, which is known in one of
 * three ways: its class is that of one of the server's objects, the call that entered its method names it, or the
 * turn has changed a shown field to the written value.
 */
import { getOrInsert } from "../../base/get-or-insert";
import type { Probe } from "../../engine/runtime/program";
import type { NodeId } from "../../engine/trace/event";
import { parseFields } from "../../engine/trace/json-text";
import { lastNameOf, overlap } from "./field-path";
import type { LoggedTurn } from "./logged-turns";
import { pathOf } from "./names";
import type { RecordedHit } from "./probed";
import type { Recording } from "./recording";

/** An expression that a probe changes. */
interface Target {
  text: string;
  /** The variable with which it starts, and the names after that. */
  root: string;
  names: string[];
  /** Whether the probe's value is that of the last name, and not that of an element or of a whole pattern. */
  isWhole: boolean;
}

export interface FieldWrite {
  hit: RecordedHit;
  target: Target;
  field: string;
}

/** The texts of a shown field around one turn. */
interface FieldChange {
  field: string;
  before: string;
  after: string;
}

/** What is known about the objects in one turn. */
interface Scope {
  server: NodeId;
  /** The receiver of the latest call of each method, by the method's name. */
  receivers: Map<string | undefined, string | undefined>;
}

function listTargets(probe: Probe): Target[] {
  const { kind, text, changes } = probe;
  if (kind === "field") return probe.owner ? [{ text, root: "", names: [text], isWhole: false }] : [];
  const isPattern = kind === "write" && /^[{[]/.test(text);
  const texts = isPattern ? text.match(/\bthis(\.#?[\w$]+)+/g) : [(kind === "write" ? text : changes) ?? []].flat();
  return (texts ?? []).flatMap((each) => {
    const [root, ...names] = pathOf({ ...probe, text: each });
    const isWhole = kind === "write" && !isPattern && each.replaceAll("#", "") === [root, ...names].join(".");
    return each === root ? [] : { text: each, root, names, isWhole };
  });
}

export function changedTexts(fields: string): [field: string, text: string][] {
  const { all } = parseFields(fields);
  return Array.isArray(all) ? (all as [string, string][]) : [];
}

/** Returns the part of a changed field that a write through another variable explains, if its value proves that. */
function explainedBy({ result }: RecordedHit, { names, isWhole }: Target, change: FieldChange): string | undefined {
  const { field, before, after } = change;
  const name = names.at(-1);
  if (name === lastNameOf(field)) return !isWhole || result === "" || result === after ? field : undefined;
  const timesIn = (text: string) => text.split(/[{}]|, /).filter((member) => member === `${name}: ${result}`).length;
  return isWhole && timesIn(after) > timesIn(before) ? `${field}.${name}` : undefined;
}

export class WrittenFields {
  readonly shown: readonly string[];
  private readonly classes: ReadonlySet<string>;
  /** The nodes that show fields. A clerk shows none, and nor does a server that runs the course's replica. */
  private readonly showing = new Set<NodeId>();
  private readonly changes = new Map<LoggedTurn, FieldChange[]>();
  private readonly targets = new Map<Probe, Target[]>();
  private readonly fields = new Map<string, string>();

  /** @param turns all turns of the run, in order */
  constructor(
    private readonly run: Recording,
    turns: readonly LoggedTurn[],
  ) {
    const servers = new Map<NodeId, Map<string, string>>();
    for (const turn of turns) {
      if (turn.previous === undefined) servers.delete(turn.server);
      const texts = getOrInsert(servers, turn.server, () => new Map());
      const changes = changedTexts(turn.fields).map(([field, after]) => ({
        field,
        before: texts.get(field) ?? "",
        after,
      }));
      for (const { field, after } of changes) texts.set(field, after);
      this.changes.set(turn, changes);
      if (changes.length > 0) this.showing.add(turn.server);
    }
    this.shown = [...new Set([...this.changes.values()].flat().map(({ field }) => field))];
    this.classes = new Set(this.shown.map((field) => field.split(".")[0]));
  }

  /** Returns the writes of a turn, in their order. */
  writesIn(turn: LoggedTurn): FieldWrite[] {
    const scope: Scope = { server: turn.server, receivers: new Map() };
    const all = this.run.lines.hitsOf(turn).flatMap((hit) => {
      const { probe } = hit;
      const writes = this.targetsOf(probe).map((target) => ({
        hit,
        target,
        field: this.resolve(probe, target.names, scope),
      }));
      if (probe.kind === "call") {
        const [, ...names] = pathOf(probe);
        scope.receivers.set(names.at(-1), this.resolve(probe, names.slice(0, -1), scope));
      }
      return writes;
    });
    const certain = all.filter((write): write is FieldWrite => write.field?.includes(".") === true);
    const others = all.filter(({ field, hit }) => field === undefined && hit.probe.kind !== "field");
    return [...certain, ...this.findByValue(turn, others, certain)].sort((a, b) => a.hit.position - b.hit.position);
  }

  /** Returns the fields that a probe writes wherever it is called from. */
  fieldsOf(probe: Probe, server: NodeId): string[] {
    const scope: Scope = { server, receivers: new Map() };
    const fields = this.targetsOf(probe).flatMap(({ names }) => this.resolve(probe, names, scope) ?? []);
    return fields.filter((field) => field.includes("."));
  }

  private targetsOf(probe: Probe): Target[] {
    return getOrInsert(this.targets, probe, () => (this.run.structure.texts.has(probe.file) ? listTargets(probe) : []));
  }

  /** Follows some names from the variable with which a probe starts, if it is known whose that is. */
  private resolve(probe: Probe, names: readonly string[], { server, receivers }: Scope): string | undefined {
    const { owner = "", isReceiver } = probe;
    const method = this.run.structure.functionAround(probe)?.name ?? "";
    const receiver = receivers.get(method) ?? (this.showing.has(server) ? undefined : owner);
    const object = this.classes.has(owner) ? owner : isReceiver && receiver;
    if (!object) return undefined;
    const written = [object, ...names].join(".");
    return getOrInsert(this.fields, written, () => this.withEmbeddedStruct(written));
  }

  /** Some languages may leave out an embedded struct: `rf.term` for `Raft.State.term`. */
  private withEmbeddedStruct(field: string): string {
    if (this.shown.some((each) => overlap(each, field))) return field;
    const [owner, name, ...rest] = field.split(".");
    const holder = this.shown.find((each) => each.startsWith(`${owner}.`) && `${each}.`.includes(`.${name}.`));
    return holder === undefined ? field : [holder.split(`.${name}`)[0], name, ...rest].join(".");
  }

  /**
   * Returns the writes through other variables that explain a change in the turn. Of several variables, the first
   * counts, since a later one may be a message that copies the value.
   */
  private findByValue(
    turn: LoggedTurn,
    writes: readonly Omit<FieldWrite, "field">[],
    certain: readonly FieldWrite[],
  ): FieldWrite[] {
    const roots = new Map<string, string>();
    return writes.flatMap(({ hit, target }) => {
      const [field, other] = this.changes.get(turn)!.flatMap((change) => explainedBy(hit, target, change) ?? []);
      if (field === undefined || other !== undefined || certain.some((each) => overlap(each.field, field))) return [];
      return getOrInsert(roots, field, () => target.root) === target.root ? { hit, target, field } : [];
    });
  }
}

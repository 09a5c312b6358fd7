/**
 * Reads a Go server's fields from its WebAssembly memory after each event, and reports what has changed, for the
 * visualization of a run. No Go code executes, so the run isn't affected. It reports three things: the protocol's
 * standard fields, such as `currentTerm`, as JSON; the log; and, if the code isn't secret, every field as text.
 */
import type { ReplicaClass } from "../../engine/runtime/entries";
import { behindInterface, type GoType, type MemoryValue } from "./layout";
import { RuntimeTypes, WORD_BYTES } from "./runtime-types";
import { ServiceFields, type Receiver } from "./service-fields";
import { readInteger, valueText, type ValueShape } from "./values";

/**
 * A Raft's address, the type pointers that tag a string and an int in a Go interface value, and the Raft's `GoType`.
 */
export type MemoryLayout = [address: number, stringType: number, intType: number, shape: string];

type NamedValue = [name: string, place: MemoryValue];
type NamedText = [name: string, text: string];

/** A field that is shown as text. `shape` is undefined for a map, which shows only its size. */
interface TextField {
  name: string;
  at: number;
  shape: ValueShape | undefined;
}

/** The locations of a Raft's fields and log, and the pointers that were followed to find them. */
interface FieldLocations {
  fields: NamedValue[];
  log: MemoryValue | undefined;
  // Every field that is shown as text. Empty unless `showsAllFields` is set.
  all: TextField[];
  pointers: [at: number, target: number][];
}

/** The maximum reported length of a string. */
const TEXT_MAX = 120;
/** The maximum reported length of a list in a field or an entry. */
const ITEMS_MAX = 64;
/** The maximum reported length of the log. */
const ENTRIES_MAX = 100_000;

/**
 * The number of values that the inspection may read initially. This budget keeps it much cheaper than the run. When the
 * budget runs out, the inspection skips events, and reports the accumulated changes later.
 */
const INITIAL_VALUE_BUDGET = 20_000;
/** The number of values that each event adds to the budget. */
const VALUES_PER_EVENT = 80;

/**
 * The number of trailing entries to reread on every event if entries are pointers, because they may be modified in
 * place.
 */
const REREAD_ENTRIES = 2;

const LOG = /^(raft)?(logs?|(log)?entries)$/i;

const INTEGER = /^u?int\d*$/;

const STRING: GoType = { kind: "string", size: 16 };
const INT: GoType = { kind: "int", size: 8 };

/**
 * Converts a type for `valueText`. Returns undefined for a type that can't be shown, such as a mutex, a channel or a
 * peer.
 */
function valueShapeOf({ kind, size, elem, fields }: GoType): ValueShape | undefined {
  if (INTEGER.test(kind)) return { kind: kind.startsWith("u") ? "uint" : "int", size };
  if (kind === "bool" || kind === "string" || kind === "interface") return { kind, size };
  if (kind === "float64") return { kind: "float", size };
  if (kind === "slice" || kind === "pointer") {
    const target = elem && valueShapeOf(elem);
    return target && { kind, size, elem: target };
  }
  const shown = (fields ?? []).flatMap(([name, offset, field]): NonNullable<ValueShape["fields"]> => {
    const shape = valueShapeOf(field);
    return shape === undefined ? [] : [[name, offset, shape]];
  });
  return shown.length === 0 ? undefined : { kind: "struct", size, fields: shown };
}

export class GoInspection {
  /** It stays undefined on a node without a Raft. */
  layout: MemoryLayout | undefined;
  private readonly receivers = new Map<string, Receiver>();
  private readonly service = new ServiceFields();
  private readonly types = new RuntimeTypes();
  /** What the Raft's interfaces hold, by their addresses. */
  private readonly held = new Map<number, MemoryValue>();
  private readonly reported = new Map<string, string>();
  private texts = new Map<string, string>();
  private lastRead: NamedText[] = [];
  private reportedLog: string[] | undefined;
  private bytes: Buffer = Buffer.alloc(0);
  /** A copy of the log's array from the last read. */
  private logBytes: Buffer = Buffer.alloc(0);
  private valuesLeft = INITIAL_VALUE_BUDGET;
  private cachedLocations: FieldLocations | undefined;

  constructor(private readonly replica: ReplicaClass) {}

  addReceiver(receiver: Receiver): void {
    if (this.replica.showsAllFields) this.receivers.set(receiver[0], receiver);
  }

  /**
   * Returns what has changed as a JSON object, such as `{"currentTerm":3}`, or "" if nothing has or the budget is
   * spent.
   */
  changes(bytes: Buffer): string {
    this.bytes = bytes;
    this.valuesLeft += VALUES_PER_EVENT;
    if (this.valuesLeft < 0) return "";
    try {
      const { fields, log, all: textFields } = this.locateFields();
      const changed = this.changedFields(fields).concat(this.changedLog(log), this.changedTexts(textFields));
      return changed.length === 0 ? "" : `{${changed.join(",")}}`;
    } catch {
      // The submission controls the layout and the memory, so they may be invalid.
      return "";
    }
  }

  /** Returns the locations of the fields, which are cached until a pointer on the path to them changes. */
  private locateFields(): FieldLocations {
    if (this.layout === undefined) return { fields: [], log: undefined, all: [], pointers: [] };
    if (this.cachedLocations?.pointers.every(([at, target]) => this.word(at) === target)) return this.cachedLocations;
    const pointers: FieldLocations["pointers"] = [];
    const raft = { at: this.layout[0], shape: JSON.parse(this.layout[3]) as GoType };
    const own = this.collectFields(raft, pointers);
    const candidates = [...own, ...this.openInterfaces(own, pointers)];
    const fields = this.replica.fields.flatMap((name): NamedValue[] => {
      const found = candidates.find(([each]) => each.toLowerCase() === name.toLowerCase());
      return found === undefined ? [] : [[name, found[1]]];
    });
    const log = candidates.find(([name, { shape }]) => LOG.test(name) && shape.kind === "slice")?.[1];
    this.cachedLocations = {
      fields,
      log,
      pointers,
      all: this.replica.showsAllFields ? this.listTextFields("Raft", raft) : [],
    };
    return this.cachedLocations;
  }

  /**
   * Fills `held`, and returns the values behind an interface that is named like a log. Any other, such as a role's
   * state, may be replaced by a value with other fields.
   */
  private openInterfaces(fields: readonly NamedValue[], pointers: FieldLocations["pointers"]): NamedValue[] {
    this.types.bytes = this.bytes;
    this.held.clear();
    return fields.flatMap(([name, { at, shape }]): NamedValue[] => {
      if (shape.kind !== "interface") return [];
      pointers.push([at, this.word(at)]);
      const value = behindInterface(this.types, at);
      if (value === undefined) return [];
      this.held.set(at, value);
      pointers.push([at + WORD_BYTES, value.at]);
      const inner = this.collectFields(value, pointers);
      return LOG.test(name) ? [[name, value], ...inner] : [];
    });
  }

  /**
   * Lists the fields to show as text. Those of a nested struct are listed one by one, and a sync/atomic type as its
   * value.
   */
  private listTextFields(name: string, { at, shape }: MemoryValue): TextField[] {
    const { kind, elem, fields } = shape;
    const isRaft = (address: number): boolean => address === this.layout![0];
    const isInterface = kind === "interface" && this.held.has(at);
    const isFollowed = kind === "pointer" && elem?.fields !== undefined && this.word(at) !== 0;
    const target = isInterface ? this.held.get(at) : isFollowed ? { at: this.word(at), shape: elem } : undefined;
    if (target !== undefined) return isRaft(target.at) ? [] : this.listTextFields(name, target);
    if (fields === undefined)
      return kind === "map" || valueShapeOf(shape) ? [{ name, at, shape: valueShapeOf(shape) }] : [];
    // The types of sync/atomic start with a field named `_`, and store their value last.
    const isAtomic = fields[0]?.[0] === "_";
    return fields
      .filter(([own]) => own !== "persister")
      .flatMap(([own, offset, fieldType]) =>
        this.listTextFields(isAtomic ? name : `${name}.${own}`, { at: at + offset, shape: fieldType }),
      );
  }

  /** Returns the member `all` of `Inspected.fields`, if a field's text has changed. */
  private changedTexts(textFields: readonly TextField[]): string[] {
    const read = textFields
      .map(({ name, at, shape }): NamedText => [
        name,
        (shape ? valueText(this.bytes, at, shape) : this.mapText(at)) ?? "",
      ])
      .concat(this.service.read(this.bytes, [...this.receivers.values()], this.layout?.[0]));
    const { lastRead } = this;
    // Most turns of a program that polls change nothing.
    if (read.length === lastRead.length && read.every((each, i) => isSame(each, lastRead[i]))) return [];
    this.lastRead = read;
    const texts = new Map(read);
    const gone = [...this.texts.keys()].filter((name) => !texts.has(name)).map((name) => [name, ""]);
    const changed = [...gone, ...[...texts].filter(([name, text]) => text !== (this.texts.get(name) ?? ""))];
    this.texts = texts;
    return changed.length === 0 ? [] : [`"all":${JSON.stringify(changed)}`];
  }

  /** The layout of a map depends on the version of Go, but it always starts with the number of entries. */
  private mapText(at: number): string {
    return this.word(at) === 0 ? "nil" : `map of size ${this.word(this.word(at))}`;
  }

  private changedFields(fields: readonly NamedValue[]): string[] {
    const changed = [];
    for (const [name, place] of fields) {
      const value = this.valueAt(place);
      const json = typeof value === "number" ? `${value}` : (JSON.stringify(value) as string | undefined);
      if (json === undefined || this.reported.get(name) === json) continue;
      this.reported.set(name, json);
      changed.push(`"${name}":${json}`);
    }
    return changed;
  }

  /** Decodes only the entries whose bytes have changed, because comparing bytes is much faster than decoding them. */
  private changedLog(log: MemoryValue | undefined): string[] {
    const elem = log?.shape.elem;
    if (log === undefined || elem === undefined || elem.size === 0) return [];
    const first = this.word(log.at);
    const length = Math.min(this.word(log.at + 8), ENTRIES_MAX);
    const bytes = this.bytes.subarray(first, first + length * elem.size);
    const sameBytes = commonLength(bytes, this.logBytes);
    const same = Math.max(0, Math.floor(sameBytes / elem.size) - (elem.kind === "pointer" ? REREAD_ENTRIES : 0));
    if (same === length && bytes.length === this.logBytes.length && this.reportedLog?.length === length) return [];
    const later = Array.from({ length: length - same }, (_, i) =>
      JSON.stringify(this.valueAt({ at: first + (same + i) * elem.size, shape: elem }) ?? null),
    );
    if (sameBytes < Math.max(bytes.length, this.logBytes.length)) this.logBytes = Buffer.from(bytes);
    return this.logChange(same, later);
  }

  /**
   * Reports the change to the log, given that its first `same` entries are unchanged and `later` follows them. The
   * report is a list of the number of entries retained, and then the new entries.
   */
  private logChange(same: number, later: readonly string[]): string[] {
    const isFirst = this.reportedLog === undefined;
    const reported = (this.reportedLog ??= []);
    let retained = same;
    while (retained < same + later.length && later[retained - same] === reported[retained]) retained++;
    const added = later.slice(retained - same);
    if (added.length === 0 && retained === reported.length && !isFirst) return [];
    reported.length = retained;
    for (const entry of added) reported.push(entry);
    return [`"${this.replica.log}":[${[retained, ...added].join(",")}]`];
  }

  /**
   * Returns a struct's fields, followed by those of nested structs. Records in `pointers` each pointer that it follows.
   */
  private collectFields({ at, shape }: MemoryValue, pointers: FieldLocations["pointers"]): NamedValue[] {
    if (shape.kind === "pointer" && shape.elem?.fields !== undefined) {
      pointers.push([at, this.word(at)]);
      return this.word(at) === 0 ? [] : this.collectFields({ at: this.word(at), shape: shape.elem }, pointers);
    }
    const own = (shape.fields ?? []).map(([name, offset, fieldType]): NamedValue => [
      name,
      { at: at + offset, shape: fieldType },
    ]);
    return [...own, ...own.flatMap(([, place]) => this.collectFields(place, pointers))];
  }

  /** Reads a pointer or a length. Go gives it 8 bytes, but the low 4 suffice in WebAssembly. */
  private word(at: number): number {
    return this.bytes.readUInt32LE(at);
  }

  /** Decodes a value, or returns undefined if its type can't be shown. */
  private valueAt({ at, shape: { kind, size, elem, fields } }: MemoryValue): unknown {
    this.valuesLeft--;
    if (kind === "bool") return this.bytes[at] !== 0;
    if (kind === "int" || INTEGER.test(kind)) return Number(readInteger(this.bytes, at, size, true));
    if (kind === "string") return this.textAt(this.word(at), this.word(at + 8));
    if (kind === "interface") return this.interfaceValueAt(at);
    if (fields !== undefined) return this.structAt(at, fields);
    if (elem === undefined) return undefined;
    const first = this.word(at);
    if (kind === "pointer") return first === 0 ? null : this.valueAt({ at: first, shape: elem });
    const length = Math.min(this.word(at + 8), ITEMS_MAX);
    const items = [];
    for (let i = 0; i < length; i++) items.push(this.valueAt({ at: first + i * elem.size, shape: elem }));
    return items;
  }

  private textAt(at: number, length: number): string {
    return this.bytes.toString("utf8", at, at + Math.min(length, TEXT_MAX)) + (length > TEXT_MAX ? "…" : "");
  }

  private interfaceValueAt(at: number): unknown {
    const [, stringType, intType] = this.layout!;
    const shape = { [stringType]: STRING, [intType]: INT }[this.word(at)] as GoType | undefined;
    return shape && this.valueAt({ at: this.word(at + 8), shape });
  }

  /**
   * Decodes a struct, lowercasing the first letter of each name for the viewer. A sync/atomic type is shown as its
   * value.
   */
  private structAt(at: number, fields: NonNullable<GoType["fields"]>): unknown {
    const values = fields.map(([name, offset, shape]) => {
      return [name[0].toLowerCase() + name.slice(1), this.valueAt({ at: at + offset, shape })] as const;
    });
    return fields[0]?.[0] === "_" ? values.at(-1)![1] : Object.fromEntries(values);
  }
}

function isSame(a: NamedText, b: NamedText): boolean {
  return a[0] === b[0] && a[1] === b[1];
}

/** Returns the length of the common prefix of two buffers. */
function commonLength(a: Buffer, b: Buffer): number {
  let same = 0;
  let most = Math.min(a.length, b.length);
  for (let end = most; same < most; end = Math.ceil((same + most) / 2)) {
    if (a.compare(b, same, end, same, end) === 0) same = end;
    else most = end - 1;
  }
  return same;
}

/**
 * Reads the fields of a Go service from its WebAssembly memory, as text, with the contents of its maps, for the
 * visualization of a run. No Go code executes, so the run isn't affected.
 */
import { findSlots, findSyncEntries, isSyncMap } from "./map-slots";
import { isAtomic, isSubmissionType, RuntimeTypes, WORD_BYTES, type RuntimeType } from "./runtime-types";
import { valueText } from "./values";

/** A value whose methods are RPCs: the name of its type, its address, and the address of its pointer's type. */
export type Receiver = [name: string, address: number, type: number];

interface Value {
  at: number;
  type: RuntimeType;
}

/** A list stops growing once its text is longer than this. Each level of nesting gets half as much. */
const TEXT_MAX = 600;
const DEPTH_MAX = 5;
const ENTRIES_MAX = 24;
/** A longer string shows its start and its end, where appends change it. */
const STRING_BYTES = { start: 12, end: 24 };

const ANY: RuntimeType = { kind: "interface", size: 16, isDirect: false, elem: 0, length: 0, fields: [], owner: "" };

export class ServiceFields {
  private readonly types = new RuntimeTypes();
  /** The structs whose fields are listed one by one, and the Raft. */
  private listed = new Set<number>();

  /** Returns the fields of all receivers but the Raft, by names such as `KVServer.rsm.pending`. */
  read(bytes: Buffer, receivers: readonly Receiver[], raft: number | undefined): [name: string, text: string][] {
    this.types.bytes = bytes;
    this.listed = new Set([raft ?? 0, ...receivers.map(([, address]) => address)]);
    try {
      return receivers
        .filter(([, address]) => address !== raft)
        .flatMap(([name, at, pointer]) => this.list(name, { at, type: this.types.at(this.types.at(pointer).elem) }, 0));
    } catch {
      // The submission controls its memory, so a pointer may be invalid.
      return [];
    }
  }

  /** Lists the fields of a struct, and those of the structs that it holds or points to. */
  private list(prefix: string, struct: Value, depth: number): [string, string][] {
    return this.fieldsOf(struct).flatMap(([own, field]): [string, string][] => {
      const name = `${prefix}.${own}`;
      const target = own === "persister" ? undefined : this.targetOf(field);
      // Omit nil, hidden types, and a pointer to a struct that is already listed.
      if (target === undefined || !isShown(target.type) || (target !== field && this.listed.has(target.at))) return [];
      // Only the submission's own structs are split into their fields. Any other value is one line of text.
      if (target.type.kind !== "struct" || !isSubmissionType(target.type) || depth === DEPTH_MAX)
        return this.isListOfHidden(target.type) ? [] : [[name, this.formatField(field)]];
      this.listed.add(target.at);
      return this.list(name, target, depth + 1);
    });
  }

  private fieldsOf({ at, type }: Value): [string, Value][] {
    return type.fields.map(({ name, offset, type }) => [name, { at: at + offset, type: this.types.at(type) }]);
  }

  /** Looks through an interface and a pointer. Returns undefined for nil. */
  private targetOf(value: Value): Value | undefined {
    const { types } = this;
    const held = value.type.kind === "interface" ? this.unwrapInterface(value) : value;
    if (held?.type.kind !== "pointer") return held;
    return types.word(held.at) === 0 ? undefined : { at: types.word(held.at), type: types.at(held.type.elem) };
  }

  /** An interface with methods starts with the address of a table, whose second word is the type. */
  private unwrapInterface({ at, type: { length: methods } }: Value): Value | undefined {
    const { types } = this;
    const first = types.word(at);
    if (first === 0) return undefined;
    const type = types.at(methods === 0 ? first : types.word(first + WORD_BYTES));
    return { at: type.isDirect ? at + WORD_BYTES : types.word(at + WORD_BYTES), type };
  }

  /** Whether a type is a list of values that aren't shown, such as the peers' endpoints. */
  private isListOfHidden({ kind, elem }: RuntimeType): boolean {
    const item = kind === "slice" || kind === "array" ? this.types.at(elem) : undefined;
    return item !== undefined && !isShown(item.kind === "pointer" ? this.types.at(item.elem) : item);
  }

  /** An invalid pointer in one field must not hide the others. */
  private formatField(field: Value): string {
    try {
      return this.format(field, 0);
    } catch {
      return "…";
    }
  }

  private format(value: Value, depth: number): string {
    const target = this.targetOf(value);
    if (target === undefined) return "nil";
    const { at, type } = target;
    const isListed = target !== value && this.listed.has(at);
    return (
      this.formatSimple(target) ??
      (depth === DEPTH_MAX || isListed || !isShown(type) ? "…" : this.formatParts(target, depth))
    );
  }

  private formatSimple({ at, type: { kind, size } }: Value): string | undefined {
    if (kind === "bool" || kind === "int" || kind === "uint" || kind === "float")
      return valueText(this.types.bytes, at, { kind, size });
    if (kind === "chan" || kind === "func") return this.types.word(at) === 0 ? "nil" : kind;
    return kind === "string" ? this.formatString(at) : undefined;
  }

  private formatParts(value: Value, depth: number): string {
    const { kind } = value.type;
    if (kind === "map") return this.formatMap(value, depth);
    if (kind === "slice" || kind === "array") return this.formatList(value, depth);
    return kind === "struct" ? this.formatStruct(value, depth) : "…";
  }

  private formatString(at: number): string {
    const { types } = this;
    const { start, end } = STRING_BYTES;
    const first = types.word(at);
    const last = first + types.word(at + WORD_BYTES);
    const part = (from: number, to: number): string => types.bytes.toString("utf8", from, to);
    const isShort = last - first <= start + end;
    return JSON.stringify(isShort ? part(first, last) : `${part(first, first + start)}…${part(last - end, last)}`);
  }

  private formatStruct(struct: Value, depth: number): string {
    if (isAtomic(struct.type)) return this.format(this.fieldsOf(struct).at(-1)![1], depth + 1);
    if (isSyncMap(struct.type)) return this.formatSyncMap(struct, depth);
    const fields = this.fieldsOf(struct).filter(([, { type }]) => type.kind !== "struct" || isShown(type));
    return `{${joinItems(fields.length, depth, (i) => `${fields[i][0]}: ${this.format(fields[i][1], depth + 1)}`)}}`;
  }

  private formatList({ at, type: { kind, elem, length } }: Value, depth: number): string {
    const { types } = this;
    const type = types.at(elem);
    const first = kind === "array" ? at : types.word(at);
    const count = kind === "array" ? length : types.word(at + WORD_BYTES);
    if (type.kind === "uint" && type.size === 1) return `[${count} bytes]`;
    return `[${joinItems(count, depth, (i) => this.format({ at: first + i * type.size, type }, depth + 1))}]`;
  }

  private formatMap({ at, type }: Value, depth: number): string {
    const map = this.types.word(at);
    if (map === 0) return "nil";
    const size = this.types.word(map);
    const slots = findSlots(this.types, map, type, ENTRIES_MAX >> depth);
    if (slots === undefined) return `map of size ${size}`;
    const pairs = slots.addresses.map((slot) => this.fieldsOf({ at: slot, type: slots.type }).map(([, part]) => part));
    return this.formatPairs(pairs, size, depth);
  }

  private formatSyncMap({ at, type }: Value, depth: number): string {
    const entries = findSyncEntries(this.types, at, type);
    if (entries === undefined) return "…";
    const pairs = entries.slice(0, ENTRIES_MAX >> depth).map((pair) => pair.map((part) => ({ at: part, type: ANY })));
    return this.formatPairs(pairs, entries.length, depth);
  }

  /** The entries are sorted, because their order in memory means nothing. */
  private formatPairs(pairs: readonly Value[][], size: number, depth: number): string {
    const texts = pairs.map((pair) => pair.map((part) => this.format(part, depth + 1)).join(": ")).sort();
    return `map[${joinItems(size, depth, (i) => texts.at(i))}]`;
  }
}

/** Channels, functions, and the private structs of the library and the kit say nothing about a service's state. */
function isShown(type: RuntimeType): boolean {
  return type.kind !== "chan" && type.kind !== "func" && (isSubmissionType(type) || isAtomic(type) || isSyncMap(type));
}

/** Joins the items that fit, and counts the others. */
function joinItems(count: number, depth: number, itemAt: (i: number) => string | undefined): string {
  let text = "";
  for (let i = 0; i < count; i++) {
    const item = text.length > TEXT_MAX >> depth ? undefined : itemAt(i);
    text += `${i === 0 ? "" : ", "}${item ?? `… ${count - i} more`}`;
    if (item === undefined) break;
  }
  return text;
}

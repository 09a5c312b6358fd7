/** Reads the fields of a Go Raft from its memory, for the picture of a run. No Go code runs for it, so the run stays the same. */
import type { ReplicaClass } from "../entries";

/** A type, as inside/realm/layout.go describes it. */
interface Shape {
  kind: string;
  size: number;
  elem?: Shape;
  fields?: [name: string, offset: number, shape: Shape][];
}

/** Where a Raft lies, and the words by which an interface says that it holds a string or an int. */
export type Layout = [address: number, stringType: number, intType: number, shape: string];

/** A value in memory. */
interface Place {
  at: number;
  shape: Shape;
}

type Named = [name: string, place: Place];

/** Where the fields and the log of a Raft lie, and the pointers that were followed to find them. */
interface Places {
  fields: Named[];
  log: Place | undefined;
  pointers: [at: number, target: number][];
}

/** Longest text that is told whole, and longest list. */
const [TEXT_MAX, ITEMS_MAX] = [120, 100_000];

const LOG = /^(raft)?(logs?|(log)?entries)$/i;

const INTEGER = /^u?int\d*$/;

const STRING: Shape = { kind: "string", size: 16 };
const INT: Shape = { kind: "int", size: 8 };

export class Inspection {
  private readonly told = new Map<string, string>();
  private toldLog: string[] | undefined;
  private bytes: Buffer = Buffer.alloc(0);
  private logBytes: Buffer | undefined;
  private known: Places | undefined;

  constructor(
    private readonly layout: Layout,
    private readonly replica: ReplicaClass,
  ) {}

  /** Returns what has changed, in the form of `Mailbox.inspect`. */
  changes(bytes: Buffer): string {
    this.bytes = bytes;
    try {
      const { fields, log } = this.places();
      const changed = [...this.changedFields(fields), ...this.changedLog(log)];
      return changed.length === 0 ? "" : `{${changed.join(",")}}`;
    } catch {
      // The layout and the memory are the submission's, and may be anything.
      return "";
    }
  }

  /** The fields stay where they are until a pointer on the way to them changes. */
  private places(): Places {
    if (this.known?.pointers.every(([at, target]) => this.word(at) === target)) return this.known;
    const pointers: Places["pointers"] = [];
    const all = this.fieldsOf({ at: this.layout[0], shape: JSON.parse(this.layout[3]) as Shape }, pointers);
    const fields = this.replica.fields.flatMap((name): Named[] => {
      const found = all.find(([own]) => own.toLowerCase() === name.toLowerCase());
      return found === undefined ? [] : [[name, found[1]]];
    });
    const log = all.find(([name, { shape }]) => LOG.test(name) && shape.kind === "slice")?.[1];
    return (this.known = { fields, log, pointers });
  }

  private changedFields(fields: readonly Named[]): string[] {
    return fields.flatMap(([name, place]) => {
      const json = JSON.stringify(this.valueAt(place)) as string | undefined;
      if (json === undefined || this.told.get(name) === json) return [];
      this.told.set(name, json);
      return [`"${name}":${json}`];
    });
  }

  private changedLog(log: Place | undefined): string[] {
    if (log === undefined || this.isLogAsBefore(log)) return [];
    const before = this.toldLog;
    const entries = (this.toldLog = (this.valueAt(log) as unknown[]).map((entry) => JSON.stringify(entry ?? null)));
    let kept = 0;
    while (kept < entries.length && entries[kept] === before?.[kept]) kept++;
    if (kept === entries.length && kept === before?.length) return [];
    return [`"${this.replica.log}":[${[kept, ...entries.slice(kept)].join(",")}]`];
  }

  /** Compares the log's bytes, which is far quicker than to read it. An entry behind a pointer may change unseen. */
  private isLogAsBefore({ at, shape: { elem } }: Place): boolean {
    if (elem === undefined || elem.kind === "pointer") return false;
    const first = this.word(at);
    const bytes = this.bytes.subarray(first, first + Math.min(this.word(at + 8), ITEMS_MAX) * elem.size);
    if (this.logBytes?.equals(bytes)) return true;
    this.logBytes = Buffer.from(bytes);
    return false;
  }

  /** The fields of a struct, and then those of the structs in it. It notes the pointers to structs that it meets. */
  private fieldsOf({ at, shape }: Place, pointers: Places["pointers"]): Named[] {
    if (shape.kind === "pointer" && shape.elem?.fields !== undefined) {
      pointers.push([at, this.word(at)]);
      return this.word(at) === 0 ? [] : this.fieldsOf({ at: this.word(at), shape: shape.elem }, pointers);
    }
    const own = (shape.fields ?? []).map(([name, offset, of]): Named => [name, { at: at + offset, shape: of }]);
    return [...own, ...own.flatMap(([, place]) => this.fieldsOf(place, pointers))];
  }

  private word(at: number): number {
    return this.bytes.readUInt32LE(at);
  }

  /** Returns undefined for what can't be shown. */
  private valueAt({ at, shape: { kind, size, elem, fields } }: Place): unknown {
    if (kind === "bool") return this.bytes[at] !== 0;
    if (INTEGER.test(kind)) return size === 8 ? Number(this.bytes.readBigInt64LE(at)) : this.bytes.readIntLE(at, size);
    if (kind === "string") return this.textAt(this.word(at), this.word(at + 8));
    if (kind === "interface") return this.heldAt(at);
    if (fields !== undefined) return this.structAt(at, fields);
    if (elem === undefined) return undefined;
    const first = this.word(at);
    if (kind === "pointer") return first === 0 ? null : this.valueAt({ at: first, shape: elem });
    const length = Math.min(this.word(at + 8), ITEMS_MAX);
    return Array.from({ length }, (_, i) => this.valueAt({ at: first + i * elem.size, shape: elem }));
  }

  private textAt(at: number, length: number): string {
    return this.bytes.toString("utf8", at, at + Math.min(length, TEXT_MAX)) + (length > TEXT_MAX ? "…" : "");
  }

  private heldAt(at: number): unknown {
    const [, stringType, intType] = this.layout;
    const shape = { [stringType]: STRING, [intType]: INT }[this.word(at)] as Shape | undefined;
    return shape && this.valueAt({ at: this.word(at + 8), shape });
  }

  /** Names begin with a small letter, as the picture expects. A number of sync/atomic stands for itself. */
  private structAt(at: number, fields: NonNullable<Shape["fields"]>): unknown {
    const values = fields.map(([name, offset, shape]) => {
      return [name[0].toLowerCase() + name.slice(1), this.valueAt({ at: at + offset, shape })] as const;
    });
    return fields[0]?.[0] === "_" ? values.at(-1)![1] : Object.fromEntries(values);
  }
}

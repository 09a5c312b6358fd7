/**
 * Reads the descriptions of types that Go's runtime keeps in a module's memory (`internal/abi`). Asking package reflect
 * would allocate, and so change the run.
 */
import { getOrInsert } from "../../base/get-or-insert";

/** The names of `reflect.Kind`, by number. */
const KINDS = [
  "invalid",
  "bool",
  "int",
  "int",
  "int",
  "int",
  "int",
  "uint",
  "uint",
  "uint",
  "uint",
  "uint",
  "uint",
  "float32",
  "float",
  "complex",
  "complex",
  "array",
  "chan",
  "func",
  "interface",
  "map",
  "pointer",
  "slice",
  "string",
  "struct",
] as const;
const KIND_MASK = 31;

/** The offsets in `abi.Type`. The fields that are specific to a kind of type start at `special`, one word each. */
const TYPE = { size: 0, pointerBytes: 8, kind: 23, special: 48 };
export const WORD_BYTES = 8;
const FIELD_BYTES = 3 * WORD_BYTES;
const FIELDS_MAX = 100;

export interface RuntimeField {
  name: string;
  offset: number;
  /** The address of its type. */
  type: number;
}

export interface RuntimeType {
  kind: (typeof KINDS)[number];
  size: number;
  /** Whether an interface holds such a value itself, instead of its address. */
  isDirect: boolean;
  /** The address of the type of an array's or a slice's items, of a pointer's target, or of a map's groups of slots. */
  elem: number;
  /** An array's length, or the number of an interface's methods. */
  length: number;
  fields: RuntimeField[];
  /** The package of a struct's private fields, or "" if it has none. */
  owner: string;
}

export class RuntimeTypes {
  bytes: Buffer = Buffer.alloc(0);
  private readonly known = new Map<number, RuntimeType>();

  at(address: number): RuntimeType {
    return getOrInsert(this.known, address, () => this.read(address));
  }

  word(at: number): number {
    return this.bytes.readUInt32LE(at);
  }

  private read(address: number): RuntimeType {
    const kind = KINDS.at(this.bytes[address + TYPE.kind] & KIND_MASK) ?? "invalid";
    const size = this.word(address + TYPE.size);
    const [first, second, third] = [0, 1, 2].map((i) => this.word(address + TYPE.special + i * WORD_BYTES));
    const isStruct = kind === "struct";
    return {
      kind,
      size,
      isDirect: size === WORD_BYTES && this.word(address + TYPE.pointerBytes) === WORD_BYTES,
      elem: kind === "map" ? third : first,
      length: third,
      fields: isStruct ? this.readFields(second, third) : [],
      owner: isStruct && first !== 0 ? this.readName(first) : "",
    };
  }

  private readFields(first: number, count: number): RuntimeField[] {
    return Array.from({ length: Math.min(count, FIELDS_MAX) }, (_, i) => {
      const [name, type, offset] = [0, 1, 2].map((word) => this.word(first + i * FIELD_BYTES + word * WORD_BYTES));
      return { name: this.readName(name), type, offset };
    });
  }

  /** A name has a byte of flags, and its length as a varint. One of 128 bytes or more reads as "". */
  private readName(at: number): string {
    const length = this.bytes.readInt8(at + 1);
    return this.bytes.toString("utf8", at + 2, at + 2 + length);
  }
}

/** Whether a type has no private fields, or has them in one of the submission's packages. */
export function isSubmissionType({ owner }: RuntimeType): boolean {
  return owner === "" || owner.startsWith("submission");
}

export function isAtomic({ owner }: RuntimeType): boolean {
  return owner === "sync/atomic";
}

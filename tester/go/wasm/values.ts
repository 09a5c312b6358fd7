/**
 * Reads a Go value from a WebAssembly module's memory, and formats it as a student would write it. No Go code executes,
 * so the run isn't affected.
 */

/** A Go type, as described by inside/adapter/rewrite/shapes.go. */
export interface ValueShape {
  kind:
    | "bool"
    | "int"
    | "uint"
    | "float"
    | "duration"
    | "time"
    | "string"
    | "interface"
    | "pointer"
    | "slice"
    | "struct";
  size: number;
  elem?: ValueShape;
  fields?: [name: string, offset: number, shape: ValueShape][];
  /** The names of an integer type's constants, by value. */
  names?: Record<string, string | undefined>;
}

/** The maximum length of a value, in characters. */
const TEXT_MAX = 60;

const WORD_BYTES = 8;

/** The offset of the byte that holds the kind, in the runtime's description of a type. */
const KIND_AT = 23;
/** The bits of that byte that hold the kind. */
const KIND_MASK = 31;
/** The kinds (`reflect.Kind`) that are shown inside an interface. */
const INTERFACE_KINDS: Readonly<Record<number, ValueShape | undefined>> = {
  1: { kind: "bool", size: 1 },
  2: { kind: "int", size: 8 },
  6: { kind: "int", size: 8 },
  24: { kind: "string", size: 16 },
};

/** Returns undefined if the value can't be shown. */
export function valueText(bytes: Buffer, at: number, shape: ValueShape): string | undefined {
  try {
    const text = formatValue(bytes, at, shape);
    return text !== undefined && text.length > TEXT_MAX ? `${text.slice(0, TEXT_MAX - 1)}…` : text;
  } catch {
    // The submission controls its memory, so a pointer may be invalid.
    return undefined;
  }
}

function formatValue(bytes: Buffer, at: number, shape: ValueShape): string | undefined {
  switch (shape.kind) {
    case "bool":
      return `${bytes[at] !== 0}`;
    case "int":
    case "uint":
      return formatInteger(bytes, at, shape);
    case "float":
      return `${bytes.readDoubleLE(at)}`;
    case "duration":
      return `${Math.round(Number(bytes.readBigInt64LE(at)) / 1e3) / 1e3}ms`;
    case "time":
      return formatTime(bytes.readBigUInt64LE(at), bytes.readBigInt64LE(at + WORD_BYTES));
    case "struct":
      return formatList("{}", shape.fields!.length, (i) => {
        const [name, offset, field] = shape.fields![i];
        return `${name}: ${formatValue(bytes, at + offset, field) ?? "…"}`;
      });
    default:
      return formatIndirect(bytes, at, shape);
  }
}

/**
 * Returns the time of day, which a run begins at 00:00:00.000. The low 30 bits of `wall` are nanoseconds. If its top
 * bit is set, the bits between are the seconds, and otherwise `ext` is. Both count from a midnight.
 */
function formatTime(wall: bigint, ext: bigint): string {
  if (wall === 0n && ext === 0n) return "time.Time{}";
  const seconds = wall >> 63n === 1n ? BigInt.asUintN(33, wall >> 30n) : ext;
  return new Date(Number(seconds) * 1e3 + Number(BigInt.asUintN(30, wall)) / 1e6).toISOString().slice(11, -1);
}

function formatInteger(bytes: Buffer, at: number, { kind, size, names }: ValueShape): string {
  const digits = `${readInteger(bytes, at, size, kind === "int")}`;
  return names?.[digits] ?? digits;
}

/** Returns a bigint only for a large value, because that takes many times as long. */
export function readInteger(bytes: Buffer, at: number, size: number, isSigned: boolean): number | bigint {
  if (size !== WORD_BYTES) return isSigned ? bytes.readIntLE(at, size) : bytes.readUIntLE(at, size);
  const low = bytes.readInt32LE(at);
  if (bytes.readInt32LE(at + 4) === low >> 31 && (isSigned || low >= 0)) return low;
  return isSigned ? bytes.readBigInt64LE(at) : bytes.readBigUInt64LE(at);
}

/** Handles a value whose first word is an address. A string, a slice and an interface have a second word. */
function formatIndirect(bytes: Buffer, at: number, { kind, elem }: ValueShape): string | undefined {
  const first = bytes.readUInt32LE(at);
  if (first === 0) return kind === "string" ? '""' : "nil";
  if (kind === "pointer") return `&${formatValue(bytes, first, elem!) ?? "…"}`;
  const second = bytes.readUInt32LE(at + WORD_BYTES);
  if (kind === "string") return JSON.stringify(bytes.toString("utf8", first, first + Math.min(second, 4 * TEXT_MAX)));
  if (kind === "interface") {
    const held = INTERFACE_KINDS[bytes[first + KIND_AT] & KIND_MASK];
    return held && formatValue(bytes, second, held);
  }
  return formatSlice(bytes, first, second, elem);
}

/** Gives only the length if the items don't fit. */
function formatSlice(bytes: Buffer, first: number, length: number, elem: ValueShape | undefined): string {
  if (length === 0) return "[]";
  const isBytes = elem?.kind === "uint" && elem.size === 1;
  const items = elem && formatList("[]", length, (i) => formatValue(bytes, first + i * elem.size, elem) ?? "…");
  if (!isBytes && items !== undefined && items.length <= TEXT_MAX) return items;
  return `[${length} ${isBytes ? "byte" : "item"}${length === 1 ? "" : "s"}]`;
}

/** Stops as soon as the text is too long. */
function formatList([opening, closing]: string, count: number, itemAt: (i: number) => string): string {
  let text = opening;
  for (let i = 0; i < count && text.length <= TEXT_MAX; i++) text += `${i === 0 ? "" : ", "}${itemAt(i)}`;
  return text + closing;
}

/**
 * Instruments a WebAssembly module to record which functions run. Each function sets one bit in a new global when it starts or
 * resumes. Go's memory, addresses and logic are unchanged, so runs aren't affected.
 *
 * The binary format: https://webassembly.github.io/spec/core/binary/modules.html
 */

const SECTION = { custom: 0, imports: 2, globals: 6, exports: 7, code: 10 };
const OP = { globalGet: 0x23, globalSet: 0x24, constant: 0x41, or: 0x72, shift: 0x74, end: 0x0b };
const [HEADER_BYTES, I32, MUTABLE, GLOBAL_EXPORT, FUNCTION_NAMES] = [8, 0x7f, 1, 3, 1];

const BITS = 32;
const EXPORTED = "raftlabRan";

class Reader {
  at = 0;

  constructor(private readonly bytes: Buffer) {}

  /** Reads an unsigned LEB128 integer. */
  number(): number {
    let [value, scale] = [0, 1];
    for (; this.bytes[this.at] >= 0x80; scale *= 0x80) value += (this.bytes[this.at++] - 0x80) * scale;
    return value + this.bytes[this.at++] * scale;
  }

  /** Reads a length-prefixed byte sequence. */
  sized(): Buffer {
    const size = this.number();
    return this.bytes.subarray(this.at, (this.at += size));
  }

  rest(): Buffer {
    return this.bytes.subarray(this.at);
  }

  sections(): { id: number; bytes: Buffer }[] {
    const all = [];
    while (this.at < this.bytes.length) all.push({ id: this.number(), bytes: this.sized() });
    return all;
  }
}

function encoded(value: number): number[] {
  return value < 0x80 ? [value] : [0x80 + (value % 0x80), ...encoded(Math.floor(value / 0x80))];
}

function sized(bytes: Buffer): Buffer[] {
  return [Buffer.from(encoded(bytes.length)), bytes];
}

/** Appends items to a section that holds a vector. */
function appended(section: Buffer, items: readonly number[][]): Buffer {
  const reader = new Reader(section);
  return Buffer.concat([
    Buffer.from(encoded(reader.number() + items.length)),
    reader.rest(),
    Buffer.from(items.flat()),
  ]);
}

/** Returns the function indexes and names if this is the `name` section, and an empty list otherwise. */
function namesIn(custom: Buffer): [number, string][] {
  const section = new Reader(custom);
  const parts = section.sized().toString() === "name" ? section.sections() : [];
  const list = new Reader(parts.find(({ id }) => id === FUNCTION_NAMES)?.bytes ?? Buffer.of(0));
  return Array.from({ length: list.number() }, () => [list.number(), list.sized().toString()]);
}

function withNote(body: Buffer, global: number, bit: number): Buffer {
  const reader = new Reader(body);
  // Each group of local variables has a count and a type.
  for (let numbers = 2 * reader.number(); numbers > 0; numbers--) reader.number();
  const mask = [OP.constant, 1, OP.constant, bit, OP.shift];
  const note = [OP.globalGet, ...encoded(global), ...mask, OP.or, OP.globalSet, ...encoded(global)];
  return Buffer.concat([body.subarray(0, reader.at), Buffer.from(note), reader.rest()]);
}

/**
 * Returns the instrumented module.
 * @param module the output of Go's linker, which imports only functions
 * @param numberOf maps a function's name to its number, below `count`, or to undefined if it shouldn't be recorded
 */
export function withFunctionNotes(
  module: Buffer,
  count: number,
  numberOf: (name: string) => number | undefined,
): Buffer {
  const sections = new Reader(module.subarray(HEADER_BYTES)).sections();
  const lengthOf = (wanted: number): number => new Reader(sections.find(({ id }) => id === wanted)!.bytes).number();
  const [imports, globals] = [lengthOf(SECTION.imports), lengthOf(SECTION.globals)];
  const names = new Map(sections.flatMap(({ id, bytes }) => (id === SECTION.custom ? namesIn(bytes) : [])));
  const words = Array.from({ length: Math.ceil(count / BITS) }, (_, word) => word);
  const exportOf = (word: number): number[] => [
    ...Buffer.concat(sized(Buffer.from(EXPORTED + word))),
    GLOBAL_EXPORT,
    ...encoded(globals + word),
  ];
  const noted = (code: Buffer): Buffer => {
    const reader = new Reader(code);
    const bodies = Array.from({ length: reader.number() }, (_, i) => {
      const [body, number] = [reader.sized(), numberOf(names.get(imports + i) ?? "")];
      return number === undefined ? body : withNote(body, globals + Math.floor(number / BITS), number % BITS);
    });
    return Buffer.concat([Buffer.from(encoded(bodies.length)), ...bodies.flatMap(sized)]);
  };
  const changed = (id: number, bytes: Buffer): Buffer => {
    const zero = [I32, MUTABLE, OP.constant, 0, OP.end];
    if (id === SECTION.globals) return appended(bytes, Array<number[]>(words.length).fill(zero));
    if (id === SECTION.exports) return appended(bytes, words.map(exportOf));
    return id === SECTION.code ? noted(bytes) : bytes;
  };
  const parts = sections.flatMap(({ id, bytes }) => [Buffer.of(id), ...sized(changed(id, bytes))]);
  return Buffer.concat([module.subarray(0, HEADER_BYTES), ...parts]);
}

/** Returns the numbers of the functions that have run in an instance since the last call: `,3,17`. */
export function takeNotes(exports: object): string {
  let ran = "";
  for (let word = 0; EXPORTED + word in exports; word++) {
    const global = (exports as Record<string, { value: number }>)[EXPORTED + word];
    const bits = global.value;
    if (bits === 0) continue;
    global.value = 0;
    for (let bit = 0; bit < BITS; bit++) if (bits & (1 << bit)) ran += `,${word * BITS + bit}`;
  }
  return ran;
}

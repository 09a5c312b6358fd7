/**
 * Instruments a WebAssembly module to show which reads of the clock are the program's, and not the runtime's (twin.ts).
 * Each function through which a program gets the time sets a new global. Go's memory, addresses and logic are
 * unchanged, so runs aren't affected.
 *
 * The binary format: https://webassembly.github.io/spec/core/binary/modules.html
 */

const SECTION = { custom: 0, imports: 2, globals: 6, exports: 7, code: 10 };
const OP = { localGet: 0x20, globalSet: 0x24, constant: 0x41, isZero: 0x45, end: 0x0b };
const [HEADER_BYTES, I32, MUTABLE, GLOBAL_EXPORT, FUNCTION_NAMES] = [8, 0x7f, 1, 3, 1];

const EXPORTED = "isTimeAsked";
const ASKING: readonly unknown[] = ["time.runtimeNow", "time.runtimeNano", "time.Sleep"];

class ByteReader {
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

/** Appends an item to a section that holds a vector. */
function appended(section: Buffer, item: readonly number[]): Buffer {
  const reader = new ByteReader(section);
  return Buffer.concat([Buffer.from(encoded(reader.number() + 1)), reader.rest(), Buffer.from(item)]);
}

/** Returns the function indexes and names if this is the `name` section, and an empty list otherwise. */
function namesIn(custom: Buffer): [number, string][] {
  const section = new ByteReader(custom);
  const parts = section.sized().toString() === "name" ? section.sections() : [];
  const list = new ByteReader(parts.find(({ id }) => id === FUNCTION_NAMES)?.bytes ?? Buffer.of(0));
  return Array.from({ length: list.number() }, () => [list.number(), list.sized().toString()]);
}

function withNote(body: Buffer, global: number): Buffer {
  const reader = new ByteReader(body);
  // Each group of local variables has a count and a type.
  for (let numbers = 2 * reader.number(); numbers > 0; numbers--) reader.number();
  // A Go function's parameter is 0 when it starts, and not when it resumes.
  const note = [OP.localGet, 0, OP.isZero, OP.globalSet, ...encoded(global)];
  return Buffer.concat([body.subarray(0, reader.at), Buffer.from(note), reader.rest()]);
}

/** @param module the output of Go's linker, which imports only functions */
export function withClockNotes(module: Buffer): Buffer {
  const sections = new ByteReader(module.subarray(HEADER_BYTES)).sections();
  const lengthOf = (wanted: number): number => new ByteReader(sections.find(({ id }) => id === wanted)!.bytes).number();
  const [imports, globals] = [lengthOf(SECTION.imports), lengthOf(SECTION.globals)];
  const names = new Map(sections.flatMap(({ id, bytes }) => (id === SECTION.custom ? namesIn(bytes) : [])));
  const exported = [...Buffer.concat(sized(Buffer.from(EXPORTED))), GLOBAL_EXPORT, ...encoded(globals)];
  const noted = (code: Buffer): Buffer => {
    const reader = new ByteReader(code);
    const bodies = Array.from({ length: reader.number() }, (_, i) => {
      const body = reader.sized();
      return ASKING.includes(names.get(imports + i)) ? withNote(body, globals) : body;
    });
    return Buffer.concat([Buffer.from(encoded(bodies.length)), ...bodies.flatMap(sized)]);
  };
  const changed = (id: number, bytes: Buffer): Buffer => {
    const zero = [I32, MUTABLE, OP.constant, 0, OP.end];
    if (id === SECTION.globals) return appended(bytes, zero);
    if (id === SECTION.exports) return appended(bytes, exported);
    return id === SECTION.code ? noted(bytes) : bytes;
  };
  const parts = sections.flatMap(({ id, bytes }) => [Buffer.of(id), ...sized(changed(id, bytes))]);
  return Buffer.concat([module.subarray(0, HEADER_BYTES), ...parts]);
}

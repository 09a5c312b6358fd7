/**
 * Instruments a WebAssembly module to show which reads of the clock are the program's, and not the runtime's (twin.ts).
 * Each function through which a program gets the time sets a new global. Go's memory, addresses and logic are
 * unchanged, so runs aren't affected.
 */
import { ByteReader, HEADER_BYTES, SECTION } from "./module-bytes";

const OP = { localGet: 0x20, globalSet: 0x24, constant: 0x41, isZero: 0x45, end: 0x0b };
const [I32, MUTABLE, GLOBAL_EXPORT, FUNCTION_NAMES] = [0x7f, 1, 3, 1];

const EXPORTED = "isTimeAsked";
const ASKING: readonly unknown[] = ["time.runtimeNow", "time.runtimeNano", "time.Sleep"];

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
  const code = new ByteReader(body).instructions();
  // A Go function's parameter is 0 when it starts, and not when it resumes.
  const note = [OP.localGet, 0, OP.isZero, OP.globalSet, ...encoded(global)];
  return Buffer.concat([body.subarray(0, -code.length), Buffer.from(note), code]);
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

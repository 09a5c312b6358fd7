/**
 * Patches a WebAssembly module so that the tester can tell the program's reads of the clock from those of Go's runtime,
 * which instrumented-copy.ts needs. Each function through which a program gets the time sets a new exported global,
 * `isTimeAsked`. Go's memory, addresses and logic are unchanged, so runs aren't affected.
 */
import { ByteReader, HEADER_BYTES, SECTION } from "./module-bytes";

const OP = { localGet: 0x20, globalSet: 0x24, constant: 0x41, isZero: 0x45, end: 0x0b };
const I32 = 0x7f;
const MUTABLE = 1;
const GLOBAL_EXPORT = 3;
const FUNCTION_NAMES = 1;

const FLAG_NAME = "isTimeAsked";
const CLOCK_FUNCTIONS: readonly unknown[] = ["time.runtimeNow", "time.runtimeNano", "time.Sleep"];

function encodeLeb128(value: number): number[] {
  return value < 0x80 ? [value] : [0x80 + (value % 0x80), ...encodeLeb128(Math.floor(value / 0x80))];
}

function prefixWithSize(bytes: Buffer): Buffer[] {
  return [Buffer.from(encodeLeb128(bytes.length)), bytes];
}

/** Appends an item to a section that holds a vector. */
function appendToVector(section: Buffer, item: readonly number[]): Buffer {
  const reader = new ByteReader(section);
  return Buffer.concat([Buffer.from(encodeLeb128(reader.number() + 1)), reader.rest(), Buffer.from(item)]);
}

/** Returns the function indexes and names if this is the `name` section, and an empty list otherwise. */
function namesIn(custom: Buffer): [number, string][] {
  const section = new ByteReader(custom);
  const parts = section.readSized().toString() === "name" ? section.sections() : [];
  const list = new ByteReader(parts.find(({ id }) => id === FUNCTION_NAMES)?.bytes ?? Buffer.of(0));
  return Array.from({ length: list.number() }, () => [list.number(), list.readSized().toString()]);
}

function prependSetFlag(body: Buffer, global: number): Buffer {
  const code = new ByteReader(body).instructions();
  // A Go function's parameter is 0 when it starts, and not when it resumes.
  const note = [OP.localGet, 0, OP.isZero, OP.globalSet, ...encodeLeb128(global)];
  return Buffer.concat([body.subarray(0, -code.length), Buffer.from(note), code]);
}

/** @param module the output of Go's linker, which imports only functions */
export function withClockNotes(module: Buffer): Buffer {
  const sections = new ByteReader(module.subarray(HEADER_BYTES)).sections();
  const lengthOf = (sectionId: number): number =>
    new ByteReader(sections.find(({ id }) => id === sectionId)!.bytes).number();
  const imports = lengthOf(SECTION.imports);
  const globals = lengthOf(SECTION.globals);
  const names = new Map(sections.flatMap(({ id, bytes }) => (id === SECTION.custom ? namesIn(bytes) : [])));
  const exported = [...Buffer.concat(prefixWithSize(Buffer.from(FLAG_NAME))), GLOBAL_EXPORT, ...encodeLeb128(globals)];
  const patchCode = (code: Buffer): Buffer => {
    const reader = new ByteReader(code);
    const bodies = Array.from({ length: reader.number() }, (_, i) => {
      const body = reader.readSized();
      return CLOCK_FUNCTIONS.includes(names.get(imports + i)) ? prependSetFlag(body, globals) : body;
    });
    return Buffer.concat([Buffer.from(encodeLeb128(bodies.length)), ...bodies.flatMap(prefixWithSize)]);
  };
  const patchSection = (id: number, bytes: Buffer): Buffer => {
    const zero = [I32, MUTABLE, OP.constant, 0, OP.end];
    if (id === SECTION.globals) return appendToVector(bytes, zero);
    if (id === SECTION.exports) return appendToVector(bytes, exported);
    return id === SECTION.code ? patchCode(bytes) : bytes;
  };
  const parts = sections.flatMap(({ id, bytes }) => [Buffer.of(id), ...prefixWithSize(patchSection(id, bytes))]);
  return Buffer.concat([module.subarray(0, HEADER_BYTES), ...parts]);
}

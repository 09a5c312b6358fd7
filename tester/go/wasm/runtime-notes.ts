/**
 * Patches a WebAssembly module so that the tester can see what Go's runtime decides, which instrumented-copy.ts needs.
 * Go's memory, addresses and logic are unchanged, so runs aren't affected.
 *
 * - Each function through which a program gets the time sets a new exported global, `isTimeAsked`.
 * - Each of `RUNTIME_POINTS` calls the import `pass`, with its number and the stack pointer.
 * - In an instrumented module, the tester chooses the next goroutine (inside/probe/order.go).
 */
import { ByteReader, HEADER_BYTES, SECTION } from "./module-bytes";
import { RUNTIME_POINTS } from "./schedule";

const OP = { localGet: 0x20, globalGet: 0x23, globalSet: 0x24, constant: 0x41, isZero: 0x45, call: 0x10, drop: 0x1a };
const BLOCK = { if: 0x04, withoutResult: 0x40, end: 0x0b };
const STACK_POINTER = 0;
const I32 = 0x7f;
const MUTABLE = 1;
const GLOBAL_EXPORT = 3;
const FUNCTION_NAMES = 1;

const FLAG_NAME = "isTimeAsked";
const CLOCK_FUNCTIONS: readonly unknown[] = ["time.runtimeNow", "time.runtimeNano", "time.Sleep"];
/** Each of these functions gets the body of another, if the module has both. */
const REPLACED = new Map<unknown, string>([
  ["runtime.findRunnable", "raftlab_probe.findInOrder"],
  ["raftlab_probe.findRunnable", "runtime.findRunnable"],
]);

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

/** Returns the names of the imports, which are all functions. */
function importsIn(section: Buffer): string[] {
  const reader = new ByteReader(section);
  return Array.from({ length: reader.number() }, () => {
    reader.readSized();
    const name = reader.readSized().toString();
    // The module's name came first. The import's kind and type follow.
    reader.number();
    reader.number();
    return name;
  });
}

/** Returns the instructions to put before a function's own. `flag` and `pass` are a global's and an import's index. */
function noteFor(name: string, flag: number, pass: number): number[] {
  // A Go function's parameter is 0 when it starts, and not when it resumes.
  const isStarting = [OP.localGet, 0, OP.isZero];
  if (CLOCK_FUNCTIONS.includes(name)) return [...isStarting, OP.globalSet, ...encodeLeb128(flag)];
  const point = Object.entries(RUNTIME_POINTS).find(([own]) => name === `runtime.${own}`)?.[1];
  if (point === undefined) return [];
  const call = [OP.constant, point & 0x7f, OP.globalGet, STACK_POINTER, OP.call, ...encodeLeb128(pass), OP.drop];
  return [...isStarting, BLOCK.if, BLOCK.withoutResult, ...call, BLOCK.end];
}

function prepend(note: readonly number[], body: Buffer): Buffer {
  if (note.length === 0) return body;
  const code = new ByteReader(body).instructions();
  return Buffer.concat([body.subarray(0, -code.length), Buffer.from(note), code]);
}

/** @param module the output of Go's linker, which imports only functions */
export function withRuntimeNotes(module: Buffer): Buffer {
  const sections = new ByteReader(module.subarray(HEADER_BYTES)).sections();
  const bytesOf = (sectionId: number): Buffer => sections.find(({ id }) => id === sectionId)!.bytes;
  const imports = importsIn(bytesOf(SECTION.imports));
  const globals = new ByteReader(bytesOf(SECTION.globals)).number();
  const names = new Map(sections.flatMap(({ id, bytes }) => (id === SECTION.custom ? namesIn(bytes) : [])));
  const exported = [...Buffer.concat(prefixWithSize(Buffer.from(FLAG_NAME))), GLOBAL_EXPORT, ...encodeLeb128(globals)];
  const patchCode = (code: Buffer): Buffer => {
    const reader = new ByteReader(code);
    const originals = Array.from({ length: reader.number() }, () => reader.readSized());
    const ownNames = originals.map((_, i) => names.get(imports.length + i) ?? "");
    const bodies = ownNames.map((name, i) => {
      const body = (REPLACED.has(name) && originals[ownNames.indexOf(REPLACED.get(name)!)]) || originals[i];
      return prepend(noteFor(name, globals, imports.indexOf("pass")), body);
    });
    return Buffer.concat([Buffer.from(encodeLeb128(bodies.length)), ...bodies.flatMap(prefixWithSize)]);
  };
  const patchSection = (id: number, bytes: Buffer): Buffer => {
    const zero = [I32, MUTABLE, OP.constant, 0, BLOCK.end];
    if (id === SECTION.globals) return appendToVector(bytes, zero);
    if (id === SECTION.exports) return appendToVector(bytes, exported);
    return id === SECTION.code ? patchCode(bytes) : bytes;
  };
  const parts = sections.flatMap(({ id, bytes }) => [Buffer.of(id), ...prefixWithSize(patchSection(id, bytes))]);
  return Buffer.concat([module.subarray(0, HEADER_BYTES), ...parts]);
}

/**
 * The functions that a Go server's WebAssembly module imports, and so everything that it can access: a clock, random
 * bytes, the console, in-memory files, a fixed environment, and the kit's own calls for receiving events and reporting
 * effects. Only the WASI functions that Go's runtime needs are implemented (https://github.com/WebAssembly/WASI,
 * preview 1).
 */
import { ROOT, type Descriptors } from "./descriptors";
import { fileImports } from "./file-imports";
import { gobSize } from "./gob-size";
import type { RawEffect } from "./protocol";
import type { Note } from "./recorder";
import { RUNTIME_POINTS } from "./schedule";
import { wasm, type WasmImports, type WasmModule } from "./web-assembly";

/** The state behind the imports, for one boot of a server. */
export interface BootState {
  /** The string arguments of the current event. */
  texts: readonly string[];
  /**
   * Reads the clock, in nanoseconds from the start of the run. `isAsked` means that the read is known to come from the
   * program, and not from Go's runtime.
   */
  readClockNs(isAsked: boolean): number;
  /** How far the server's wall clock is ahead of the run's, in nanoseconds. */
  readonly skewNs: number;
  /** Returns this many seeded random bytes. */
  draw(bytes: number): Uint8Array;
  /** Returns the unlucky fraction that replaces this one of the program's random draws, or −1 if it stays fair. */
  unlucky(fair: number): number;
  /** Writes to the console. Descriptor 2 is reserved for Go's runtime, and all of the submission's output goes to 1. */
  write(descriptor: number, bytes: Buffer): void;
  readonly files: Descriptors;
  /** Called with the bytes that the submission writes to a file. */
  writeLog(bytes: Buffer): void;
  /** `NAME=value` for each variable. */
  readonly environment: readonly string[];
  /**
   * Called when all goroutines are blocked. The next timer is due after `delayNs`, which is Infinity if there is none.
   */
  idle(delayNs: number): void;
  /** Called when the module sleeps outside an event, such as in an `init` function. */
  sleep(delayNs: number): void;
  effect(kind: number, raw: RawEffect): void;
  /** Called at a scheduling point. Returns the number of a stall, or 0 if the goroutine may continue. */
  pass(point: number, goroutine: number): number;
  /** Called at one of `RUNTIME_POINTS`. */
  passInRuntime?(point: number, stackPointer: number, caller: CallingInstance): void;
  /** These two are called only by an instrumented module (inside/probe/). */
  choose?(runnable: number): number;
  note?(note: Note, bytes: Buffer): void;
}

/** The WebAssembly instance that calls the imports. */
export interface CallingInstance {
  readonly world: BootState;
  /** The instance's memory. The buffer is replaced whenever the memory grows. */
  readonly bytes: Buffer;
  readonly words: DataView;
  randomState: bigint;
  /**
   * 1 while the program, and not Go's runtime, reads the clock. Only a module that runtime-notes.ts has patched has it.
   */
  readonly isTimeAsked: { value: number } | undefined;
}

/** Thrown to end the event when the program exits. */
export class Exit extends Error {
  constructor(readonly code: number) {
    super(`exit status ${code}`);
  }
}

// WASI's error codes.
const OK = 0;
const AGAIN = 6;
const NOT_SUPPORTED = 52;

// WASI's ID of the wall clock.
const REAL_TIME = 0;

// WASI's file types, and a flag of a file descriptor.
const CHARACTER_DEVICE = 2;
const FILE = 4;
const NON_BLOCKING = 4;

// WASI's event types.
const CLOCK_EVENT = 0;
const READ_EVENT = 1;

// The sizes of WASI's structures.
const SUBSCRIPTION_BYTES = 48;
const EVENT_BYTES = 32;
const STAT_BYTES = 24;

const WORD = 2 ** 32;
/**
 * The wall-clock time at the start of a run, 2020-01-01T00:00Z, as for TypeScript programs. It is split into two 32-bit
 * halves, because BigInt is too slow to use in every clock read.
 */
const ORIGIN_NS = 1_577_836_800n * 1_000_000_000n;
const ORIGIN_HIGH = Number(ORIGIN_NS / BigInt(WORD));
const ORIGIN_LOW = Number(ORIGIN_NS % BigInt(WORD));
const PROGRAM_NAME = "raft";

type Functions = Record<string, (...args: never[]) => number | void>;

/** The imports for time and randomness. Pointers arrive as signed integers, so past 2 GB a RangeError ends the run. */
function clockAndRandomImports(caller: CallingInstance): Functions {
  return {
    clock_time_get(clock: number, _precision: bigint, at: number) {
      const { words, world, isTimeAsked } = caller;
      const low = world.readClockNs(isTimeAsked?.value === 1) + (clock === REAL_TIME ? ORIGIN_LOW + world.skewNs : 0);
      // time.Now reads the wall clock first, and then the monotonic one.
      if (isTimeAsked !== undefined && clock !== REAL_TIME) isTimeAsked.value = 0;
      const carry = Math.floor(low / WORD);
      words.setUint32(at, low - carry * WORD, true);
      words.setUint32(at + 4, carry + (clock === REAL_TIME ? ORIGIN_HIGH : 0), true);
      return OK;
    },
    random_get(at: number, length: number) {
      caller.bytes.set(caller.world.draw(length), at);
      return OK;
    },
  };
}

function processImports(caller: CallingInstance): Functions {
  const sizes = (texts: readonly string[], countAt: number, sizeAt: number): number => {
    caller.bytes.writeUInt32LE(texts.length, countAt);
    caller.bytes.writeUInt32LE(Buffer.byteLength(texts.join("")) + texts.length, sizeAt);
    return OK;
  };
  const list = (texts: readonly string[], listAt: number, firstAt: number): number => {
    let at = firstAt;
    for (const [i, text] of texts.entries()) {
      caller.bytes.writeUInt32LE(at, listAt + 4 * i);
      at += caller.bytes.write(`${text}\0`, at);
    }
    return OK;
  };
  return {
    args_sizes_get: (countAt: number, sizeAt: number) => sizes([PROGRAM_NAME], countAt, sizeAt),
    args_get: (listAt: number, at: number) => list([PROGRAM_NAME], listAt, at),
    environ_sizes_get: (countAt: number, sizeAt: number) => sizes(caller.world.environment, countAt, sizeAt),
    environ_get: (listAt: number, at: number) => list(caller.world.environment, listAt, at),
    sched_yield: () => OK,
    proc_exit(code: number) {
      throw new Exit(code);
    },
    fd_fdstat_set_flags: () => OK,
  };
}

/**
 * Detects that all goroutines are blocked. The module's `step` function waits by reading file descriptor 0, and these
 * imports let that read return only when Go's runtime is about to sleep (inside/host/host.go).
 */
function idleImports(caller: CallingInstance, files: Functions): Functions {
  let isIdle = false;
  return {
    fd_fdstat_get(descriptor: number, at: number) {
      caller.bytes.fill(0, at, at + STAT_BYTES);
      caller.bytes[at] = descriptor < ROOT ? CHARACTER_DEVICE : FILE;
      if (descriptor === 0) caller.bytes[at + 2] = NON_BLOCKING;
      return OK;
    },
    fd_read(descriptor: number, listAt: number, count: number, readAt: number) {
      if (descriptor !== 0) return files.fd_read(...([descriptor, listAt, count, readAt] as never[]));
      if (!isIdle) return AGAIN;
      isIdle = false;
      caller.bytes.writeUInt32LE(1, readAt);
      return OK;
    },
    poll_oneoff(firstAt: number, eventAt: number, count: number, countAt: number) {
      const { bytes, words, world } = caller;
      // If Go has a pending timer, the first poll subscription is for the clock.
      // The offsets are those of WASI's `subscription` and `event`: 8 is a subscription's type, 24 its timeout, and 10
      // an event's type.
      const hasTimer = bytes[firstAt + 8] === CLOCK_EVENT;
      const delayNs = hasTimer
        ? words.getUint32(firstAt + 24, true) + WORD * words.getUint32(firstAt + 28, true)
        : Infinity;
      const lastAt = firstAt + (count - 1) * SUBSCRIPTION_BYTES;
      // The runtime would sleep while `step` reads descriptor 0, so all goroutines are blocked. Report that read as
      // ready.
      isIdle = delayNs > 0 && bytes[lastAt + 8] === READ_EVENT;
      if (isIdle) {
        world.idle(delayNs);
        for (let i = 0; i < EVENT_BYTES; i += 4) words.setInt32(eventAt + i, i < 8 ? words.getInt32(lastAt + i) : 0);
        bytes[eventAt + 10] = READ_EVENT;
      } else if (hasTimer) world.sleep(delayNs);
      words.setUint32(countAt, Number(isIdle), true);
      return OK;
    },
  };
}

function kitImports(caller: CallingInstance): Functions {
  const text = (at: number, length: number): string =>
    length === 0 ? "" : caller.bytes.toString("utf8", at, at + length);
  const given = (position: number): string => caller.world.texts[position] ?? "";
  return {
    effect(
      kind: number,
      a: number,
      b: number,
      c: number,
      at: number,
      length: number,
      nextAt: number,
      nextLength: number,
    ) {
      caller.world.effect(kind, [a, b, c, text(at, length), text(nextAt, nextLength)]);
    },
    pass(point: number, address: number) {
      if (point > RUNTIME_POINTS.casgstatus) return caller.world.pass(point, address);
      return caller.world.passInRuntime?.(point, address, caller);
    },
    choose: (runnable: number) => caller.world.choose?.(runnable),
    unlucky: (fair: number) => caller.world.unlucky(fair),
    note: (kind: number, number: number, goroutine: number, address: number) =>
      caller.world.note?.({ kind, number, goroutine, address }, caller.bytes),
    textSize: (position: number) => Buffer.byteLength(given(position)),
    readText: (position: number, at: number) => void caller.bytes.write(given(position), at),
    gobSize: (at: number, length: number) => gobSize(text(at, length)),
  };
}

/** Returns the imports for one instance. All other WASI functions return "not supported". */
export function createImports(module: WasmModule, caller: CallingInstance): WasmImports {
  const refused = wasm.Module.imports(module).map(({ name }) => [name, () => NOT_SUPPORTED] as const);
  const files = fileImports(caller);
  const own = { ...clockAndRandomImports(caller), ...processImports(caller), ...files, ...idleImports(caller, files) };
  const wasi = { ...Object.fromEntries(refused), ...own };
  return { wasi_snapshot_preview1: wasi, raftlab: kitImports(caller) };
}

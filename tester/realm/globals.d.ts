/**
 * The complete list of globals that a submission has beyond those of the language (docs/students/interface.md#globals).
 *
 * These declarations are only for students' code. starter/tsconfig.json and the type check use them in place of the
 * DOM's or Node's. The top-level tsconfig.json excludes them from the kit's own code.
 */
/// <reference path="./language.d.ts" />
/// <reference path="./node-modules.d.ts" />

/**
 * Calls `callback` once, after `delayMs` of virtual time. The delay is at least 1 ms, and the call may be up to 1 ms
 * late.
 */
declare function setTimeout<A extends unknown[]>(
  callback: (...args: A) => void,
  delayMs?: number,
  ...args: A
): NodeJS.Timeout;
/**
 * This overload lets `new Promise((resolve) => setTimeout(resolve, 5))` compile, although `resolve` gets no argument.
 */
declare function setTimeout(callback: (nothing: void) => void, delayMs?: number): NodeJS.Timeout;
declare function clearTimeout(timer: number | null | undefined): void;
/** Calls `callback` repeatedly, every `delayMs` of virtual time. */
declare function setInterval<A extends unknown[]>(
  callback: (...args: A) => void,
  delayMs?: number,
  ...args: A
): NodeJS.Timeout;
declare function clearInterval(timer: number | null | undefined): void;
/** Calls `callback` once, after the current event. Immediates run in the order in which they were set. */
declare function setImmediate<A extends unknown[]>(callback: (...args: A) => void, ...args: A): NodeJS.Immediate;
declare function setImmediate(callback: (nothing: void) => void): NodeJS.Immediate;
declare function clearImmediate(timer: number | null | undefined): void;
/** Calls `callback` before the current event ends. */
declare function queueMicrotask(callback: () => void): void;

declare namespace NodeJS {
  /** A timer's handle. You may keep it in a variable of type `number`. */
  type Timeout = number;
  type Timer = number;
  type Immediate = number;

  interface ProcessEnv {
    [name: string]: string | undefined;
  }
}

/** The members of a timer's handle. They stand here so that `NodeJS.Timeout` and `number` can be one type. */
interface Number {
  /** Only for a timer's handle: starts the same delay again, even if the timer has fired, unless it was cleared. */
  refresh(): NodeJS.Timeout;
  /** Only for a timer's handle. The timer still fires, because a server runs until it crashes. */
  unref(): NodeJS.Timeout;
  /** Only for a timer's handle. */
  ref(): NodeJS.Timeout;
  /** Only for a timer's handle. */
  hasRef(): boolean;
  /** Only for a timer's handle: `using` clears the timer at the end of the block. */
  [Symbol.dispose](): void;
}

declare const process: {
  /** Empty in tests and when graded. `make replay VERBOSE=1` sets `VERBOSE`, and `raftlab replay --env` any name. */
  readonly env: NodeJS.ProcessEnv;
};

// Without the next three declarations, an editor would advise adding Node's types, which don't describe the tester.
/** Not available: use `import`. */
declare namespace require {}
/** Not available: use `export`. */
declare namespace module {}
/** Not available: use `JSON.stringify` or `TextEncoder`. */
declare namespace Buffer {}

// This isn't a class, because a program's own global `interface Event` would merge with a class instead of replacing it.
type Event = {
  readonly type: string;
  readonly target: EventTarget | null;
  readonly currentTarget: EventTarget | null;
  readonly bubbles: boolean;
  readonly cancelable: boolean;
  readonly composed: boolean;
  readonly defaultPrevented: boolean;
  preventDefault(): void;
  stopPropagation(): void;
  stopImmediatePropagation(): void;
};

declare const Event: {
  new (type: string, options?: { bubbles?: boolean; cancelable?: boolean; composed?: boolean }): Event;
  readonly prototype: Event;
};

declare class CustomEvent<Detail = any> extends Event {
  constructor(type: string, options?: ConstructorParameters<typeof Event>[1] & { detail?: Detail });
  readonly detail: Detail;
}

interface EventListener {
  (event: Event): void;
}

interface EventListenerObject {
  handleEvent(event: Event): void;
}

interface EventListenerOptions {
  capture?: boolean;
}

interface AddEventListenerOptions extends EventListenerOptions {
  once?: boolean;
  passive?: boolean;
  /** Removes the listener when it aborts. */
  signal?: AbortSignal;
}

declare class EventTarget {
  addEventListener(
    type: string,
    listener: EventListener | EventListenerObject,
    options?: AddEventListenerOptions | boolean,
  ): void;
  removeEventListener(
    type: string,
    listener: EventListener | EventListenerObject,
    options?: EventListenerOptions | boolean,
  ): void;
  /** Calls the event's listeners now, in order. Returns false if one of them has canceled it. */
  dispatchEvent(event: Event): boolean;
}

declare class DOMException extends Error {
  constructor(message?: string, name?: string | { name?: string; cause?: unknown });
  readonly code: number;
}

/** Cancels work that holds its `signal`. */
declare class AbortController {
  readonly signal: AbortSignal;
  /** The default reason is a `DOMException` named `AbortError`. */
  abort(reason?: unknown): void;
}

declare class AbortSignal extends EventTarget {
  private constructor();
  static abort(reason?: unknown): AbortSignal;
  /** Aborts after `delayMs` of virtual time, which must be an integer, with a `DOMException` named `TimeoutError`. */
  static timeout(delayMs: number): AbortSignal;
  static any(signals: readonly AbortSignal[]): AbortSignal;
  readonly aborted: boolean;
  readonly reason: any;
  onabort: ((event: Event & { type: "abort"; target: AbortSignal }) => void) | null;
  throwIfAborted(): void;
  addEventListener(
    type: "abort",
    listener: NonNullable<AbortSignal["onabort"]> | EventListenerObject,
    options?: AddEventListenerOptions | boolean,
  ): void;
  addEventListener(...args: Parameters<EventTarget["addEventListener"]>): void;
  removeEventListener(
    type: "abort",
    listener: NonNullable<AbortSignal["onabort"]> | EventListenerObject,
    options?: EventListenerOptions | boolean,
  ): void;
  removeEventListener(...args: Parameters<EventTarget["removeEventListener"]>): void;
}

/** Returns a deep copy of `value`. */
declare function structuredClone<T>(value: T): T;

declare const performance: {
  /** Milliseconds of virtual time since this server booted. */
  now(): number;
  /** The time of the boot, in milliseconds since 1970. */
  readonly timeOrigin: number;
};

declare const crypto: {
  /** Returns a version 4 UUID, generated from the run's seed. */
  randomUUID(): `${string}-${string}-${string}-${string}-${string}`;
  /** Fills an integer array with random values, generated from the run's seed. */
  getRandomValues<
    T extends
      | Int8Array
      | Uint8Array
      | Uint8ClampedArray
      | Int16Array
      | Uint16Array
      | Int32Array
      | Uint32Array
      | BigInt64Array
      | BigUint64Array,
  >(
    array: T,
  ): T;
};

/** Prints to the run's log, with the server's name and the virtual time. */
declare const console: {
  log(...args: unknown[]): void;
  info(...args: unknown[]): void;
  warn(...args: unknown[]): void;
  error(...args: unknown[]): void;
  debug(...args: unknown[]): void;
  /** Always prints one line, without colors. */
  dir(
    value: unknown,
    options?: { depth?: number | null; colors?: boolean; compact?: boolean | number; breakLength?: number },
  ): void;
  dirxml(...args: unknown[]): void;
  table(rows: unknown, columns?: readonly string[]): void;
  /** Prints a stack trace. */
  trace(...args: unknown[]): void;
  /** Prints unless `condition` holds; never throws. */
  assert(condition?: unknown, ...args: unknown[]): void;
  count(label?: string): void;
  countReset(label?: string): void;
  time(label?: string): void;
  timeLog(label?: string, ...args: unknown[]): void;
  timeEnd(label?: string): void;
  group(...args: unknown[]): void;
  groupCollapsed(...args: unknown[]): void;
  groupEnd(): void;
  clear(): void;
};

/** Encodes text as UTF-8. */
declare class TextEncoder {
  readonly encoding: string;
  encode(text?: string): Uint8Array;
  encodeInto(text: string, into: Uint8Array): { read: number; written: number };
}

/** Decodes UTF-8 to text. */
declare class TextDecoder {
  constructor(label?: string, options?: { fatal?: boolean; ignoreBOM?: boolean });
  readonly encoding: string;
  readonly fatal: boolean;
  readonly ignoreBOM: boolean;
  decode(bytes?: ArrayBuffer | ArrayBufferView): string;
}

/**
 * The Node modules that a submission may import, with the members that it may use (docs/students/interface.md#imports).
 */

declare module "assert" {
  type Message = string | Error;

  /** Throws an AssertionError unless `value` is truthy. If nothing catches the error, the test fails at this line. */
  function assert(value: unknown, message?: Message): asserts value;

  namespace assert {
    type AssertPredicate = RegExp | (new (...args: any[]) => object) | ((error: any) => boolean) | object;

    class AssertionError extends Error {
      constructor(options: { message?: string; actual?: unknown; expected?: unknown; operator?: string });
      code: "ERR_ASSERTION";
      actual: unknown;
      expected: unknown;
      operator: string;
      generatedMessage: boolean;
    }

    function ok(value: unknown, message?: Message): asserts value;
    function fail(message?: Message): never;
    function ifError(value: unknown): asserts value is null | undefined;
    /** Compares with `==`. */
    function equal(actual: unknown, expected: unknown, message?: Message): void;
    function notEqual(actual: unknown, expected: unknown, message?: Message): void;
    /** Compares with `Object.is`. */
    function strictEqual<T>(actual: unknown, expected: T, message?: Message): asserts actual is T;
    function notStrictEqual(actual: unknown, expected: unknown, message?: Message): void;
    function deepEqual(actual: unknown, expected: unknown, message?: Message): void;
    function notDeepEqual(actual: unknown, expected: unknown, message?: Message): void;
    function deepStrictEqual<T>(actual: unknown, expected: T, message?: Message): asserts actual is T;
    function notDeepStrictEqual(actual: unknown, expected: unknown, message?: Message): void;
    function match(text: string, pattern: RegExp, message?: Message): void;
    function doesNotMatch(text: string, pattern: RegExp, message?: Message): void;
    function throws(work: () => unknown, expected?: AssertPredicate | string, message?: Message): void;
    function rejects(
      work: Promise<unknown> | (() => Promise<unknown>),
      expected?: AssertPredicate | string,
      message?: Message,
    ): Promise<void>;
    const doesNotThrow: typeof throws;
    const doesNotReject: typeof rejects;

    /** Like `assert`, but `equal`, `deepEqual` and their opposites are strict. */
    function strict(value: unknown, message?: Message): asserts value;
    namespace strict {
      export { AssertionError, type AssertPredicate, strict, ok, fail, ifError, match, doesNotMatch };
      export { strictEqual, notStrictEqual, deepStrictEqual, notDeepStrictEqual };
      export { strictEqual as equal, notStrictEqual as notEqual };
      export { deepStrictEqual as deepEqual, notDeepStrictEqual as notDeepEqual };
      export { throws, doesNotThrow, rejects, doesNotReject };
    }
  }
  export = assert;
}

declare module "assert/strict" {
  import { strict } from "assert";
  export = strict;
}

declare module "crypto" {
  /** Returns a version 4 UUID, generated from the run's seed. */
  function randomUUID(options?: { disableEntropyCache?: boolean }): UUID;
  /** Returns an integer from `min` (or 0) up to but not including `max`, generated from the run's seed. */
  function randomInt(max: number): number;
  function randomInt(min: number, max: number): number;
  const getRandomValues: typeof crypto.getRandomValues;
  const webcrypto: typeof crypto;
  type UUID = ReturnType<typeof crypto.randomUUID>;
}

declare module "events" {
  type Untyped = Record<string | symbol, any[]>;
  type Listener<Args extends any[]> = (...args: Args) => void;
  type Source = EventEmitter<any> | EventTarget;

  /** `Events` may give the arguments of each event: `new EventEmitter<{ served: [dish: string] }>()`. */
  class EventEmitter<Events extends Record<keyof Events, any[]> = Untyped> {
    static defaultMaxListeners: number;
    /** Calls the event's listeners now, in order. Returns whether there were any. */
    emit<Name extends keyof Events>(name: Name, ...args: Events[Name]): boolean;
    on<Name extends keyof Events>(name: Name, listener: Listener<Events[Name]>): this;
    once<Name extends keyof Events>(name: Name, listener: Listener<Events[Name]>): this;
    off<Name extends keyof Events>(name: Name, listener: Listener<Events[Name]>): this;
    addListener<Name extends keyof Events>(name: Name, listener: Listener<Events[Name]>): this;
    prependListener<Name extends keyof Events>(name: Name, listener: Listener<Events[Name]>): this;
    prependOnceListener<Name extends keyof Events>(name: Name, listener: Listener<Events[Name]>): this;
    removeListener<Name extends keyof Events>(name: Name, listener: Listener<Events[Name]>): this;
    removeAllListeners(name?: keyof Events): this;
    listeners<Name extends keyof Events>(name: Name): Listener<Events[Name]>[];
    rawListeners<Name extends keyof Events>(name: Name): Listener<Events[Name]>[];
    listenerCount(name: keyof Events): number;
    eventNames(): (keyof Events & (string | symbol))[];
    /** An event with more listeners than this prints a warning. The default is 10, and 0 means no limit. */
    setMaxListeners(count: number): this;
    getMaxListeners(): number;
  }

  namespace EventEmitter {
    export { EventEmitter };
    /** Resolves to the arguments of the next such event. Rejects on an `"error"` event or an abort. */
    export function once(source: Source, name: string | symbol, options?: { signal?: AbortSignal }): Promise<any[]>;
    /** Yields the arguments of each such event. Throws on an `"error"` event or an abort. */
    export function on(
      source: Source,
      name: string | symbol,
      options?: { signal?: AbortSignal; close?: readonly string[] },
    ): AsyncIterableIterator<any[]>;
    /** Calls `listener` when the signal aborts, unless the result has been disposed of. */
    export function addAbortListener(signal: AbortSignal, listener: (event: Event) => void): Disposable;
    export function setMaxListeners(count: number, ...sources: Source[]): void;
  }
  export = EventEmitter;
}

declare module "perf_hooks" {
  const clock: typeof performance;
  export { clock as performance };
}

declare module "process" {
  export = process;
}

declare module "timers" {
  export const setTimeout: typeof globalThis.setTimeout;
  export const setInterval: typeof globalThis.setInterval;
  export const setImmediate: typeof globalThis.setImmediate;
  export const clearTimeout: typeof globalThis.clearTimeout;
  export const clearInterval: typeof globalThis.clearInterval;
  export const clearImmediate: typeof globalThis.clearImmediate;
  export * as promises from "timers/promises";
}

declare module "timers/promises" {
  interface TimerOptions {
    /** Cancels the timer, which then rejects with an error named `AbortError`. */
    signal?: AbortSignal;
    /** Has no effect in the tester. */
    ref?: boolean;
  }

  /** Resolves to `value` after `delayMs` of virtual time. */
  function setTimeout<T = void>(delayMs?: number, value?: T, options?: TimerOptions): Promise<T>;
  function setImmediate<T = void>(value?: T, options?: TimerOptions): Promise<T>;
  /** Yields `value` every `delayMs` of virtual time. */
  function setInterval<T = void>(delayMs?: number, value?: T, options?: TimerOptions): AsyncIterableIterator<T>;
  const scheduler: { wait(delayMs: number, options?: TimerOptions): Promise<void>; yield(): Promise<void> };
}

declare module "util" {
  type Color = "black" | "red" | "green" | "yellow" | "blue" | "magenta" | "cyan" | "white";
  type Shade = Color | `${Color}Bright` | "gray" | "grey";
  type Modifier = "reset" | "bold" | "dim" | "italic" | "underline" | "doubleunderline" | "strikethrough" | "inverse";
  type Style = Shade | `bg${Capitalize<Shade>}` | Modifier | "blink" | "hidden" | "framed" | "overlined" | "none";

  /** Resolves when the signal aborts. */
  export function aborted(signal: AbortSignal, resource: object): Promise<void>;
  /** Returns a function that prints only if `process.env.NODE_DEBUG` names the section. */
  export function debuglog(section: string): ((...args: unknown[]) => void) & { enabled: boolean };
  /** Returns what `console.log` would print. */
  export function format(...args: unknown[]): string;
  /** Always returns one line, without colors. */
  export function inspect(value: unknown, options?: Parameters<typeof console.dir>[1]): string;
  export function isDeepStrictEqual(a: unknown, b: unknown): boolean;
  export function promisify(original: typeof setTimeout): typeof import("timers/promises").setTimeout;
  export function promisify(original: typeof setImmediate): typeof import("timers/promises").setImmediate;
  export function promisify<Args extends unknown[], Result = void>(
    original: (...args: [...Args, (error: any, result: Result) => void]) => void,
  ): (...args: Args) => Promise<Result>;
  /** Returns the text unchanged, as Node does when it doesn't print to a terminal. */
  export function styleText(style: Style | readonly Style[], text: string): string;
  const Decoder: typeof TextDecoder;
  const Encoder: typeof TextEncoder;
  export { Decoder as TextDecoder, Encoder as TextEncoder };
}

declare module "node:assert" {
  import same = require("assert");
  export = same;
}

declare module "node:assert/strict" {
  import same = require("assert/strict");
  export = same;
}

declare module "node:crypto" {
  import same = require("crypto");
  export = same;
}

declare module "node:events" {
  import same = require("events");
  export = same;
}

declare module "node:perf_hooks" {
  import same = require("perf_hooks");
  export = same;
}

declare module "node:process" {
  import same = require("process");
  export = same;
}

declare module "node:timers" {
  import same = require("timers");
  export = same;
}

declare module "node:timers/promises" {
  import same = require("timers/promises");
  export = same;
}

declare module "node:util" {
  import same = require("util");
  export = same;
}

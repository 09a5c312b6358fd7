/**
 * Implements `node:events`. The class comes from the `events` package, which lacks `on` and the `signal` option of
 * `once`.
 */
import { refuseOption } from "../inside/options";
import { onAbort, throwIfAborted, type Abortable } from "./abortable";
import { dispatchOf, Event } from "./event";
import { MAX_LISTENERS, ONCE_AND_UNSTOPPABLE } from "./event-target";

type Emitter = NodeJS.EventEmitter;
type EventOrigin = Emitter | EventTarget;
type Name = string | symbol;

/** The bundler replaces the call to `require` with the package's code. */
declare const require: (name: "events/events.js") => { new (): Emitter; defaultMaxListeners: number };
/** If this were named `EventEmitter`, the bundler would rename the class, and stacks would show that name. */
const emitterClass = require("events/events.js");

/** Adds a listener, and returns a function that removes it. */
function listen(
  source: EventOrigin,
  name: Name,
  listener: (...args: unknown[]) => void,
  options?: typeof ONCE_AND_UNSTOPPABLE,
): () => void {
  if ("on" in source) {
    source.on(name, listener);
    return () => source.removeListener(name, listener);
  }
  source.addEventListener(name as string, listener, options);
  return () => source.removeEventListener(name as string, listener);
}

/**
 * Passes each event to `onEvent`, and an error or an abort to `onError`. Returns a function that removes all its
 * listeners.
 */
function subscribe(
  source: EventOrigin,
  name: Name,
  { signal }: Abortable,
  onEvent: (...args: unknown[]) => void,
  onError: (error: unknown) => void,
  options?: typeof ONCE_AND_UNSTOPPABLE,
): () => void {
  throwIfAborted(signal);
  const all = [listen(source, name, onEvent, options), onAbort(signal, onError)];
  if ("on" in source && name !== "error") all.push(listen(source, "error", onError));
  return () => all.forEach((stop) => stop());
}

async function once(source: EventOrigin, name: Name, options: Abortable = {}): Promise<unknown[]> {
  throwIfAborted(options.signal);
  return new Promise((resolve, reject) => {
    const onEvent = (...args: unknown[]): void => {
      unsubscribe();
      resolve(args);
    };
    const onError = (error: unknown): void => {
      unsubscribe();
      reject(error);
    };
    const unsubscribe = subscribe(source, name, options, onEvent, onError, ONCE_AND_UNSTOPPABLE);
  });
}

interface OnOptions extends Abortable {
  /** The events that end the iteration. */
  close?: readonly Name[];
}

type Next = IteratorResult<unknown[], undefined>;

/** The events since a call of `on`. This isn't a generator, because `return` must also end a `next` that is waiting. */
class EventQueue implements AsyncIterableIterator<unknown[]> {
  /** At most one of these two is nonempty. */
  readonly #unread: unknown[][] = [];
  readonly #readers: PromiseWithResolvers<Next>[] = [];
  /** The error that no reader has got yet. It follows the unread events. */
  readonly #errors: unknown[] = [];
  #unsubscribe: (() => void) | undefined;

  constructor(source: EventOrigin, name: Name, options: OnOptions) {
    const end = (): void => void this.return();
    const onEvent = (...value: unknown[]): void => {
      if (this.#readers.length === 0) this.#unread.push(value);
      this.#readers.shift()?.resolve({ value, done: false });
    };
    const onError = (error: unknown): void => {
      if (this.#readers.length === 0) this.#errors[0] = error;
      this.#readers.shift()?.reject(error);
      end();
    };
    const all = [
      subscribe(source, name, options, onEvent, onError),
      ...(options.close ?? []).map((each) => listen(source, each, end)),
    ];
    this.#unsubscribe = () => all.forEach((stop) => stop());
  }

  next(): Promise<Next> {
    const value = this.#unread.shift();
    if (value !== undefined) return Promise.resolve({ value, done: false });
    if (this.#errors.length > 0) return Promise.reject(this.#errors.pop());
    if (this.#unsubscribe === undefined) return this.return();
    const reader = Promise.withResolvers<Next>();
    this.#readers.push(reader);
    return reader.promise;
  }

  async return(): Promise<Next> {
    const end = { value: undefined, done: true } as const;
    this.#unsubscribe?.();
    this.#unsubscribe = undefined;
    for (const reader of this.#readers.splice(0)) reader.resolve(end);
    return end;
  }

  [Symbol.asyncIterator](): this {
    return this;
  }
}

function on(source: EventOrigin, name: Name, options: OnOptions = {}): EventQueue {
  for (const option of ["highWaterMark", "lowWaterMark"]) refuseOption("events.on", options, option);
  return new EventQueue(source, name, options);
}

function addAbortListener(signal: AbortSignal, listener: (event: unknown) => void): Disposable {
  if (!signal.aborted) return { [Symbol.dispose]: listen(signal, "abort", listener, ONCE_AND_UNSTOPPABLE) };
  let isDisposed = false;
  const event = new Event("abort");
  dispatchOf(event).target = signal;
  queueMicrotask(() => isDisposed || listener(event));
  return { [Symbol.dispose]: () => void (isDisposed = true) };
}

function setMaxListeners(count: number, ...sources: EventOrigin[]): void {
  if (sources.length === 0) emitterClass.defaultMaxListeners = count;
  for (const source of sources) {
    if ("on" in source) source.setMaxListeners(count);
    else Object.assign(source, { [MAX_LISTENERS]: count });
  }
}

export const events = Object.assign(emitterClass, { once, on, addAbortListener, setMaxListeners });

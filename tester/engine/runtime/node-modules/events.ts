/**
 * Implements `node:events`. The class comes from the `events` package, which lacks `on` and the `signal` option of
 * `once`.
 */
import { refuseOption } from "../inside/options";
import { onAbort, throwIfAborted, type Abortable } from "./abortable";
import { Event, MAX_LISTENERS } from "./event-target";

type Emitter = NodeJS.EventEmitter;
type EventOrigin = Emitter | EventTarget;
type Name = string | symbol;

/** The bundler replaces the call to `require` with the package's code. */
declare const require: (name: "events/events.js") => { new (): Emitter; defaultMaxListeners: number };
/** If this were named `EventEmitter`, the bundler would rename the class, and stacks would show that name. */
const emitterClass = require("events/events.js");

/** Adds a listener, and returns a function that removes it. */
function listen(source: EventOrigin, name: Name, listener: (...args: unknown[]) => void): () => void {
  if ("on" in source) {
    source.on(name, listener);
    return () => source.removeListener(name, listener);
  }
  source.addEventListener(name as string, listener);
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
): () => void {
  const all = [onAbort(signal, onError), listen(source, name, onEvent)];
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
    const unsubscribe = subscribe(source, name, options, onEvent, (error) => {
      unsubscribe();
      reject(error);
    });
  });
}

interface OnOptions extends Abortable {
  /** The events that end the iteration. */
  close?: readonly Name[];
}

type Next = IteratorResult<unknown[], undefined>;

/** The events since a call of `on`. This isn't a generator, because `return` must also end a `next` that is waiting. */
class EventQueue implements AsyncIterableIterator<unknown[]> {
  /** At most one of these two is nonempty. An outcome is a function, so that an unread error rejects no promise. */
  readonly #outcomes: (() => Next | Promise<Next>)[] = [];
  readonly #readers: ((next: Next | Promise<Next>) => void)[] = [];
  #unsubscribe: (() => void) | undefined;

  constructor(source: EventOrigin, name: Name, options: OnOptions) {
    const onEvent = (...value: unknown[]): void => this.#add(() => ({ value, done: false }));
    const end = (): void => void this.return();
    const all = [
      subscribe(source, name, options, onEvent, (error) => {
        this.#add(() => Promise.reject(error));
        end();
      }),
      ...(options.close ?? []).map((each) => listen(source, each, end)),
    ];
    this.#unsubscribe = () => all.forEach((stop) => stop());
  }

  #add(outcome: () => Next | Promise<Next>): void {
    const reader = this.#readers.shift();
    if (reader === undefined) this.#outcomes.push(outcome);
    else reader(outcome());
  }

  next(): Promise<Next> {
    const outcome = this.#outcomes.shift();
    if (outcome !== undefined) return Promise.resolve(outcome());
    return this.#unsubscribe === undefined ? this.return() : new Promise((resolve) => this.#readers.push(resolve));
  }

  async return(): Promise<Next> {
    const end = { value: undefined, done: true } as const;
    this.#unsubscribe?.();
    this.#unsubscribe = undefined;
    for (const reader of this.#readers.splice(0)) reader(end);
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
  if (!signal.aborted) return { [Symbol.dispose]: listen(signal, "abort", listener) };
  let isDisposed = false;
  queueMicrotask(() => isDisposed || listener(Object.defineProperty(new Event("abort"), "target", { value: signal })));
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

/**
 * Implements `node:events`. The class comes from the `events` package, which lacks `on` and the `signal` option of
 * `once`.
 */
import { onAbort, throwIfAborted, type Abortable } from "./abortable";

type Emitter = NodeJS.EventEmitter;
type EventOrigin = Emitter | AbortSignal;
type Name = string | symbol;

/** The bundler replaces the call to `require` with the package's code. */
declare const require: (name: "events/events.js") => { new (): Emitter; defaultMaxListeners: number };
/** If this were named `EventEmitter`, the bundler would rename the class, and stacks would show that name. */
const emitterClass = require("events/events.js");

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
  const stopListening = onAbort(signal, onError);
  if ("on" in source) {
    source.on(name, onEvent);
    if (name !== "error") source.on("error", onError);
  } else source.addEventListener(name as string, onEvent);
  return () => {
    stopListening();
    if ("on" in source) {
      source.removeListener(name, onEvent);
      source.removeListener("error", onError);
    } else source.removeEventListener(name as string, onEvent);
  };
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

type Next = IteratorResult<unknown[], undefined>;

/** The events since a call of `on`. This isn't a generator, because `return` must also end a `next` that is waiting. */
class EventQueue implements AsyncIterableIterator<unknown[]> {
  /** At most one of these two is nonempty. An outcome is a function, so that an unread error rejects no promise. */
  readonly #outcomes: (() => Next | Promise<Next>)[] = [];
  readonly #readers: ((next: Next | Promise<Next>) => void)[] = [];
  #unsubscribe: (() => void) | undefined;

  constructor(source: EventOrigin, name: Name, options: Abortable) {
    const onEvent = (...value: unknown[]): void => this.#add(() => ({ value, done: false }));
    this.#unsubscribe = subscribe(source, name, options, onEvent, (error) => {
      this.#add(() => Promise.reject(error));
      void this.return();
    });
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

function on(source: EventOrigin, name: Name, options: Abortable = {}): EventQueue {
  return new EventQueue(source, name, options);
}

/** A realm's signals have no limit to set. */
function setMaxListeners(count: number, ...sources: EventOrigin[]): void {
  if (sources.length === 0) emitterClass.defaultMaxListeners = count;
  for (const source of sources) if ("on" in source) source.setMaxListeners(count);
}

export const events = Object.assign(emitterClass, { once, on, setMaxListeners });

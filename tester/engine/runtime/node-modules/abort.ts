/**
 * Implements `AbortController` and `AbortSignal`, with timeouts in virtual time. The packages for this lack `any`, or
 * `onabort` and Node's errors.
 */
import { DOMException } from "./dom-exception";
import { outOfRange, wrongType } from "./errors";
import { Event } from "./event";
import { EventTarget, MAX_LISTENERS } from "./event-target";

type AbortListener = (event: object) => void;

const TIMEOUT_MAX_MS = 2 ** 32 - 1;

/** Only a controller may abort a signal, so this isn't a method. */
let abort: (signal: AbortSignal, reason: unknown) => void;

export class AbortSignal extends EventTarget {
  #reason: unknown;
  #onabort: AbortListener | null = null;
  /** For a signal from `any`: the signals that it follows, none of which is from `any`. */
  #sources: Set<AbortSignal> | undefined;
  /** The signals that follow this one, and haven't aborted. */
  readonly #dependents = new Set<AbortSignal>();
  readonly #callOnabort: AbortListener = (event) => this.#onabort?.(event);

  static {
    // As in Node, all the signals are aborted before any listener runs.
    abort = (signal, reason): void => {
      if (signal.aborted) return;
      const all = [signal, ...signal.#dependents];
      const shared = reason === undefined ? new DOMException("This operation was aborted", "AbortError") : reason;
      for (const each of all) {
        each.#reason = shared;
        for (const source of each.#sources ?? []) source.#dependents.delete(each);
      }
      for (const each of all) each.dispatchEvent(new Event("abort"));
    };
  }

  constructor() {
    super();
    this[MAX_LISTENERS] = 0;
  }

  static abort(reason?: unknown): AbortSignal {
    const signal = new AbortSignal();
    abort(signal, reason);
    return signal;
  }

  static timeout(delayMs: number): AbortSignal {
    if (typeof delayMs !== "number") throw wrongType("delay", "a number");
    if (!Number.isInteger(delayMs) || delayMs < 0 || delayMs > TIMEOUT_MAX_MS)
      throw outOfRange(`AbortSignal.timeout needs an integer of 0 or more, but got ${delayMs}: use Math.round`);
    const signal = new AbortSignal();
    const expire = (): void =>
      abort(signal, new DOMException("The operation was aborted due to timeout", "TimeoutError"));
    setTimeout(expire, delayMs);
    return signal;
  }

  static any(signals: readonly AbortSignal[]): AbortSignal {
    const first = signals.find((each) => each.#reason !== undefined);
    if (first !== undefined) return AbortSignal.abort(first.#reason);
    const signal = new AbortSignal();
    signal.#sources = new Set(signals.flatMap((each) => [...(each.#sources ?? [each])]));
    for (const source of signal.#sources) source.#dependents.add(signal);
    return signal;
  }

  get aborted(): boolean {
    return this.#reason !== undefined;
  }

  get reason(): unknown {
    return this.#reason;
  }

  get onabort(): AbortListener | null {
    return this.#onabort;
  }

  set onabort(listener: AbortListener | null) {
    this.#onabort = listener;
    this.addEventListener("abort", this.#callOnabort);
  }

  throwIfAborted(): void {
    if (this.#reason !== undefined) throw this.#reason as Error;
  }
}

export class AbortController {
  readonly #signal = new AbortSignal();

  get signal(): AbortSignal {
    return this.#signal;
  }

  abort(reason?: unknown): void {
    abort(this.#signal, reason);
  }
}

/** Implements `AbortController` and `AbortSignal`, with timeouts in virtual time. */
import { apply, ErrorBuiltin, hide, install, put, realm, TypeErrorBuiltin } from "./builtins";
import { queueMicrotask, setTimeout } from "./timers";

type AbortListener = (event: { type: "abort"; target: AbortSignal }) => void;

function newNamedError(name: string, message: string): Error {
  const error = new ErrorBuiltin(message);
  hide(error, "name", name);
  return error;
}

/** Only a controller may abort a signal, so this isn't a method. */
let abort: (signal: AbortSignal, reason: unknown) => void;

class AbortSignal {
  #reason: unknown;
  #onabort: AbortListener | null = null;
  #listeners: AbortListener[] = [];
  /** The signals that `any` has derived from this one. */
  readonly #dependents: AbortSignal[] = [];
  readonly #callOnabort: AbortListener = (event) => this.#onabort?.(event);

  static {
    abort = (signal, reason = newNamedError("AbortError", "This operation was aborted")): void => {
      if (signal.#reason !== undefined) return;
      signal.#reason = reason;
      signal.#dispatch();
      for (let i = 0; i < signal.#dependents.length; i++) abort(signal.#dependents[i], reason);
    };
  }

  static abort(reason?: unknown): AbortSignal {
    const signal = new AbortSignal();
    abort(signal, reason);
    return signal;
  }

  static timeout(delayMs: number): AbortSignal {
    const signal = new AbortSignal();
    setTimeout(() => abort(signal, newNamedError("TimeoutError", "The operation timed out")), delayMs);
    return signal;
  }

  static any(sources: readonly AbortSignal[]): AbortSignal {
    const signal = new AbortSignal();
    for (let i = 0; i < sources.length; i++) {
      const source = sources[i];
      if (source.#reason === undefined) put(source.#dependents, source.#dependents.length, signal);
      else abort(signal, source.#reason);
    }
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
    this.#add(this.#callOnabort);
  }

  throwIfAborted(): void {
    if (this.#reason !== undefined) throw this.#reason as Error;
  }

  addEventListener(type: string, listener: AbortListener): void {
    if (typeof listener !== "function") throw new TypeErrorBuiltin("addEventListener needs a function to call");
    if (type === "abort") this.#add(listener);
  }

  removeEventListener(type: string, listener: AbortListener): void {
    if (type !== "abort") return;
    const all = this.#listeners;
    this.#listeners = [];
    for (let i = 0; i < all.length; i++) if (all[i] !== listener) put(this.#listeners, this.#listeners.length, all[i]);
  }

  #has(listener: AbortListener): boolean {
    for (let i = 0; i < this.#listeners.length; i++) if (this.#listeners[i] === listener) return true;
    return false;
  }

  #add(listener: AbortListener): void {
    if (this.#reason === undefined && !this.#has(listener)) put(this.#listeners, this.#listeners.length, listener);
  }

  /** As in Node, a listener's exception is uncaught, and the other listeners still run. */
  #dispatch(): void {
    const all = this.#listeners;
    for (let i = 0; i < all.length; i++) {
      try {
        if (this.#has(all[i])) apply(all[i], this, [{ type: "abort", target: this }]);
      } catch (error) {
        queueMicrotask(() => {
          throw error;
        });
      }
    }
  }
}

class AbortController {
  readonly #signal = new AbortSignal();

  get signal(): AbortSignal {
    return this.#signal;
  }

  abort(reason?: unknown): void {
    abort(this.#signal, reason);
  }
}

export function installAbort(): void {
  install(realm, "AbortController", AbortController);
  install(realm, "AbortSignal", AbortSignal);
}

/** Implements `EventTarget` and its events with the package bare-events, and adds Node's checks. */
import * as web from "bare-events/web";
import { LISTENER_LEAK } from "../wire";
import { wrongType } from "./errors";

export const { Event, CustomEvent } = web;

// Node's class has no `toJSON`. The package's would make `JSON.stringify` drop all the fields of a subclass.
Reflect.deleteProperty(web.EventTarget.prototype, "toJSON");

/** The number of listeners for one type of event above which a target warns, once. With 0, it never does. */
export const MAX_LISTENERS = Symbol("maxListeners");

export class EventTarget extends web.EventTarget {
  /** The package's lists of listeners, by type. */
  declare private readonly _listeners: Map<string, Iterable<unknown>>;
  #maxListeners = 10;

  constructor() {
    super();
    // Prints and pictures of a server's fields list what is enumerable.
    Object.defineProperty(this, /* @__KEY__ */ "_listeners", { enumerable: false });
  }

  set [MAX_LISTENERS](count: number) {
    this.#maxListeners = count;
  }

  override addEventListener(...[type, listener, options]: Parameters<web.EventTarget["addEventListener"]>): void {
    if (listener && Object(listener) !== listener) throw wrongType("listener", "a function or an object");
    const { signal, ...others }: web.AddEventListenerOptions =
      typeof options === "boolean" ? { capture: options } : (options ?? {});
    if ((signal as AbortSignal | undefined)?.aborted) return;
    // Unlike the package, Node lets a signal remove the listener even if another call has added it.
    signal?.addEventListener("abort", () => this.removeEventListener(type, listener, others));
    super.addEventListener(type, listener, others);
    this.#warnOfLeak(type);
  }

  #warnOfLeak(type: string): void {
    if (this.#maxListeners === 0) return;
    const count = [...(this._listeners.get(type) ?? [])].length;
    if (count <= this.#maxListeners) return;
    this.#maxListeners = 0;
    const warning = new Error(`Possible EventTarget memory leak detected. ${count} ${type} listeners added.`);
    console.warn(Object.assign(warning, { name: LISTENER_LEAK }));
  }

  override dispatchEvent(event: web.Event): boolean {
    if (!(event instanceof Event)) throw wrongType("event", "an Event");
    return super.dispatchEvent(event);
  }
}

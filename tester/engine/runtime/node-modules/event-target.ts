/**
 * Implements `EventTarget`. The packages for this follow browsers, where a listener that is added during its event
 * never gets that event. In Node it does, unless the last listener adds it.
 */
import { getOrInsert } from "../../../base/get-or-insert";
import { LISTENER_LEAK } from "../wire";
import { wrongType } from "./errors";
import { dispatchOf, Event } from "./event";

/** The number of listeners for one type of event above which a target warns, once. With 0, it never does. */
export const MAX_LISTENERS = Symbol("maxListeners");

const IS_UNSTOPPABLE = Symbol("isUnstoppable");

/** The options of our own listeners. As in Node, `stopImmediatePropagation` can't keep a wait from ending. */
export const ONCE_AND_UNSTOPPABLE = { once: true, [IS_UNSTOPPABLE]: true };

type Callback = ((event: Event) => unknown) | { handleEvent?(event: Event): unknown };

interface ListenerOptions {
  capture?: boolean | undefined;
  once?: boolean | undefined;
  passive?: boolean | undefined;
  signal?: AbortSignal | undefined;
  [IS_UNSTOPPABLE]?: boolean | undefined;
}

/** A link in a list. A removed listener keeps its `next`, because an event may be about to visit it. */
interface Link {
  next?: Listener | undefined;
}

interface Listener extends Link {
  callback: Callback;
  options: ListenerOptions;
  isRemoved: boolean;
}

function toOptions(options: ListenerOptions | boolean | undefined): ListenerOptions {
  if (typeof options === "boolean") return { capture: options };
  // A spread would miss the `signal` of an AbortController, which is a getter.
  const { capture, once, passive, signal, [IS_UNSTOPPABLE]: isUnstoppable } = options ?? {};
  return { capture: Boolean(capture), once, passive, signal, [IS_UNSTOPPABLE]: isUnstoppable };
}

/** As in Node, a listener's exception doesn't reach the code that dispatched the event. */
function notify({ callback }: Listener, target: EventTarget, event: Event): void {
  try {
    if (typeof callback === "function") callback.call(target, event);
    else callback.handleEvent?.(event);
  } catch (error) {
    queueMicrotask(() => {
      throw error;
    });
  }
}

export class EventTarget {
  /** The start of each type's list. */
  readonly #lists = new Map<string, Link>();
  #maxListeners = 10;

  set [MAX_LISTENERS](count: number) {
    this.#maxListeners = count;
  }

  addEventListener(type: string, callback: Callback | null | undefined, given?: ListenerOptions | boolean): void {
    const options = toOptions(given);
    if (callback === null || callback === undefined || options.signal?.aborted) return;
    if (Object(callback) !== callback) throw wrongType("listener", "a function or an object");
    const remove = (): void => this.removeEventListener(type, callback, options.capture);
    options.signal?.addEventListener("abort", remove, ONCE_AND_UNSTOPPABLE);
    const [before, count] = this.#seek(type, callback, options);
    if (before.next !== undefined) return;
    before.next = { callback, options, isRemoved: false };
    if (this.#maxListeners > 0 && count >= this.#maxListeners) this.#warnOfLeak(type, count + 1);
  }

  removeEventListener(type: string, callback: Callback | null | undefined, given?: ListenerOptions | boolean): void {
    this.#remove(type, callback, toOptions(given));
  }

  dispatchEvent(event: Event): boolean {
    if (!(event instanceof Event)) throw wrongType("event", "an Event");
    const dispatch = Object.assign(dispatchOf(event), { target: this, currentTarget: this });
    for (let next = this.#lists.get(event.type)?.next; next !== undefined;) {
      const listener = next;
      const { callback, options } = listener;
      next = listener.next;
      if (listener.isRemoved || (dispatch.isStopped && !options[IS_UNSTOPPABLE])) continue;
      if (options.once) this.#remove(event.type, callback, options);
      dispatch.isPassive = Boolean(options.passive);
      notify(listener, this, event);
    }
    Object.assign(dispatch, { currentTarget: null, isPassive: false });
    return !event.defaultPrevented;
  }

  /** Returns the link before this listener, or else the last link, and the number of listeners up to that link. */
  #seek(type: string, callback: unknown, { capture }: ListenerOptions): [before: Link, count: number] {
    let before = getOrInsert(this.#lists, String(type), (): Link => ({}));
    let count = 0;
    for (; before.next && (before.next.callback !== callback || before.next.options.capture !== capture); count++)
      before = before.next;
    return [before, count];
  }

  #remove(type: string, callback: unknown, options: ListenerOptions): void {
    const [before, count] = this.#seek(type, callback, options);
    if (before.next !== undefined) {
      before.next.isRemoved = true;
      before.next = before.next.next;
    }
    // A service may use each type only once, such as one for each index.
    if (count === 0 && before.next === undefined) this.#lists.delete(String(type));
  }

  #warnOfLeak(type: string, count: number): void {
    this.#maxListeners = 0;
    const warning = new Error(`Possible EventTarget memory leak detected. ${count} ${type} listeners added.`);
    console.warn(Object.assign(warning, { name: LISTENER_LEAK }));
  }
}

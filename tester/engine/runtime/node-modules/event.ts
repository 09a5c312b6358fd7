/** Implements `Event` and `CustomEvent`. */

interface EventInit {
  bubbles?: boolean | undefined;
  cancelable?: boolean | undefined;
  composed?: boolean | undefined;
}

/** The part of an event that its target reads and writes. */
interface Dispatch {
  target: object | null;
  currentTarget: object | null;
  isStopped: boolean;
  /** Whether a passive listener is running, which can't cancel the event. */
  isPassive: boolean;
}

/** This isn't a member, so that a submission's subclass may have any fields. */
export let dispatchOf: (event: Event) => Dispatch;

export class Event {
  readonly #type: string;
  readonly #init: EventInit;
  readonly #dispatch: Dispatch = { target: null, currentTarget: null, isStopped: false, isPassive: false };
  #isCanceled = false;

  static {
    dispatchOf = (event): Dispatch => event.#dispatch;
  }

  constructor(type: unknown, init?: EventInit) {
    this.#type = String(type);
    this.#init = { bubbles: init?.bubbles, cancelable: init?.cancelable, composed: init?.composed };
  }

  get type(): string {
    return this.#type;
  }

  get target(): object | null {
    return this.#dispatch.target;
  }

  get currentTarget(): object | null {
    return this.#dispatch.currentTarget;
  }

  get bubbles(): boolean {
    return Boolean(this.#init.bubbles);
  }

  get cancelable(): boolean {
    return Boolean(this.#init.cancelable);
  }

  get composed(): boolean {
    return Boolean(this.#init.composed);
  }

  get defaultPrevented(): boolean {
    return this.#isCanceled;
  }

  preventDefault(): void {
    this.#isCanceled ||= this.cancelable && !this.#dispatch.isPassive;
  }

  /** A target has no parents, so there is nothing to stop. */
  stopPropagation(): void {}

  stopImmediatePropagation(): void {
    this.#dispatch.isStopped = true;
  }
}

export class CustomEvent extends Event {
  readonly #detail: unknown;

  constructor(type: unknown, init?: EventInit & { detail?: unknown }) {
    super(type, init);
    this.#detail = init?.detail ?? null;
  }

  get detail(): unknown {
    return this.#detail;
  }
}

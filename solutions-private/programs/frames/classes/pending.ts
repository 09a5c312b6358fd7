import type { Operation } from "./store";
import { Timer } from "./timer";

export type Outcome = { status: "ok"; value: string } | { status: "retry" };

const GIVE_UP_MS = 800;

export class PendingRequest {
  readonly #result = Promise.withResolvers<Outcome>();
  readonly #deadline = new Timer(
    () => GIVE_UP_MS,
    () => this.abort(),
  );

  constructor(private readonly op: Operation) {
    this.#deadline.restart();
  }

  get outcome(): Promise<Outcome> {
    return this.#result.promise;
  }

  complete(applied: Operation, value: string): void {
    if (this.#isSame(applied)) this.#settle({ status: "ok", value });
    else this.abort();
  }

  abort(): void {
    this.#settle({ status: "retry" });
  }

  #isSame(other: Operation): boolean {
    return other.clientId === this.op.clientId && other.sequence === this.op.sequence;
  }

  #settle(outcome: Outcome): void {
    this.#deadline.stop();
    this.#result.resolve(outcome);
  }
}

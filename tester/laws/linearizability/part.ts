/**
 * A part of a history is the operations on one independent piece of state, such as one key. This file indexes a part
 * for the linearizability search (search.ts).
 */
import type { Automaton } from "./automaton";
import type { SearchHints } from "./search-hints";
import type { Model } from "./model";
import type { Operation } from "./operation";
import { Relevance } from "./relevance";
import { Transitions } from "./transitions";

/**
 * The operations of one part of a history, indexed for the search. Completed operations come first, then pending ones,
 * each in order of invocation. The search skips pending operations that can't help to explain any result.
 */
export class Part<Input, Output, State extends string | number> {
  readonly operations: readonly Operation<Input, Output>[];
  /** The number of completed operations. */
  readonly returned: number;
  readonly automaton: Automaton;
  /** When each operation was invoked and when it returned. A pending operation returns at `Infinity`. */
  readonly invokedAt: Float64Array;
  readonly returnedAt: Float64Array;
  /**
   * The completed operations' events, in time order: `i` for an invocation, and `i + operations.length` for its return.
   */
  readonly events: Int32Array;
  /** The observers, which are the completed read-only operations, in order of return. */
  readonly observers: readonly number[];
  /**
   * The writes that may make an observer's result reachable again (see `SearchHints.mayReopen`), in order of
   * invocation.
   */
  readonly writes: readonly number[];
  /**
   * 1 for each completed operation that isn't valid in every state. A valid order must explain these operations'
   * results.
   */
  readonly isAnswer: Uint8Array;
  /**
   * The pending operations, grouped by input, so the members of a group are interchangeable. Each group is in order of
   * invocation, and groups are sorted by their first operation.
   */
  readonly groups: readonly (readonly number[])[];
  private relevance: Relevance | undefined;

  constructor(
    private readonly model: Model<Input, Output, State>,
    readonly hints: SearchHints<Input, Output, State> | undefined,
    operations: readonly Operation<Input, Output>[],
  ) {
    const inOrder = [...operations].sort((a, b) => a.invokedAt - b.invokedAt);
    const returned = inOrder.filter((each) => each.returnedAt !== undefined);
    const all = [...returned, ...inOrder.filter((each) => each.returnedAt === undefined)];
    this.operations = all;
    this.returned = returned.length;
    this.automaton = hints?.automaton?.(all, model.initial) ?? new Transitions(model, hints, all);
    this.invokedAt = Float64Array.from(all, (each) => each.invokedAt);
    this.returnedAt = Float64Array.from(all, (each) => each.returnedAt ?? Infinity);
    this.isAnswer = Uint8Array.from(all, (each) =>
      each.returnedAt !== undefined && hints?.isAlwaysRight(each.input) !== true ? 1 : 0,
    );
    const byReturn = returned.map((_, i) => i).sort((a, b) => this.returnedAt[a] - this.returnedAt[b]);
    this.events = this.mergeEvents(byReturn);
    this.observers = hints === undefined ? [] : byReturn.filter((i) => hints.observes(all[i].input, all[i].output));
    this.writes = hints === undefined ? [] : returned.map((_, i) => i).filter((i) => hints.mayReopen(all[i].input));
    this.groups = this.group();
  }

  /** Returns a part with the same model and other operations. */
  of(operations: readonly Operation<Input, Output>[]): Part<Input, Output, State> {
    return new Part(this.model, this.hints, operations);
  }

  /** Whether a write can make an observer's result reachable again. */
  reopens(write: number, observer: number): boolean {
    const { input, output } = this.operations[observer];
    return this.hints!.reopens(this.operations[write].input, input, output!);
  }

  /** Whether the operation overwrites the whole state, like a put. */
  forgets(operation: number): boolean {
    return this.hints !== undefined && this.hints.forgets(this.operations[operation].input);
  }

  /** Whether the operation is valid in every state, and affects only results that are already marked in `done`. */
  isIdle(operation: number, done: Uint8Array): boolean {
    this.relevance ??= new Relevance(this as never);
    const answers = this.relevance.resultsAffectedBy(operation);
    return answers !== undefined && answers.every((i) => done[i] === 1);
  }

  /**
   * Groups the pending operations (those that never returned) by input, leaving out those that can't explain any
   * result.
   */
  private group(): number[][] {
    const { hints, automaton, operations } = this;
    const groups = new Map<string, number[]>();
    for (let i = this.returned; i < operations.length; i++) {
      const { input } = operations[i];
      // A read that never returned provides no information.
      if (hints?.observes(input, undefined) === true || automaton.mayHelp?.(i) === false) continue;
      const inputKey = JSON.stringify(input);
      const group = groups.get(inputKey);
      if (group === undefined) groups.set(inputKey, [i]);
      else group.push(i);
    }
    return [...groups.values()];
  }

  /** Merges the invocations and returns of the completed operations into one list, in the encoding of `events`. */
  private mergeEvents(byReturn: readonly number[]): Int32Array {
    const events = new Int32Array(this.returned * 2);
    let calls = 0;
    let at = 0;
    for (const i of byReturn) {
      while (calls < this.returned && this.invokedAt[calls] < this.returnedAt[i]) events[at++] = calls++;
      events[at++] = this.operations.length + i;
    }
    return events;
  }
}

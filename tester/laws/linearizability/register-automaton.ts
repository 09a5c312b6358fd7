import { WRONG, type Automaton } from "./automaton";
import type { Operation } from "./operation";
import type { RegisterInput, RegisterOutput } from "./model-operations";

/** The kinds of operations on a register, as numbers that fit in a typed array. */
const enum Op {
  /** Leaves the state unchanged. If its result is unknown, it is valid in every state. */
  read,
  write,
  cas,
}

/** Marks an unknown result, which is always valid. */
const UNKNOWN_RESULT = -2;
const BYTES_PER_OPERATION = 16;

/**
 * The states of a register. Each value that a read returned or a compare-and-set expected is a state. All other values
 * share one state, because no result can distinguish them.
 */
export class RegisterAutomaton implements Automaton {
  readonly bytes: number;
  private readonly ops: Uint8Array;
  /** The value that a read returned, or that a compare-and-set expected. */
  private readonly from: Int32Array;
  /** The value that a write or a compare-and-set stores. */
  private readonly to: Int32Array;
  /** Whether a compare-and-set succeeded: 1, 0, or {@link UNKNOWN_RESULT}. */
  private readonly found: Int32Array;
  private readonly ids = new Map<string, number>();
  /** The shared state of the values that no result mentions. */
  private readonly other: number;
  private hasFailedCas = false;

  constructor(initial: string, operations: readonly Operation<RegisterInput, RegisterOutput>[]) {
    this.ids.set(initial, 0);
    for (const { input, output } of operations) {
      if (input.op === "read" && output !== undefined) this.assignId(output as string);
      if (input.op === "cas") this.assignId(input.from);
      if (input.op === "cas" && output === false) this.hasFailedCas = true;
    }
    this.other = this.ids.size;
    this.ops = new Uint8Array(operations.length);
    [this.from, this.to, this.found] = [0, 1, 2].map(() => new Int32Array(operations.length).fill(UNKNOWN_RESULT));
    operations.forEach((operation, i) => this.compileOperation(i, operation));
    this.bytes = operations.length * BYTES_PER_OPERATION;
  }

  next(state: number, operation: number): number {
    switch (this.ops[operation]) {
      case Op.read:
        return this.from[operation] === UNKNOWN_RESULT || this.from[operation] === state ? state : WRONG;
      case Op.write:
        return this.to[operation];
      default: {
        const isFound = state === this.from[operation];
        const found = this.found[operation];
        if (found !== UNKNOWN_RESULT && found !== (isFound ? 1 : 0)) return WRONG;
        return isFound ? this.to[operation] : state;
      }
    }
  }

  canReach(state: number, observer: number): boolean {
    return this.next(state, observer) !== WRONG;
  }

  /** A write of a value that no result mentions is useless, unless there is a failed compare-and-set to explain. */
  mayHelp(operation: number): boolean {
    return this.hasFailedCas || this.to[operation] !== this.other;
  }

  private assignId(value: string): void {
    if (!this.ids.has(value)) this.ids.set(value, this.ids.size);
  }

  private compileOperation(i: number, { input, output }: Operation<RegisterInput, RegisterOutput>): void {
    const idOf = (value: string): number => this.ids.get(value) ?? this.other;
    if (input.op === "read") {
      this.ops[i] = Op.read;
      if (output !== undefined) this.from[i] = idOf(output as string);
    } else if (input.op === "write") {
      this.ops[i] = Op.write;
      this.to[i] = idOf(input.value);
    } else {
      this.ops[i] = Op.cas;
      this.from[i] = idOf(input.from);
      this.to[i] = idOf(input.to);
      if (output !== undefined) this.found[i] = output === true ? 1 : 0;
    }
  }
}

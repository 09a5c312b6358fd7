/**
 * Compiles the model of a key/value store, for the operations on one key, into a state machine with numbered states.
 * The linearizability search runs it instead of comparing strings.
 */
import { Answers, NOWHERE } from "./answers";
import { WRONG, type Automaton } from "./automaton";
import type { KeyValueInput, KeyValueOutput } from "./model-operations";
import type { Operation } from "./operation";

/**
 * The states for values that no get's result starts with: one for strings, one for other types. Only a put can leave
 * them.
 */
const UNSEEN_STRING = -2;
const UNSEEN_NON_STRING = -3;
/** Marks a put whose node hasn't been looked up yet. */
const UNKNOWN = -4;
const BYTES_PER_OPERATION = 4;

/**
 * The states of one key. Each prefix of a value that a get returned is a state (a node of {@link Answers}). All other
 * strings share one state, which no append can leave, and all non-string values share another.
 */
export class KeyValueAutomaton implements Automaton {
  private readonly answers: Answers;
  /** For each operation, the node of the value that a get returned or that a put wrote. */
  private readonly nodes: Int32Array;

  /**
   * @param stringPrefix the prefix that marks a stored value as a string, or "" if all values are strings
   * @param hasOnlyTexts whether every put writes a string, so that an append is always valid
   */
  constructor(
    private readonly operations: readonly Operation<KeyValueInput, KeyValueOutput>[],
    private readonly stringPrefix: string,
    private readonly hasOnlyTexts: boolean,
  ) {
    const completedGets = operations.filter(({ input, output }) => input.op === "get" && output !== undefined);
    this.answers = new Answers(completedGets.map(({ output }) => output!));
    this.nodes = new Int32Array(operations.length).fill(UNKNOWN);
    operations.forEach(({ input, output }, i) => {
      if (input.op === "get" && output !== undefined) this.nodes[i] = this.answers.at(output);
    });
  }

  get bytes(): number {
    return this.answers.bytes + this.nodes.length * BYTES_PER_OPERATION;
  }

  next(state: number, operation: number): number {
    const { input, output, returnedAt } = this.operations[operation];
    switch (input.op) {
      case "get": {
        // State 0 is the unwritten key, for which a get may also return the empty string with its prefix.
        const isRight =
          output === undefined || state === this.nodes[operation] || (state === 0 && output === this.stringPrefix);
        return isRight ? state : WRONG;
      }
      case "put":
        return this.put(operation);
      case "append": {
        const after = this.append(state, input.value);
        // A pending append can be left out of the order, so don't try it where it would make every get invalid.
        return after === UNSEEN_STRING && returnedAt === undefined ? WRONG : after;
      }
    }
  }

  canReach(state: number, get: number): boolean {
    return state >= 0 && this.answers.isBelow(state, this.nodes[get]);
  }

  mayHelp(operation: number): boolean {
    const { op, value } = this.operations[operation].input;
    if (op === "append") return this.answers.mayContain(value);
    // If some values aren't strings, any put could be needed to make a later append valid.
    return op === "put" && (!this.hasOnlyTexts || this.put(operation) >= 0);
  }

  private put(operation: number): number {
    if (this.nodes[operation] === UNKNOWN) {
      const { value } = this.operations[operation].input;
      const node = this.answers.walk(0, value);
      this.nodes[operation] =
        node !== NOWHERE ? node : value.startsWith(this.stringPrefix) ? UNSEEN_STRING : UNSEEN_NON_STRING;
    }
    return this.nodes[operation];
  }

  private append(state: number, text: string): number {
    if (state === UNSEEN_STRING) return UNSEEN_STRING;
    if (state === UNSEEN_NON_STRING) return WRONG;
    // Appending to a value that isn't a string is invalid.
    if (state !== 0 && !this.hasOnlyTexts && !this.answers.startsWith(state, this.stringPrefix)) return WRONG;
    const node = this.answers.walk(state, state === 0 ? this.stringPrefix + text : text);
    return node === NOWHERE ? UNSEEN_STRING : node;
  }
}

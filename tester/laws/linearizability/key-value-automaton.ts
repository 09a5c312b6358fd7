import { Answers, NOWHERE } from "./answers";
import { WRONG, type Automaton } from "./automaton";
import type { KeyValueInput, KeyValueOutput } from "./model-operations";
import type { Operation } from "./operation";

/** Where no answer begins as what the key holds: a text, or something else. No get is right until a put. */
const LOST_TEXT = -2;
const LOST_OTHER = -3;
/** A put that wasn't looked up yet. */
const UNKNOWN = -4;
const BYTES_AN_OPERATION = 4;

/**
 * A key's states, by what its gets saw: the beginnings of answers (nodes of {@link Answers}), and one number for what none
 * begins with. Whatever is appended to that, it stays so. Of what isn't text there is another one.
 */
export class KeyValueAutomaton implements Automaton {
  private readonly answers: Answers;
  /** What a get saw; where a put leads. */
  private readonly nodes: Int32Array;

  /** `mark` and `hasOnlyTexts` as for `keyValueStoreInsight`. */
  constructor(
    private readonly operations: readonly Operation<KeyValueInput, KeyValueOutput>[],
    private readonly mark: string,
    private readonly hasOnlyTexts: boolean,
  ) {
    const seen = operations.filter(({ input, output }) => input.op === "get" && output !== undefined);
    this.answers = new Answers(seen.map(({ output }) => output!));
    this.nodes = new Int32Array(operations.length).fill(UNKNOWN);
    operations.forEach(({ input, output }, i) => {
      if (input.op === "get" && output !== undefined) this.nodes[i] = this.answers.at(output);
    });
  }

  get bytes(): number {
    return this.answers.bytes + this.nodes.length * BYTES_AN_OPERATION;
  }

  next(state: number, operation: number): number {
    const { input, output, returnedAt } = this.operations[operation];
    switch (input.op) {
      case "get": {
        const isRight =
          output === undefined || state === this.nodes[operation] || (state === 0 && output === this.mark);
        return isRight ? state : WRONG;
      }
      case "put":
        return this.put(operation);
      case "append": {
        const after = this.append(state, input.value);
        // Where nobody knows that it took effect, it needn't have.
        return after === LOST_TEXT && returnedAt === undefined ? WRONG : after;
      }
    }
  }

  canReach(state: number, get: number): boolean {
    return state >= 0 && this.answers.isBelow(state, this.nodes[get]);
  }

  mayHelp(operation: number): boolean {
    const { op, value } = this.operations[operation].input;
    if (op === "append") return this.answers.mayHold(value);
    // A text is also of use to appends.
    return op === "put" && (!this.hasOnlyTexts || this.put(operation) >= 0);
  }

  private put(operation: number): number {
    if (this.nodes[operation] === UNKNOWN) {
      const { value } = this.operations[operation].input;
      const node = this.answers.walk(0, value);
      this.nodes[operation] = node !== NOWHERE ? node : value.startsWith(this.mark) ? LOST_TEXT : LOST_OTHER;
    }
    return this.nodes[operation];
  }

  private append(state: number, text: string): number {
    if (state === LOST_TEXT) return LOST_TEXT;
    if (state === LOST_OTHER) return WRONG;
    if (state !== 0 && !this.hasOnlyTexts && !this.answers.startsWith(state, this.mark)) return WRONG;
    const node = this.answers.walk(state, state === 0 ? this.mark + text : text);
    return node === NOWHERE ? LOST_TEXT : node;
  }
}

import { WRONG, type Automaton } from "./automaton";
import { scramble } from "./hash";
import type { SearchHints } from "./search-hints";
import type { Model } from "./model";
import type { Operation } from "./operation";

/** The estimated memory for a state: a fixed overhead, plus at most two bytes for each character of its string. */
const STATE_BYTES = 64;
const CHAR_BYTES = 2;
/** The size of one cached transition: its key and its value. */
const STEP_BYTES = 12;

/** A generic automaton for any model. It calls the model once for each state and operation, and caches the result. */
export class Transitions<Input, Output, State extends string | number> implements Automaton {
  bytes = 0;
  private readonly states: State[] = [];
  private readonly ids = new Map<State, number>();
  /** An open-addressing hash table. The key is state × 2 × operations + operation, plus `operations` for `canReach`. */
  private keys = new Float64Array(256).fill(-1);
  private values = new Int32Array(256);
  private count = 0;

  constructor(
    private readonly model: Model<Input, Output, State>,
    private readonly hints: SearchHints<Input, Output, State> | undefined,
    private readonly operations: readonly Operation<Input, Output>[],
  ) {
    this.idOf(model.initial);
    this.bytes += this.keys.length * STEP_BYTES;
  }

  next(state: number, operation: number): number {
    const key = state * 2 * this.operations.length + operation;
    const slot = this.slotOf(key);
    if (this.keys[slot] === key) return this.values[slot];
    const { input, output } = this.operations[operation];
    const after = this.model.step(this.states[state], input, output);
    return this.store(slot, key, after === undefined ? WRONG : after === this.states[state] ? state : this.idOf(after));
  }

  canReach(state: number, operation: number): boolean {
    const key = (state * 2 + 1) * this.operations.length + operation;
    const slot = this.slotOf(key);
    if (this.keys[slot] === key) return this.values[slot] === 1;
    const { input, output } = this.operations[operation];
    return this.store(slot, key, this.hints!.canReach(this.states[state], input, output!) ? 1 : 0) === 1;
  }

  private idOf(state: State): number {
    let id = this.ids.get(state);
    if (id === undefined) {
      id = this.states.push(state) - 1;
      this.ids.set(state, id);
      this.bytes += STATE_BYTES + (typeof state === "string" ? state.length * CHAR_BYTES : 0);
    }
    return id;
  }

  /** Returns the slot that holds the key, or a free slot for it. */
  private slotOf(key: number): number {
    const { keys } = this;
    const mask = keys.length - 1;
    let slot = scramble(key ^ (key / 0x1_0000_0000)) & mask;
    while (keys[slot] !== key && keys[slot] !== -1) slot = (slot + 1) & mask;
    return slot;
  }

  private store(slot: number, key: number, value: number): number {
    this.keys[slot] = key;
    this.values[slot] = value;
    if (++this.count * 2 > this.keys.length) this.grow();
    return value;
  }

  private grow(): void {
    const { keys, values } = this;
    this.bytes += keys.length * STEP_BYTES;
    this.keys = new Float64Array(keys.length * 2).fill(-1);
    this.values = new Int32Array(keys.length * 2);
    for (let i = 0; i < keys.length; i++) {
      if (keys[i] === -1) continue;
      const slot = this.slotOf(keys[i]);
      this.keys[slot] = keys[i];
      this.values[slot] = values[i];
    }
  }
}

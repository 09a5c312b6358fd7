/** Generates test histories of concurrent clients against a simulated object, with or without injected errors. */
import { uniformInt } from "pure-rand/distribution/uniformInt";
import { xoroshiro128plus } from "pure-rand/generator/xoroshiro128plus";
import { keyValue, keyValueStore } from "./key-value";
import { type KeyValueInput, type KeyValueOutput } from "./model-operations";
import type { Model } from "./model";
import type { Operation } from "./operation";
import { register } from "./register";
import { type RegisterInput, type RegisterOutput } from "./model-operations";

/** Returns a random integer in [low, high]. */
type Draw = (low: number, high: number) => number;

/** The operations that clients issue, and the object's results. */
export interface SimulatedWorkload<Input, Output> {
  model: Model<Input, Output, string>;
  /** Returns a client's next operation. `tag` is unique in the history. */
  ask(draw: Draw, tag: string): Input;
  answer(state: string, input: Input): Output;
}

export interface Simulation {
  seed: number;
  clients: number;
  operations: number;
  /** The probability that an operation never returns, whether or not it took effect. Its client is then replaced. */
  openPpm: number;
  /** The probability that an operation reads a stale state, is dropped, or runs twice. */
  flawPpm: number;
}

/** The features to leave out of a {@link keyValueWorkload}. */
export interface Without {
  /** Use only gets and appends. */
  puts?: true;
  /** Use a few short values, including the empty one, so that a result can be explained in many ways. */
  uniqueValues?: true;
}

/** Returns a workload on `keys` keys, in which all kinds of operations are equally likely. */
export function keyValueWorkload(
  keys: number,
  without: Without = {},
): SimulatedWorkload<KeyValueInput, KeyValueOutput> {
  const valueOf = (draw: Draw, tag: string) => (without.uniqueValues ? ["", "a", "b", "ab"][draw(0, 3)] : `x ${tag} y`);
  return {
    model: keyValue,
    ask(draw, tag) {
      const op = (["get", "append", "put"] as const)[draw(0, without.puts ? 1 : 2)];
      return { op, key: String(draw(0, keys - 1)), value: op === "get" ? "" : valueOf(draw, tag) };
    },
    answer: (state, { op }) => (op === "get" ? state : ""),
  };
}

/** Returns a workload on one key that holds strings and other values, as a history file may. See `keyValueStore`. */
export function mixedWorkload(): SimulatedWorkload<KeyValueInput, KeyValueOutput> {
  const mark = '"';
  const other = "1";
  return {
    model: keyValueStore(mark),
    ask(draw) {
      const op = (["get", "get", "append", "put"] as const)[draw(0, 3)];
      const put = ["", mark, `${mark}a`, other][draw(0, 3)];
      return { op, key: "0", value: op === "put" ? put : op === "append" ? ["", "a"][draw(0, 1)] : "" };
    },
    answer: (state, { op }) => (op === "get" ? state : ""),
  };
}

/** Returns a workload on a register with few values, so that values repeat. */
export function registerWorkload(values: number): SimulatedWorkload<RegisterInput, RegisterOutput> {
  return {
    model: register("0"),
    ask(draw) {
      const a = String(draw(0, values - 1));
      const b = String(draw(0, values - 1));
      const op = draw(0, 2);
      if (op === 0) return { op: "read", key: "" };
      return op === 1 ? { op: "write", key: "", value: a } : { op: "cas", key: "", from: a, to: b };
    },
    answer: (state, input) => (input.op === "read" ? state : input.op === "write" || state === input.from),
  };
}

/** The current and past states of one part of the object. */
class PartStates {
  private readonly states: string[];

  constructor(
    initial: string,
    private readonly draw: Draw,
  ) {
    this.states = [initial];
  }

  /** Executes an operation and returns its result. With `isFlawed`, it injects an error. */
  take<Input, Output>({ model, answer }: SimulatedWorkload<Input, Output>, input: Input, isFlawed: boolean): Output {
    const state = this.states.at(-1)!;
    const flaw = isFlawed ? this.draw(0, 2) : -1;
    const seen = flaw === 0 ? this.states[this.draw(0, this.states.length - 1)] : state;
    // An invalid operation changes nothing, but returns as if it had succeeded.
    const after = model.step(state, input, undefined) ?? state;
    if (flaw !== 1) this.states.push(after);
    if (flaw === 2) this.states.push(model.step(after, input, undefined) ?? after);
    return answer(seen, input);
  }
}

/** Generates a history deterministically. Without injected errors, it is linearizable. */
export function simulate<Input, Output>(
  workload: SimulatedWorkload<Input, Output>,
  { seed, clients, operations, openPpm, flawPpm }: Simulation,
): Operation<Input, Output>[] {
  const rng = xoroshiro128plus(seed);
  const draw: Draw = (low, high) => uniformInt(rng, low, high);
  const chance = (ppm: number) => draw(0, 999_999) < ppm;
  const held = new Map<string, PartStates>();
  const history: Operation<Input, Output>[] = [];
  /** Each client's pending operation, with its result once it has executed. */
  const waiting = new Map<number, { operation: Operation<Input, Output>; answer?: Output }>();
  let names = clients;
  const clientNames = Array.from({ length: clients }, (_, i) => i);
  for (let n = 0; history.length < operations || waiting.size > 0; n++) {
    const client = draw(0, clients - 1);
    const open = waiting.get(client);
    if (open === undefined) {
      if (history.length === operations) continue;
      const input = workload.ask(draw, `${clientNames[client]} ${history.length}`);
      const name = `C${clientNames[client]}`;
      const operation = { client: name, input, output: undefined, invokedAt: n, returnedAt: undefined };
      history.push(operation);
      waiting.set(client, { operation });
    } else if (chance(openPpm)) {
      waiting.delete(client);
      clientNames[client] = names++;
    } else if (open.answer === undefined) {
      const part = workload.model.partOf(open.operation.input);
      const one = held.get(part) ?? new PartStates(workload.model.initial, draw);
      held.set(part, one);
      open.answer = one.take(workload, open.operation.input, chance(flawPpm));
    } else {
      open.operation.output = open.answer;
      open.operation.returnedAt = n;
      waiting.delete(client);
    }
  }
  return history;
}

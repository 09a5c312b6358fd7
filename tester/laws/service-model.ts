/** Builds the linearizability law from a lab's model of its service. */
import type { Json } from "../engine/trace/json-value";
import { canonical, canonicalOf } from "../engine/trace/canonical";
import { argumentsOf, resultOf, formatCall } from "../engine/trace/operations";
import type { Law } from "./law";
import type { CheckBudget } from "./linearizability/budget";
import type { Model } from "./linearizability/model";
import { linearizabilityLaw } from "./linearizable";

/** The sequential specification of a service: its behavior when it executes one operation at a time. */
export interface ServiceModel<State> {
  /** The state before the first operation. Every state must be JSON. */
  initial: State;
  /**
   * Returns the state after the operation, and the result that the clerk must return. It may modify `state` in place.
   */
  step(state: State, op: string, args: readonly Json[]): { state: State; result?: Json | undefined };
  /**
   * Names the part of the service that an operation touches, such as its key. Each part has its own state and is
   * checked separately, which is much faster.
   */
  partOf?(op: string, args: readonly Json[]): string;
  /**
   * Whether this result means that the operation may or may not have taken effect. If so, it counts as still pending.
   */
  isUncertain?(result: Json, op: string): boolean;
}

/** One operation. It caches the model's steps, because the search tries it in the same states many times. */
interface Input {
  op: string;
  args: readonly Json[];
  text: string;
  steps: Map<string, StepOutcome>;
}

/** The outcome of a step. Both fields are canonical JSON. */
interface StepOutcome {
  state: string;
  result: string;
}

/** A step may parse and serialize a state, so this budget allows fewer steps than the key/value store's. */
const BUDGET: CheckBudget = { steps: 500_000, memoryBytes: 64 * 1024 * 1024 };

/** The maximum total length of the states that one operation caches. */
const CACHED_CHARS_MAX = 20_000;

function applyCached<State>(model: ServiceModel<State>, before: string, { op, args, steps }: Input): StepOutcome {
  const known = steps.get(before);
  if (known !== undefined) return known;
  const { state, result = null } = model.step(JSON.parse(before) as State, op, args) ?? {};
  if (state === undefined) throw new Error(`The model's step must return { state, result }, but for ${op} it doesn't.`);
  const step = { state: canonicalOf(state), result: canonicalOf(result) };
  if (steps.size * before.length < CACHED_CHARS_MAX) steps.set(before, step);
  return step;
}

export function linearizableAs<State>(model: ServiceModel<State>): Law {
  const initial = canonicalOf(model.initial);
  const searchModel: Model<Input, string, string> = {
    initial,
    partOf: ({ op, args }) => (model.partOf === undefined ? "the service" : JSON.stringify(model.partOf(op, args))),
    step(before, input, output) {
      const { state, result } = applyCached(model, before, input);
      return output === undefined || output === result ? state : undefined;
    },
    tell: ({ text }, output) => (output === undefined || output === "null" ? text : `${text} → ${output}`),
  };
  return linearizabilityLaw({
    model: searchModel,
    budget: BUDGET,
    inputOf: (invoke) => ({ op: invoke.op, args: argumentsOf(invoke), text: formatCall(invoke), steps: new Map() }),
    outputOf(ok, { op }) {
      const result = resultOf(ok);
      return model.isUncertain?.(result, op) ? undefined : canonical(JSON.stringify(result));
    },
    // Without search hints, the checker can't shrink the history, so list the longest valid order and what couldn't
    // follow it.
    evidenceOf: ({ prefix, stuck }) => [...prefix, ...stuck].sort((a, b) => a.invokedAt - b.invokedAt),
    earlier: "earlier operations",
    wordsOf({ part, prefix, stuck }, format) {
      const state = prefix.reduce((before, { input }) => applyCached(model, before, input).state, initial);
      const answered = stuck.filter(({ output }) => output !== undefined);
      return {
        what: `No order of the operations on ${part} explains their results.`,
        expected: answered
          .map((each) => format({ ...each, output: applyCached(model, state, each.input).result }))
          .join(" or "),
        got: answered.map(format).join(" and "),
      };
    },
  });
}

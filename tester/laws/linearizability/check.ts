/**
 * The entry point of the linearizability checker. It splits a history into independent parts, such as keys, searches
 * each for a valid order, and shrinks a violation to a few operations.
 */
import { BUDGET, type CheckBudget } from "./budget";
import type { SearchHints } from "./search-hints";
import type { Model } from "./model";
import type { Operation } from "./operation";
import { narrowToWindow } from "./narrow";
import { Part } from "./part";
import { OrderFinder, type OrderSearchResult } from "./search";
import { minimizeViolation } from "./smallest";

/** One part of a linearizable history, with a valid order. The order may omit operations that never returned. */
interface OrderedPart<Input, Output> {
  part: string;
  order: Operation<Input, Output>[];
}

/** The result of checking a history for linearizability (Herlihy & Wing 1990). */
export type HistoryVerdict<Input, Output> =
  | { kind: "linearizable"; parts: OrderedPart<Input, Output>[] }
  | {
      kind: "not";
      part: string;
      /** A small set of operations that has no valid order, sorted by invocation (smallest.ts). */
      smallest: Operation<Input, Output>[];
      /** The longest partial linearization that the search found. */
      prefix: Operation<Input, Output>[];
      /** The candidates for the operation after `prefix`. None of them is valid there. */
      stuck: Operation<Input, Output>[];
    }
  /** The budget ran out. `why` is a phrase to print after "unknown: ". */
  | { kind: "unknown"; part: string; why: string };

export interface Spent {
  steps: number;
}

/**
 * Checks each part of a history with its own budget. A part that isn't linearizable takes precedence over an unknown
 * one.
 */
export function check<Input, Output, State extends string | number>(
  model: Model<Input, Output, State>,
  operations: readonly Operation<Input, Output>[],
  budget: CheckBudget = BUDGET,
  hints?: SearchHints<Input, Output, State>,
  spent: Spent = { steps: 0 },
): HistoryVerdict<Input, Output> {
  const parts: OrderedPart<Input, Output>[] = [];
  let unknown: HistoryVerdict<Input, Output> | undefined;
  for (const [name, partOperations] of groupByPart(model, operations)) {
    const part = new Part(model, hints, partOperations);
    const search = new OrderFinder(part as never);
    const found = search.run(budget);
    spent.steps += search.steps;
    if (found === "none") return buildViolation(name, part, search, budget, spent);
    if (found === "order") parts.push({ part: name, order: search.getOrder().map((i) => part.operations[i]) });
    else unknown ??= { kind: "unknown", part: name, why: describeNoVerdict(found, budget) };
  }
  return unknown ?? { kind: "linearizable", parts };
}

/** Groups operations by part (such as a key), in order of first appearance. */
function groupByPart<Input, Output>(
  model: Pick<Model<Input, Output, never>, "partOf">,
  operations: readonly Operation<Input, Output>[],
): Map<string, Operation<Input, Output>[]> {
  const parts = new Map<string, Operation<Input, Output>[]>();
  for (const each of operations) {
    const part = model.partOf(each.input);
    const partOperations = parts.get(part);
    if (partOperations === undefined) parts.set(part, [each]);
    else partOperations.push(each);
  }
  return parts;
}

function describeNoVerdict(found: OrderSearchResult, { steps, memoryBytes }: CheckBudget): string {
  const unit = steps === 1 ? "step" : "steps";
  if (found === "out of steps") return `no verdict after ${steps.toLocaleString("en-US")} ${unit} of the search`;
  return `no verdict within ${Math.round(memoryBytes / 1024 / 1024)} MiB of memory`;
}

function buildViolation<Input, Output, State extends string | number>(
  name: string,
  part: Part<Input, Output, State>,
  search: OrderFinder,
  budget: CheckBudget,
  spent: Spent,
): HistoryVerdict<Input, Output> {
  const { operations } = part;
  const { prefix, stuck } = search.findDeadEnd();
  const narrow = narrowToWindow(part as never, search, budget, spent);
  const smallest = minimizeViolation(narrow.part, budget, spent).map(
    (i) => narrow.originalOf(narrow.part.operations[i]) as Operation<Input, Output>,
  );
  return {
    kind: "not",
    part: name,
    smallest: smallest.sort((a, b) => a.invokedAt - b.invokedAt),
    prefix: prefix.map((i) => operations[i]),
    stuck: stuck.map((i) => operations[i]),
  };
}

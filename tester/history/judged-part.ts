/**
 * Checks each part of a history, meaning each key or register, for linearizability. `raftlab check-history` builds its
 * report from the results.
 */
import type { ParsedHistory } from "./read/history";
import { plainTexts } from "./read/key-value";
import { anomalyOf } from "../laws/linearizability/anomalies";
import { check, type HistoryVerdict, type Spent } from "../laws/linearizability/check";
import type { CheckBudget } from "../laws/linearizability/budget";
import type { KeyValueInput, KeyValueOutput } from "../laws/linearizability/model-operations";
import type { Operation } from "../laws/linearizability/operation";
import { clientName } from "./views/words";

export type AnyOperation = Operation<unknown, unknown>;

export interface JudgedPart {
  /** The name for use in a sentence: `key "x"`, `the register`. */
  name: string;
  operations: AnyOperation[];
  verdict: HistoryVerdict<unknown, unknown>;
  /** The valid order that was found, or else the longest valid prefix. */
  order: readonly AnyOperation[];
  /** A sentence that names a well-known anomaly, such as a stale read, if one is evident without a search. */
  anomaly?: string | undefined;
}

/**
 * The total step budget for all keys, as a multiple of one key's budget. It bounds the time for a history with many
 * keys.
 */
const TOTAL_BUDGET_FACTOR = 10;

function nameOf({ name }: ParsedHistory, part: string): string {
  if (name === "key-value") return `key ${part}`;
  return part === "" ? "the register" : `register ${part}`;
}

/**
 * Checks each key or register separately, so that a violation on one key doesn't hide the valid order of another. The
 * results are sorted by name.
 */
export function checkParts(history: ParsedHistory, budget: CheckBudget): JudgedPart[] {
  const parts = Map.groupBy(history.operations, ({ input }) => history.model.partOf(input));
  const spent: Spent = { steps: 0 };
  return sortNaturally([...parts.keys()]).map((part) => checkPart(history, part, parts.get(part)!, budget, spent));
}

/** Sorts names in natural order (2 before 10), ignoring the quotes around a string. */
function sortNaturally(names: readonly string[]): string[] {
  const collator = new Intl.Collator("en", { numeric: true });
  const bare = new Map(names.map((name) => [name, /^"(.*)"$/s.exec(name)?.[1] ?? name]));
  return names.toSorted((a, b) => collator.compare(bare.get(a)!, bare.get(b)!));
}

function checkPart(
  history: ParsedHistory,
  part: string,
  operations: AnyOperation[],
  budget: CheckBudget,
  spent: Spent,
): JudgedPart {
  const name = nameOf(history, part);
  const steps = budget.steps * TOTAL_BUDGET_FACTOR;
  if (spent.steps >= steps) {
    const why = `no verdict after ${steps.toLocaleString("en-US")} search steps across all keys`;
    return { name, operations, verdict: { kind: "unknown", part, why }, order: [] };
  }
  const verdict = check(history.model, operations, budget, history.hints, spent);
  const order = verdict.kind === "linearizable" ? verdict.parts[0].order : verdict.kind === "not" ? verdict.prefix : [];
  return {
    name,
    operations,
    verdict,
    order,
    anomaly: verdict.kind === "not" ? describeAnomaly(history, operations) : undefined,
  };
}

function describeAnomaly({ name, clock }: ParsedHistory, operations: readonly AnyOperation[]): string | undefined {
  if (name !== "key-value") return undefined;
  const texts = plainTexts(operations as readonly Operation<KeyValueInput, KeyValueOutput>[]);
  const named = texts?.map((each) => ({ ...each, client: clientName(each.client) }));
  const anomaly = named === undefined ? undefined : anomalyOf(named, (event) => `${clock} ${event}`);
  if (anomaly === undefined) return undefined;
  const { kind, what, expected, got } = anomaly;
  return `${kind[0].toUpperCase()}${kind.slice(1)}: ${what} Expected ${expected}, got ${got}.`;
}

/**
 * Returns the keys or registers that aren't linearizable: those with a named anomaly first, then by the size of the
 * counterexample, then by name.
 */
export function rankViolations(parts: readonly JudgedPart[]): JudgedPart[] {
  const rank = ({ anomaly }: JudgedPart) => (anomaly === undefined ? 1 : 0);
  const size = ({ verdict }: JudgedPart) => (verdict.kind === "not" ? verdict.smallest.length : 0);
  const bad = parts.filter(({ verdict }) => verdict.kind === "not");
  return bad.sort((a, b) => rank(a) - rank(b) || size(a) - size(b));
}

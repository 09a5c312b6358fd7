/**
 * The core of `raftlab check-history`: checks a history of client operations for linearizability, and builds the report
 * with its verdict and the data for its chart. A part is one key or register, which is checked by itself.
 */
import { counted } from "../base/text/counted";
import { listed } from "../base/text/shown";
import type { ParsedHistory } from "./read/history";
import type { CheckBudget } from "../laws/linearizability/budget";
import type { KeyValueInput } from "../laws/linearizability/model-operations";
import type { HistoryReport, PageOperation } from "./views/history-report";
import { shorten } from "./views/words";
import { formatSeconds } from "../engine/trace/event";
import { formatValueEnds, formatStatesAfter, formatInitialState, DISPLAY_MAX } from "./state-text";
import { checkParts, rankViolations, type AnyOperation, type JudgedPart } from "./judged-part";

/** The maximum length of an operation's description, so that a long reply isn't held in memory a second time. */
const DESCRIPTION_MAX = 10_000;

function toPageOperations(
  history: ParsedHistory,
  { operations, verdict, order }: JudgedPart,
  part: number,
): PageOperation[] {
  const places = new Map(order.map((each, i) => [each, i]));
  const states = formatStatesAfter(history, order);
  // The verdict "not" means not linearizable. Its `smallest` is a small set of operations without a valid order, and
  // `stuck` has the candidates that failed to extend the longest valid order.
  const violation = verdict.kind === "not" ? verdict : undefined;
  const smallestSet = new Set(violation?.smallest);
  const stuckSet = new Set(violation?.stuck);
  return operations.map((each) => {
    const { client, input, output, invokedAt: from, returnedAt: to } = each;
    const place = places.get(each);
    return {
      client,
      part,
      text: shorten(history.model.tell(input, output), DESCRIPTION_MAX),
      label: shorten(labelOf(history, each), DISPLAY_MAX),
      from,
      to: to ?? null,
      ...timeOf(history, each),
      place: place === undefined ? null : place + 1,
      ...(place === undefined ? {} : { after: states[place] }),
      isSmallest: smallestSet.has(each),
      isStuck: stuckSet.has(each),
    };
  });
}

/** Returns a bar's label. It omits the key, because the chart normally shows only one key. */
function labelOf({ name, model }: ParsedHistory, { input, output }: AnyOperation): string {
  if (name !== "key-value") return model.tell(input, output);
  const { op, value } = input as KeyValueInput;
  if (op === "get") return `get → ${output === undefined ? "?" : formatValueEnds(output as string)}`;
  return `${op} ${op === "put" ? formatValueEnds(value) : JSON.stringify(value)}`;
}

function timeOf({ timesUs }: ParsedHistory, { invokedAt, returnedAt }: AnyOperation): Pick<PageOperation, "time"> {
  const fromUs = timesUs.get(invokedAt);
  const toUs = returnedAt === undefined ? undefined : timesUs.get(returnedAt);
  if (fromUs === undefined) return {};
  return {
    time: toUs === undefined ? `from ${formatSeconds(fromUs)}` : `${formatSeconds(fromUs)} to ${formatSeconds(toUs)}`,
  };
}

type Conclusion = Pick<HistoryReport, "verdict" | "headline" | "sentences" | "stop">;

function describeViolation(history: ParsedHistory, firstBad: JudgedPart, parts: readonly JudgedPart[]): Conclusion {
  const { name, operations, order, anomaly } = firstBad;
  const others = parts.filter((part) => part !== firstBad && part.verdict.kind === "not").map((part) => part.name);
  const finalState = formatStatesAfter(history, order).at(-1) ?? formatInitialState(history);
  return {
    verdict: "not",
    headline: `Not linearizable: no order of the operations on ${name} explains what the clients saw.`,
    sentences: [
      ...(anomaly === undefined ? [] : [anomaly]),
      ...(others.length === 0 ? [] : [`The same is true of ${listed(others)}.`]),
    ],
    stop:
      `The longest valid order has ${order.length} of the ${counted(operations.length, "operation")} on ${name}. ` +
      `After them, the value is ${finalState}, and no other operation can come next.`,
  };
}

const ALL_FAILED = "Every operation failed, so the history says nothing about what the store holds.";

/** @param worst undefined if the history has no operations */
function buildConclusion(
  history: ParsedHistory,
  worst: JudgedPart | undefined,
  parts: readonly JudgedPart[],
): Conclusion {
  if (worst?.verdict.kind === "not") return describeViolation(history, worst, parts);
  if (worst?.verdict.kind === "unknown") {
    return {
      verdict: "unknown",
      headline: `Unknown: ${worst.verdict.why}, on ${worst.name}.`,
      sentences: [
        "Use a larger --budget to search longer. This isn't a pass: the history may or may not be linearizable.",
      ],
    };
  }
  return {
    verdict: "linearizable",
    headline:
      "Linearizable: the operations have an order that explains all results, with each one taking effect between its call and its return.",
    sentences: parts.length === 0 ? [ALL_FAILED] : [],
  };
}

/** Checks a history that was read without errors, and builds its report. `file` is the name that the user typed. */
export function buildHistoryReport(file: string, history: ParsedHistory, budget: CheckBudget): HistoryReport {
  const parts = checkParts(history, budget);
  const operations = parts.flatMap((part, i) => toPageOperations(history, part, i)).sort((a, b) => a.from - b.from);
  const worst = rankViolations(parts).at(0) ?? parts.find(({ verdict }) => verdict.kind === "unknown") ?? parts[0];
  return {
    file,
    model: history.name,
    ...buildConclusion(history, worst, parts),
    data: {
      clock: history.clock,
      parts: parts.map(({ name, verdict, operations: { length } }) => ({
        name,
        verdict: verdict.kind,
        operations: length,
      })),
      first: parts.indexOf(worst),
      operations,
    },
  };
}

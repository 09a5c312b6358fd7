/**
 * When a key/value operation returns a wrong result, picks the few operations on the same key that show why it is
 * wrong. The failure's page draws them as bars over time.
 */
import { brief } from "../../engine/trace/brief";
import { argumentsOf, formatResult, isWrite } from "../../engine/trace/operations";
import { formatBriefValue } from "../../engine/trace/sentences";
import type { TraceIndex } from "../../explain/trace-index";
import type { Violation } from "../../laws/violation";
import { operationsIn, type Operation } from "../clerk-operations";
import type { OperationBar } from "./step";

const BARS_MAX = 4;

/** Finds the operation that ends the run. Returns the other operations on its key, followed by that operation. */
function operationsOnKey({ events }: TraceIndex, { n }: Violation): Operation[] {
  const all = operationsIn(events.slice(0, n + 1));
  const last = all.find(({ ok }) => ok?.n === n);
  const keyOf = ({ invoke }: Operation): string => JSON.stringify(argumentsOf(invoke)[0]);
  return last === undefined ? [] : [...all.filter((each) => each !== last && keyOf(each) === keyOf(last)), last];
}

/**
 * Returns the writes that the last operation contradicts. One is the write that the law names, or else the write of the
 * expected value. The other is the write of the value that the operation returned.
 */
export function findConflictingWrites(run: TraceIndex, violation: Violation): Operation[] {
  const all = operationsOnKey(run, violation);
  // Drop the wrong operation itself.
  all.pop();
  const writes = all.filter(({ invoke }) => isWrite(invoke));
  const findWriteOf = (text: string): Operation | undefined =>
    writes.findLast(({ invoke }) => text.includes(JSON.stringify(argumentsOf(invoke)[1])));
  const citedWrite = writes.find(({ invoke }) => invoke.n === violation.writeAt);
  return [...new Set([citedWrite ?? findWriteOf(violation.expected), findWriteOf(violation.got)])].filter(
    (each) => each !== undefined,
  );
}

/** Returns the key and its bars in order, or undefined unless a wrong result conflicts with other operations. */
export function buildOperationBars(
  run: TraceIndex,
  violation: Violation,
): { key: string; bars: OperationBar[] } | undefined {
  const all = operationsOnKey(run, violation);
  if (all.length < 2) return undefined;
  const last = all.at(-1)!;
  const conflict = findConflictingWrites(run, violation).map(({ invoke }) => invoke);
  const barInvokes = [...new Set([last.invoke, ...conflict, ...all.map(({ invoke }) => invoke).reverse()])].slice(
    0,
    BARS_MAX,
  );
  const bars = all
    .filter(({ invoke }) => barInvokes.includes(invoke))
    .map(({ invoke, ok }): OperationBar => {
      const values = argumentsOf(invoke)
        .slice(1)
        .map((each) => brief(JSON.stringify(each), 16));
      const result = ok && formatResult(ok);
      return {
        clerk: invoke.server,
        label: [invoke.op, values.join(", "), result && `→ ${formatBriefValue(result)}`].filter(Boolean).join(" "),
        from: { n: invoke.n, atUs: invoke.atUs },
        until: ok && { n: ok.n, atUs: ok.atUs },
        look: invoke === last.invoke ? "wrong" : conflict.includes(invoke) ? "cited" : "plain",
      };
    });
  return { key: brief(JSON.stringify(argumentsOf(last.invoke)[0]) ?? "the service", 30), bars };
}

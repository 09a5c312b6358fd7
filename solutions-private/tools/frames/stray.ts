/** Checks that a frame's values belong to the event that the sentence above it names. */
import type { EventOf, TraceEvent } from "../../../tester/engine/trace/event";
import { findCode } from "../../../tester/explain/locate/find-code";
import { traceOf } from "../../../tester/explain/parsed-trace";
import type { ExplainedResult } from "../../../tester/explain/explain";

/** Returns the entries that a server applied in one turn, which begins with event `n`. */
function appliedIn(events: readonly TraceEvent[], n: number): EventOf<"apply">[] {
  const first = events[n];
  const isOwn = (event: TraceEvent): boolean =>
    event.atUs === first.atUs && "server" in first && "server" in event && event.server === first.server;
  return events.slice(n).filter((event): event is EventOf<"apply"> => event.kind === "apply" && isOwn(event));
}

/** Returns what is wrong with the first frame, or undefined if nothing is. */
export function strayValue(result: ExplainedResult): string | undefined {
  const { site } = findCode(result);
  if (site === undefined) return undefined;
  const { run, failure } = result.runReport!;
  const { events } = traceOf(run, result.trace!);
  const values = site.values?.map(({ value }) => value) ?? [];
  const named = events[failure!.origin?.n ?? run.violation!.n];
  const applied = appliedIn(events, site.n);
  const isShown = ({ index }: EventOf<"apply">): boolean => values.includes(`${index}`);
  if (
    named.kind === "apply" &&
    applied.includes(named) &&
    !isShown(named) &&
    /\bindex\b/i.test(site.source[site.line - 1])
  )
    return applied.some(isShown) ? `the frame has another index than ${named.index}` : undefined;
  const write = events[run.violation!.writeAt ?? -1];
  if (write?.kind !== "invoke" || !failure!.violation.what.includes(write.value ?? "")) return undefined;
  // An append also reads the key's earlier value.
  const keys = events.flatMap((event) => (event.kind === "invoke" && event.key !== write.key ? event.key : []));
  const other = keys.find((key) => values.includes(JSON.stringify(key)));
  return other === undefined ? undefined : `the frame has the key "${other}" of another operation`;
}

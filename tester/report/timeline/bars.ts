/** Finds what the full timeline draws as bars: the clerks' operations, and the stalls (delays of one thread). */
import type { NodeId, TraceEvent } from "../../engine/trace/event";
import { formatCall } from "../../engine/trace/operations";
import { findStallSpans } from "../../engine/trace/stalls";
import { operationsIn } from "../clerk-operations";

export interface Bar {
  node: NodeId;
  fromTurn: number;
  toTurn: number;
  /** True if it never ended. */
  isOpen: boolean;
  label: string;
  /** For a stall, its column beside the lane, from 1. */
  column?: number;
}

/** @param turnOf returns the turn of an event, and the run's last turn for none */
export function collectBars(events: readonly TraceEvent[], turnOf: (event: TraceEvent | undefined) => number): Bar[] {
  const bars: Bar[] = operationsIn(events).map(({ invoke, ok }) => ({
    node: invoke.server,
    fromTurn: turnOf(invoke),
    toTurn: turnOf(ok),
    isOpen: !ok,
    label: formatCall(invoke),
  }));
  for (const { stall, end } of findStallSpans(events)) {
    const fromTurn = turnOf(stall);
    const beside = bars.filter((each) => each.node === stall.server && each.toTurn >= fromTurn);
    let column = 1;
    while (beside.some((each) => each.column === column)) column++;
    const label = `‖ ${stall.place.split("/").at(-1)}`;
    bars.push({ node: stall.server, fromTurn, toTurn: turnOf(end), isOpen: end?.kind !== "unstall", label, column });
  }
  return bars;
}

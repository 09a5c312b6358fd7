/** Finds the line at which a thread was held up, by a stall of the tester or in a deadlock. */
import { type NodeId } from "../../engine/trace/event";
import { THREAD } from "../../engine/trace/stalls";
import type { Violation } from "../../laws/violation";
import type { AnnotatedStep, Recording } from "../replay/recording";
import { parseFrame, type SourcePlace } from "../../engine/trace/stack-frame";

/** The report of a deadlock lists threads in place of a stack. */
export function isDeadlock({ error, frames }: Violation): boolean {
  return error?.kind === "deadlock" && frames.length > 0;
}

/** Marks the first thread in the report of a deadlock, which lists the likeliest cause first. */
export function firstBlocked(run: Recording, { servers, n, frames }: Violation): AnnotatedStep | undefined {
  return heldAt(run, servers[0], n, parseFrame(frames.at(0)), `a ${THREAD} waits here`);
}

/** Marks the end of the window of the stall in event `n`. The code above it is the window. */
export function lastStall(run: Recording, n: number | undefined): AnnotatedStep | undefined {
  const stall = run.events.filter((event) => event.kind === "stall").find((event) => event.n === n);
  return (
    stall && heldAt(run, stall.server, stall.n, parseFrame(stall.place), `the tester delayed a ${THREAD} before this`)
  );
}

function heldAt(
  run: Recording,
  node: NodeId,
  n: number,
  place: SourcePlace | undefined,
  note: string,
): AnnotatedStep | undefined {
  const turn = run.lastTurn(node, n);
  if (place === undefined || turn === undefined) return undefined;
  return { ...run.stepAtLine(turn, { file: place.file, line: place.line }, note), position: -1 };
}

/** Finds the line at which a thread was held up, by a stall of the tester or in a deadlock. */
import { placeIn, type NodeId } from "../../engine/trace/event";
import { THREAD } from "../../engine/trace/stalls";
import type { Violation } from "../../laws/violation";
import type { AnnotatedStep, Recording } from "../replay/recording";

/** The report of a deadlock lists threads in place of a stack. */
export function isDeadlock({ frames }: Violation): boolean {
  return frames.at(0)?.startsWith(`a ${THREAD} `) === true;
}

/** Marks the first thread in the report of a deadlock, which lists the likeliest cause first. */
export function firstBlocked(run: Recording, { servers, n, frames }: Violation): AnnotatedStep | undefined {
  return heldAt(run, servers[0], n, placeIn(frames), `a ${THREAD} waits here`);
}

/** Marks the end of the window of the last stall that the report describes. The code above it is the window. */
export function lastStall(run: Recording, paragraphs: readonly string[]): AnnotatedStep | undefined {
  const stalls = run.events.filter((event) => event.kind === "stall");
  const stall = stalls.findLast(({ next }) => paragraphs.some((paragraph) => paragraph.includes(next)));
  return stall && heldAt(run, stall.server, stall.n, stall.place, `the tester delayed a ${THREAD} before this`);
}

function heldAt(
  run: Recording,
  node: NodeId,
  n: number,
  place: string | undefined,
  note: string,
): AnnotatedStep | undefined {
  const [file, line] = place?.split(":") ?? [];
  const turn = run.lastTurn(node, n);
  if (line === undefined || turn === undefined) return undefined;
  return { ...run.stepAtLine(turn, { file, line: Number(line) }, note), position: -1 };
}

/**
 * Finds the source line at which a thread was held up, so that a failure report can show it. The thread is either in a
 * deadlock, or in a stall, a delay that the tester imposed on it.
 */
import type { EventOf, NodeId } from "../../engine/trace/event";
import { parseFrame, type SourcePlace, parseWait, type WaitKind } from "../../engine/trace/stack-frame";
import type { Violation } from "../../laws/violation";
import type { AnnotatedHit, HitNote } from "../annotated-hit";
import { callersOf } from "../replay/flow";
import { parseReports, type RecordedHit } from "../replay/probed";
import type { Recording } from "../replay/recording";

type Stall = EventOf<"stall">;

/** Marks the first thread in the report of a deadlock, which lists the likeliest cause first. */
export function locateDeadlock(run: Recording, violation: Violation): AnnotatedHit | undefined {
  const { frames } = findBlockedCall(violation) ?? violation;
  return heldAt(run, violation.servers[0], violation.n, parseFrame(frames.at(0)), { kind: "deadlocked" });
}

/**
 * Marks the line before which a thread was stalled. The code above it is the race's window. If the stall is at the
 * start of a helper, the window is in its caller, so the call is marked.
 */
export function locateStall(run: Recording, stall: Stall): AnnotatedHit | undefined {
  const held = heldAt(run, stall.server, stall.n, parseFrame(stall.place), { kind: "stalled-before" });
  if (held === undefined) return undefined;
  const call = callAround(run, stall, held);
  const hit = call === undefined ? held : { ...call, note: { kind: "stalled-in-call" } as const };
  return { ...hit, endsWindow: true };
}

/**
 * Returns the call that led to a stall, in the innermost function that also holds the thread's previous action. Returns
 * undefined if that action is above the stall in the same function, where the window is already visible.
 */
function callAround(run: Recording, stall: Stall, held: RecordedHit): RecordedHit | undefined {
  const { structure } = run;
  // `stall.did` describes what the thread did before the stall. Its last item ends like `at file:12 (in name)`.
  const [, file, line] = / at (\S+):(\d+) \(in \S+\)$/.exec(stall.did.at(-1) ?? "") ?? [];
  const earlier = structure.functionAt({ file, line: Number(line) });
  // The turn's recording has a line `stall 2` where stall 2 happened. The reports before that line give its position
  // among the hits.
  const mark = held.turn.probed.search(new RegExp(`^stall\\s${stall.stall}$`, "m"));
  if (earlier === undefined || mark < 0) return undefined;
  if (earlier === structure.functionAt(held.probe) && Number(line) < held.probe.line) return undefined;
  const position = parseReports(held.turn.probed.slice(0, mark), structure.probes).length;
  const stack = callersOf(run, { ...held, position });
  const holders = [earlier, ...structure.callersOf(earlier).map((call) => structure.functionAround(call))];
  return stack.find(({ probe }) => holders.includes(structure.functionAround(probe))) ?? stack.at(0);
}

function heldAt(
  run: Recording,
  node: NodeId,
  n: number,
  place: SourcePlace | undefined,
  note: HitNote,
): AnnotatedHit | undefined {
  const turn = run.lastTurn(node, n);
  if (place === undefined || turn === undefined) return undefined;
  return { ...run.hitAtLine(turn, place), note, position: -1 };
}

/** The functions that the tester calls and waits for, in all editions of the course. */
const TESTER_CALLS =
  /^(?:Raft\.(?:Start|PutCommand|GetState|Snapshot|Kill|Stop)|\w*Server\.Kill|Make|MakeRSM|NewPeer|StartKVServer)$/;

interface Thread {
  /** Its innermost frame, and then the callers. */
  frames: string[];
  wait: WaitKind | undefined;
  /** The function that the tester called, if this thread is the tester's. */
  call: string | undefined;
}

/** The report of a deadlock lists threads in place of a stack. */
export function isDeadlock({ error, frames }: Pick<Violation, "error" | "frames">): boolean {
  return error?.kind === "deadlock" && frames.length > 0;
}

function parseThreads(lines: readonly string[]): Thread[] {
  return lines
    .join("\n")
    .split(/\n(?!\s*called by )/)
    .map((text) => {
      const frames = text.split("\n");
      const outermost = parseFrame(frames.at(-1))?.name?.split(" ").at(-1) ?? "";
      return { frames, wait: parseWait(frames[0]), call: TESTER_CALLS.exec(outermost)?.[0].split(".").at(-1) };
    });
}

/**
 * Returns the tester's call, and the report's frames with that thread first. It finds nothing if such a call waits for
 * a lock. The lock's holder is then the cause, and the report has already put the likeliest one first.
 */
export function findBlockedCall(violation: Violation): { call: string; frames: string[] } | undefined {
  if (!isDeadlock(violation)) return undefined;
  const threads = parseThreads(violation.frames);
  const calls = threads.filter(({ call }) => call !== undefined);
  if (calls.length === 0 || calls.some(({ wait }) => wait === "lock")) return undefined;
  return { call: calls[0].call!, frames: [...new Set([calls[0], ...threads])].flatMap(({ frames }) => frames) };
}

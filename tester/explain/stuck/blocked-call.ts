/** Finds the tester's own call, such as `Raft.Start`, among the blocked threads in the report of a deadlock. */
import { parseFrame, parseWait, type WaitKind } from "../../engine/trace/stack-frame";
import type { Violation } from "../../laws/violation";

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

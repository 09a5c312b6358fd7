/**
 * Improves the report of a deadlock in a threaded program. If one of the blocked threads is the tester's own call, such
 * as `Raft.Start`, the report names that call and lists it first.
 */
import { nameOf } from "../../engine/trace/event";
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
 * Names the tester's call and lists it first, unless such a call waits for a lock. The lock's holder is then the cause,
 * and the report has already put the likeliest one first.
 *
 * @param servers the number of servers in the run
 */
export function withBlockedCall(violation: Violation, servers: number): Violation {
  if (!isDeadlock(violation)) return violation;
  const threads = parseThreads(violation.frames);
  const calls = threads.filter(({ call }) => call !== undefined);
  if (calls.length === 0 || calls.some(({ wait }) => wait === "lock")) return violation;
  const name = nameOf(violation.servers[0], servers);
  return {
    ...violation,
    what: `${name} is stuck in the tester's call of ${calls[0].call}, which must return at once.`,
    frames: [...new Set([calls[0], ...threads])].flatMap(({ frames }) => frames),
  };
}

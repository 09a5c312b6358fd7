import { isEndless, nameOf, type Thrown } from "../engine/trace/event";
import type { Law } from "./law";
import { parseFrame } from "../engine/trace/stack-frame";

/** The name of this law. The watchdog uses the same name when it stops a loop whose steps aren't counted. */
export const ENDLESS_EVENT = "endless-event";

const BUSY_WAIT =
  "a loop that waits for the clock. The clock doesn't advance while your code runs, so wait with `await sleep(…)`.";
const ENDLESS =
  "the loop never changes its own condition. No reply or timer can arrive while it runs, " +
  "so a loop that waits needs `await sleep(…)`.";

/**
 * Fails code that never returns to the event loop. The tester counts loop iterations and calls, not time, so the result
 * is the same on every machine.
 */
export const endlessEvent: Law = {
  name: ENDLESS_EVENT,
  title: "Your code must not loop forever",
  source: "",
  often: ENDLESS,
  isSafety: false,
  kind: "wrong result",
  watches: ["throw"],
  fold:
    ({ servers }) =>
    (event) => {
      if (event.kind !== "throw" || !isEndless(event.error)) return undefined;
      const { server, error } = event;
      const often = error.how === "busy-wait" ? BUSY_WAIT : ENDLESS;
      const what = `${nameOf(server, servers)} is stuck in ${describeLoop(error)}`;
      return { servers: [server], what, expected: "", got: "", often, frames: error.frames };
    },
};

/** Describes the loop (`a loop at raft.ts:31: while (votes < 2)`), or the function that keeps being called. */
function describeLoop({ text: loop, frames }: Thrown): string {
  const { name, file, line } = parseFrame(frames.at(0)) ?? {};
  const at = file === undefined ? "" : ` at ${file}:${line}`;
  if (loop !== "") return `a loop${at}: ${loop}`;
  return `an endless chain of calls: ${name ?? "a function"}${at} keeps being called.`;
}

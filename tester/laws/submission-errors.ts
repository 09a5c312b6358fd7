/** Turns an error in the submission's code into a violation, and recognizes the same error in another run. */
import { nameOf, describeTodo, type NodeId } from "../engine/trace/event";
import type { Law } from "./law";
import type { Violation } from "./violation";

const UNCAUGHT_ABORT =
  "a wait that a signal cancels throws an AbortError. Catch it where you start the task, and throw any other error " +
  "again: see docs/students/raft-in-typescript.md#cancel-with-a-signal.";

/** Identifies an error across runs and edits. Ignores its numbers, and whether the caller was async. */
export function errorKey({ error, what }: Pick<Violation, "error" | "what">): string {
  return (error?.text ?? what).replace(/\d+/g, "0");
}

/**
 * Fails a run on any error in the submission: an exception, an unhandled rejection, a misuse of the interface, or a
 * stub.
 */
export const submissionErrors: Law = {
  name: "submission",
  title: "The submission's code must run without errors",
  source: "",
  kind: "wrong result",
  watches: ["send", "deliver", "throw"],
  fold: ({ servers }) => {
    const callers = [] as NodeId[];
    const latestCallByServer = new Map<number, number>();
    return (event) => {
      const { kind } = event;
      if (kind === "send") callers[event.call] = event.server;
      if (kind === "deliver") latestCallByServer.set(event.server, event.call);
      if (kind !== "throw") return undefined;
      const { text, frames, how, code, todo, halt } = event.error;
      const caller = callers[latestCallByServer.get(event.server) ?? -1] as NodeId | undefined;
      const name = nameOf(event.server, servers);
      // A request for a missing handler fails at the receiver, but the mistake is the caller's, so name the caller.
      const subject = code === "no-handler" && caller !== undefined ? nameOf(caller, servers) : name;
      const verb = how === "throw" ? "threw " : how === "rejection" ? "has an unhandled rejection: " : "";
      // Add a colon before a text that is a sentence of its own. The texts about missing methods continue the subject:
      // `S0 calls "Raft.x", but …`.
      const separator = verb === "" && subject === name && code !== "no-such-method" ? ": " : " ";
      const what = todo === undefined ? `${subject}${separator}${verb}${text}` : describeTodo(todo);
      const error = { kind: halt ?? "other", text } as const;
      const found = { servers: [event.server], what, expected: "", got: "", frames: collapseRepeats(frames) };
      return { ...found, error, todo, ...(text.startsWith("AbortError: ") && { often: UNCAUGHT_ABORT }) };
    };
  },
};

/** Collapses consecutive identical stack frames. */
function collapseRepeats(frames: readonly string[]): string[] {
  const isRepeated = (i: number): boolean => frames[i] === frames[i + 1];
  return frames.flatMap((frame, i) => {
    if (i > 0 && frames[i - 1] === frame) return [];
    return [isRepeated(i) ? `${frame}, repeatedly` : frame];
  });
}

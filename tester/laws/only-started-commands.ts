import { canonical } from "../engine/trace/canonical";
import { nameIn, type JsonText } from "../engine/trace/event";
import { brief } from "../engine/trace/brief";
import type { Law } from "./law";

/**
 * Checks that every applied command was passed to `start`. Raft adds no entries of its own
 * (docs/students/interface.md#applych). The tester can't see the commands that a key/value service submits, so for a
 * service it checks the clerks' history instead.
 */
export const onlyStartedCommands: Law = {
  name: "only-started-commands",
  title: "Only commands that were started are applied",
  source: "Raft §5.3",
  kind: "wrong result",
  watches: ["start", "started", "apply"],
  fold: createFold([]),
};

/** Like {@link onlyStartedCommands}, for a protocol that fills gaps in its log with the command `noOp`. */
export function onlyStartedCommandsOr(noOp: JsonText): Law {
  return { ...onlyStartedCommands, source: "", fold: createFold([noOp]) };
}

function createFold(allowed: readonly JsonText[]): Law["fold"] {
  return (run) => {
    if (run.role !== "raft") return () => undefined;
    const started = new Set(allowed);
    const promised = new Set<number>();
    return (event) => {
      if (event.kind === "start") started.add(canonical(event.command));
      if (event.kind === "started" && event.isLeader) promised.add(event.index);
      if (event.kind !== "apply" || started.has(canonical(event.command))) return undefined;
      const { server, index } = event;
      // The paper's §8 prescribes a no-op, so a student may have added one on purpose.
      const mayBeNoOp = allowed.length === 0 && index > 0 && !promised.has(index);
      return {
        servers: [server],
        what: `At index ${index}, ${nameIn(run, server)} applies a command that was never passed to start().`,
        expected: `a command that was passed to start${mayBeNoOp ? " (this lab allows no no-op)" : ""}`,
        method: "start",
        got: brief(event.command),
      };
    };
  };
}

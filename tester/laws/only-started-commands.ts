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
  watches: ["start", "apply"],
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
    return (event) => {
      if (event.kind === "start") started.add(canonical(event.command));
      if (event.kind !== "apply" || started.has(canonical(event.command))) return undefined;
      const { server, index } = event;
      return {
        servers: [server],
        what: `At index ${index}, ${nameIn(run, server)} applies a command that was never passed to start().`,
        expected: "a command that was passed to start",
        method: "start",
        got: brief(event.command),
      };
    };
  };
}

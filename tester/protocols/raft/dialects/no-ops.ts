/** A dialect in which a leader starts its term with a no-op entry, which is applied as `null`. */
import { onlyStartedCommandsOr } from "../../../laws/only-started-commands";
import type { Law } from "../../../laws/law";
import { brief } from "../../../engine/trace/brief";
import { canonical } from "../../../engine/trace/canonical";
import { nameIn, type EventOf, type JsonText, type NodeId } from "../../../engine/trace/event";
import { dialect } from "./dialect";

const NO_OP = "null";

/** The last entry that a server applied. `command` is missing if the entry was part of a snapshot. */
interface LastApplied {
  index: number;
  command?: JsonText;
}

/** Tracks the first command that a leader accepted in each term. */
class FirstCommands {
  private readonly lastSubmitted = new Map<NodeId, JsonText>();
  private readonly termsWithCommands = new Set<number>();
  /**
   * Maps a key such as `5 "x"` (an index and a command) to the term in which that command was the leader's first. A
   * retry can put the same command at the same index in several terms. If it wasn't the first in one of them, the value
   * is undefined.
   */
  private readonly firstInTerm = new Map<string, number | undefined>();

  /** Records the command that a server was given. */
  recordSubmitted({ server, command }: EventOf<"start">): void {
    this.lastSubmitted.set(server, command);
  }

  /** Records that a leader has accepted the last command that it was given. */
  recordAccepted({ server, index, term }: EventOf<"started">): void {
    const name = `${index} ${canonical(this.lastSubmitted.get(server)!)}`;
    const isFirst =
      !this.termsWithCommands.has(term) && (!this.firstInTerm.has(name) || this.firstInTerm.get(name) !== undefined);
    this.firstInTerm.set(name, isFirst ? term : undefined);
    this.termsWithCommands.add(term);
  }

  /**
   * Returns the term in which the applied command came first, or undefined if it may not have been a term's first
   * command.
   */
  termOf({ index, command }: EventOf<"apply">): number | undefined {
    return this.firstInTerm.get(`${index} ${canonical(command)}`);
  }
}

/**
 * Checks that the first command of a term directly follows a no-op. Every log that has the command also has the no-op,
 * so a server must have applied the no-op first.
 */
const termsBeginWithANoOp: Law = {
  name: "terms-begin-with-a-no-op",
  title: "A leader begins its term with a no-op",
  source: "specific to this course",
  often: "your code still appends nothing when a server becomes leader.",
  kind: "other",
  watches: ["boot", "start", "started", "apply", "applySnapshot"],
  fold: (run) => {
    const firstCommands = new FirstCommands();
    const applied = new Map<NodeId, LastApplied>();
    return (event) => {
      if (event.kind === "boot") applied.delete(event.server);
      if (event.kind === "start") firstCommands.recordSubmitted(event);
      if (event.kind === "started" && event.isLeader) firstCommands.recordAccepted(event);
      if (event.kind === "applySnapshot") applied.set(event.server, { index: event.index });
      if (event.kind !== "apply") return undefined;
      const { server, index, command } = event;
      const previous = applied.get(server);
      applied.set(server, { index, command });
      const term = firstCommands.termOf(event);
      if (term === undefined || !lacksNoOp(index, previous)) return undefined;
      return {
        servers: [server],
        what: `${nameIn(run, server)} applies ${brief(command)} at index ${index}, the first command of term ${term}, but in this course a leader begins its term with a no-op.`,
        expected: "a null command just before it",
        got: index === 1 ? "nothing" : brief(previous!.command!),
      };
    };
  },
};

/** Whether the entry before an index is certainly not a no-op. Entries in a snapshot can't be inspected. */
function lacksNoOp(index: number, previous: LastApplied | undefined): boolean {
  if (index === 1) return true;
  return previous?.index === index - 1 && previous.command !== undefined && canonical(previous.command) !== NO_OP;
}

export const noOps = dialect({
  name: "raft-no-ops",
  laws: [termsBeginWithANoOp, onlyStartedCommandsOr(NO_OP)],
  without: ["log-holds-commands-alone"],
  differences: { noOps: "In this dialect a leader begins its term with a no-op." },
  explanation:
    "As soon as a server is elected, it appends an entry with the command `null` to its log. Every server applies it like any " +
    "other entry.",
  after: {
    file: "labs/2b/README.md",
    find: "- **Entries are applied in order**: from index 1, with no gap and no repeat.",
  },
  readme: [
    {
      file: "labs/2b/README.md",
      find: "- **Only commands that were started are applied.** Raft adds no entries of its own, not even no-ops.",
      replace: "- **Apart from these no-ops, only commands that were started are applied.**",
    },
    {
      file: "docs/students/interface.md",
      find: "Raft itself adds no no-op entries. (Your service may `start` one.)",
      replace: "In your course, a leader begins its term with a no-op: an entry with the command `null`.",
    },
    {
      file: "labs/3a/README.md",
      find: "- **It takes no snapshots** while `maxRaftState` is −1.",
      replace: `- **It takes no snapshots** while \`maxRaftState\` is −1.
- **It ignores no-ops.** In your course, Raft also delivers entries with the command \`null\`.`,
    },
  ],
});

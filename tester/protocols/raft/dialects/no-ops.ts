/** A leader begins its term with an entry of its own, which is handed up as `null`. */
import { onlyStartedCommandsOr } from "../../../laws/only-started-commands";
import type { Law } from "../../../laws/law";
import { brief } from "../../../engine/trace/brief";
import { canonical } from "../../../engine/trace/canonical";
import { nameOf, type EventOf, type JsonText, type NodeId } from "../../../engine/trace/event";
import { dialect } from "./dialect";

const NO_OP = "null";

/** What a server has applied last; no command where a snapshot covers it. */
interface Latest {
  index: number;
  command?: JsonText;
}

/** Knows of the commands that leaders took which were the first of their terms. */
class FirstCommands {
  private readonly asked = new Map<NodeId, JsonText>();
  private readonly begun = new Set<number>();
  /** By index and command: its term, or nothing where it was taken there as a later one too. */
  private readonly taken = new Map<string, number | undefined>();

  ask({ server, command }: EventOf<"start">): void {
    this.asked.set(server, command);
  }

  take({ server, index, term }: EventOf<"started">): void {
    const name = `${index} ${canonical(this.asked.get(server)!)}`;
    const isFirst = !this.begun.has(term) && (!this.taken.has(name) || this.taken.get(name) !== undefined);
    this.taken.set(name, isFirst ? term : undefined);
    this.begun.add(term);
  }

  /** The term whose first command this is; `undefined` for a later one, and where nobody can tell. */
  termOf({ index, command }: EventOf<"apply">): number | undefined {
    return this.taken.get(`${index} ${canonical(command)}`);
  }
}

/**
 * The first command that a leader takes in its term stands right after its no-op. Both are in every log that has the
 * command, so whoever applies the command has applied the no-op before it.
 */
const termsBeginWithANoOp: Law = {
  name: "terms-begin-with-a-no-op",
  title: "A leader begins its term with a no-op",
  source: "a rule of this course",
  often: "a new leader waits for the first command, as in the paper.",
  kinds: ["boot", "start", "started", "apply", "applySnapshot"],
  fold: ({ servers }) => {
    const first = new FirstCommands();
    const applied = new Map<NodeId, Latest>();
    return (event) => {
      if (event.kind === "boot") applied.delete(event.server);
      if (event.kind === "start") first.ask(event);
      if (event.kind === "started" && event.isLeader) first.take(event);
      if (event.kind === "applySnapshot") applied.set(event.server, { index: event.index });
      if (event.kind !== "apply") return undefined;
      const { server, index, command } = event;
      const before = applied.get(server);
      applied.set(server, { index, command });
      const term = first.termOf(event);
      if (term === undefined || !lacksNoOp(index, before)) return undefined;
      return {
        servers: [server],
        what: `${nameOf(server, servers)} applies ${brief(command)} at index ${index}, the first command of term ${term}, but in this course a leader begins its term with a no-op.`,
        expected: "null right before it",
        got: index === 1 ? "nothing" : brief(before!.command!),
      };
    };
  },
};

/** Whether something else than a no-op stands before an index, for certain: what a snapshot covers isn't seen. */
function lacksNoOp(index: number, before: Latest | undefined): boolean {
  if (index === 1) return true;
  return before?.index === index - 1 && before.command !== undefined && canonical(before.command) !== NO_OP;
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
  handout: [
    {
      file: "labs/2b/README.md",
      find: "- **Only commands that were started are applied.** Raft adds no entries of its own, not even no-ops.",
      replace: "- **Apart from these no-ops, only commands that were started are applied.**",
    },
    {
      file: "docs/students/interface.md",
      find: "Raft itself adds no no-op entries. (Your k/v server may `start` one.)",
      replace: "In your course, a leader begins its term with a no-op: an entry with the command `null`.",
    },
    {
      file: "labs/3a/README.md",
      find: "- **It takes no snapshots** while `maxRaftState` is −1.",
      replace: `- **It takes no snapshots** while \`maxRaftState\` is −1.
- **It ignores no-ops.** In your course, Raft also passes up entries with the command \`null\`.`,
    },
  ],
});

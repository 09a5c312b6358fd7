/** Programs that only pretend to change their voters. */
import type { Fake } from "../change";

export const fakes: readonly Fake[] = [
  {
    name: "ignores-changes",
    does: "Treats a change as an ordinary command.",
    labs: ["6a", "6b"],
    right: {},
    changes: [
      {
        find: 'import { isVoterChange } from "raftlab";',
        replace: "const isVoterChange = (_: Json): _ is { voters: number[] } => false;",
      },
    ],
  },
  {
    name: "refuses-every-change",
    does: "Never accepts a change.",
    labs: ["6a", "6b"],
    right: {},
    changes: [{ find: ".length === 1;", replace: ".length < 0;" }],
  },
  {
    name: "commits-changes-alone",
    does: "Accepts every change, and from then on commits without waiting for another server.",
    labs: ["6a", "6b"],
    right: {},
    changes: [
      {
        find: "if (isVoterChange(command) && !this.mayChangeTo(command.voters)) return { index: 0, term, isLeader: false };",
        replace: "",
      },
      {
        find: "this.configuration.voters.map((peer) => this.matchIndex[peer])",
        replace:
          "this.configuration.index > 0 ? [this.lastLogIndex()] : this.configuration.voters.map((peer) => this.matchIndex[peer])",
      },
    ],
  },
  {
    name: "quorum-of-those-who-answer",
    does: "Ignores the voters of a change, and needs only a majority of the servers that answered its last call.",
    labs: ["6a", "6b"],
    right: {},
    changes: [
      {
        find: 'import { isVoterChange } from "raftlab";',
        replace: "const isVoterChange = (_: Json): _ is { voters: number[] } => false;",
      },
      {
        find: "private killed = false;",
        replace: "private killed = false;\n  private readonly silent = new Set<number>();",
      },
      {
        find: "as RequestVoteReply | undefined;",
        replace: "as RequestVoteReply | undefined;\n    this.silent[reply === undefined ? 'add' : 'delete'](peer);",
      },
      {
        find: "as AppendEntriesReply | undefined;",
        replace: "as AppendEntriesReply | undefined;\n    this.silent[reply === undefined ? 'add' : 'delete'](peer);",
      },
      { find: "> voters.length / 2", replace: "> (voters.length - this.silent.size) / 2" },
      {
        find: "this.configuration.voters.map((peer) => this.matchIndex[peer])",
        replace:
          "this.configuration.voters.map((peer) => this.matchIndex[peer]).filter((_, peer) => !this.silent.has(peer))",
      },
      {
        find: "this.replicateToAll();\n    this.heartbeatTimer",
        replace: "this.advanceCommitIndex();\n    this.replicateToAll();\n    this.heartbeatTimer",
      },
    ],
  },
];

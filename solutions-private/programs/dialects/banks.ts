/** Programs for each dialect of Raft: the adapted reference, and programs that were adapted incorrectly or not at all. */
import { onWire } from "../styles/edges";
import type { Change, Mutant, Variant } from "../change";

/** The programs of one dialect. */
interface DialectBank {
  mutants: readonly Mutant[];
  variants: readonly [Variant];
}

type Wrong = Pick<Mutant, "name" | "lab" | "sin" | "rule"> & { changes: readonly Change[] };

/** @param adapted the changes that make the reference correct in this dialect */
function bank(protocol: string, way: string, adapted: readonly Change[], wrong: readonly Wrong[]): DialectBank {
  const source = "specific to this course";
  return {
    mutants: wrong.map((each) => ({ ...each, protocol, source })),
    variants: [{ name: `${protocol}-reference`, protocol, way, changes: adapted }],
  };
}

const ELECTION = `    this.currentTerm++;`;

const byThrees = bank(
  "raft-by-threes",
  "A candidate adds three to its term.",
  [{ find: ELECTION, replace: `    this.currentTerm += 3;` }],
  [
    {
      name: "terms-by-one",
      lab: "2a",
      rule: "terms-grow-by-three",
      sin: "A candidate adds one to its term, as in the paper.",
      changes: [],
    },
    {
      name: "retries-by-one",
      lab: "2a",
      rule: "terms-grow-by-three",
      sin: "A candidate that tries again adds one to its term.",
      changes: [{ find: ELECTION, replace: `    this.currentTerm += this.role === "candidate" ? 1 : 3;` }],
    },
    {
      name: "terms-by-six",
      lab: "2a",
      rule: "terms-grow-by-three",
      sin: "A candidate adds six to its term instead of three.",
      changes: [{ find: ELECTION, replace: `    this.currentTerm += 6;` }],
    },
  ],
);

const ownTerms = bank(
  "raft-own-terms",
  "A candidate moves to the next term that belongs to it.",
  [
    {
      find: ELECTION,
      replace: `    do this.currentTerm++;\n    while (this.currentTerm % this.peers.length !== this.me);`,
    },
  ],
  [
    {
      name: "anybody-s-term",
      lab: "2a",
      rule: "terms-have-owners",
      sin: "A candidate moves to the next term, even if it belongs to another server.",
      changes: [],
    },
    {
      name: "a-round-later",
      lab: "2a",
      rule: "terms-have-owners",
      sin:
        "A candidate adds the number of servers to its term, so after adopting another server's term it uses that " +
        "server's terms.",
      changes: [
        {
          find: ELECTION,
          replace: `    this.currentTerm += this.currentTerm === 0 ? this.me || this.peers.length : this.peers.length;`,
        },
      ],
    },
  ],
);

const LEADS = `    this.role = "leader";\n`;
const NO_OP = `    this.role = "leader";\n    this.log.push({ term: this.currentTerm, command: null });\n    this.persist();\n`;

const TAKES_OPERATION = `    const operation = msg.command as unknown as Operation;\n`;

const noOps = bank(
  "raft-no-ops",
  "A new leader appends an entry with the command null.",
  [
    { find: LEADS, replace: NO_OP },
    { file: "server.ts", find: TAKES_OPERATION, replace: `    if (msg.command === null) return;\n${TAKES_OPERATION}` },
  ],
  [
    {
      name: "no-no-ops",
      lab: "2b",
      rule: "terms-begin-with-a-no-op",
      sin: "A new leader appends nothing, as in the paper.",
      changes: [],
    },
    {
      name: "no-op-when-needed",
      lab: "2b",
      rule: "terms-begin-with-a-no-op",
      sin: "A new leader appends a no-op only if there are entries of older terms to commit.",
      changes: [
        {
          find: LEADS,
          replace: NO_OP.replace("    this.log", "    if (this.lastLogIndex() > this.commitIndex) this.log"),
        },
      ],
    },
    {
      name: "no-op-kept-back",
      lab: "2b",
      rule: "applied-once-in-order",
      sin: "A new leader appends a no-op, but Raft doesn't deliver it to the service.",
      changes: [
        { find: LEADS, replace: NO_OP },
        { find: `      this.applyCh.send(msg);`, replace: `      if (msg.command !== null) this.applyCh.send(msg);` },
      ],
    },
  ],
);

/** Renames the `term` field of messages to `epoch`. */
const EPOCHS = onWire(`
function sent({ term, ...rest }: Message): Message {
  return { epoch: term, ...rest };
}

function received({ epoch, ...rest }: Message): Message {
  return { term: epoch, ...rest };
}
`);

const CALLS = { requestVote: "canvass", appendEntries: "share", installSnapshot: "refresh" };

/** Renames the RPC handlers and their calls. */
const NAMES: readonly Change[] = [
  ...Object.entries(CALLS).map(([name, own]) => ({ find: `\n  ${name}(args`, replace: `\n  ${own}(args` })),
  { find: "`Raft.${method}`", replace: `\`Raft.\${${JSON.stringify(CALLS)}[method]}\`` },
];

const renamed = bank(
  "raft-renamed",
  "The RPCs and the term field use the course's names.",
  [...EPOCHS, ...NAMES],
  [
    {
      name: "paper-s-names",
      lab: "2a",
      rule: "messages-have-their-names",
      sin: "The messages use the paper's names instead of the course's.",
      changes: [],
    },
    {
      name: "calls-renamed-alone",
      lab: "2a",
      rule: "messages-have-their-names",
      sin: "The RPCs have the course's names, but their term field still has the paper's name.",
      changes: [
        ...Object.entries(CALLS).map(([name, own]) => ({ find: `\n  ${name}(args`, replace: `\n  ${own}(args` })),
        ...Object.entries(CALLS).map(([name, own]) => ({ find: `"Raft.${name}"`, replace: `"Raft.${own}"` })),
      ],
    },
  ],
);

/** Votes and replicas are tracked by server, because S0 breaks a tie. */
const MAJORITY = `  private isMajority(count: number): boolean {
    return count > this.peers.length / 2;
  }`;
const SERVERS = `  private isMajority(servers: readonly number[]): boolean {
    const extra = this.peers.length % 2 === 0 && servers.includes(0) ? 1 : 0;
    return 2 * servers.length + extra > this.peers.length;
  }`;
const ELECTED: readonly Change[] = [
  {
    find: `    if (this.isMajority(votes.size)) this.becomeLeader();\n    for`,
    replace: `    if (this.isMajority([...votes])) this.becomeLeader();\n    for`,
  },
  {
    find: `    if (this.isMajority(votes.size)) this.becomeLeader();\n  }`,
    replace: `    if (this.isMajority([...votes])) this.becomeLeader();\n  }`,
  },
];
const COMMITTED: Change = {
  find: `    const majority = Math.floor(this.peers.length / 2);
    const index = [...this.matchIndex].sort((a, b) => b - a)[majority];`,
  replace: `    const holders = (index: number): number[] => [...this.matchIndex.keys()].filter((id) => this.matchIndex[id] >= index);
    const index = Math.max(...this.matchIndex.filter((each) => this.isMajority(holders(each))));`,
};

const tieBreaker = bank(
  "raft-tie-breaker",
  "In an even cluster, half of the servers are a majority if S0 is one of them.",
  [...ELECTED, COMMITTED, { find: MAJORITY, replace: SERVERS }],
  [
    {
      name: "ties-stay",
      lab: "2a",
      rule: "server-0-breaks-ties",
      sin: "Half of the servers are never a majority, as in the paper.",
      changes: [],
    },
    {
      name: "ties-broken-in-elections-alone",
      lab: "2b",
      rule: "server-0-breaks-ties",
      sin: "S0 breaks ties in elections, but not when a leader counts the copies of an entry.",
      changes: [...ELECTED, { find: MAJORITY, replace: SERVERS }],
    },
    {
      name: "server-0-always-counts-twice",
      lab: "2a",
      rule: "majority-elects",
      sin: "S0 counts as two servers in every cluster, so a minority can elect it.",
      changes: [
        ...ELECTED,
        COMMITTED,
        {
          find: MAJORITY,
          replace: SERVERS.replace("this.peers.length % 2 === 0 && ", "").replace("? 1 : 0", "? 2 : 0"),
        },
      ],
    },
  ],
);

export const dialectBanks = {
  "raft-tie-breaker": tieBreaker,
  "raft-by-threes": byThrees,
  "raft-own-terms": ownTerms,
  "raft-no-ops": noOps,
  "raft-renamed": renamed,
};

/** Styles whose messages differ from the reference's. */
import { beforeClass, members, onDisk, onWire, throughAsk } from "./edges";
import { LAB_2, type Style } from "./style";

/** Returns a style that renames the fields of messages and entries. `disk` renames those of the saved state. */
function named(name: string, way: string, names: Readonly<Record<string, string>>, disk: Style["changes"] = []): Style {
  return {
    name,
    way,
    labs: LAB_2,
    changes: [
      ...onWire(`
const NAMES: Record<string, string> = ${JSON.stringify(names)};
const NAMES_BACK = Object.fromEntries(Object.entries(NAMES).map(([own, other]) => [other, own]));

/** Commands stay as they are. */
function renamed(message: Message, names: Record<string, string>): Message {
  const value = (name: string, old: Json): unknown =>
    name === "entries" ? (old as Message[]).map((entry) => renamed(entry, names)) : old;
  return Object.fromEntries(
    Object.entries(message).map(([name, old]) => [names[name] ?? name, value(NAMES_BACK[name] ?? name, old)]),
  );
}

const sent = (message: Message): Message => renamed(message, NAMES);
const received = (message: Message): Message => renamed(message, NAMES_BACK);
`),
      ...disk,
    ],
  };
}

const names: readonly Style[] = [
  named("messages-of-other-names", "Messages have short names for Figure 2's fields.", {
    term: "epoch",
    candidateId: "from",
    leaderId: "leader",
    lastLogIndex: "lastIndex",
    lastLogTerm: "lastTerm",
    prevLogIndex: "prevIndex",
    prevLogTerm: "prevTerm",
    entries: "items",
    leaderCommit: "commit",
    command: "op",
    lastIncludedIndex: "upTo",
    lastIncludedTerm: "upToTerm",
    voteGranted: "granted",
    success: "ok",
  }),
  named("entries-of-other-names", "Entries have a value in place of a command, and all else is Figure 2's.", {
    command: "value",
  }),
  named(
    "as-in-go",
    "As if translated from Go: names begin with a capital, -1 is no vote, and a sentinel is saved at Log[0].",
    {
      term: "Term",
      candidateId: "CandidateId",
      leaderId: "LeaderId",
      entries: "Entries",
      command: "Command",
      lastLogIndex: "LastLogIndex",
      lastLogTerm: "LastLogTerm",
      leaderCommit: "LeaderCommit",
      prevLogIndex: "PrevLogIndex",
      prevLogTerm: "PrevLogTerm",
      voteGranted: "VoteGranted",
      success: "Success",
      lastIncludedIndex: "LastIncludedIndex",
      lastIncludedTerm: "LastIncludedTerm",
      data: "Data",
    },
    onDisk({
      written: `{
    CurrentTerm: currentTerm, VotedFor: votedFor ?? -1, LastIncludedIndex: lastIncludedIndex,
    Log: [{ term: lastIncludedTerm, command: null }, ...log].map(({ term, command }) => ({ Term: term, Command: command })),
  }`,
      readBack: `{
    currentTerm: kept.CurrentTerm, votedFor: kept.VotedFor === -1 ? null : kept.VotedFor,
    lastIncludedIndex: kept.LastIncludedIndex, lastIncludedTerm: kept.Log[0].Term,
    log: kept.Log.slice(1).map((entry: { Term: number; Command: Json }) => ({ term: entry.Term, command: entry.Command })),
  }`,
    }),
  ),
];

const forms: readonly Style[] = [
  {
    name: "counts-from-0",
    way: "The first entry has index 0 in messages and on the disk: an empty log ends at -1.",
    labs: LAB_2,
    changes: [
      ...onWire(`
const POSITIONS = ["lastLogIndex", "prevLogIndex", "leaderCommit", "lastIncludedIndex", "retryFrom"];

function moved(message: Message, by: number): Message {
  return Object.fromEntries(
    Object.entries(message).map(([name, value]) => [name, POSITIONS.includes(name) ? value + by : value]),
  );
}

const sent = (message: Message): Message => moved(message, -1);
const received = (message: Message): Message => moved(message, 1);
`),
      ...onDisk({
        written: `{ currentTerm, votedFor, log, lastIncludedIndex: lastIncludedIndex - 1, lastIncludedTerm }`,
        readBack: `{ ...kept, lastIncludedIndex: kept.lastIncludedIndex + 1 }`,
      }),
    ],
  },
  {
    name: "ids-as-text",
    way: "Servers are s0, s1, … in messages and on the disk.",
    labs: LAB_2,
    changes: [
      ...onWire(`
const IDS = ["candidateId", "leaderId"];
const idText = (id: number | null): string | null => (typeof id === "number" ? \`s\${id}\` : id);
const idOf = (text: string | null): number | null => (typeof text === "string" ? Number(text.slice(1)) : text);

function mapped(message: Message, change: (id: any) => unknown): Message {
  return Object.fromEntries(
    Object.entries(message).map(([name, value]) => [name, IDS.includes(name) ? change(value) : value]),
  );
}

const sent = (message: Message): Message => mapped(message, idText);
const received = (message: Message): Message => mapped(message, idOf);
`),
      ...onDisk({
        written: `{ currentTerm, votedFor: idText(votedFor), log, lastIncludedIndex, lastIncludedTerm }`,
        readBack: `{ ...kept, votedFor: idOf(kept.votedFor) }`,
      }),
    ],
  },
  {
    name: "arrays",
    way: "Messages, replies and entries are arrays, with the fields in the order of Figure 2.",
    labs: LAB_2,
    changes: onWire(`
/** By their number. */
const FIELDS = [
  [],
  ["term"],
  ["term", "voteGranted"],
  ["term", "success", "retryFrom"],
  ["term", "candidateId", "lastLogIndex", "lastLogTerm"],
  ["term", "leaderId", "lastIncludedIndex", "lastIncludedTerm", "data"],
  ["term", "leaderId", "prevLogIndex", "prevLogTerm", "entries", "leaderCommit"],
];

function sent(message: Message): unknown {
  const fields = FIELDS.findLast((names) => names.every((name) => name === "retryFrom" || name in message))!;
  return fields.map((name) =>
    name === "entries" ? message.entries.map(({ term, command }: LogEntry) => [term, command]) : message[name] ?? null,
  );
}

function received(values: Message): Message {
  const message: Message = Object.fromEntries(FIELDS[values.length].map((name, i) => [name, values[i] ?? undefined]));
  if (message.entries === undefined) return message;
  return { ...message, entries: message.entries.map(([term, command]: [number, Json]) => ({ term, command })) };
}
`),
  },
];

const ways: readonly Style[] = [
  {
    name: "one-way-messages",
    way: "Messages are one-way. A reply is a separate call, and a late one counts as lost.",
    labs: LAB_2,
    changes: [
      beforeClass(`
/** The number and the sender of a request that awaits a reply. */
interface Asker {
  number: number;
  from: number;
}`),
      ...throughAsk(`
  private readonly waiting = new Map<number, (reply: any) => void>();

  /** Calls of a former life have other numbers, but for a chance in a billion. */
  private ask<R>(peer: number, method: string, args: object): Promise<R | undefined> {
    const number = Math.floor(Math.random() * 2 ** 40);
    void this.peers[peer].call(\`Raft.\${method}Sent\`, { ...args, number, from: this.me });
    return new Promise((resolve) => {
      const settle = (reply: R | undefined): void => {
        clearTimeout(timer);
        this.waiting.delete(number);
        resolve(reply);
      };
      const timer = setTimeout(() => settle(undefined), 2 * HEARTBEAT_MS);
      this.waiting.set(number, settle);
    });
  }

  requestVoteSent(args: RequestVoteArgs & Asker): void {
    this.answer(args, this.requestVote(args));
  }

  appendEntriesSent(args: AppendEntriesArgs & Asker): void {
    this.answer(args, this.appendEntries(args));
  }

  installSnapshotSent(args: InstallSnapshotArgs & Asker): void {
    this.answer(args, this.installSnapshot(args));
  }

  private answer({ number, from }: Asker, reply: object): void {
    if (!this.killed) void this.peers[from].call("Raft.answered", { ...reply, number, from: this.me });
  }

  answered({ number, ...reply }: Asker): void {
    this.waiting.get(number)?.(reply);
  }`),
    ],
  },
  {
    name: "heartbeat-rpc",
    way: "Heartbeats are a separate RPC without entries.",
    labs: LAB_2,
    changes: [
      ...throughAsk(`
  private ask<R>(peer: number, method: string, args: object): Promise<R | undefined> {
    const { entries, ...heartbeat } = args as { entries?: LogEntry[] };
    const isHeartbeat = entries?.length === 0;
    return this.peers[peer].call(isHeartbeat ? "Raft.heartbeatFrom" : \`Raft.\${method}\`, isHeartbeat ? heartbeat : args);
  }`),
      members(`
  heartbeatFrom(args: Omit<AppendEntriesArgs, "entries">): AppendEntriesReply {
    return this.appendEntries({ ...args, entries: [] });
  }`),
    ],
  },
  {
    name: "elections-alone",
    way: "Implements only Lab 2A: messages have a term and a sender, and nothing is saved.",
    labs: ["2a"],
    changes: [
      ...onWire(`
const LATER = ["lastLogIndex", "lastLogTerm", "prevLogIndex", "prevLogTerm", "entries", "leaderCommit"];
const sent = (message: Message): Message =>
  Object.fromEntries(Object.entries(message).filter(([name]) => !LATER.includes(name)));
const received = (message: Message): Message => ({
  lastLogIndex: 0, lastLogTerm: 0, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0,
  ...message,
});
`),
      { find: `this.persister.save(state, snapshot);`, replace: `void [state, snapshot]; // lab 2C` },
    ],
  },
];

export const wireStyles: readonly Style[] = [...names, ...forms, ...ways];

/** The wrong program that proves each story of faults: the story fails it, although its test's own run passes. */
import { allMutants, bankOf, REFERENCE } from "./bank";
import type { Change, Changed } from "./change";
import { replicatedMutants } from "./versioned/replicated-mutants";

export interface Proof {
  /** The lab part whose audits of the story fail the program. */
  lab: string;
  program: Changed;
}

const VR = bankOf("vr").variants[0];

function mutant(lab: string, name: string): Proof {
  return { lab, program: allMutants.find((each) => each.name === name)! };
}

function changed(lab: string, ...changes: Change[]): Proof {
  return { lab, program: { ...(lab.startsWith("vr") ? VR : REFERENCE), changes } };
}

const REFUSES_FIRST = replicatedMutants.find(({ name }) => name === "first-submit-of-a-term-is-refused")!;

const ON_SUCCESS = "} else if (reply.success) {";

const inServer = (find: string, replace: string): Change => ({ file: "server.ts", find, replace });

export const PROOFS: Readonly<Record<string, Proof>> = {
  loss: mutant("2b", "vote-without-up-to-date-check"),
  silence: mutant("2b", "nothing-is-sent-again-until-asked"),
  reboot: mutant("2c", "follower-flushes-on-commit"),

  "second-reign": mutant("2b", "match-index-outlives-leadership"),
  "second-candidacy": changed("2b", {
    find: "  requestVote(args: RequestVoteArgs): RequestVoteReply {",
    replace: `  requestVote(args: RequestVoteArgs): RequestVoteReply {
    if (this.votedFor !== args.candidateId || args.term <= this.currentTerm) return this.vote(args);
    return { ...this.vote(args), voteGranted: true };
  }
  vote(args: RequestVoteArgs): RequestVoteReply {`,
  }),
  "late-refusal": changed("2a", {
    find: `    if (reply.term > this.currentTerm) return this.becomeFollower(reply.term);
    if (this.role !== "candidate" || this.currentTerm !== args.term || !reply.voteGranted) return;`,
    replace: `    if (reply.term > this.currentTerm) this.currentTerm = args.term = reply.term;
    if (this.role !== "candidate" || this.currentTerm !== args.term || !reply.voteGranted) return;`,
  }),
  "bare-snapshot": mutant("2d", "snapshot-sent-with-the-current-term"),
  "caught-up": mutant("2b", "commits-past-the-checked-batch"),
  "half-caught-up": changed("2b", {
    find: ON_SUCCESS,
    replace: `} else if (args.entries.length === 0) {\n${ON_SUCCESS}`,
  }),
  "slow-service": changed("2d", {
    find: "    if (index <= this.lastIncludedIndex || this.killed) return;",
    replace: "    if (index <= this.lastIncludedIndex || this.killed) return this.persist(snapshot);",
  }),
  "answers-after-restart": changed("vr-2", {
    find: 'this.status !== "recovering" || this.killed) return;\n    this.answers.set(peer, answer);',
    replace: "this.killed) return;\n    this.answers.set(peer, answer);",
  }),
  "requests-after-restart": changed("vr-2", {
    find: 'if (this.status === "recovering" || isLate) return;',
    replace: "if (isLate) return;",
  }),

  "old-requests": mutant("3a", "retry-cache-lives-on-the-leader"),
  // The apply loop waits for a handler to take its reply. One that has timed out is removed only a moment later.
  "waiters-leave": changed(
    "3a",
    inServer(
      "      this.apply(msg);",
      "      const taken = this.waiters.get(msg.index)?.taken;\n      this.apply(msg);\n      await taken;",
    ),
    inServer(
      "  answer(reply: OperationReply): void;",
      "  answer(reply: OperationReply): void;\n  taken: Promise<void>;",
    ),
    inServer(
      "      this.waiters.set(index, { term, clerk, request, answer });",
      `      let take = (): void => undefined;
      const taken = new Promise<void>((resolve) => (take = resolve));
      const timeout = setTimeout(() => {
        take = () => undefined;
        answer({ status: "not leader" });
        setTimeout(() => this.waiters.get(index)?.taken === taken && this.waiters.delete(index), 0);
      }, 700);
      const deliver = (reply: OperationReply): void => {
        clearTimeout(timeout);
        take();
        answer(reply);
      };
      this.waiters.set(index, { term, clerk, request, answer: deliver, taken });`,
    ),
  ),
  // A term's first submit is refused in a timer's turn, as a layer that polls would refuse it.
  "well-rested-leader": {
    lab: "4a",
    program: {
      ...REFUSES_FIRST,
      changes: [
        ...REFUSES_FIRST.changes,
        {
          file: "versioned/rsm.ts",
          find: "this.waiters.get(index)?.resolve(submitted);",
          replace: "const waiter = this.waiters.get(index);\nvoid sleep(1).then(() => waiter?.resolve(submitted));",
        },
      ],
    },
  },
  "untimely-snapshot": {
    lab: "4c",
    program: {
      name: "late-snapshot",
      elective: "versioned",
      changes: [
        {
          file: "versioned/rsm.ts",
          find: "this.raft.snapshot(index, this.machine.snapshot());",
          replace: "void sleep(0).then(() => this.raft.snapshot(index, this.machine.snapshot()));",
        },
      ],
    },
  },

  "many-clerks": changed(
    "3a",
    inServer(
      "      this.lastRequest.set(clerk, request);",
      `      this.lastRequest.set(clerk, request);
      if (this.lastRequest.size > 64) this.lastRequest.delete([...this.lastRequest.keys()][0]);`,
    ),
  ),
  "staggered-followers": changed("2b", {
    find: "const majority = Math.floor(this.peers.length / 2);",
    replace: "const majority = Math.floor(this.peers.length / 2) - Number(new Set(this.matchIndex).size > 4);",
  }),
};

/** Wrong programs that need no story, because the walks of a grade catch them. Each is named after its faults. */
export const WALK_PROOFS: Readonly<Record<string, Proof>> = {
  backlog: changed("2b", {
    find: "      entries: this.entriesFrom(prevLogIndex + 1),",
    replace: "      entries: this.lastLogIndex() - prevLogIndex > 512 ? [] : this.entriesFrom(prevLogIndex + 1),",
  }),
  "large-commands": changed("2b", {
    find: "      entries: this.entriesFrom(prevLogIndex + 1),",
    replace:
      "      entries: this.entriesFrom(prevLogIndex + 1).filter((entry) => JSON.stringify(entry).length < 65_536),",
  }),
  flapping: mutant("2b", "lost-batches-use-up-the-window"),
  "starved-server": changed("2b", {
    find: "    if (!this.matches(args.prevLogIndex, args.prevLogTerm)) {",
    replace: `    if (!this.matches(args.prevLogIndex, args.prevLogTerm)) {
      if (args.prevLogIndex <= this.lastLogIndex()) this.log = [];
      this.persist();`,
  }),
  "commands-for-followers": changed("2b", {
    find: "  start(command: Json): StartResult {",
    replace: `  start(command: Json): StartResult {
    if (this.role === "follower") this.resetElectionTimer();`,
  }),
  "partial-leaders": mutant("2b", "older-entry-stops-the-count"),
  "absent-follower": changed("2b", {
    find: "    for (const peer of this.others()) void this.replicate(peer);",
    replace: `    if (this.lastLogIndex() - Math.min(...this.matchIndex) > 32) return;
    for (const peer of this.others()) void this.replicate(peer);`,
  }),
  "absent-leader": mutant("2b", "unanswered-ballot-leaves-the-peer-busy"),
  "random-faults": mutant("2c", "own-vote-not-saved"),
  "lost-messages": mutant("2b", "probe-waits-for-ever"),
  "doubled-messages": mutant("2d", "chunks-joined-as-they-arrive"),
  "stale-compaction": mutant("2d", "late-entries-move-behind-the-snapshot"),
  "stale-installation": mutant("2d", "stale-snapshot-rewinds"),
  "stale-overtaking": mutant("2d", "snapshot-reply-moves-match-to-the-log-end"),
  "stale-campaign": mutant("2a", "stale-vote-replies-counted"),
  "lost-installation": mutant("2d", "lost-snapshot-is-awaited-for-ever"),
  "lost-campaign": mutant("2b", "first-answer-counts-for-ever"),
  "lost-deposal": changed("2b", {
    find: "as AppendEntriesReply | undefined;",
    replace: `as AppendEntriesReply | undefined;
    if (reply === undefined && this.currentTerm > args.term)
      void this.peers[peer].call("Raft.appendEntries", { ...args, term: this.currentTerm });`,
  }),
  "deposed-reader": mutant("3a", "reads-without-a-majority"),
  "lost-requests": mutant("3a", "new-request-for-each-try"),
  "snapshot-boundary": changed("2d", {
    find: "      const before = this.nextIndex[peer];",
    replace: `      if (reply.retryFrom === this.lastIncludedIndex && this.lastIncludedIndex % 10 !== 0) return;
      const before = this.nextIndex[peer];`,
  }),
};

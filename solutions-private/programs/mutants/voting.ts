/** Mutants that grant or refuse votes incorrectly. */
import type { Change, Mutant } from "../change";
import { preVote } from "../variants/variants";

const clearsTheVote = (find: string): Change => ({ find, replace: `${find}\n    this.votedFor = undefined;` });

export const voting: readonly Mutant[] = [
  {
    name: "same-term-step-down-clears-vote",
    lab: "2a",
    sin: "An AppendEntries of the current term makes the server a follower again, and clears its vote of that term.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2",
    changes: [
      {
        find: `    if (args.term > this.currentTerm) this.becomeFollower(args.term);\n    this.role = "follower";`,
        replace: `    this.becomeFollower(args.term);`,
      },
    ],
  },
  {
    name: "candidate-step-down-clears-vote",
    lab: "2a",
    sin: "A candidate that yields to the leader of its term forgets that it has voted for itself.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2",
    indistinguishable:
      "A candidate that yields never voted for the leader. The majority that did keep their votes, so that term can't " +
      "have a second majority, however the former candidates vote.",
    changes: [
      {
        find: `    this.role = "follower";\n    this.resetElectionTimer();`,
        replace: `    if (this.role === "candidate") this.becomeFollower(args.term);\n    this.resetElectionTimer();`,
      },
    ],
  },
  {
    name: "same-term-request-vote-clears-vote",
    lab: "2a",
    sin: "A server treats a RequestVote for its current term as if it had a higher term, and clears its vote.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.1, §5.2",
    changes: [
      {
        find: `    if (args.term > this.currentTerm) this.becomeFollower(args.term);\n    const free`,
        replace: `    if (args.term >= this.currentTerm) this.becomeFollower(args.term);\n    const free`,
      },
    ],
  },
  {
    name: "two-votes-a-term",
    lab: "2a",
    sin: "A follower votes for every candidate that asks, several in one term.",
    rule: "one-vote-a-term",
    source: "Raft §5.2",
    changes: [
      {
        find: `const free = this.votedFor === null || this.votedFor === args.candidateId;`,
        replace: `const free = this.votedFor !== this.me;`,
      },
    ],
  },
  {
    name: "leader-grants-votes",
    lab: "2a",
    sin: "A leader grants a vote in its own term.",
    rule: "one-vote-a-term",
    source: "Raft §5.2",
    changes: [
      {
        find: `const free = this.votedFor === null ||`,
        replace: `const free = this.role === "leader" || this.votedFor === null ||`,
      },
    ],
  },
  {
    name: "candidate-grants-votes",
    lab: "2a",
    sin: "A candidate grants its vote to another candidate of the same term.",
    rule: "one-vote-a-term",
    source: "Raft §5.2",
    changes: [
      {
        find: `const free = this.votedFor === null ||`,
        replace: `const free = this.role === "candidate" || this.votedFor === null ||`,
      },
    ],
  },
  {
    name: "candidate-forgets-its-own-vote",
    lab: "2a",
    sin: "A candidate counts its own vote but doesn't record it.",
    rule: "one-vote-a-term",
    source: "Raft §5.2, Figure 2 (Rules for Candidates)",
    changes: [{ find: `    this.votedFor = this.me;`, replace: `    this.votedFor = null;` }],
  },
  {
    name: "term-and-vote-saved-apart",
    lab: "2c",
    sin: "A server saves its cleared vote before it saves the new term, so a crash in between lets it vote again in the old term.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2, Figure 2 (State)",
    changes: [
      {
        find: `    this.currentTerm = term;\n    this.votedFor = null;\n    this.persist();\n  }`,
        replace: `    this.enterTerm(term);
  }

  private enterTerm(term: number): void {
    this.votedFor = null;
    this.persist();
    this.currentTerm = term;
    this.persist();
  }`,
      },
      {
        find: `    this.currentTerm++;\n    this.votedFor = this.me;`,
        replace: `    this.enterTerm(this.currentTerm + 1);\n    this.votedFor = this.me;`,
      },
    ],
  },
  {
    name: "vote-not-saved-with-a-snapshot",
    lab: "2d",
    sin: "The state that is saved with a snapshot lacks the vote.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2, §7",
    changes: [
      {
        find: `    const state = JSON.stringify({ currentTerm, votedFor, log,`,
        replace: `    const state = JSON.stringify({ currentTerm, votedFor: snapshot === undefined ? votedFor : null, log,`,
      },
    ],
  },
  {
    name: "vote-forgotten-with-an-installed-snapshot",
    lab: "2d",
    sin: "A server that installs a leader's snapshot forgets its vote, although it stays in the same term.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2, §7",
    changes: [
      {
        find: `    this.lastIncludedTerm = snapshotTerm;\n    this.persist(snapshot);`,
        replace: `    this.lastIncludedTerm = snapshotTerm;\n    this.votedFor = null;\n    this.persist(snapshot);`,
      },
    ],
  },
  {
    name: "pre-vote-clears-the-vote",
    lab: "2a",
    sin: "A server that starts a pre-vote forgets its vote, although it stays in the same term.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2",
    changes: [
      ...preVote,
      {
        find: `    this.role = "follower";
    this.resetElectionTimer();
    const yes`,
        replace: `    this.role = "follower";
    this.votedFor = null;
    this.resetElectionTimer();
    const yes`,
      },
    ],
  },
  {
    name: "follower-of-the-term-forgets-its-vote",
    lab: "2a",
    sin: "A server that becomes a follower within the same term forgets its vote, as if the term were new.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.1, §5.2",
    report: "microsoft/CCF#8094, camunda/camunda#5356",
    folder: "variants/lease-reads",
    changes: [clearsTheVote(`    if (this.role !== "follower") this.round++;`)],
  },
  {
    name: "lonely-leader-forgets-its-vote",
    lab: "2a",
    sin: "A leader that hears from no majority steps down, and may then vote for another candidate of the term that it led.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.1, §5.2",
    report: "microsoft/CCF#8094",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `nowMs - LONELY_MS) return this.follow(undefined);`,
        replace: `nowMs - LONELY_MS) {
      this.votedFor = undefined;
      return this.follow(undefined);
    }`,
      },
    ],
  },
  {
    name: "candidate-without-its-own-vote",
    lab: "2a",
    sin: "A candidate counts its own vote but doesn't record it, so it may vote for another candidate in the same term.",
    rule: "one-vote-a-term",
    source: "Raft §5.2",
    report: "vesoft-inc/nebula#3415",
    folder: "variants/lease-reads",
    changes: [{ find: `    this.votedFor = this.me;`, replace: `    this.votedFor = undefined;` }],
  },
  // S1 and S2 hold pre-votes at the same time, and S0 grants both. S1 becomes a candidate, and S2 votes for it. Then
  // S0's pre-vote reaches S2, which becomes a candidate in the same term. S0 hears from S2 first and votes for it. Both
  // become leaders.
  {
    name: "stands-in-the-term-it-asked-for",
    lab: "2a",
    sin: "A server that wins its pre-vote becomes a candidate in that term, even if it has voted in that term meanwhile.",
    rule: "one-vote-a-term",
    source: "Raft §5.2, Ongaro's thesis §9.6",
    report: "camunda/camunda#1068",
    changes: [
      ...preVote,
      { find: `this.currentTerm + 1 !== args.term`, replace: `this.currentTerm > args.term` },
      {
        find: `    if (this.isMajority(yes.size)) this.startElection();`,
        replace: `    if (this.isMajority(yes.size)) this.startElection(args.term);`,
      },
      {
        find: `  private startElection(): void {`,
        replace: `  private startElection(term = this.currentTerm + 1): void {`,
      },
      { find: `    this.currentTerm++;`, replace: `    this.currentTerm = term;` },
    ],
  },
  // S2 wins its pre-vote but is cut off before it is elected, and keeps starting elections. S0 and S1 commit entries.
  // S0 crashes, and S2 returns. S1 rejects S2 because of its log, and S1's own pre-votes are never granted.
  {
    name: "candidate-refuses-pre-votes",
    lab: "2b",
    sin: "A candidate keeps starting elections without another pre-vote, and rejects other servers' pre-votes.",
    rule: "vote-where-it-is-free",
    source: "Raft §5.4.1, Ongaro's thesis §9.6",
    report: "rabbitmq/ra#439, camunda/camunda#11665",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `      if (nowMs >= this.electionAtMs) this.poll();\n      return;`,
        replace: `      if (nowMs < this.electionAtMs) return;
      if (this.role === "candidate") this.campaign();
      else this.poll();
      return;`,
      },
      {
        find: `    if (args.isPoll) return {`,
        replace: `    if (args.isPoll && this.role === "candidate") return refusal;\n    if (args.isPoll) return {`,
      },
    ],
  },
  // All servers restart. Each becomes a candidate, and none votes for another.
  {
    name: "restarted-server-waits-to-vote",
    lab: "2c",
    sin: "A restarted server votes for no other candidate until it has heard from a leader.",
    rule: "vote-where-it-is-free",
    source: "Raft §5.2, §5.6",
    report: "camunda/camunda#429",
    folder: "variants/own-words",
    changes: [
      { find: `  private silent = false;`, replace: `  private silent = false;\n  private isBack = true;` },
      {
        find: `    if (text === undefined) return;`,
        replace: `    if (text === undefined) return;\n    this.isBack = false;`,
      },
      {
        find: `    if (term !== this.epoch || !isWorthy || !isFree) return this.nod(false);`,
        replace: `    if (term !== this.epoch || !isWorthy || !isFree || !this.isBack) return this.nod(false);`,
      },
      { find: `    this.standing = "teacher";`, replace: `    this.standing = "teacher";\n    this.isBack = true;` },
      {
        find: `    if (term < this.epoch) return false;`,
        replace: `    if (term < this.epoch) return false;\n    this.isBack = true;`,
      },
    ],
  },
  // S2 returns and gets the first chunks of S0's snapshot. S0 crashes: S1 campaigns repeatedly, and S2 never votes.
  {
    name: "half-a-snapshot-stops-votes",
    lab: "2d",
    sin:
      "A follower with a partial snapshot neither votes nor starts elections until it has the rest, even if the sender " +
      "is gone.",
    rule: "vote-where-it-is-free",
    source: "Raft §5.2, §7",
    report: "seaweedfs/seaweedfs#6067, goraft/raft#80",
    folder: "variants/sessions-and-pieces",
    changes: [
      // Splits even small snapshots into several pieces.
      { find: `const PIECE_CHARS = 700;`, replace: `const PIECE_CHARS = 100;` },
      {
        find: `    this.postpone();\n    this.role = "candidate";`,
        replace: `    this.postpone();\n    if (this.incoming !== undefined) return;\n    this.role = "candidate";`,
      },
      {
        find: `    if (args.term < this.term || isOlder || isTaken) return`,
        replace: `    const isBusy = this.incoming !== undefined;
    if (args.term < this.term || isOlder || isTaken || isBusy) return`,
      },
    ],
  },
  // S0 leads, is cut off, accepts an entry and steps down, while S2 is down. S0 and S1 meet again: S0 rejects S1
  // because of its log, and S1 rejects S0 forever.
  {
    name: "former-leader-gets-no-pre-vote",
    lab: "2b",
    sin: "A server refuses a pre-vote to the server that it has followed in its current term.",
    rule: "vote-where-it-is-free",
    source: "Raft §5.2, Figure 2 (RequestVote 2)",
    report: "hashicorp/raft#605",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private followed = { term: -1, leaderId: -1 };`,
      },
      {
        find: `    this.follow(leaderId);`,
        replace: `    this.followed = { term, leaderId };
    this.follow(leaderId);`,
      },
      {
        find: `    if (hasLeader) return refusal;`,
        replace: `    if (hasLeader) return refusal;
    if (args.isPoll && this.followed.term === this.term && this.followed.leaderId === args.candidateId) return refusal;`,
      },
    ],
  },
  // S0 and S1 are candidates in term 1. S2 elects S0, which is then cut off before a heartbeat arrives. S2 starts a
  // pre-vote after 320 ms. S1's request comes after 400 ms, while S1 still campaigns: S2 elects it in term 1, too.
  {
    name: "poller-clears-its-vote",
    lab: "2a",
    sin: "A server clears its vote when it begins a pre-vote, though it stays in its term.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2, Figure 2 (RequestVote 2)",
    report: "canonical/raft#196",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `    this.role = "poller";`,
        replace: `    this.role = "poller";
    this.votedFor = undefined;
    this.save();`,
      },
    ],
  },
  // S0 and S1 are candidates in term 1, and S2 elects S0. S2 hears nothing for 400 ms, becomes a pre-candidate, and
  // then gets a heartbeat. S1, cut off so far and with a timeout of 750 ms, reaches S2 and is elected in term 1, too.
  {
    name: "yielding-campaigner-frees-its-vote",
    lab: "2a",
    sin: "A candidate or pre-candidate that yields to the leader of its own term forgets its vote.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2, Figure 2",
    report: "microsoft/CCF#8094",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `    if (this.role !== "follower") this.become("follower");`,
        replace: `    if (this.role !== "follower") this.adopt(term);`,
      },
    ],
  },
  // S0 and S2 are candidates in term 1, and S0 wins with S1's vote. S2's request reaches S0 before S0's heartbeat
  // reaches S2. S0 thinks that its vote is free and grants it, so S2 becomes a second leader of term 1.
  {
    name: "own-vote-counted-but-not-noted",
    lab: "2a",
    sin: "A candidate counts its own vote, but doesn't record it in votedFor.",
    rule: "one-vote-a-term",
    source: "Raft §5.2",
    report: "vesoft-inc/nebula#3415",
    folder: "variants/actor",
    changes: [{ find: `this.votedFor = this.me;`, replace: `this.votedFor = null;` }],
  },
  // S0 and S2 are candidates in the same term. S1 votes for S0 and gets one heartbeat, and then S0 is cut off. A second
  // later S2, which is still asking, gets S1's vote and leads the same term.
  {
    name: "known-leader-clears-the-vote",
    lab: "2a",
    sin: "A follower forgets its vote when it learns who the leader of the term is.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2",
    report: "camunda/camunda#5368",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    this.leaderId = leaderId;
`,
        replace: `    this.leaderId = leaderId;
    this.node.votedFor = null;
`,
      },
    ],
  },
  // S0 and S2 are candidates of term 1, and S1 elects S0 but hears no more from it. S1 times out and starts a pre-vote,
  // and then S2's late request arrives. S1 votes again, and S2 is a second leader of term 1.
  {
    name: "pre-vote-wipes-the-own-vote",
    lab: "2a",
    sin: "A server forgets its vote when it begins a pre-vote, although it stays in its term.",
    rule: "one-vote-a-term",
    source: "Raft §5.2, thesis §9.6",
    report: "canonical/raft#196",
    folder: "variants/flusher",
    changes: [
      {
        find: `    this.role = "preCandidate";`,
        replace: `    this.role = "preCandidate";\n    this.votedFor = null;`,
      },
    ],
  },
  // S0 and S2 are candidates in term 1, and the link between them is cut. S1 votes for S0 and gets its first heartbeat.
  // Then S2's slow request arrives, S1 votes again, and S2 leads term 1 too.
  {
    name: "known-leader-wipes-the-vote",
    lab: "2a",
    sin: "A follower forgets its vote when it learns who leads the term.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2",
    report: "camunda/camunda#5356",
    folder: "variants/actor",
    changes: [
      {
        find: `    this.leaderId = leaderId;`,
        replace: `    this.leaderId = leaderId;
    this.votedFor = null;`,
      },
    ],
  },
  // S0 and S2 are candidates in term 1, and S1 elects S0, which is then cut off. S1's timer expires before S2's, and it
  // starts a pre-vote. S2's delayed request reaches it, and S2 becomes a second leader of term 1.
  {
    name: "pre-candidate-clears-its-vote",
    lab: "2a",
    sin: "A server that starts a pre-vote forgets whom it has voted for, though it stays in its term.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2",
    report: "canonical/raft#196",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    if (!preVote) this.enterTerm(term, this.me);`,
        replace: `    if (preVote) this.votedFor = null;
    else this.enterTerm(term, this.me);`,
      },
    ],
  },
  // S0 and S2 are candidates in term 1, S2 is paused with its requests delayed, and S1 elects S0. S1 is cut off, so S0
  // steps down, and then grants S2's request. S2 resumes, reads the vote before its timer fires, and is a second leader
  // of term 1.
  {
    name: "quorum-check-erases-the-own-vote",
    lab: "2a",
    sin: "A leader that steps down for lack of a quorum erases its vote, though it stays in its term.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2",
    report: "hazelcast/hazelcast#16643",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    if (!this.isMajority(heard + 1)) this.becomeFollower();`,
        replace: `    if (this.isMajority(heard + 1)) return;
    this.becomeFollower();
    this.enterTerm(this.currentTerm, null);`,
      },
    ],
  },
  // S0 and S2 are candidates in term 2, and S1 elects S0, which is then cut off. S1 times out and starts a pre-vote.
  // S2's delayed request arrives, S1 grants it, and S2 leads term 2 too.
  {
    name: "sounding-out-wipes-the-ballot",
    lab: "2a",
    sin: "A server forgets its vote when it starts a pre-vote, although it stays in the same term.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2",
    report: "canonical/raft#196",
    folder: "variants/signals",
    changes: [
      {
        find: `    if (!(await this.canvass("Raft.preVote"`,
        replace: `    this.votedFor = null;
    if (!(await this.canvass("Raft.preVote"`,
      },
    ],
  },
  // S0 and S2 are candidates in term 3. S1, whose log is short, elects S0 and rejects its first entries. S0 is cut off.
  // S2's request arrives half a second late, S1 grants it, and S2 also leads term 3.
  {
    name: "log-mismatch-wipes-the-ballot",
    lab: "2b",
    sin: "A follower forgets its vote when it rejects an AppendEntries from its current term because of a log mismatch.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2",
    report: "microsoft/CCF#8094",
    folder: "variants/signals",
    changes: [
      {
        find: `    const retryFrom = success ?`,
        replace: `    if (!success && args.term === this.term) this.votedFor = null;
    const retryFrom = success ?`,
      },
    ],
  },
  // S2 is cut off in term 1 while S0 and S1 continue to term 3. S2 comes back just as the leader S1 is disconnected. S0
  // drops both S2's requests and its grants. S2 never learns the term, so there is no leader.
  {
    name: "pre-vote-drops-all-from-older-terms",
    lab: "2a",
    sin: "A server silently drops pre-vote requests and grants from a server in an older term.",
    rule: "vote-where-it-is-free",
    source: "Raft dissertation §9.6",
    report: "etcd-io/etcd#8243",
    folder: "variants/signals",
    changes: [
      {
        find: `    const isFree =`,
        replace: `    if (args.term <= this.term) return new Promise(() => {});
    const isFree =`,
      },
      {
        find: `        if (reply?.voteGranted &&`,
        replace: `        if (reply && reply.term < ownTerm) return;
        if (reply?.voteGranted &&`,
      },
    ],
  },
  // S0 and S1 are candidates in the same term, S0 wins with S2's vote, and S1 is paused while its request to S0 is
  // delayed. S0 is cut off until it steps down, and then grants that request. S1 resumes, reads the grant before its
  // timer fires, and is the term's second leader.
  {
    name: "actor-lonely-leader-forgets-its-vote",
    lab: "2a",
    sin: "A leader that steps down for lack of a majority forgets its vote, though it stays in its term.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2",
    folder: "variants/actor",
    changes: [
      {
        find: `    if (this.followers.filter((follower) => follower.heard).length + 1 < this.majority) return this.becomeFollower();`,
        replace: `    if (this.followers.filter((follower) => follower.heard).length + 1 < this.majority) {
      this.votedFor = null;
      return this.becomeFollower();
    }`,
      },
    ],
  },
  // S0 and S2 are candidates in the same term, and S0 wins with S1's vote. S2's request reaches S0 late and is granted,
  // and the grant overtakes S0's heartbeats. Both lead the term.
  {
    name: "ids-leader-grants-votes",
    lab: "2a",
    sin: "A leader grants a vote in its own term.",
    rule: "one-vote-a-term",
    source: "Raft §5.2",
    folder: "variants/message-ids",
    changes: [
      {
        find: `if (this.votedFor !== null && this.votedFor !== request.candidateId)`,
        replace: `if (this.role !== "leader" && this.votedFor !== null && this.votedFor !== request.candidateId)`,
      },
    ],
  },
];

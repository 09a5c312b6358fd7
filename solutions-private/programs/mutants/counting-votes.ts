/** Mutants that miscount votes. */
import type { Mutant } from "../change";

export const countingVotes: readonly Mutant[] = [
  {
    name: "votes-carried-over",
    lab: "2a",
    sin: "Votes of earlier elections are kept and counted in the next.",
    rule: "majority-elects",
    source: "Raft §5.2",
    changes: [
      {
        find: `  private killed = false;`,
        replace: `  private killed = false;\n  private readonly granted = new Set<number>();`,
      },
      { find: `    const votes = new Set([this.me]);`, replace: `    const votes = this.granted.add(this.me);` },
    ],
  },
  {
    name: "duplicated-vote-counted-twice",
    lab: "2a",
    sin: "A candidate retries slow voters and counts every grant, even two from the same server.",
    rule: "majority-elects",
    source: "Raft §5.2",
    changes: [
      {
        find: `    for (const peer of this.others()) void this.askForVote(peer, args, votes);`,
        replace: `    const ask = (): void => {
      if (this.role !== "candidate" || this.currentTerm !== args.term) return;
      for (const peer of this.others()) void this.askForVote(peer, args, votes);
    };
    ask();
    setTimeout(ask, 50);`,
      },
      { find: `    votes.add(peer);`, replace: `    votes.add(this.peers.length + votes.size);` },
    ],
  },
  {
    name: "half-elects",
    lab: "2a",
    sin: "Votes from half of the servers elect a leader, although half of an even-sized cluster isn't a majority.",
    rule: "majority-elects",
    source: "Raft §5.2",
    changes: [{ find: `return count > this.peers.length / 2;`, replace: `return count >= this.peers.length / 2;` }],
  },
  {
    name: "one-vote-short",
    lab: "2a",
    sin: "A leader is elected with one vote less than a majority.",
    rule: "majority-elects",
    source: "Raft §5.2",
    changes: [
      { find: `return count > this.peers.length / 2;`, replace: `return count >= Math.floor(this.peers.length / 2);` },
    ],
  },
  {
    name: "majority-of-the-living",
    lab: "2a",
    sin: "A candidate needs a majority of the servers that replied, rather than of all servers.",
    rule: "majority-elects",
    source: "Raft §5.2",
    changes: [
      {
        find: `  private killed = false;`,
        replace: `  private killed = false;\n  private readonly silent = new Set<number>();`,
      },
      {
        find: `    if (reply === undefined || this.killed) return;`,
        replace: `    if (this.killed) return;
    if (reply === undefined) {
      this.silent.add(peer);
      return;
    }
    this.silent.delete(peer);`,
      },
      {
        find: `return count > this.peers.length / 2;`,
        replace: `return count > (this.peers.length - this.silent.size) / 2;`,
      },
    ],
  },
  {
    name: "candidate-says-leader",
    lab: "2a",
    sin: "A server claims to be the leader as soon as it starts an election.",
    rule: "majority-elects",
    source: "Raft §5.2",
    changes: [{ find: `isLeader: this.role === "leader" };`, replace: `isLeader: this.role !== "follower" };` }],
  },
  {
    name: "late-pre-votes-count-as-votes",
    lab: "2a",
    sin: "A candidate counts late replies to its pre-vote as real votes.",
    rule: "majority-elects",
    source: "Raft §5.2, Ongaro's thesis §9.6",
    report: "canonical/raft#196",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `if (reply.granted && round === this.round) this.count(peer);`,
        replace: `const term = this.role === "poller" ? this.term + 1 : this.term;
    if (reply.granted && args.term === term && round > 0) this.count(peer);`,
      },
    ],
  },
  {
    name: "leader-again-after-a-restart",
    lab: "2c",
    sin: "A restarted leader keeps leading in the same term, and reuses the indices of entries that it had sent but not saved.",
    rule: "majority-elects",
    source: "Raft §5.2, §5.3",
    report: "apache/kafka#9348",
    folder: "variants/background-saves",
    changes: [
      {
        find: `    const state = persister.readRaftState();`,
        replace: `    let wasLeader = false;\n    const state = persister.readRaftState();`,
      },
      {
        find: `as [number, number, number, number, Entry[]];
      [this.term, this.vote, this.base, this.baseTerm, this.entries] = saved;`,
        replace: `as [number, number, number, number, Entry[], boolean];
      [this.term, this.vote, this.base, this.baseTerm, this.entries, wasLeader] = saved;`,
      },
      {
        find: `    this.durable = this.last;\n    this.awaitLeader();`,
        replace: `    this.durable = this.last;\n    if (wasLeader) this.lead();\n    else this.awaitLeader();`,
      },
      {
        find: `this.baseTerm, this.entries]);`,
        replace: `this.baseTerm, this.entries, this.role === "leader"]);`,
      },
    ],
  },
  // S2 is down. Neither S0 nor S1 ever becomes leader.
  {
    name: "waits-for-every-higher-server",
    lab: "2a",
    sin: "A candidate that has a majority still waits for the votes of all servers with a higher ID.",
    rule: "majority-elects",
    source: "Raft §5.2, Figure 2 (Candidates)",
    report: "apache/ratis#187",
    folder: "variants/peer-loops",
    changes: [
      {
        find: `    let votes = 0;
    const count = (): void => {
      votes++;
      if (votes === this.majority()) this.lead();
    };
    count();`,
        replace: `    const voters = new Set<number>();
    const count = (voter: number): void => {
      voters.add(voter);
      const hasPriority = this.others().every((peer) => peer < this.me || voters.has(peer));
      if (voters.size >= this.majority() && hasPriority && this.role === "candidate") this.lead();
    };
    count(this.me);`,
      },
      { find: `reply.voteGranted) count();`, replace: `reply.voteGranted) count(peer);` },
    ],
  },
  // S0 crashes. S1 and S2 hold pre-votes at the same time, both become candidates, and they reject each other. Each
  // remembers the other's rejection, so neither wins a pre-vote again.
  {
    name: "first-answer-counts-for-ever",
    lab: "2a",
    sin: "A server keeps each peer's first reply and reuses it in later pre-votes, until a new term starts.",
    rule: "majority-elects",
    source: "Raft §5.2, Ongaro's thesis §9.6",
    report: "etcd-io/etcd#8346",
    folder: "variants/lease-reads",
    changes: [
      // Makes simultaneous candidates more likely.
      { find: `const ELECTION_MS = [300, 600] as const;`, replace: `const ELECTION_MS = [300, 340] as const;` },
      {
        find: `  private ayes = new Set<number>();`,
        replace: `  private ayes = new Set<number>();\n  private readonly answers = new Map<number, boolean>();`,
      },
      {
        find: `    this.ayes = new Set();`,
        replace: `    this.ayes = new Set();\n    if (!isPoll) this.answers.clear();`,
      },
      {
        find: `    if (reply.granted && round === this.round) this.count(peer);`,
        replace: `    if (round !== this.round) return;
    if (!this.answers.has(peer)) this.answers.set(peer, reply.granted);
    if (this.answers.get(peer)) this.count(peer);`,
      },
      {
        find: `    if (this.role !== "follower") this.round++;`,
        replace: `    if (this.role !== "follower") this.round++;\n    this.answers.clear();`,
      },
      {
        find: `    const wasLeader = this.role === "leader";`,
        replace: `    const wasLeader = this.role === "leader";\n    this.answers.clear();`,
      },
    ],
  },
  // S0 is elected in term 3. Before it starts to lead, it grants S2's vote request for term 4. S2 leads term 4, and
  // then S0 starts to lead, also in term 4.
  {
    name: "elected-leader-begins-later",
    lab: "2a",
    sin: "An elected server starts to lead 100 ms later, even if its term has changed by then.",
    rule: "majority-elects",
    source: "Raft §5.2",
    report: "redpanda-data/redpanda#6546",
    folder: "variants/group-commit",
    changes: [
      {
        find: `    this.isCandidate = false;\n    this.isLeader = true;`,
        replace: `    this.isCandidate = false;
    setTimeout(() => this.lead(), 100);
  }

  private lead(): void {
    if (this.isKilled) return;
    this.isLeader = true;`,
      },
    ],
  },
  // S0 and S1 get S2's pre-vote and are candidates in term 1. S1's pre-vote for S0 is delayed. S2 elects S1. The
  // pre-vote reaches S0 before S1's first append does: two leaders of term 1.
  {
    name: "late-pre-vote-tallied-in-the-election",
    lab: "2a",
    sin: "A candidate counts a late pre-vote for its term as a vote.",
    rule: "majority-elects",
    source: "Raft §5.2, Figure 2",
    report: "canonical/raft#196",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `else if (term === this.term) onReply`,
        replace: `else if (term === this.term || args.term === this.term) onReply`,
      },
      {
        find: `if (this.role === role) this.tally`,
        replace: `if (this.role === role || this.role === "candidate") this.tally`,
      },
    ],
  },
  // Five servers. S0 and S2 are candidates in term 1. S1's vote for S0 takes 100 ms, so S0 retries, gets it twice, and
  // leads. S3 and S4 elect S2.
  {
    name: "voter-asked-again-counts-again",
    lab: "2a",
    sin: "A candidate counts grants, not voters.",
    rule: "majority-elects",
    source: "Raft §5.2, Figure 2",
    report: "butaneprotocol/oracles#18",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `  private timeout = 0;`,
        replace: `  private timeout = 0;
  private grants = 0;`,
      },
      {
        find: `    this.ballots = new Map();`,
        replace: `    this.ballots = new Map();
    this.grants = 0;`,
      },
      {
        find: `[...this.ballots.values()].filter(Boolean).length <`,
        replace: `!granted || ++this.grants <`,
      },
    ],
  },
  // S0 and S1 request pre-votes at the same time, and all are granted. Each server starts term 1 on its first grant,
  // and counts the second grant as the winning vote.
  {
    name: "pre-vote-lands-in-the-real-tally",
    lab: "2a",
    sin: "A candidate counts a late pre-vote for the same term as a vote.",
    rule: "majority-elects",
    source: "Ongaro's dissertation §9.6",
    report: "canonical/raft#196",
    folder: "variants/replicators",
    changes: [
      {
        find: `  private round = 0;`,
        replace: `  private round = 0;
  private tally = { round: 0, votes: 0, term: 0, onWin: (): void => {} };`,
      },
      {
        find: `let votes = 1;`,
        replace: `this.tally = { round, votes: 1, term, onWin };`,
      },
      {
        find: `if (round === this.round && reply.voteGranted && ++votes === this.quorum) onWin();`,
        replace: `if (this.tally.round !== this.round || this.tally.term !== term) return;
      if (reply.voteGranted && ++this.tally.votes === this.quorum) this.tally.onWin();`,
      },
    ],
  },
  // S0 and S2 start pre-votes for term 1 at the same time, and everybody grants them. Each becomes a candidate with the
  // first result, and mistakes the second for a vote. Both lead term 1.
  {
    name: "result-of-a-pre-vote-elects",
    lab: "2a",
    sin: "A candidate doesn't distinguish pre-vote replies from vote replies, because both are for the same term.",
    rule: "majority-elects",
    source: "Raft §5.2",
    report: "canonical/raft#196",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    const awaited = result.preVote
`,
        replace: `    const awaited = result.preVote && this.role !== "candidate"
`,
      },
    ],
  },
  // S0 and S2 both win their pre-votes through S1, and are candidates in term 1. S1 votes for S2, which leads. S2's
  // earlier grant of S0's pre-vote arrives late, and S0 counts it and leads term 1 too.
  {
    name: "late-pre-vote-fills-the-ballot",
    lab: "2a",
    sin: "A candidate counts a late yes to its pre-vote as a real vote.",
    rule: "majority-elects",
    source: "Raft §5.2",
    report: "canonical/raft#196",
    folder: "variants/actor",
    changes: [
      {
        find: `this.role === "candidate" && !preVote && term === this.term`,
        replace: `this.role === "candidate" && term === this.term`,
      },
    ],
  },
  // Five servers. S0 and S2 are candidates in term 1, and S2 wins with S3 and S4. S1's reply to S0 is slow, so S0
  // retries. Both grants arrive, and S0 leads term 1 too.
  {
    name: "roles-voter-asked-again-counts-again",
    lab: "2a",
    sin: "A candidate counts grants instead of voters, so a server that was asked twice counts twice.",
    rule: "majority-elects",
    source: "Raft §5.2",
    folder: "variants/role-objects",
    changes: [
      {
        find: `  private readonly votes = new Set<number>();`,
        replace: `  private readonly votes = new Set<number>();
  private grants = 0;`,
      },
      {
        find: `    this.votes.clear();`,
        replace: `    this.votes.clear();
    this.grants = 0;`,
      },
      {
        find: `if (this.votes.size < this.node.majority) return;`,
        replace: `if (++this.grants < this.node.majority) return;`,
      },
    ],
  },
];

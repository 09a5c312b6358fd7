/**
 * Mistakes that the bank has in one Raft, planted again in a Raft of another design. There the tests missed them, or caught them
 * by luck. Above each stands a schedule that shows it, with three servers S0, S1, S2 unless it says otherwise.
 */
import type { Mutant } from "../change";

export const transplanted: readonly Mutant[] = [
  // S0 and S1 stand in the same term, S0 wins with S2's vote, and S1 is paused while its request to S0 is delayed. S0
  // is cut off until it steps down, and then grants that request. S1 resumes, reads the grant before its timer fires,
  // and is the term's second leader.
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
  // S0 wins term 1 with S2's vote while its rival S1 is paused, then restarts and stands in term 2. S2 hears of term
  // 2, and crashes between its two saves. It restarts in term 1 without a vote and grants S1's delayed request, so S1
  // also leads term 1 when it resumes.
  {
    name: "actor-term-and-vote-saved-apart",
    lab: "2c",
    sin: "On the way to a new term, the cleared vote is saved first and the term in a second write.",
    rule: "vote-survives-a-crash",
    source: "Raft §5.2, Figure 2",
    folder: "variants/actor",
    changes: [
      {
        find: `    this.term = term;
    this.votedFor = null;
`,
        replace: `    this.votedFor = null;
    this.saveVote();
    this.term = term;
`,
      },
    ],
  },
  // S1 gets an entry from S0 and, during the save, a heartbeat that names it as the previous entry. S1 confirms it and
  // crashes, and S0 commits. S1 restarts without the entry, and elects a leader with S2 that lacks it.
  {
    name: "actor-heartbeat-acknowledges-unsaved-entries",
    lab: "2c",
    sin: "A heartbeat is answered at once, although it confirms entries that are still being saved.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2",
    folder: "variants/actor",
    changes: [
      {
        find: `this.storedTerm === this.term && matched <= this.storedIndex`,
        replace: `this.storedTerm === this.term && (args.entries.length === 0 || matched <= this.storedIndex)`,
      },
    ],
  },
  // S0 and S1 stand in the same term, and S2 votes for S0. S2 saves a snapshot, crashes and restarts. It grants S1's
  // delayed request, and both lead.
  {
    name: "actor-vote-not-saved-with-a-snapshot",
    lab: "2d",
    sin: "What is saved with a snapshot lacks the vote.",
    rule: "vote-survives-a-crash",
    source: "Raft §5.2, §7",
    folder: "variants/actor",
    changes: [
      {
        find: `    else this.image.log.rebase(write.snapshot);`,
        replace: `    else {
      this.image.log.rebase(write.snapshot);
      this.image.votedFor = null;
    }`,
      },
    ],
  },
  // S0's batch up to index 12 is delayed on its way to S1, and after a refused heartbeat S0 sends its new snapshot up
  // to 10. The batch arrives first, and S0 commits 12 on S1's word. The snapshot then removes 11 and 12 from S1, and
  // S1 and S2 elect a leader without them.
  {
    name: "actor-snapshot-empties-the-log",
    lab: "2d",
    sin: "An installed snapshot removes the whole log, also acknowledged entries that follow it.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    folder: "variants/actor",
    changes: [
      {
        find: `    this.adoptSnapshot(snapshot);`,
        replace: `    if (snapshot.index < this.log.lastIndex) this.truncateAfter(snapshot.index);
    this.adoptSnapshot(snapshot);`,
      },
    ],
  },
  // The first chunk of S0's snapshot is delayed, and S0 begins again with a newer snapshot. S2 gets the new first
  // chunk, then the old one, and then the new second one. It installs the old beginning with the new rest.
  {
    name: "actor-only-the-first-piece-is-known-by-name",
    lab: "2d",
    sin: "A chunk of another snapshot is added if its offset is the one that is due.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    folder: "variants/actor",
    changes: [
      { find: `    if (this.incoming?.id !== id) return {`, replace: `    if (this.incoming === undefined) return {` },
    ],
  },
  // S1 votes for S0 in term 1, and the reply is slow. S0 and S2 both stand in term 2, and S2 wins with the vote of S1.
  // The old reply arrives, and S0 leads term 2 as well.
  {
    name: "roles-votes-of-the-election-before",
    lab: "2a",
    sin: "A candidate counts a vote that was granted in one of its earlier elections.",
    rule: "stale-replies-ignored",
    source: "Raft §5.2",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    const reply = await node.peers[id].call("Raft.requestVote", args);`,
        replace: `    const reply = await node.peers[id].call("Raft.requestVote", args);
    const current = node.role;
    if (reply?.voteGranted && !preVote && current instanceof Candidate && current.active && !current.preVote) {
      return current.count(id);
    }`,
      },
    ],
  },
  // Of five servers, S0 and S2 stand in term 1, and S2 wins with S3 and S4. The reply of S1 to S0 is slow, so S0 asks
  // again. Both grants arrive, and S0 leads term 1 too.
  {
    name: "roles-voter-asked-again-counts-again",
    lab: "2a",
    sin: "A candidate counts grants and not voters, so a voter that was asked twice counts twice.",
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
  // S0 still leads term 1 while S1 has committed index 2 in term 2 with S2. S0 takes a command for index 2 and learns
  // of term 2 from a reply in the next millisecond. Its batch goes out in term 2, and S2 replaces the committed entry.
  {
    name: "roles-deposed-leader-sends-its-last-batch",
    lab: "2b",
    sin: "A leader that is deposed just before it sends a batch sends it all the same, and in the new term.",
    rule: "leader-steps-down",
    source: "Raft §5.1",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    if (this.flushTimer !== undefined) clearTimeout(this.flushTimer);`,
        replace: `    if (this.node.killed && this.flushTimer !== undefined) clearTimeout(this.flushTimer);`,
      },
    ],
  },
  // S0 wins term 1 with S1, restarts and stands in term 2, while S2 stands late in term 1 after a slow pre-vote. S1
  // crashes between the two saves for term 2, and restarts in term 1 without a vote. A second later it votes for S2,
  // the second leader of term 1.
  {
    name: "roles-term-and-vote-saved-apart",
    lab: "2c",
    sin: "On the way to a new term the cleared vote is saved first, and the term in a second save.",
    rule: "vote-survives-a-crash",
    source: "Raft §5.2, §5.6",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    this.term = term;
    this.votedFor = null;`,
        replace: `    this.votedFor = null;
    this.save();
    this.term = term;`,
      },
    ],
  },
  // A batch up to index 12 is slow on its way to S1, so S0, which has committed 10 with S2, steps back and sends its
  // snapshot at 10. The batch arrives first and S0 commits 12 with it; then the snapshot empties the log of S1. With
  // S0 cut off, S1 and S2 elect a leader without 11 and 12.
  {
    name: "roles-snapshot-empties-the-log",
    lab: "2d",
    sin: "An installed snapshot removes the whole log, also acknowledged entries after it.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    this.node.log.compact(snapshot);`,
        replace: `    this.node.log.compact(snapshot);
    this.node.log.entries = [];`,
      },
    ],
  },
  // S1 asks the leader S0 for a read index, and the reply is slow. S0 completes a write with S2, and then a second
  // read comes to S1. It gets the old index, and S1, which hasn't the write yet, answers with the old value.
  {
    name: "roles-reads-share-the-index-of-the-first",
    lab: "3a",
    sin: "A read at a follower shares the open question of an earlier read, and so gets its older index.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    folder: "variants/role-objects",
    changes: [
      {
        find: `  private leaderId?: number | undefined;`,
        replace: `  private leaderId?: number | undefined;
  private question?: Promise<{ index?: number } | undefined>;`,
      },
      {
        find: `    const reply = await this.node.peers[this.leaderId].call("Raft.readIndexFor", { followerId: this.node.me });`,
        replace: `    this.question ??= this.node.peers[this.leaderId].call("Raft.readIndexFor", { followerId: this.node.me });
    const reply = await this.question;
    this.question = undefined;`,
      },
    ],
  },
  // S0 is cut off and still takes a write, while S1 leads a new term and commits its no-op at that index. S0 returns
  // within a second, and gets and applies the no-op before its watch sees the new term. It confirms the write, which
  // is never executed.
  {
    name: "roles-pending-write-answered-by-position",
    lab: "3a",
    sin: "A waiting write is confirmed as soon as its index is applied, though another entry may stand there.",
    rule: "answered-when-applied",
    source: "Raft §8",
    folder: "variants/role-objects",
    changes: [
      {
        file: "server.ts",
        find: `    // Another leader's entry may have taken the index, so only the session tells whether the write was done.
    return this.answerTo(write);`,
        replace: `    return this.applied >= index ? { ok: true, length: this.store.get(write.key)?.length ?? 0 } : { ok: false };`,
      },
    ],
  },
  // S0 starts a write while it is cut off, and the no-op of the next leader S1 replaces the entry. S0 leads again
  // before the clerk has reached S1. It turns away every retry, so the write never completes.
  {
    name: "roles-write-under-way-since-an-earlier-term",
    lab: "3a",
    sin: "A server turns away a write that it has started already, and keeps that note when it loses the lead.",
    rule: "waiters-woken",
    source: "Raft §8",
    folder: "variants/role-objects",
    changes: [
      {
        file: "server.ts",
        find: `  private openedTerm = 0;`,
        replace: `  private openedTerm = 0;
  private readonly underWay = new Map<string, number>();`,
      },
      {
        file: "server.ts",
        find: `    if (cached.ok) return cached;`,
        replace: `    if (cached.ok) return cached;
    if (this.underWay.get(write.clientId) === write.seq) return { ok: false };`,
      },
      {
        file: "server.ts",
        find: `    if (!isLeader) return { ok: false };`,
        replace: `    if (!isLeader) return { ok: false };
    this.underWay.set(write.clientId, write.seq);`,
      },
    ],
  },
  // S2 knows a clerk's first write and is cut off; the second, an append, is executed by S0 and S1, but its reply is
  // lost. S2 gets it by a snapshot and keeps the old session. S2 then leads, and executes the retry again.
  {
    name: "roles-known-session-outranks-the-snapshots",
    lab: "3b",
    sin: "A server takes from a snapshot only the sessions that it lacks, and keeps its older copies of the others.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7, §8",
    folder: "variants/role-objects",
    changes: [
      {
        file: "server.ts",
        find: `this.sessions = new Map(state.sessions);`,
        replace: `this.sessions = new Map<string, Session>([...state.sessions, ...this.sessions]);`,
      },
    ],
  },
  // S1 gets an entry, and its service makes a snapshot before the save ends. The save puts the old log beside the new
  // snapshot. S1 restarts, and applies entries again that the snapshot covers.
  {
    name: "flusher-old-save-overwrites-a-snapshot",
    lab: "2d",
    sin: "A background save that began before a snapshot ends after it, and writes the log as it was before.",
    rule: "snapshot-saved-with-its-state",
    source: "Raft §7",
    folder: "variants/flusher",
    changes: [
      {
        find: `return (this.flushing ??= sleep(10 + Math.random() * 8).then(() => this.flush()));`,
        replace: `const { log, snapshotIndex } = this;
    return (this.flushing ??= sleep(10 + Math.random() * 8).then(() => {
      this.flush();
      if (this.killed || log === this.log) return;
      this.persister.save(JSON.stringify({ currentTerm: this.currentTerm, votedFor: this.votedFor, snapshotIndex, log }));
    }));`,
      },
    ],
  },
  // S0's batch up to entry 12 for S2 is delayed, and S0 begins to send its snapshot up to 10. The batch arrives, S2
  // acknowledges 12, and then the delayed last piece removes 11 and 12. S0 counts copies that are gone, and never
  // sends them again.
  {
    name: "flusher-snapshot-empties-the-log",
    lab: "2d",
    sin: "An installed snapshot removes the whole log, also acknowledged entries after it.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft Figure 13",
    folder: "variants/flusher",
    changes: [
      {
        find: `    this.incoming = undefined;`,
        replace: `    this.incoming = undefined;
    this.log.length = 1;`,
      },
    ],
  },
  // S0 and S2 stand in the same term, and S0 wins with S1's vote. S2's request reaches S0 late and is granted, and the
  // grant overtakes S0's heartbeats. Both lead the term.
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
  // S2 wins S1's pre-vote, and just then S0 reaches S1 again and commits an entry with it. S2's request is delivered
  // twice to S1, which refuses the first and grants the second. S2 leads without the committed entry.
  {
    name: "ids-who-asks-first-is-noted-as-the-vote",
    lab: "2b",
    sin: "Who asks first in a term is noted as the one who has the vote, also when it is refused, and gets the vote when it asks again.",
    rule: "vote-for-up-to-date-logs",
    source: "Raft §5.4.1",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    if (request.term < this.currentTerm || !this.isUpToDate(request)) return false;`,
        replace: `    if (request.term < this.currentTerm) return false;
    if (this.votedFor === null) {
      this.votedFor = request.candidateId;
      if (!this.isUpToDate(request)) return false;
    }`,
      },
    ],
  },
];

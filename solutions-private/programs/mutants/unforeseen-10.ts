/**
 * Mistakes after public reports on real systems, planted in two more new Rafts without a look at the tests: the first half.
 * Above each stands a schedule that shows it, with three servers S0, S1, S2 unless it says otherwise.
 */
import type { Mutant } from "../change";

export const unforeseen10: readonly Mutant[] = [
  // S0 has saved entries 2 to 5 that nobody else has. The new leader S1 replaces them with an entry 2 of its own, which
  // S0 acknowledges without a save, and S1 commits it. S0 restarts with its old tail and elects S2, which lacks it.
  {
    name: "durable-mark-outlives-the-cut",
    lab: "2c",
    sin: "A follower that cuts its log leaves the durable index where it was, so it takes the new entries for saved.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2 (Persistent state)",
    report: "rabbitmq/ra#637",
    folder: "variants/flusher",
    changes: [{ find: `    this.durableIndex = Math.min(this.durableIndex, index - 1);\n`, replace: `` }],
  },
  // Of five servers, only S0 and S2 have entries 2 to 4 of term 1, and S1 commits its own entry 2 of term 2 on S0 and
  // S3. The log of S0 still ends in term 1, so S0 and S4 elect S2. It replaces the committed entry.
  {
    name: "rolled-back-tail-stays-in-the-log",
    lab: "2b",
    sin: "A follower overwrites a conflicting entry, but its log keeps its old end and the entries up to there.",
    rule: "conflicts-removed",
    source: "Raft §5.3",
    report: "microsoft/CCF#519",
    folder: "variants/flusher",
    changes: [
      { find: `    this.log.length = index - this.snapshotIndex;\n`, replace: `` },
      { find: `this.log.push(entry);`, replace: `this.log[index - this.snapshotIndex] = entry;` },
    ],
  },
  // S0 is cut off as leader and saves entries up to 40, and later a snapshot at 20 from S1 replaces its whole log. It
  // acknowledges entry 21 without a save, and S1 commits it while S2 is away. S0 restarts and elects S2, which lacks
  // it.
  {
    name: "durable-mark-outlives-an-installed-snapshot",
    lab: "2d",
    sin: "When a snapshot replaces a longer log, the durable index stays at the end of the log that is gone.",
    rule: "saved-before-answered",
    source: "Raft §7, Figure 13",
    report: "redpanda-data/redpanda#2937",
    folder: "variants/flusher",
    changes: [
      {
        find: `Math.min(Math.max(this.durableIndex, index), this.lastIndex())`,
        replace: `Math.max(this.durableIndex, index)`,
      },
    ],
  },
  // Of five servers, the leader S0 gets entries 2 to 5 to S1 alone, and the next leader cuts both logs back. S0 leads
  // again and sends a new entry 3 to S2 alone. It counts S1 too and commits, and the other three replace the entry.
  {
    name: "second-reign-inherits-match-index",
    lab: "2b",
    sin: "A server that leads for a second time keeps the matchIndex values from its first time.",
    rule: "match-index-is-acknowledged",
    source: "Raft Figure 2 (matchIndex)",
    report: "atomix/copycat#29",
    folder: "variants/flusher",
    changes: [
      {
        find: `    this.progress = this.peers.map(() => new Progress(this.lastIndex() + 1));`,
        replace: `    const known = this.progress;
    this.progress = this.peers.map(() => new Progress(this.lastIndex() + 1));
    known.forEach(({ matchIndex }, id) => (this.progress[id].matchIndex = matchIndex));`,
      },
    ],
  },
  // S2 is away, and S0's request with an entry reaches S1 twice, or just before a heartbeat. S1 answers the second at
  // once, S0 commits, and S1 crashes before its flush. S1 and S2 then commit something else at that index.
  {
    name: "nothing-new-so-no-wait-for-the-disk",
    lab: "2c",
    sin: "A follower waits for its flush only if the request brought an entry that it didn't have in memory.",
    rule: "saved-before-answered",
    source: "Raft Figure 2 (Persistent state)",
    report: "yugabyte/yugabyte-db#32875",
    folder: "variants/flusher",
    changes: [
      {
        find: `    const lastNew = args.prevLogIndex + args.entries.length;`,
        replace: `    const lastNew = args.prevLogIndex + args.entries.length;
    const hasNews = args.entries.some((entry, i) => this.termAt(args.prevLogIndex + 1 + i) !== entry.term);`,
      },
      { find: `if (this.durableIndex < lastNew) await`, replace: `if (hasNews && this.durableIndex < lastNew) await` },
    ],
  },
  // S2 is away, and S1 flushes and acknowledges an entry before the leader S0 has flushed it. S0 applies it and crashes
  // before its own flush. S0 and S2 then commit something else at that index.
  {
    name: "leader-counts-its-memory-as-a-copy",
    lab: "2c",
    sin: "The leader counts itself for every entry in its memory, whether or not it has saved it.",
    rule: "majority-commits",
    source: "Raft §5.3, thesis §10.2.1",
    report: "deventlab/d-engine#444",
    folder: "variants/flusher",
    changes: [{ find: `this.quorumValue(this.durableIndex,`, replace: `this.quorumValue(this.lastIndex(),` }],
  },
  // S1 is cut off while S0 and S2 agree on eight commands, one after another. S1 comes back and gets heartbeats, but
  // never entries, for as long as S0 leads. If S2 goes away now, nothing is committed any more.
  {
    name: "lost-batches-use-up-the-window",
    lab: "2b",
    sin: "The leader limits the batches in flight to a follower, and frees a place only when an answer comes.",
    rule: "next-index-backs-up",
    source: "Raft §5.3, thesis §10.2.2",
    report: "matrixarkai/TemporalStore#114",
    folder: "variants/flusher",
    changes: [
      { find: `const CHUNKS = 4;`, replace: `const MAX_IN_FLIGHT = 8;\nconst CHUNKS = 4;` },
      { find: `  matchIndex = 0;`, replace: `  matchIndex = 0;\n  inFlight = 0;` },
      {
        find: `    const entries = this.log.slice(progress.nextIndex - this.snapshotIndex);`,
        replace: `    const entries = progress.inFlight < MAX_IN_FLIGHT ? this.log.slice(progress.nextIndex - this.snapshotIndex) : [];
    if (entries.length > 0) progress.inFlight++;`,
      },
      {
        find: `    if (reply.success) this`,
        replace: `    if (entries.length > 0) progress.inFlight--;\n    if (reply.success) this`,
      },
    ],
  },
  // S0 and S2 are candidates of term 1, and S1 elects S0 but hears no more from it. S1 times out and begins a pre-vote,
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
  // S0 is cut off in term 1 with one more entry and steps down, while S1 and S2 go to term 2. Then S2 goes away and S0
  // comes back. S1 refuses S0 for its term, S0 refuses S1 for its log, and there is never a leader.
  {
    name: "straw-poll-answers-leave-the-term-behind",
    lab: "2b",
    sin: "A server doesn't adopt the higher term in the answer to a pre-vote.",
    rule: "higher-term-adopted",
    source: "Raft §5.1, thesis §9.6",
    report: "databendlabs/openraft#1796",
    folder: "variants/flusher",
    changes: [
      {
        find: `        this.observeTerm(reply.term);\n        if (reply.voteGranted`,
        replace: `        if (method === "Raft.requestVote") this.observeTerm(reply.term);\n        if (reply.voteGranted`,
      },
    ],
  },
  // S2 is cut off in term 1, while S0 and S1 go through elections up to term 3. Then S1 goes away and S2 comes back. S0
  // ignores S2's pre-votes, both those it asks for and those it grants, S2 never learns the term, and nobody is
  // elected.
  {
    name: "pre-vote-traffic-of-old-terms-dropped",
    lab: "2a",
    sin: "A server ignores pre-vote requests and answers from a lower term, and doesn't tell their sender its own term.",
    rule: "candidate-tries-again",
    source: "Raft §5.1, thesis §9.6",
    report: "etcd-io/etcd#8243",
    folder: "variants/flusher",
    changes: [
      {
        find: `  preVote(args: VoteArgs): VoteReply {`,
        replace: `  preVote(args: VoteArgs): VoteReply {
    if (args.term < this.currentTerm) return { term: args.term - 1, voteGranted: false };`,
      },
      {
        find: `        if (reply === undefined) return;`,
        replace: `        if (reply === undefined || reply.term < this.currentTerm) return;`,
      },
    ],
  },
  // For more than a second the answers to the leader S0 are lost, but its heartbeats arrive, so it gives up and stands
  // again. The network heals. Its heartbeats make S1 and S2 refuse every pre-vote, and there is never a leader again.
  {
    name: "resigned-leader-keeps-its-heartbeat",
    lab: "2a",
    sin: "A leader that gives up within its term goes on sending heartbeats, which keep the others from voting.",
    rule: "leader-steps-down",
    source: "Raft §5.2, thesis §6.2, §9.6",
    report: "databendlabs/openraft#1839",
    folder: "variants/flusher",
    changes: [
      { find: `  private readRound = 0;`, replace: `  private readRound = 0;\n  private heartbeatTerm = -1;` },
      {
        find: `    this.role = "leader";`,
        replace: `    this.role = "leader";\n    this.heartbeatTerm = this.currentTerm;`,
      },
      { find: `    else if (now >= this.heartbeatDeadline) this.broadcast();\n`, replace: `` },
      {
        find: `      await sleep(10);`,
        replace: `      if (this.heartbeatTerm === this.currentTerm && Date.now() >= this.heartbeatDeadline) this.broadcast();
      await sleep(10);`,
      },
    ],
  },
  // S1's answer to a heartbeat is held up, and S0 is cut off. S1 and S2 elect a leader and answer a put, and within
  // that second a get reaches S0. The old answer arrives and confirms the read, which returns the old value.
  {
    name: "old-answer-joins-the-new-read-round",
    lab: "3a",
    sin: "An answer confirms the reads that wait when it arrives, even if its request was sent before they began.",
    rule: "reads-see-all-writes",
    source: "Raft §8, thesis §6.4",
    report: "antflydb/antfly#599",
    folder: "variants/flusher",
    changes: [
      { find: `const [sentAt, round] = [Date.now(), this.readRound];`, replace: `const sentAt = Date.now();` },
      { find: `Math.max(progress.confirmedRound, round)`, replace: `this.readRound` },
    ],
  },
  // S1's answer to a heartbeat is held up, and S0 is cut off. S1 and S2 elect a leader and answer a put, and then the
  // old answer reaches S0 and renews its lease. S0 answers a get with the old value.
  {
    name: "lease-rides-on-check-quorum-activity",
    lab: "3a",
    sin: "The lease counts from when check-quorum last heard from a majority, not from when the heartbeats were sent.",
    rule: "reads-see-all-writes",
    source: "Raft §8, thesis §6.4.1",
    report: "etcd-io/raft#166",
    folder: "variants/flusher",
    changes: [{ find: `(p) => p.confirmedAt)`, replace: `(p) => p.heardAt)` }],
  },
  // S1 restarts in the middle of a snapshot transfer from S0, and loses the chunks that it had. It begins a new
  // snapshot with the next chunk that comes. At the last chunk it passes up a text that lacks its beginning.
  {
    name: "last-chunk-completes-a-snapshot-with-holes",
    lab: "2d",
    sin: "A follower skips chunks that it already has, but doesn't notice when chunks are missing.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "camunda/camunda#4346",
    folder: "variants/flusher",
    changes: [
      { find: `args.offset !== this.incoming.data.length`, replace: `args.offset < this.incoming.data.length` },
    ],
  },
  // The last chunk of S0's snapshot for S1 gets lost, and S2 goes away. S0 believes that S1 has the snapshot, and takes
  // its refusals there for stale. Nothing is committed, so no newer snapshot ever repairs S1.
  {
    name: "transfer-over-means-installed",
    lab: "2d",
    sin: "The leader advances matchIndex when the call with the last chunk ends, whether or not the follower confirmed it.",
    rule: "match-index-is-acknowledged",
    source: "Raft §7, Figure 13",
    report: "deventlab/d-engine#308",
    folder: "variants/flusher",
    changes: [
      {
        find: `    const reply = await this.ask<ChunkReply>(id, "Raft.installSnapshot", args);`,
        replace: `    const reply = await this.ask<ChunkReply>(id, "Raft.installSnapshot", args);
    if (args.done && this.leads(args.term)) this.recordMatch(progress, transfer.index);`,
      },
    ],
  },
  // S0 commits an append, S1 and S2 apply it as followers, and the answer to the clerk is lost. S0 goes away, and the
  // clerk asks the new leader S1. It has no record of the append, and executes it again.
  {
    name: "request-ids-cached-by-the-leader-alone",
    lab: "3a",
    sin: "A server remembers which writes it has executed only while it is the leader.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "CurvineIO/curvine#676",
    folder: "variants/flusher",
    changes: [
      {
        file: "server.ts",
        find: `    this.lastSeq.set(command.clerk, command.seq);`,
        replace: `    if (this.raft.getState().isLeader) this.lastSeq.set(command.clerk, command.seq);`,
      },
    ],
  },
  // S0 leads, is cut off and takes three commands, which S1 later replaces with one. S0 now believes that its log is
  // three entries longer than it is. When S0 leads again, start promises an index that the command doesn't get.
  {
    name: "cached-last-index-outlives-the-cut",
    lab: "2b",
    sin: "It doesn't lower its cached last index when it cuts conflicting entries off its log.",
    rule: "start-keeps-its-word",
    source: "Raft §5.3",
    report: "microsoft/CCF#519",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    this.log.length = index - this.base.index - 1;
    this.refreshLast();`,
        replace: `    this.log.length = index - this.base.index - 1;`,
      },
    ],
  },
  // S2 is cut off after index 3, while S0 and S1 commit up to index 10 and S1 takes a snapshot of its whole log. S0
  // goes away and S2 comes back. S1 votes for S2, which gives index 4 to another command.
  {
    name: "voter-with-emptied-log-has-term-zero",
    lab: "2d",
    sin: "When a snapshot has emptied its log, it compares candidates with a last term of 0.",
    rule: "vote-for-up-to-date-logs",
    source: "Raft §5.4.1, §7",
    report: "eBay/NuRaft#668",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    return lastLogTerm === this.lastTerm ? lastLogIndex >= this.lastIndex : lastLogTerm > this.lastTerm;`,
        replace: `    const ownTerm = this.log.at(-1)?.term ?? 0;
    return lastLogTerm === ownTerm ? lastLogIndex >= this.lastIndex : lastLogTerm > ownTerm;`,
      },
    ],
  },
  // S0 sends S2 a snapshot of several chunks, and S2 crashes after it has confirmed the first. After its restart S2
  // asks for offset 0, but S0 sends the second chunk again and again. S2 never catches up while S0 leads.
  {
    name: "chunk-offset-never-rewinds",
    lab: "2d",
    sin: "The leader never goes back in a snapshot, even if the follower says that it has lost the earlier chunks.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "logcabin/logcabin#174",
    folder: "variants/message-ids",
    changes: [{ find: `result.received === transfer.offset`, replace: `result.received <= transfer.offset` }],
  },
  // S0 sends S2 the entries up to 12 in a message that is delayed, is refused on its next heartbeat, commits up to 10
  // with S1, and sends S2 a snapshot at 10. The entries arrive first, so S0 commits 11 and 12 with S2 alone, and then
  // the snapshot wipes them there. S0 goes away, and S1 and S2 commit other commands at 11 and 12.
  {
    name: "last-chunk-wipes-confirmed-entries",
    lab: "2d",
    sin: "A follower that installs a snapshot drops its whole log, even later entries that fit and that it has confirmed.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13 (6)",
    report: "etcd-io/etcd#1763",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    this.rebase(snapshot);`,
        replace: `    this.log = [];
    this.rebase(snapshot);`,
      },
    ],
  },
  // S0 and S2 both become candidates in term 1, and S0 wins with the vote of S1. S0 crashes before it takes a command,
  // and restarts in term 0. The request of S2 reaches it, and S2 becomes a second leader of term 1.
  {
    name: "real-campaign-is-not-saved",
    lab: "2c",
    sin: "A candidate doesn't save its new term and its vote for itself.",
    rule: "saved-before-answered",
    source: "Raft §5.2, Figure 2 (Persistent state)",
    report: "wenweihu86/raft-java#57",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    if (!preVote) this.enterTerm(term, this.me);`,
        replace: `    if (!preVote) {
      this.currentTerm = term;
      this.votedFor = this.me;
      this.incoming = undefined;
    }`,
      },
    ],
  },
  // S0 and S2 start pre-votes for term 1 at the same time, and everybody grants them. Each becomes a candidate with the
  // first result, and takes the second for a vote. Both lead term 1.
  {
    name: "result-of-a-pre-vote-elects",
    lab: "2a",
    sin: "A candidate doesn't tell the results of its pre-vote from those of its election, because both ask about the same term.",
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
  // S0 leads term 1, is cut off and takes a command, while S1 is elected in term 2 and takes none. S2 goes away, and
  // both leaders step down before S0 and S1 are connected again. S1 refuses S0 for its term and S0 refuses S1 for its
  // log, for ever.
  {
    name: "term-in-a-pre-vote-result-is-skipped",
    lab: "2b",
    sin: "It doesn't adopt the higher term in the result of a pre-vote.",
    rule: "higher-term-adopted",
    source: "Raft §5.1",
    report: "databendlabs/openraft#1796",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    this.observeTerm(result.term);
    const awaited`,
        replace: `    if (!result.preVote) this.observeTerm(result.term);
    const awaited`,
      },
    ],
  },
  // S0 leads for a while, and then S1 is elected, whose ids are far lower than those that S2 answers with. S1 commits
  // an entry and is cut off with a clerk, and S0 and S2 commit a put. Until its quorum check fails, S1 takes every read
  // for confirmed and answers with the old value.
  {
    name: "highest-message-id-outlives-its-term",
    lab: "3a",
    sin: "A follower answers with the highest message id that it has ever seen, and doesn't reset it in a new term.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "rabbitmq/ra#340",
    folder: "variants/message-ids",
    changes: [
      {
        find: `  private messageId = 0;`,
        replace: `  private messageId = 0;
  private highestSeenId = 0;`,
      },
      {
        find: `    this.leaderId = message.leaderId;`,
        replace: `    this.leaderId = message.leaderId;
    this.highestSeenId = Math.max(this.highestSeenId, message.messageId);
    message.messageId = this.highestSeenId;`,
      },
    ],
  },
];

/** Buggy, model-written forms of the Go reference, stored as changes. */

/** Replaces `find`, which must occur in `file` exactly once. An empty `find` creates a new file. */
export type GoChange = readonly [file: string, find: string, replace: string];

export interface WrongForm {
  name: string;
  /** A test that must find it on its first seed. */
  test: string;
  changes: readonly GoChange[];
}

const [RAFT, ELECTION, LOG, SNAPSHOT] = ["raft", "election", "replication", "snapshot"].map(
  (name) => `raft/${name}.go`,
);
const SERVER = "kvraft/server.go";
const CLIENT = "kvraft/client.go";

function form(test: string, name: string, ...changes: GoChange[]): WrongForm {
  return { name, test, changes };
}

/** Bugs that are only possible in Go. */
const OF_GO: readonly WrongForm[] = [
  form(
    "2a/initial-election",
    "lower-case-field",
    [ELECTION, "\tVoteGranted bool", "\tvoteGranted bool"],
    [ELECTION, "reply.VoteGranted = true", "reply.voteGranted = true"],
    [ELECTION, "if reply.VoteGranted &&", "if reply.voteGranted &&"],
  ),
  form("2a/initial-election", "locks-twice", [
    ELECTION,
    "\trf.role = leader\n",
    "\trf.GetState()\n\trf.role = leader\n",
  ]),
  form("2a/heartbeats", "calls-under-the-lock", [
    ELECTION,
    "\t\t\tgo rf.askForVote(peer, args, count)",
    '\t\t\trf.peers[peer].Call("Raft.RequestVote", &args, &RequestVoteReply{})\n\t\t\tgo rf.askForVote(peer, args, count)',
  ]),
  form("2a/re-election", "loop-variable-in-a-closure", [
    ELECTION,
    "go rf.askForVote(peer, args, count)",
    "go func() { rf.askForVote(peer, args, count) }()",
  ]),
  form("2b/rejoin-of-partitioned-leader", "endless-loop", [LOG, "\t\tindex--\n", "\t\t_ = index\n"]),
  form("2b/out-of-date-candidate", "index-out-of-range", [
    LOG,
    "if args.PrevLogIndex > rf.lastIndex() {",
    "if args.PrevLogIndex > rf.lastIndex()+1 {",
  ]),
  form("2b/concurrent-starts", "a-goroutine-for-each-apply", [
    RAFT,
    "\t\trf.applyCh <- message\n",
    "\t\tgo func() { rf.applyCh <- message }()\n",
  ]),
  form("2d/snapshot-basic", "applies-under-the-lock", [
    RAFT,
    "\t\trf.mu.Unlock()\n\t\trf.applyCh <- message\n\t\trf.mu.Lock()\n",
    "\t\trf.applyCh <- message\n",
  ]),
  form("2d/install-after-crash", "save-erases-the-snapshot", [
    SNAPSHOT,
    "\trf.snapshot = rf.persister.ReadSnapshot()\n",
    "",
  ]),
  form("3a/basic", "op-not-registered", [SERVER, "\tlabgob.Register(Op{})\n", ""]),
];

const OF_RAFT: readonly WrongForm[] = [
  form("2a/re-election", "votes-twice", [ELECTION, "|| !isFree ||", "|| !isFree && false ||"]),
  form("2a/old-votes-alone", "counts-old-votes", [ELECTION, " && rf.currentTerm == args.Term {", " {"]),
  form("2a/two-servers", "half-is-a-majority", [
    RAFT,
    "return count > len(rf.peers)/2",
    "return 2*count >= len(rf.peers)",
  ]),
  form("2a/stale-leaders", "follows-old-leaders", [LOG, "if term < rf.currentTerm {", "if false {"]),
  form("2b/longer-but-older-log", "longer-log-wins", [
    ELECTION,
    "args.LastLogTerm > lastTerm || args.LastLogTerm == lastTerm && args.LastLogIndex >= rf.lastIndex()",
    "args.LastLogTerm > lastTerm || args.LastLogIndex >= rf.lastIndex()",
  ]),
  form("2b/figure-8", "commits-older-terms", [LOG, " && rf.entry(index).Term == rf.currentTerm; index--", "; index--"]),
  form("2b/late-append-entries", "always-truncates", [
    LOG,
    " || index <= rf.lastIndex() && rf.entry(index).Term == entry.Term {",
    " || entry.Term < 0 {",
  ]),
  form("2b/stale-append-replies", "takes-old-replies", [LOG, "return rf.leads(sentIn)", "return rf.role == leader"]),
  form("2b/basic-agreement", "match-index-from-the-own-log", [
    LOG,
    "rf.acknowledge(peer, args.PrevLogIndex+len(args.Entries))",
    "rf.acknowledge(peer, rf.lastIndex())",
  ]),
  form("2b/rejoin-of-partitioned-leader", "previous-term-unchecked", [
    LOG,
    "rf.entry(args.PrevLogIndex).Term != args.PrevLogTerm {",
    "args.PrevLogTerm < 0 {",
  ]),
  form("2c/vote-outlives-crash", "vote-not-saved", [
    ELECTION,
    "\trf.votedFor = args.CandidateId\n\trf.persist()\n",
    "\trf.votedFor = args.CandidateId\n",
  ]),
  form("2c/partitioned-pair-crashes", "own-entry-not-saved", [
    RAFT,
    "LogEntry{rf.currentTerm, command})\n\trf.persist()\n",
    "LogEntry{rf.currentTerm, command})\n",
  ]),
  form("2c/servers-restart", "entries-not-saved", [LOG, "entries[i:]...)\n\t\trf.persist()\n", "entries[i:]...)\n"]),
  form("2c/own-vote-outlives-crash", "candidacy-not-saved", [
    ELECTION,
    "candidate, rf.me\n\trf.persist()\n",
    "candidate, rf.me\n",
  ]),
  // No run would expose keeping only the later entries: see conflicting-entries-after-the-snapshot-kept in the bank.
  form("2d/installed-snapshot-outlives-crash", "snapshot-keeps-its-conflicting-entry", [
    SNAPSHOT,
    " && rf.entry(index).Term == term {",
    " {\n\t\tlog[0] = rf.entry(index)",
  ]),
  form("2d/stale-snapshots", "installs-old-snapshots", [
    SNAPSHOT,
    " && args.LastIncludedIndex > rf.commitIndex {",
    " {",
  ]),
];

const OF_THE_SERVICE: readonly WrongForm[] = [
  form("3a/lost-answers", "applies-duplicates", [SERVER, "op.Sequence <= kv.sequences[op.ClerkId]", "op.Sequence < 0"]),
  form("3a/unreliable", "answers-for-another-entry", [SERVER, "Reply{each.op == op, value}", "Reply{true, value}"]),
  form("3a/concurrent", "all-clerks-have-one-id", [CLIENT, "id: rand.Int63()", "id: rand.Int63n(1)"]),
  form("3b/retry-over-a-snapshot", "snapshot-without-sequences", [
    SERVER,
    "e.Encode(kv.sequences)",
    "e.Encode(map[int64]int{})",
  ]),
];

export const WRONG_FORMS: readonly WrongForm[] = [...OF_GO, ...OF_RAFT, ...OF_THE_SERVICE];

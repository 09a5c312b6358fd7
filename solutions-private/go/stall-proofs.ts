/**
 * The wrong program that proves each story with stalls, as changes to the Go reference. Each is correct unless a
 * goroutine is delayed.
 */
import { rsm } from "./versioned/form-files";
import type { GoChange } from "./wrong-forms";

export interface StallProof {
  /** The test whose audits fail the program. */
  test: string;
  changes: GoChange[];
}

const ELECTIONS = "2a/initial-election";
const LOG = "2b/basic-agreement";
const SNAPSHOTS = "2d/snapshot-basic";
const SERVICE = "3a/speed";

const RELOCK = "rf.mu.Unlock()\nrf.mu.Lock()";

const before = (file: string, find: string, text: string): GoChange => [file, find, `${text}\n${find}`];

const proof = (test: string, ...changes: GoChange[]): StallProof => ({ test, changes });

/** Each key starts with its story's name. */
export const STALL_PROOFS: Readonly<Record<string, StallProof>> = {
  // A candidate reads its term late, and counts its own vote of an earlier term.
  rivals: proof(
    ELECTIONS,
    before("raft/election.go", "\tvar reply", "rf.mu.Lock()\nargs.Term = rf.currentTerm\nrf.mu.Unlock()"),
    ["raft/election.go", "rf.role == candidate &&", "rf.role != leader &&"],
  ),
  // A voter checks its term again, but not its vote.
  "two-requests": proof(
    ELECTIONS,
    before("raft/election.go", "\trf.votedFor = args", `${RELOCK}\nif rf.currentTerm != args.Term { return }`),
  ),
  // A candidate checks its role again, but not its term.
  "candidate-again": proof(ELECTIONS, before("raft/election.go", "\t\tcount()", RELOCK)),
  // A heartbeat is built without a look at the role.
  "new-leader": proof(LOG, [
    "raft/replication.go",
    "\t\t\t\trf.replicate(peer)",
    "go func(peer int) { rf.mu.Lock(); defer rf.mu.Unlock(); rf.replicate(peer) }(peer)",
  ]),
  // A leader sends an old request with its current term.
  "second-reign": proof(
    LOG,
    before(
      "raft/replication.go",
      "\tvar reply",
      "if term, isLeader := rf.GetState(); isLeader { args.Term = term } else { return }",
    ),
  ),
  // A follower stores entries without checking the term again.
  "old-request": proof(LOG, before("raft/replication.go", "\trf.store(args", `if len(args.Entries) > 0 { ${RELOCK} }`)),
  // A leader checks its term again, but not whether its commit index has grown.
  traffic: proof(
    LOG,
    ["raft/raft.go", "rf.lastApplied >= rf.commitIndex", "rf.lastApplied == rf.commitIndex"],
    [
      "raft/replication.go",
      "rf.commitUpTo(index)\n",
      `term := rf.currentTerm\n${RELOCK}\nif rf.leads(term) { rf.commitIndex = index; rf.committed.Signal() }\nreturn\n`,
    ],
  ),
  // A handler that has timed out needs the lock, which the applier holds while it sends to that handler.
  "late-commit": proof(
    SERVICE,
    ["kvraft/server.go", "make(chan Reply, 1)", "make(chan Reply)"],
    [
      "kvraft/server.go",
      "case <-timeout.C:",
      "case <-time.After(patience):\nkv.mu.Lock()\ndelete(kv.waiters, index)\nkv.mu.Unlock()",
    ],
  ),
  // A handler that has timed out closes its channel, on which the applier is about to send.
  "traffic under a service": proof(
    SERVICE,
    [
      "kvraft/server.go",
      "each.reply <- Reply{each.op == op, value}",
      "kv.mu.Unlock()\neach.reply <- Reply{each.op == op, value}\nkv.mu.Lock()",
    ],
    [
      "kvraft/server.go",
      "case <-timeout.C:",
      "case <-timeout.C:\nkv.mu.Lock()\nfor _, each := range kv.waiters[index] { close(each.reply) }\ndelete(kv.waiters, index)\nkv.mu.Unlock()",
    ],
  ),
  // Snapshot doesn't check its index again.
  "overtaken-by-snapshot": proof(SNAPSHOTS, before("raft/snapshot.go", "\t\trf.compact(index,", RELOCK)),
  // InstallSnapshot doesn't check its index again.
  installation: proof(SNAPSHOTS, before("raft/snapshot.go", "\t\trf.compact(args.", RELOCK)),
  // A leader reads a snapshot's data later than its index.
  compaction: proof(
    SNAPSHOTS,
    before("raft/snapshot.go", "\tvar reply", "rf.mu.Lock()\nargs.Data = rf.snapshot\nrf.mu.Unlock()"),
  ),
};

/** In one role, the apply loop sends under its lock, to a submit that has left but is still listed. */
function sendsToLeaver(isLeader: boolean): GoChange[] {
  return [
    rsm("make(chan any, 1)", "make(chan any)"),
    rsm(
      "if done := rsm.removeWaiter(op.Id); done != nil {",
      `rsm.mu.Lock()
      defer rsm.mu.Unlock()
      if done := rsm.waiters[op.Id]; done != nil {
        if _, leads := rsm.rf.GetState(); leads != ${isLeader} {
          go func() { done <- result }()
          return
        }`,
    ),
  ];
}

const SNAPSHOT = "rsm.rf.Snapshot(index, rsm.sm.Snapshot())";

/** The same for the stories that stall only a service, as changes to the reference of Lab 4. */
export const SERVICE_STALL_PROOFS: Readonly<Record<string, StallProof>> = {
  "stall-waiters on a follower": proof("4a/basic", ...sendsToLeaver(false)),
  "stall-waiters on a leader": proof("4a/basic", ...sendsToLeaver(true)),
  // A goroutine reads the state later than its index.
  "stall-snapshots": proof("4c/counter", rsm(SNAPSHOT, `go func() { ${SNAPSHOT} }()`)),
};

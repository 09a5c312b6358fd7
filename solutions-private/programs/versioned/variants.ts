/** Correct programs for Labs 1, 4 and 5. Each uses a different Raft, and gets any missing files from the reference. */
import type { Change, Variant } from "../change";
import { inFile } from "./program";

const rsm = (find: string, replace: string): Change => inFile("rsm.ts", find, replace);

const designs: readonly Variant[] = [
  { name: "versioned-reference", way: "The reference itself.", changes: [] },
  {
    name: "one-record",
    way:
      "One key holds both the published and the claimed configuration. All shards move at once, each request goes to " +
      "all servers of a group, and a leader rejects requests from its own state where it can. The lock is a queue, and " +
      "the log holds bare requests.",
    folder: "versioned/one-record",
    raftOf: "variants/peer-loops",
    changes: [],
  },
  {
    name: "publishes-early",
    way:
      "The controller publishes before it deletes. The clerk caches nothing, has no timeout, and makes long pauses. A " +
      "submit polls, and gives up after a fixed time.",
    folder: "versioned/publishes-early",
    raftOf: "variants/background-saves",
    // This Raft may apply entries before it has saved them, so the RSM measures its state again afterward.
    changes: [
      rsm(
        "private isKilled = false;",
        "private isKilled = false;\nprivate secondLook?: ReturnType<typeof setTimeout>;",
      ),
      rsm("if (this.isKilled) return;", "if (this.isKilled) return;\nclearTimeout(this.secondLook);"),
      rsm(
        "this.raft.snapshot(msg.index, this.machine.snapshot());",
        `this.raft.snapshot(msg.index, this.machine.snapshot());
        else if (this.maxRaftState !== -1)
          this.secondLook = setTimeout(() => {
            if (!this.isKilled && this.persister.raftStateSize() >= this.maxRaftState)
              this.raft.snapshot(msg.index, this.machine.snapshot());
          }, 50);`,
      ),
    ],
  },
  {
    name: "in-phases",
    way:
      "Each configuration number has its own key. The controller freezes all shards, then installs them all, then " +
      "deletes them all, and a controller that loses a claim helps the winner. The RSM batches several requests into " +
      "one entry, and the lock puts before it reads.",
    folder: "versioned/in-phases",
    raftOf: "variants/group-commit",
    changes: [],
  },
  {
    name: "polls-slowly",
    way:
      "The RSM knows its term and role only from a poll every 850 ms, which is about as slow as MIT's tests allow. " +
      "It refuses until it has seen that it leads, and ends all waiting submits at each change.",
    changes: [
      rsm("LEADERSHIP_CHECK_MS = 50;", "LEADERSHIP_CHECK_MS = 850;"),
      rsm("private isWatching = false;", "private seen = { term: 0, isLeader: false };"),
      rsm("void this.applyAll();", "void this.applyAll();\nvoid this.watchLeadership();"),
      rsm("if (this.isKilled) return Promise", "if (this.isKilled || !this.seen.isLeader) return Promise"),
      rsm("if (!this.isWatching) void this.watchLeadership();", ""),
      rsm("this.isWatching = true;\n    while (this.waiters.size > 0) {", "while (!this.isKilled) {"),
      rsm(
        "for (const [index, waiter] of this.waiters) {\n        if (!isLeader || waiter.term !== term)",
        `const hasChanged = term !== this.seen.term || isLeader !== this.seen.isLeader;
        this.seen = { term, isLeader };
        for (const index of this.waiters.keys()) {
          if (hasChanged)`,
      ),
      rsm("this.isWatching = false;", ""),
    ],
  },
];

export const variants: readonly Variant[] = designs.map((design) => ({ ...design, elective: "versioned" }));

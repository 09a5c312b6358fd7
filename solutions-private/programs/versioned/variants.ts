/** Correct programs for Labs 1, 4 and 5. Each uses a different Raft, and gets any missing files from the reference. */
import type { Variant } from "../change";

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
    changes: [],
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
];

export const variants: readonly Variant[] = designs.map((design) => ({ ...design, elective: "versioned" }));

/**
 * The marks (situations that a test tries to set up) that some correct programs never reach, with the reasons.
 * steering.slow.test.ts checks that this list is exact. A reason with "probably" is a guess from the program's design.
 */

interface KnownMisses {
  why: string;
  /** Maps `test: mark` to the designs that miss the mark: a list of names, `all`, or `all but` and a list of names. */
  misses: Readonly<Record<string, string>>;
}

const KNOWN_MISSES: readonly KnownMisses[] = [
  {
    why:
      "The step sets a trap that a correct program avoids: it doesn't reply before it has saved, or it keeps" +
      " a promise.",
    misses: {
      "2c/acknowledged-by-heartbeat: the leader commits while the holder is paused":
        "group-commit background-saves ready-loop replicators actor flusher signals",
      "px-2/promise-outlives-crash: the leader commits the command": "all",
      "vr-2/view-outlives-a-crash: the leader commits the command": "all",
    },
  },
  {
    why:
      "The step is for a feature that these designs lack: two saves in one event, reads at followers, or snapshots " +
      "in pieces.",
    misses: {
      "2c/half-saved-term: the voter crashes between two saves as a candidate": "all but background-saves",
      "2d/messages-around-a-snapshot: a second piece is sent":
        "all but sessions-and-pieces ready-loop replicators actor role-objects flusher message-ids signals " +
        "snapshot-in-pieces",
      "3a/late-acknowledgements: a follower answers a read": "all but lease-reads role-objects message-ids",
      "3b/restarted-from-snapshot: a second piece is sent to the lagging server":
        "all but heartbeat-only sessions-and-pieces ready-loop replicators actor role-objects flusher message-ids " +
        "signals lazy-snapshots snapshot-in-pieces keeps-a-tail",
    },
  },
  {
    why:
      "With pre-votes, an isolated server doesn't raise its term, so it never deposes a leader. " +
      "Loyal voters probably ignore its later term.",
    misses: {
      "2a/old-votes-alone: the isolated candidate raises its term":
        "prevote lease-reads ready-loop replicators actor role-objects flusher message-ids signals",
      "2b/deposed-in-mid-sentence: the other server ends the successor's term":
        "prevote lease-reads ready-loop replicators actor role-objects flusher message-ids signals loyal-voters",
      "3a/waiters-are-woken: the leader steps down": "prevote replicators role-objects signals",
    },
  },
  {
    why:
      "A gap, probably because a leader that refuses pre-votes can't be replaced while only one other server is up. " +
      "The commit in log-ends-at-snapshot needs that election. Why heartbeat-only and unhurried miss is not known.",
    misses: {
      "2b/cut-log-asks-for-votes: the chosen server is elected": "prevote heartbeat-only signals unhurried",
      "2d/installed-snapshot-outlives-crash: the chosen server is elected": "prevote signals",
      "2d/log-ends-at-snapshot: the leader commits the command": "prevote signals",
      "2d/snapshot-of-an-older-term: the chosen server is elected": "prevote signals",
    },
  },
  {
    why:
      "A gap. The leader gets one refusal, and unhurried backs up only one entry for it. The leader of " +
      "sessions-and-pieces commits nothing there. Why the other two send no snapshot is not known.",
    misses: {
      "2d/entries-after-the-snapshot: a snapshot follows the heartbeats to the paused server":
        "sessions-and-pieces ready-loop signals unhurried",
    },
  },
  {
    why:
      "A gap. The wait is probably too short for a leader that sends only with its heartbeats, or waits for an " +
      "answer before it sends again.",
    misses: {
      "2c/half-saved-term: the first entry is held": "unhurried",
      "2c/half-saved-term: the first entry is sent again with the second": "heartbeat-only sessions-and-pieces",
      "2c/half-saved-term: the leader commits the command": "sessions-and-pieces unhurried",
      "2c/random-faults: the leader commits before it crashes": "unhurried",
      "2d/entries-after-the-snapshot: a snapshot is held behind entries":
        "heartbeat-only peer-loops sessions-and-pieces unhurried",
      "2d/entries-after-the-snapshot: the first two entries are committed": "sessions-and-pieces",
      "2d/entries-after-the-snapshot: the late server acknowledges the entries":
        "heartbeat-only deadlines peer-loops sessions-and-pieces signals unhurried",
      "2d/installed-snapshot-outlives-crash: the lagging server installs a snapshot": "sessions-and-pieces",
      "2d/messages-around-a-snapshot: a first piece is held": "unhurried",
      "2d/messages-around-a-snapshot: the leader commits the command": "unhurried",
      "2d/messages-around-a-snapshot: several requests go to the returning server":
        "slow-timers set-interval-ticker closures unhurried",
      "2d/messages-around-a-snapshot: the first piece is lost three times":
        "slow-timers heartbeat-only sessions-and-pieces snapshot-in-pieces unhurried",
      "2d/snapshot-of-what-is-applied: a snapshot is held behind entries":
        "heartbeat-only deadlines peer-loops sessions-and-pieces unhurried",
      "2d/snapshot-of-what-is-applied: the late server acknowledges the entries":
        "deadlines peer-loops sessions-and-pieces signals one-way-messages one-way-figure-2",
      "2d/stale-snapshots: the lagging server installs a snapshot": "unhurried",
      "2d/stale-snapshots: the next snapshot is sent and lost":
        "prevote slow-timers quick-heartbeats heartbeat-only lease-reads sessions-and-pieces ready-loop replicators " +
        "signals snapshot-in-pieces unhurried",
    },
  },
  {
    why: "A gap, probably because the leader still has the entries that the laggard lacks, and needs no snapshot.",
    misses: {
      "2d/installed-snapshot-outlives-crash: the lagging server installs a snapshot": "keeps-a-tail",
    },
  },
  {
    why: "A gap with an unknown cause.",
    misses: {
      "2c/vote-among-entries: the first candidate wins the election":
        "lease-reads replicators role-objects flusher signals loyal-voters",
      "2d/stale-snapshots: the next snapshot is sent and lost": "paper-timers commits-told-at-once",
    },
  },
  {
    why: "Chance: the faults are random, and three seeds produce this one only a few times.",
    misses: {
      "3a/random-faults: the leader commits before it crashes": "message-ids",
    },
  },
];

/** Returns the lines `test: mark` that a design is known to miss in a test. */
export function knownMisses(design: string, test: string): string[] {
  const isNamed = (designs: string): boolean => designs.split(" ").includes(design) !== /^all( but |$)/.test(designs);
  return KNOWN_MISSES.flatMap(({ misses }) => Object.entries(misses))
    .filter(([line, designs]) => line.startsWith(`${test}: `) && isNamed(designs))
    .map(([line]) => line);
}

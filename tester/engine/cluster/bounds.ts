/**
 * How long every correct Raft may take (docs/internals/determinism.md#verdicts), each with its reason. Counted from the demand,
 * which a scenario may only make once a majority is healthy. Those that handouts name are a course's to set, in
 * raftlab.config.ts. The measured misses of right programs stand in docs/internals/bounds.md.
 */
import { bounds } from "../../../raftlab.config";

/** A leader on links that lose nothing. */
export const LEADER_WITHIN_MS = bounds.leaderWithinMs.is;

/** A leader under loss, with one server more than the bare majority up. */
export const LEADER_UNDER_LOSS_WITHIN_MS = bounds.leaderUnderLossWithinMs.is;

/** Agreement once there is a leader, without loss. */
export const AGREE_WITHIN_MS = bounds.agreeWithinMs.is;

/** Agreement once there is a leader, under loss. */
export const AGREE_UNDER_LOSS_WITHIN_MS = bounds.agreeUnderLossWithinMs.is;

/**
 * More time for each entry that a log may have to be backed up over: one step back a heartbeat is slow and right
 * (Figure 2 decrements nextIndex by one), and a heartbeat may take a quarter of a second.
 */
export const BACKUP_PER_ENTRY_MS = 250;

/** After this a needless election has shown itself: twice the longest election timeout of a slow right program. */
export const ELECTION_GRACE_MS = 2_000;

/** From a leader's election to the instant at which everybody healthy has its term: one heartbeat, and slack. */
export const SETTLE_MS = 1_000;

/**
 * Real processes have so many times as long for what they owe: their machine may be busy, and a save takes as long as the
 * disk does. A run that passes doesn't wait for it.
 */
export const REAL_PATIENCE = 3;

/** A real process is up this long after its start at the latest, ms. */
export const REAL_BOOT_MS = 10_000;

/**
 * What a leader may send each peer while nothing happens, messages a second: labs/2a/README.md says so. Who answers by a
 * message of its own sends as many back, so this holds from every server to every other.
 */
export const QUIET_MESSAGES_A_SECOND = bounds.quietMessagesASecond.is;

/**
 * After `kill()` a server sends, saves and applies nothing more (docs/students/interface.md#crash-restart-pause-kill).
 */
export const KILL_GRACE_MS = 1_000;

/**
 * A clerk may sit in a call this long: to a server that still believes that it leads and whose handler waits for a
 * commit that can't come. The call's own deadline ends it (docs/students/interface.md#rpc), and the clerk asks another
 * server.
 */
export const CLERK_STUCK_MS = 7_000;

/**
 * What a server keeps after a snapshot, at a quiet moment: each entry that no snapshot covers yet may take this many
 * bytes beyond its command, as JSON with long names does, and the rest of the state as many as a few entries.
 */
export const ENTRY_OVERHEAD_BYTES = 200;
export const STATE_OVERHEAD_BYTES = 600;

/**
 * The numbers in the time limits for a correct Raft. laws/progress/limits.ts combines them. A course can override those
 * that appear in the READMEs, in raftlab.config.ts.
 */
import { bounds as builtInBounds } from "../../../raftlab.config";
import { linkedCourse } from "../../base/linked-course";

const bounds = linkedCourse?.settings.bounds ?? builtInBounds;

/** A healthy majority elects a leader within this time, if no messages are lost. */
export const LEADER_WITHIN_MS: number = bounds.leaderWithinMs.is;

/**
 * The time limit for an election on a lossy network. It assumes at least one more healthy server than a bare majority.
 */
export const LEADER_UNDER_LOSS_WITHIN_MS: number = bounds.leaderUnderLossWithinMs.is;

/** A test of many failovers plays at least this many, and tolerates this many that miss the limit for a leader. */
export const FAILOVERS_MIN = 100;
export const FAILOVER_MISSES_MAX = 2;

/** A leader gets a command applied within this time, if no messages are lost. */
export const AGREE_WITHIN_MS: number = bounds.agreeWithinMs.is;

/** The limit for getting a command applied on a lossy network. */
export const AGREE_UNDER_LOSS_WITHIN_MS: number = bounds.agreeUnderLossWithinMs.is;

/**
 * Extra time for each entry by which a leader may have to move a follower's `nextIndex` back. One entry per heartbeat
 * is slow but correct (Figure 2 decrements `nextIndex` by one), and heartbeats may be 250 ms apart.
 *
 * Only outstanding entries count, because a leader never has to go back past an entry that the follower has applied. A
 * leader that jumps further back, to the start of a term, saves round trips by doing so. The count is fixed when the
 * clock starts, so a program can't push its deadline away by adding entries.
 */
export const BACKUP_PER_ENTRY_MS = 250;

/**
 * A leader accepts a safe change of voters within this time. It may first bring a new voter up to date, and that
 * server's term may cause elections.
 */
export const CHANGE_WITHIN_MS = 3 * (LEADER_WITHIN_MS + AGREE_WITHIN_MS);

/** After a fault, agreement gets this much more than an election and a commit, to repair the logs. */
export const REPAIR_MS = 5_000;

/** A handler may recover from a lost wake-up with its own timeout. This allows for a very long one. */
export const HANDLER_WITHIN_MS = 30_000;

/**
 * The time limit for recovery after a server loses its log. It starts once the server can reach a majority that still
 * has the log and has a leader (labs/vr-2/README.md). It allows 7 s for an earlier RPC to time out, and 3 s to retry.
 */
export const RECOVERY_WITHIN_MS = 10_000;

/** How long to watch for an unnecessary election: twice the longest election timeout of a slow but correct program. */
export const ELECTION_GRACE_MS = 2_000;

/** Every healthy server learns a new leader's term within this time, which is one heartbeat plus slack. */
export const SETTLE_MS = 1_000;

/**
 * Multiplies the time limits for real processes, since the machine may be busy. A higher limit doesn't slow a passing
 * run.
 */
export const REAL_PATIENCE = 3;

/**
 * Multiplies the time limits while a walk (a run with random faults) slows the links down. The limits then match those
 * of a lossy network.
 */
export const SLOW_LINKS_PATIENCE = 4;

/**
 * An extra run (an audit or a walk) that misses a deadline continues up to this multiple of the limit, to see whether
 * the cluster is stuck or only slow.
 */
export const OVERTIME_FACTOR = 4;

/** The longest delay between two retries that docs/students/limits.md allows. */
export const BACK_OFF_MAX_MS = 2_000;

/** The time for the elections that faults have caused, once the last call from before them has ended. */
export const AFTERMATH_MS = BACK_OFF_MAX_MS + SETTLE_MS;

/** The longest time that a real process may take to start, in ms. */
export const REAL_BOOT_MS = 10_000;

/**
 * The maximum number of messages per second that an idle leader may send to each peer (labs/2a/README.md). A follower
 * may respond with requests of its own, so the limit applies to each direction of each link.
 */
export const QUIET_MESSAGES_A_SECOND: number = bounds.quietMessagesASecond.is;

/**
 * A server must stop sending, saving and applying within this time after `kill()`
 * (docs/students/interface.md#crash-restart-pause-kill). This is enough for a loop that checks a flag every few hundred
 * ms.
 */
export const KILL_GRACE_MS = 1_000;

/**
 * The longest time that a clerk can be stuck in one RPC. This happens if a deposed leader's handler waits for a commit
 * that can't happen. The RPC then times out (docs/students/interface.md#rpc), and the clerk tries another server.
 */
export const CLERK_STUCK_MS = 7_000;

/** The number of bytes by which a saved entry may exceed its command. This allows for JSON with long field names. */
export const ENTRY_OVERHEAD_BYTES = 200;

/**
 * The number of bytes allowed for the saved state, not counting its entries. This is about the size of a few entries.
 */
export const STATE_OVERHEAD_BYTES = 600;

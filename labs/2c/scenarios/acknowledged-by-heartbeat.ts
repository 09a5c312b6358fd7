import {
  afterSave,
  betweenSaves,
  everyoneRestarts,
  firstOf,
  SAVED_MS,
  scenario,
  type Cluster,
  type Hold,
  type NodeId,
  type ScenarioContext,
} from "raftlab/kit";
import { drawRoles, submit, untilSeen } from "../../shared/cluster-steps";
import { followerIsSoleHolder, leaderIsSoleHolder, replacementHasSoleHolder } from "../../shared/goals/crashes";
import {
  HEARTBEAT_WITHIN_MS,
  replacedOnDisk,
  savedByTwo,
  withAnOldTail,
  type Entries,
  type Roles,
} from "../../shared/saved-by-two";

/** How long before the next heartbeat the commands are submitted. */
const AHEAD_MS = [2, 4] as const;

/** The minimum and maximum number of follower entries that the leader replaces. */
const REPLACED = [3, 12] as const;

/** One round of the test: how the follower gets the entry, and whether the leader or the follower restarts. */
interface Round extends Entries {
  /** Set if the entry replaces old entries at the follower. Otherwise, a heartbeat follows the entry immediately. */
  replaces?: true;
  /** Set if the follower is still saving its last old entry when that entry is replaced. */
  isAtWork?: true;
  /**
   * If set, the entry is delayed until the leader sends the kind of message named here, and the two arrive together.
   */
  arrivesWith?: "the entry again" | "the next message";
}

/** Every run includes all of these rounds. */
const ROUNDS: readonly Round[] = [
  { commands: 1, comesBack: "holder" },
  { commands: 1, arrivesWith: "the entry again", comesBack: "holder" },
  { commands: 1, arrivesWith: "the next message", comesBack: "holder" },
  { commands: 3, comesBack: "leader" },
  { commands: 3, replaces: true, comesBack: "holder" },
  { commands: 2, replaces: true, isAtWork: true, comesBack: "holder" },
];

/**
 * As soon as two of three servers commit an entry, one of the two crashes and the other is disconnected. The server
 * that restarts must have the entry on disk. A server must save an entry before any of its messages acknowledges it,
 * and before it counts itself as a replica (Raft §5.3, Figure 2). The rounds target programs that save in the
 * background: a heartbeat follows the entry immediately, several entries arrive together, or saved entries are
 * replaced.
 */
export default scenario(
  "a heartbeat reply acknowledges an entry",
  {
    plan: "commit entries on two of three servers, crash one of the two at once, and go on without the other.",
    points: 4,
    goals: ["recovery", followerIsSoleHolder, leaderIsSoleHolder, replacementHasSoleHolder],
    servers: 3,
    faults: ["disconnect", "hold", "pause", "crash", "crash within", "restart"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    for (const round of ROUNDS) {
      const { replaces, isAtWork, arrivesWith } = round;
      const roles = await (replaces ? withAnOldTail(context, cluster.rng.int(...REPLACED)) : beforeAHeartbeat(context));
      await savedByTwo(context, roles, round, async ([command]) => {
        if (arrivesWith) await arriveTogether(cluster, roles, command, arrivesWith);
        if (isAtWork) await growOldTail(context, roles);
        if (replaces) cluster.reconnect(roles.holder);
      });
    }
    await replacedOnDisk(context, (holder) => cluster.crashWithin(holder, firstOf(betweenSaves, afterSave)));
    await everyoneRestarts(context);
  },
);

/**
 * Delivers the entry and a second message together. Then pauses `holder` after it replies, so no background save
 * finishes.
 */
async function arriveTogether(
  cluster: Cluster,
  { leader, holder }: Roles,
  command: string,
  arrivesWith: Round["arrivesWith"],
): Promise<void> {
  const isNext = (): boolean => arrivesWith === "the next message" && entry.caught.length > 0;
  const entry: Hold = cluster.hold({
    from: leader,
    to: holder,
    where: ({ text }) => text.includes(command) || isNext(),
  });
  await cluster.reach(`the entry is held with ${arrivesWith}`, () => entry.caught.length > 1, HEARTBEAT_WITHIN_MS);
  const { applied } = cluster.server(leader);
  cluster.release(entry);
  await cluster.sleep(1);
  cluster.pause(holder);
  if (
    await cluster.reach(
      "the leader commits while the holder is paused",
      () => cluster.server(leader).applied > applied,
      SAVED_MS,
    )
  )
    cluster.crash(holder);
  cluster.resume(holder);
  await cluster.restart(holder);
}

/** Picks the servers' roles, and waits until just before the leader's next heartbeat. */
async function beforeAHeartbeat(context: ScenarioContext): Promise<Roles> {
  const { cluster } = context;
  const [leader, holder, absent] = await drawRoles(context);
  cluster.disconnect(absent);
  await untilNextHeartbeat(cluster, leader, holder);
  return { leader, holder, absent };
}

/**
 * Makes `holder`, a disconnected former leader, accept another command just before the current leader's heartbeat. The
 * new entry is then replaced while it is still being saved.
 */
async function growOldTail(context: ScenarioContext, { leader, holder }: Roles): Promise<void> {
  await untilNextHeartbeat(context.cluster, leader, holder);
  await submit(context, holder, "set b");
}

/** Measures an idle leader's heartbeat interval, and waits until just before the next heartbeat. */
async function untilNextHeartbeat(cluster: Cluster, leader: NodeId, follower: NodeId): Promise<void> {
  const sent = cluster.capture({ from: leader, to: follower, part: "request" });
  await untilSeen(cluster, "the leader sends a heartbeat", sent, HEARTBEAT_WITHIN_MS);
  const firstAtMs = cluster.nowMs;
  await cluster.reach("the leader sends a second heartbeat", () => sent.seen.length > 1, HEARTBEAT_WITHIN_MS);
  const intervalMs = cluster.nowMs - firstAtMs;
  await cluster.sleep(Math.max(0, intervalMs - cluster.rng.int(...AHEAD_MS)));
}

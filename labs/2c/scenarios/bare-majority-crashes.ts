import { ARRIVAL_MS, committed, SAVED_MS, scenario, type CrashPlan, type ScenarioContext } from "raftlab/kit";
import { drawRoles, healAndAgree, sleepBetween, untilDown, untilHeld, untilSeen } from "../../shared/cluster-steps";
import { followerIsSoleHolder, leaderIsSoleHolder } from "../../shared/goals/crashes";
import { carriesOneOf } from "../../shared/messages";
import { afterItsReply, type Roles } from "../../shared/saved-by-two";

/** Time from `start` to a follower's reply: a slow heartbeat, with some slack. */
const COMMIT_WITHIN_MS = 2_000;

/** The most entries that race against the leader's disk. */
const ATTEMPTS = 10;

/**
 * Two of three servers commit an entry, and then one of them crashes. That server restarts and can reach only the third
 * server, so the entry survives only if it was saved (Raft §5.4.3; Figure 2 requires saving before replying). The test
 * controls message delivery, so every run reaches this situation.
 */
export default scenario(
  "a bare majority commits and crashes",
  {
    plan: "commit a command on two of three servers, restart one of the two, and let it reach only the third.",
    points: 5,
    goals: ["recovery", followerIsSoleHolder, leaderIsSoleHolder],
    servers: 3,
    faults: ["disconnect", "hold", "pause", "crash within", "restart"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    for (const commitAndCrash of [followerCrashes, leaderCrashes]) {
      const [leader, holder, absent] = await drawRoles(context);
      cluster.disconnect(absent);
      await commitAndCrash(context, { leader, holder, absent });
      cluster.callOffCrashes();
      await sleepBetween(cluster, ARRIVAL_MS, 100);
      await cluster.restart(leader, holder);
      cluster.reconnect(absent);
      await demands.agree("set c");
      await healAndAgree(context, "set d");
    }
  },
);

/** The follower crashes right after it sends its reply. */
async function followerCrashes({ cluster, demands }: ScenarioContext, { leader, holder }: Roles): Promise<void> {
  const command = cluster.command("set b");
  const entry = cluster.hold({ from: leader, to: holder, where: carriesOneOf([command]) });
  const taken = await demands.tryAt(leader, command);
  await untilHeld(cluster, "the entry is held", entry, COMMIT_WITHIN_MS);
  cluster.crashWithin(holder, afterItsReply);
  cluster.release(entry);
  await committed(cluster, leader, taken, COMMIT_WITHIN_MS);
  cluster.crash(holder);
  cluster.disconnect(leader);
}

/**
 * The leader crashes right after it applies the entry. It is paused until the reply is there, so no background save
 * finishes.
 */
async function leaderCrashes(context: ScenarioContext, roles: Roles): Promise<void> {
  const { cluster } = context;
  const { leader, holder } = roles;
  await sendAheadOfSave(context, roles);
  cluster.pause(leader);
  await cluster.sleep(SAVED_MS);
  cluster.crashWithin(leader, afterApply);
  cluster.resume(leader);
  await untilDown(cluster, "the leader applies the entry and crashes", leader, COMMIT_WITHIN_MS);
  cluster.crash(leader);
  cluster.disconnect(holder);
}

/**
 * Returns when the leader has sent a new entry. If a background save finishes first, tries again with another entry.
 */
async function sendAheadOfSave({ cluster, demands }: ScenarioContext, { leader, holder }: Roles): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    const command = cluster.command("set b");
    const { state } = cluster.server(leader).disk;
    const hasSaved = (): boolean => cluster.server(leader).disk.state !== state;
    const entry = cluster.capture({ from: leader, to: holder, where: carriesOneOf([command]) });
    const taken = await demands.tryAt(leader, command);
    const savesAtOnce = hasSaved();
    await untilSeen(cluster, "the entry is sent", entry, COMMIT_WITHIN_MS);
    entry.close();
    if (savesAtOnce || !hasSaved() || attempt === ATTEMPTS) return;
    await committed(cluster, leader, taken, COMMIT_WITHIN_MS);
  }
}

const afterApply: CrashPlan = (effects) => {
  const apply = effects.findIndex(([kind]) => kind === "apply");
  return apply < 0 ? undefined : apply + 1;
};

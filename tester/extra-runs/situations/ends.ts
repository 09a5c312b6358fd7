/** How a situation ends, once the minority is back. */
import { BACK_OFF_MAX_MS, KILL_GRACE_MS } from "../../engine/cluster/bounds";
import { CALL_DEADLINE_MS } from "../../engine/net/calls";
import { reliable } from "../../engine/net/profile";
import type { Situation } from "../../engine/trace/situations";
import { ELECTION_MS, EVENLY, HEARTBEAT_MS, ROUND_TRIP_MS, type NodeId } from "../scripting/kit";
import { letIdle } from "../walks/idle";
import { takeAway } from "./faults";
import { underLoad } from "./loads";
import type { Stage } from "./stage";

type End = (stage: Stage, minority: readonly NodeId[]) => Promise<void>;

/** More entries than lie between two snapshots. */
const ENTRIES_MISSED = 12;

const rest: End = async (stage) => {
  const { cluster } = stage.context;
  stage.step("the network is healthy, and the work stops");
  if (stage.situation.network !== "ordinary") cluster.become(reliable);
  stage.context.failHangingCalls();
  await stage.commit(1, 0);
  await stage.rest();
  await letIdle(stage.context, 2 * ELECTION_MS);
};

/** The work goes on after a fault. A service first gets reads, while a new leader may not have applied its log. */
async function goOn(stage: Stage): Promise<void> {
  const { workload } = stage.context;
  await workload.readInTrain?.(await stage.finish());
  await underLoad(stage, async () => void (await stage.finish()));
  await stage.commit(1);
  await stage.rest();
}

/** As many servers as possible are cut off, so that those that returned are needed. Clerks still reach all. */
function othersLeave(who: "followers" | "the leader too"): End {
  return async (stage, minority) => {
    const { context } = stage;
    const { cluster, rng } = context;
    const leader = await stage.finish();
    const followers = [...rng.shuffle(context.except(leader, ...minority)), ...minority.filter((id) => id !== leader)];
    const leaving = [...(who === "followers" ? [] : [leader]), ...followers].slice(0, cluster.size - cluster.majority);
    stage.step(`now the others must do without ${cluster.name(...leaving)}`);
    if (cluster.isLossy) cluster.become(reliable);
    context.split(context.except(...leaving));
    await goOn(stage);
  };
}

const powerCut: End = async (stage) => {
  const { cluster, servers } = stage.context;
  stage.step("all servers crash and restart");
  for (const id of servers) cluster.crash(id);
  await cluster.restart(...servers);
  await goOn(stage);
};

/**
 * The minority leaves again, and the servers are killed while they try to reach it. No README says how a killed server
 * must treat a request, so none arrives. Their calls fail before the kill, and again once their time to stop is over.
 */
const kill: End = async (stage, minority) => {
  const { context, situation } = stage;
  const { cluster, rng, servers } = context;
  // Only new work shows whether the servers that returned can follow.
  await stage.commit(1, 0);
  if (minority.length > 0) stage.step(`the same fault strikes ${cluster.name(...minority)} again`);
  takeAway(context, minority, situation.minority);
  await stage.finish();
  await stage.commit(context.traits.compacts ? ENTRIES_MISSED : 1, 0);
  for (let left = rng.int(1, 3); left > 0; left--) {
    context.failHangingCalls();
    await cluster.sleep(rng.pick([2 * ROUND_TRIP_MS, rng.int(1, 3 * HEARTBEAT_MS)]));
  }
  if (rng.chance(EVENLY)) await stage.write(1, 0);
  stage.step("all servers are killed");
  cluster.disconnect(...servers);
  cluster.kill(...servers);
  await cluster.sleep(KILL_GRACE_MS + HEARTBEAT_MS);
  context.failHangingCalls();
  // A call that waits at a paused server fails only at its deadline.
  await cluster.sleep((situation.minority === "paused" ? CALL_DEADLINE_MS : 0) + BACK_OFF_MAX_MS + HEARTBEAT_MS);
};

export const ENDS: Readonly<Record<Situation["end"], End>> = {
  rest,
  needed: othersLeave("followers"),
  succession: othersLeave("the leader too"),
  "power cut": powerCut,
  kill,
};

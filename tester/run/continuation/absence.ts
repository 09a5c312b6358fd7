/** Checks that a majority keeps working while a follower or the former leader stays away. */
import type { NodeId } from "../../engine/trace/event";
import type { Stage } from "./stage";

/** The length of an absence. It outlasts an RPC's timeout, so calls to the absent server both hang and fail. */
export const ABSENCE_MS = 7_500;

/** The number of commands that pile up for the absent server. */
const MISSED = { commands: 40, operations: 8 };

export async function absentFollower(stage: Stage): Promise<void> {
  await stage.endFaults();
  await goOnWithout(stage, stage.dice.pick(stage.except(await stage.leaderOf())));
}

export async function absentLeader(stage: Stage): Promise<void> {
  await stage.endFaults();
  const leader = await stage.leaderOf();
  await stage.workload.offer(leader, 1);
  await goOnWithout(stage, leader);
}

/** The absent server is paused but connected, so every call to it takes as long as a call can. */
async function goOnWithout(stage: Stage, absent: NodeId): Promise<void> {
  const { cluster, workload } = stage;
  const endMs = cluster.nowMs + ABSENCE_MS;
  // Clerks may try one server at a time, so they get a quick failure instead.
  if (cluster.hasService) cluster.disconnect(absent);
  cluster.pause(absent);
  await workload.demandProgress();
  const leader = await stage.leaderOf(stage.except(absent));
  await workload.fill(leader, MISSED[cluster.hasService ? "operations" : "commands"], () => false);
  await cluster.sleep(Math.max(0, endMs - cluster.nowMs));
  await workload.demandProgress();
}

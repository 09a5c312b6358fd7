/** Checks that a delayed thread does no harm. Each round stalls some threads, changes their server, and releases them. */
import { ROUND_TRIP_MS } from "../../../engine/faults/walk-moves";
import type { NodeId } from "../../../engine/trace/event";
import type { Stage } from "../stage";
import { stallLoneServer } from "./lone-server";
import { planFor } from "./plan";
import { Sweep } from "./sweep";
import { TRAP_DRAW_MAX, Traps } from "./traps";
import { demandWakeUps } from "./wake-ups";

type Crash = "before" | "after" | "never";

export function stalls(stage: Stage): Promise<void> {
  const race = stage.past.scenario.abilities?.race;
  return race === undefined ? stallReplicas(stage) : stallLoneServer(stage, race);
}

async function stallReplicas(stage: Stage): Promise<void> {
  const { dice, past } = stage;
  const { episodes, hasSweep } = planFor(past.scenario);
  const mayCrash = stage.mayCrash || past.scenario.abilities?.mayCrash === true;
  const crashes: Crash[] = mayCrash ? ["before", "after", "never", "never", "never", "never"] : ["never"];
  const draw = dice.int(1, TRAP_DRAW_MAX);
  let round = 0;
  for (const [episode, rounds] of dice.shuffle(episodes)) {
    const traps = new Traps(stage);
    for (let i = 0; i < rounds; i++) {
      // Each round has its own random choices, so leaving out a stall doesn't change those of later rounds.
      dice.restart(++round, draw);
      traps.beginRound();
      await playRound(stage, dice.pick(crashes), (leader) => episode(stage, leader, traps));
    }
  }
  const sweep = new Sweep(stage);
  while (hasSweep && !sweep.isDone) {
    dice.restart(++round, draw);
    await playRound(stage, "never", (leader) => sweep.playRound(leader));
  }
  dice.restart(0, draw);
  if (hasSweep && stage.cluster.hasService) await readOnTwoServers(stage);
}

/** A service that has applied two commands out of order looks correct until another server replies. */
async function readOnTwoServers(stage: Stage): Promise<void> {
  const { workload } = stage;
  const leader = await stage.leaderOf();
  await workload.readAt(leader);
  await workload.demandAnswers();
  await workload.readAt(await stage.elect(stage.majorityWith([], leader)));
}

/** @param crash whether the server that `play` returns crashes before or after its threads are released */
async function playRound(stage: Stage, crash: Crash, play: (leader: NodeId) => Promise<NodeId>): Promise<void> {
  const { cluster, past } = stage;
  const begunAt = past.events.length;
  await stage.endFaults();
  const target = await play(await stage.leaderOf());
  cluster.stalls!.setTrap(undefined);
  if (crash === "before") cluster.crash(target);
  await stage.endFaults();
  cluster.stalls!.releaseAll();
  // Edits can't skip this wait, so no thread is stalled when a deadline starts.
  await cluster.waitUpTo(ROUND_TRIP_MS, () => false);
  if (crash === "after") cluster.crash(target);
  await stage.endFaults();
  await demandWakeUps(stage, begunAt);
}

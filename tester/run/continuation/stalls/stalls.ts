/** Checks that a delayed thread does no harm. Each round stalls some threads, changes their server, and releases them. */
import { ROUND_TRIP_MS } from "../../../engine/faults/walk-moves";
import type { Stage } from "../stage";
import { episodesFor } from "./episodes";
import { Traps } from "./traps";
import { demandWakeUps } from "./wake-ups";

/** The number of rounds. The more a lab part does, the more a round costs. */
const ROUNDS = { elections: 7, log: 5, service: 3 };

const DRAW_MAX = 1_000_000_000;

export async function stalls(stage: Stage): Promise<void> {
  const { cluster, dice, past } = stage;
  const rounds = ROUNDS[cluster.hasService ? "service" : past.scenario.abilities?.mayStart ? "log" : "elections"];
  const draw = dice.int(1, DRAW_MAX);
  for (let round = 1; round <= rounds; round++) {
    // Each round has its own random choices, so leaving out a stall doesn't change those of later rounds.
    dice.restart(round, draw);
    await playRound(stage);
  }
  dice.restart(0, draw);
}

async function playRound(stage: Stage): Promise<void> {
  const { cluster, dice, past } = stage;
  const [episode, traps] = [dice.pick(episodesFor(stage)), new Traps(stage, dice.int(1, DRAW_MAX))];
  const mayCrash = stage.mayCrash || past.scenario.abilities?.mayCrash === true;
  const crash = mayCrash ? dice.pick(["before", "after", "never", "never"]) : "never";
  const begunAt = past.events.length;
  await stage.endFaults();
  const target = await episode(stage, await stage.leaderOf(), traps);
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

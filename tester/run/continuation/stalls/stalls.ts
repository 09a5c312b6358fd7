/** Checks that a delayed goroutine does no harm. Each round stalls some goroutines, changes their server, and releases them. */
import { ROUND_TRIP_MS } from "../../../engine/faults/walk-moves";
import type { Window } from "../../../engine/realm/mailbox";
import type { Stage } from "../stage";
import { episodesFor, type SetTrap } from "./episodes";
import { demandWakeUps } from "./wake-ups";

/** A round with commands costs about twice as much as one without. */
const ROUNDS = { withCommands: 3, without: 5 };

/** A round's chance of a stall in each window. A high one tries many windows, and a low one lets goroutines reach later ones. */
const CHANCES_PPM = [150_000, 300_000, 450_000];

const DRAW_MAX = 1_000_000_000;

export async function stalls(stage: Stage): Promise<void> {
  const { cluster, dice, past } = stage;
  const rounds = cluster.hasService || past.scenario.abilities?.mayStart ? ROUNDS.withCommands : ROUNDS.without;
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
  const [episode, setTrap] = [dice.pick(episodesFor(stage)), trapSetter(stage)];
  const mayCrash = stage.mayCrash || past.scenario.abilities?.mayCrash === true;
  const crash = mayCrash ? dice.pick(["before", "after", "never", "never"]) : "never";
  const begunAt = past.events.length;
  await stage.endFaults();
  const target = await episode(stage, await stage.leaderOf(), setTrap);
  cluster.stalls!.setTrap(undefined);
  if (crash === "before") cluster.crash(target);
  await stage.endFaults();
  cluster.stalls!.releaseAll();
  // Edits can't skip this wait, so no goroutine is stalled when a deadline starts.
  await cluster.waitUpTo(ROUND_TRIP_MS, () => false);
  if (crash === "after") cluster.crash(target);
  await stage.endFaults();
  await demandWakeUps(stage, begunAt);
}

function trapSetter({ cluster, dice }: Stage): SetTrap {
  const ppm = dice.pick(CHANCES_PPM);
  let draw = dice.int(1, DRAW_MAX);
  // A stalled lock holder hides other stalls. Under a service, the replica has already been tested by earlier lab parts.
  const chancePpm = ({ holdsLock, isInReplica }: Window): number =>
    ppm / (holdsLock ? 2 : 1) / (isInReplica && cluster.hasService ? 5 : 1);
  return (servers, ...untils) => cluster.stalls!.setTrap({ draw: ++draw, servers, chancePpm, untils });
}

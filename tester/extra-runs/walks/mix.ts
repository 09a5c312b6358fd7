/**
 * The random parameters of one walk: how often each fault strikes, and what work the cluster gets. Each walk leaves out
 * many kinds of fault, so the others meet more often (Groce et al., Swarm Testing, ISSTA 2012).
 */
import { reliable, unreliable, type NetworkProfile } from "../../engine/net/profile";
import { ALL_PPM, type Stream } from "../../engine/sim/random";
import { EVENLY, OFTEN, RARELY, SOMETIMES, USUALLY } from "../scripting/odds";
import type { Load } from "../scripting/workload";

export interface Mix extends Load {
  /** The number of rounds. Each injects one fault, and may take further steps. */
  rounds: number;
  /** The network between the checks. */
  network: NetworkProfile;
  /** The most messages between two rounds. */
  gap: number;
  /** The number of commands or operations in a burst. */
  burst: number;
  /** The chance that a message is held, if it is like an earlier one on its link, and if it isn't. */
  holdPpm: Record<"usual" | "novel", number>;
  /** The chance that a round ends in a check, gives work, releases or repeats messages, or gives a snapshot. */
  stepPpm: Record<"check" | "work" | "release" | "repeat" | "snapshot", number>;
  /** The chance that servers are paused while they are cut off. They then start no election, and cost no time. */
  pausePpm: number;
  /** The chance that a new leader at once loses some of its followers. */
  confinePpm: number;
}

/** The rates of a fault that hits single messages. */
const RATES_PPM = [0, 0, 0, 0, 0, 30_000, 100_000, 300_000];

/** @param mayBeLate whether the network itself may deliver any message late or twice */
export function drawMix(rng: Stream, mayBeLate: boolean): Mix {
  const maxUs = rng.pick([reliable.maxUs, reliable.maxUs, reliable.maxUs, 8_000, unreliable.maxUs]);
  const drawDirection = (): NetworkProfile => ({
    name: "randomized",
    minUs: reliable.minUs,
    maxUs,
    losePpm: rng.pick(RATES_PPM),
    duplicatePpm: mayBeLate ? rng.pick(RATES_PPM) : 0,
    duplicateWithinUs: rng.pick([5_000, 500_000]),
    longPpm: mayBeLate ? rng.pick(RATES_PPM) : 0,
    longUs: rng.pick([30_000, 300_000, 1_500_000]),
  });
  const readPpm = rng.pick([0, SOMETIMES, EVENLY, EVENLY, ALL_PPM]);
  return {
    rounds: rng.int(4, 20),
    network: { ...drawDirection(), answers: drawDirection() },
    gap: rng.pick([3, 6, 12, 30]),
    // Reads change nothing, so they matter only in bulk.
    burst: readPpm === ALL_PPM ? 120 : rng.pick([3, 5, 10, 40, 100]),
    holdPpm: { usual: rng.pick(RATES_PPM.slice(2, -1)), novel: rng.pick([0, EVENLY, USUALLY, ALL_PPM]) },
    stepPpm: {
      check: rng.pick([0, RARELY / 2, SOMETIMES]),
      work: rng.pick([RARELY, EVENLY, USUALLY]),
      release: rng.pick([0, RARELY / 2, SOMETIMES]),
      repeat: rng.pick([0, 0, RARELY, OFTEN]),
      snapshot: rng.pick([0, RARELY / 4, SOMETIMES, ALL_PPM]),
    },
    pausePpm: rng.pick([0, EVENLY, ALL_PPM, ALL_PPM]),
    confinePpm: rng.pick([0, EVENLY, USUALLY, ALL_PPM]),
    bytes: rng.pick([0, 0, 0, 0, 3_000]),
    readPpm,
    clerks: rng.pick([1, 2, 4]),
  };
}

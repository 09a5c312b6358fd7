/** The work that goes on while a situation lasts. */
import type { Situation } from "../../engine/trace/situations";
import { DIMENSIONS } from "../../engine/trace/dimensions";
import type { Stage } from "./stage";

/** A load that has become costly gives work at most this often, and at most this much at once. */
const THINNED_MS = 1_200;
const THINNED_BURST = 5;

/** Returns one portion of work, and the time between two. */
type Load = (stage: Stage) => { give(): Promise<void>; everyMs: number };

const LOADS: Readonly<Record<Exclude<Situation["load"], "idle">, Load>> = {
  trickle: (stage) => ({ give: () => stage.write(1), everyMs: stage.context.rng.pick([400, 900, 1_300]) }),
  steady: (stage) => ({ give: () => stage.write(1), everyMs: stage.context.rng.int(90, 160) }),
  bursts(stage) {
    const { cluster, rng } = stage.context;
    const count = cluster.hasService ? DIMENSIONS.clerks.end : rng.pick([20, 40, cluster.size > 3 ? 40 : 120]);
    // Single commands arrive between the bursts.
    const every = rng.int(10, 16);
    let given = 0;
    const nextCount = (): number => (given++ % every > 0 ? 1 : stage.isCostly ? THINNED_BURST : count);
    return { give: () => stage.write(nextCount()), everyMs: rng.int(250, 400) };
  },
  reads: (stage) => ({ give: () => stage.read(2), everyMs: stage.context.rng.int(90, 140) }),
};

/** Keeps the situation's load going while `step` lasts. */
export async function underLoad(stage: Stage, step: () => Promise<void>): Promise<void> {
  const { load } = stage.situation;
  if (load === "idle") return step();
  const { give, everyMs } = LOADS[load](stage);
  let isOver = false;
  const work = async (): Promise<void> => {
    while (!isOver) {
      await give();
      await stage.context.cluster.waitUpTo(stage.isCostly ? Math.max(everyMs, THINNED_MS) : everyMs, () => isOver);
    }
  };
  await Promise.all([work(), step().then(() => (isOver = true))]);
}

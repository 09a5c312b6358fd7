import type { RunOptions } from "../../run/run-options";
import type { ExtraPlan } from "../kind";

/** The trace keeps every save and request, and has to fit into memory beside that of an earlier run. */
const VOLUME_MAX = 120_000_000;

/**
 * Ends a situation once it has cost too many bytes. A correct program may be wasteful, such as by sending an absent
 * server its snapshot with every command, so that is no failure and no warning.
 */
export function withVolumeLimit(plan: ExtraPlan, { continuesFromUs }: RunOptions): ExtraPlan {
  // A run that continues past a missed deadline hasn't recovered just because it ends here.
  const ending = continuesFromUs === undefined ? "finished" : "cut short";
  return {
    ...plan,
    end: (data, stage) => (stage.cluster.volume > VOLUME_MAX && data.kind !== "end" ? ending : plan.end?.(data, stage)),
  };
}

/** Runs demands on scripted servers. */
import type { EventOf } from "../trace/event";
import type { ClusterEngine } from "./cluster";
import { Demands } from "./demands";
import { followPlans, playExactly, type EffectFields, type LoneOptions, type Plans } from "./lone-cluster.fixture";

export type DemandScript = (demands: Demands, cluster: ClusterEngine) => unknown;

export interface DemandOptions extends LoneOptions {
  onStart?: (command: string) => EffectFields[];
}

/** Returns the content of the first `unmet` event, or undefined if there is none. */
export async function unmet(
  plans: Plans,
  script: DemandScript,
  { onStart, ...options }: DemandOptions = {},
): Promise<Omit<EventOf<"unmet">, "n" | "atUs" | "kind"> | undefined> {
  let failure: unknown;
  const lone = await playExactly(
    followPlans(plans, onStart),
    async (cluster) => {
      try {
        await script(new Demands(cluster), cluster);
      } catch (error) {
        failure = error;
      }
    },
    options,
  );
  const [first] = lone.events("unmet");
  // Ignore whatever the scenario does after an unmet demand. A real run doesn't record it either.
  if (first === undefined && failure !== undefined) throw failure;
  if (first === undefined) return undefined;
  const { demand, servers, expected, got, law, isTie } = first;
  return { demand, servers, expected, got, law, isTie };
}

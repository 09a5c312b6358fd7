/** Uses of `raftlab/kit` that compile with version 0.8. */
import { myCounterexample, percent, type ScenarioRng } from "raftlab/kit";

export const isRare = (rng: ScenarioRng): boolean => rng.chance(percent(2.5));

const steps: Parameters<typeof myCounterexample>[2] = [
  { kind: "timer", node: 1, isLeader: false, withinMs: 5000, until: "send", method: "requestVote" },
];
export default myCounterexample("a campaign", { servers: 3 }, steps);

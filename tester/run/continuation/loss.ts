/** Checks that nothing committed is lost when only a bare majority, without the leader, keeps running. */
import type { ClusterEngine } from "../../engine/cluster/cluster";
import type { Audit } from "../../engine/trace/edit";
import { lengthWithoutPrints } from "../audit/choose";
import { auditGroup } from "../audit/group-audit";
import { AuditStory } from "../audit/story";
import { silence } from "./silence";
import { DRAW_MAX, type Past, type Stage } from "./stage";

/** Plays an audit whose surviving majority is already chosen. In a token, this is the edit `a` (power cut) or `i` (isolation). */
export function playLoss(cluster: ClusterEngine, audit: Audit, past: Omit<Past, "requests">): Promise<void> {
  const before = past.events.slice(0, audit.n);
  return playSeededLoss(cluster, { ...audit, n: audit.n - before.length + lengthWithoutPrints(before) }, past);
}

/** Here `audit.n` only seeds the random choices. */
function playSeededLoss(
  cluster: ClusterEngine,
  audit: Audit,
  { scenario, events }: Omit<Past, "requests">,
): Promise<void> {
  if (cluster.groups !== undefined) return auditGroup(cluster, audit, scenario.service!, events);
  return new AuditStory(cluster, audit, scenario.abilities, [...events]).play();
}

/** Plays the `loss` continuation, in which the servers that have applied the fewest entries survive. */
export async function loss(stage: Stage): Promise<void> {
  const { cluster, dice } = stage;
  // Check `isLeader` directly, so that a paused leader counts too.
  const leaders = stage.servers.filter((id) => cluster.server(id).isLeader);
  const [leader] = leaders.sort((a, b) => cluster.server(b).term - cluster.server(a).term);
  const members = dice.shuffle(stage.majorityWith(stage.laggardsFirst(stage.servers), leader));
  // In a run with groups, the audit doesn't restore the links, so do it here.
  if (cluster.groups !== undefined) cluster.heal();
  await playSeededLoss(cluster, { kind: "isolation", n: dice.int(1, DRAW_MAX), members }, stage.past);
  // In a run with groups, the audit doesn't require progress, so do it here.
  if (cluster.groups !== undefined) await silence(stage);
}

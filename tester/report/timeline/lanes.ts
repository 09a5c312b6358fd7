/**
 * Chooses which nodes' lanes the timeline hides at first, when a run has too many servers and clients to show them all.
 */
import type { NodeId } from "../../engine/trace/event";
import type { RunAnimation } from "../cluster-view/run-animation";
import type { PlayerStep } from "../cluster-view/player";
import { featuredNodes, nodesOf } from "../cluster-view/emphasis";

/**
 * Returns the nodes to hide so that `maxLanes` lanes remain. The nodes involved in the cause and the violation always
 * stay. Next come the nodes in the key events, latest first, and then the other servers of the failing groups. Without
 * key events, nothing is hidden.
 */
export function lanesToHide(
  { animation, steps, nodes }: { animation: RunAnimation; steps: readonly PlayerStep[]; nodes: readonly NodeId[] },
  maxLanes: number,
): Set<NodeId> {
  if (steps.length === 0 || nodes.length <= maxLanes) return new Set();
  const featured = new Set(featuredNodes(animation, steps));
  const groups = animation.groups.last.map(({ servers }) => servers);
  const ranked = new Set([
    ...featured,
    ...steps.toReversed().flatMap((step) => nodesOf(animation, step)),
    ...groups.filter((servers) => servers.some((id) => featured.has(id))).flat(),
  ]);
  let visible = new Set([...ranked].slice(0, Math.max(maxLanes, featured.size)));
  // Fill the remaining lanes with whole groups, and then with clients. A partly shown group would be mistaken for a
  // smaller one.
  for (const batch of [...groups, ...nodes.filter((node) => node >= animation.servers).map((node) => [node])]) {
    const wider = new Set([...visible, ...batch]);
    if (wider.size <= maxLanes) visible = wider;
  }
  return new Set(visible.size === 0 ? [] : nodes.filter((node) => !visible.has(node)));
}

/**
 * The headings above the timeline's lanes (one for each server and client), and the buttons that hide and show lanes.
 */
import type { NodeId } from "../../../engine/trace/event";
import { button, element, find } from "../../element";
import type { View } from "./view";
import type { RunAnimation } from "../../cluster-view/run-animation";
import type { PlayerStep } from "../../cluster-view/player";
import { featuredNodes, nodesOf } from "../../cluster-view/emphasis";

export class LaneHeads {
  constructor(
    private readonly view: View,
    private readonly onToggle: (node: NodeId) => void,
  ) {}

  show(): void {
    const { view } = this;
    const { run } = view;
    const sections = view.sections.filter(({ name }) => name !== "");
    find("heads").replaceChildren(
      ...sections.map(({ name, nodes }) => this.positionAbove(nodes, element("b", "", name))),
      ...view.lanes.map((node) => this.positionAbove([node], element("span", "", run.animation.name(node)))),
    );
    find("lanes").replaceChildren(...run.nodes.map((node) => this.createToggle(node)));
    find("all").hidden = view.filter.hidden.size === 0;
    find("all").textContent = `Show all ${run.nodes.length} lanes`;
  }

  private positionAbove(nodes: readonly NodeId[], heading: HTMLElement): HTMLElement {
    const { view } = this;
    heading.style.left = `${view.x(nodes[0])! + view.scrollXPx - view.lanePx / 2}px`;
    heading.style.width = `${nodes.length * view.lanePx}px`;
    return heading;
  }

  private createToggle(node: NodeId): HTMLElement {
    const name = this.view.run.animation.name(node);
    const isShown = !this.view.filter.hidden.has(node);
    const toggleButton = button(name, () => this.onToggle(node));
    toggleButton.ariaPressed = String(isShown);
    toggleButton.title = `${isShown ? "Hide" : "Show"} ${name}`;
    return toggleButton;
  }
}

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

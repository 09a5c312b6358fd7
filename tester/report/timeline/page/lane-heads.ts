/**
 * The headings above the timeline's lanes (one for each server and client), and the buttons that hide and show lanes.
 */
import type { NodeId } from "../../../engine/trace/event";
import { button, element, find } from "../../element";
import type { View } from "./view";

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

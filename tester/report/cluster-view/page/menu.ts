/**
 * The small menu of actions that opens when the user clicks a server, a link, a message or a timer in the cluster view.
 */
import { button, element } from "../../element";

export interface MenuAction {
  label: string;
  run(): void;
}

export class Menu {
  readonly element = element("div", "cv-menu");
  private opener: SVGElement | undefined;

  constructor() {
    const menu = this.element;
    menu.popover = "auto";
    menu.role = "menu";
    menu.addEventListener("keydown", (event) => this.handleKey(event));
    menu.addEventListener("beforetoggle", (event) => {
      const isClosing = (event as Event & { newState?: string }).newState === "closed";
      if (isClosing && menu.contains(document.activeElement)) this.opener?.focus();
    });
  }

  open(title: string, actions: readonly MenuAction[], opener: SVGElement, at?: { x: number; y: number }): void {
    const menu = this.element;
    this.opener = opener;
    menu.ariaLabel = title;
    const items = actions.map((action) => {
      const item = button(action.label, () => {
        menu.hidePopover();
        action.run();
      });
      item.role = "menuitem";
      return item;
    });
    const heading = element("div", "", title);
    heading.ariaHidden = "true";
    menu.replaceChildren(heading, ...items);
    menu.showPopover();
    const { left, top, width, height } = opener.getBoundingClientRect();
    const { x, y } = at ?? { x: left + width / 2, y: top + height / 2 };
    menu.style.left = `${Math.max(4, Math.min(x, innerWidth - menu.offsetWidth - 4))}px`;
    menu.style.top = `${Math.max(4, Math.min(y + 8, innerHeight - menu.offsetHeight - 4))}px`;
    items[0].focus();
  }

  private handleKey(event: KeyboardEvent): void {
    event.stopPropagation();
    if (event.key === "Tab") this.element.hidePopover();
    if (event.key !== "ArrowDown" && event.key !== "ArrowUp") return;
    event.preventDefault();
    const items = [...this.element.querySelectorAll("button")];
    const next = items.indexOf(event.target as HTMLButtonElement) + (event.key === "ArrowDown" ? 1 : -1);
    items.at(next % items.length)!.focus();
  }
}

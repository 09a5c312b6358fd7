/** Helpers that create and find DOM elements. */
import { shownLines } from "../base/text/shown";

/**
 * Creates an element. Control characters in its text are made visible, so that a submission can't affect the display.
 */
export function element<Name extends keyof HTMLElementTagNameMap>(
  name: Name,
  className = "",
  ...content: (Node | string)[]
): HTMLElementTagNameMap[Name] {
  const created = document.createElement(name);
  if (className !== "") created.className = className;
  created.append(...content.map((each) => (typeof each === "string" ? shownLines(each) : each)));
  return created;
}

export function button(text: string, onActivate: () => void, className = ""): HTMLButtonElement {
  const created = element("button", className, text);
  created.addEventListener("click", onActivate);
  return created;
}

export function find<T extends HTMLElement = HTMLElement>(id: string): T {
  return document.getElementById(id) as T;
}

export function onClick(id: string, onActivate: () => void): void {
  find(id).addEventListener("click", onActivate);
}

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
  const made = document.createElement(name);
  if (className !== "") made.className = className;
  made.append(...content.map((each) => (typeof each === "string" ? shownLines(each) : each)));
  return made;
}

export function button(text: string, act: () => void, className = ""): HTMLButtonElement {
  const made = element("button", className, text);
  made.addEventListener("click", act);
  return made;
}

export function find<T extends HTMLElement = HTMLElement>(id: string): T {
  return document.getElementById(id) as T;
}

export function onClick(id: string, act: () => void): void {
  find(id).addEventListener("click", act);
}

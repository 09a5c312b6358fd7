/** The handbook's search box, which finds sections as the user types. */
import MiniSearch from "minisearch";
import type { FoundSection } from "./section";
import { element, find } from "../../report/element";

declare const raftlabSections: readonly FoundSection[];

/** The maximum number of results. More don't fit on the screen. */
const SHOWN_MAX = 12;

const input = find<HTMLInputElement>("search");
const list = find("found");
let index: MiniSearch<FoundSection> | undefined;

/** Builds the search index on first use, since most visitors never search. */
function searchIndex(): MiniSearch<FoundSection> {
  if (index !== undefined) return index;
  const fields = ["heading", "page", "text"];
  index = new MiniSearch<FoundSection>({ idField: "link", fields, storeFields: ["link", "page", "heading"] });
  index.addAll(raftlabSections);
  return index;
}

function renderResult({ link, page, heading }: FoundSection): HTMLLIElement {
  const anchor = element("a", "", heading);
  anchor.href = `${document.documentElement.dataset["up"]}${link}`;
  return element("li", "", anchor, heading === page ? "" : ` ${page}`);
}

function search(): void {
  const options = { prefix: true, fuzzy: 0.2, boost: { heading: 3, page: 2 }, combineWith: "AND" } as const;
  const found = searchIndex().search(input.value, options).slice(0, SHOWN_MAX);
  list.replaceChildren(...found.map((each) => renderResult(each as unknown as FoundSection)));
  if (found.length === 0) list.append(element("li", "", "No results."));
  list.hidden = input.value.trim() === "";
}

/** The arrows move the focus through the box and its results. In the box, Enter opens the first result. */
function handleKey(event: KeyboardEvent): void {
  const stops: HTMLElement[] = [input, ...list.querySelectorAll("a")];
  const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
  if (event.isComposing) return;
  if (step !== undefined) {
    event.preventDefault();
    list.hidden = input.value.trim() === "";
    stops.at((stops.indexOf(event.target as HTMLElement) + step) % stops.length)!.focus();
  } else if (event.key === "Enter" && event.target === input) stops.at(1)?.click();
  else if (event.key === "Escape") input.focus();
}

input.addEventListener("input", search);
input.parentElement!.addEventListener("keydown", handleKey);
// A click on a result closes the list too, since its section may be on this page.
for (const type of ["click", "focusin"])
  document.addEventListener(type, ({ target }) => {
    if (target === input) search();
    else if (type === "click" || !list.contains(target as Node)) list.hidden = true;
  });
document.addEventListener("keydown", (event) => {
  if (event.key === "/" && document.activeElement !== input) {
    event.preventDefault();
    input.focus();
  } else if (event.key === "Escape") list.hidden = true;
});
// On a phone, the open table of contents would push the page off the screen.
if (matchMedia("(max-width: 50rem)").matches) document.querySelector("details")!.open = false;

/** The class report's script: sorting, filtering, folding, the heat map, and expanding lists of names. */
import type { ClassData } from "../class-data";
import { HeatMap } from "./heat-map";
import { filterSubmissions, makeSortable } from "./tables";
import { enableMoreButtons } from "./names";

const data = JSON.parse(document.getElementById("data")!.textContent!) as ClassData;

for (const table of document.querySelectorAll<HTMLTableElement>("table.sortable")) makeSortable(table);
if (data.submissions.length > 0) filterSubmissions();
// The folds must open for printing before the heat map draws itself.
enableFolds();
if (data.tests.length > 0) new HeatMap(data);
enableMoreButtons(data);
enableFullScreen();

// On a phone, tables have no columns, so class.css shows each number with its heading.
for (const cell of document.querySelectorAll<HTMLTableCellElement>("td.number")) {
  const head = cell.closest("table")!.rows[0].cells[cell.cellIndex];
  cell.dataset.heading = (head.querySelector("button") ?? head).firstChild!.textContent!.trim();
}

/** Opens a folded section when a link leads to it, and all of them while the page is printed. */
function enableFolds(): void {
  const folds = [...document.querySelectorAll<HTMLDetailsElement>("details.fold")];
  const openAt = (hash: string): void => {
    for (const fold of folds) if (`#${fold.parentElement!.id}` === hash) fold.open = true;
  };
  // A click opens the section before the browser scrolls, and also if the address already names it.
  for (const link of document.querySelectorAll<HTMLAnchorElement>("nav a"))
    link.addEventListener("click", () => openAt(link.hash));
  addEventListener("hashchange", () => openAt(location.hash));
  openAt(location.hash);

  addEventListener("beforeprint", () => {
    const closed = folds.filter(({ open }) => !open);
    const show = (isOpen: boolean): void => {
      for (const fold of closed) fold.open = isOpen;
    };
    show(true);
    addEventListener("afterprint", () => show(false), { once: true });
  });
}

/** Lets the chart of failovers fill the screen, which also hides all names. */
function enableFullScreen(): void {
  const button = document.getElementById("full-screen");
  if (button === null || !document.fullscreenEnabled) return;
  button.hidden = false;
  button.addEventListener("click", () => void button.closest("section")!.requestFullscreen());
}

/** Makes room for the steps, so that the first screen needs no scrolling. */
import { find } from "../../element";

/** The notes that stay as long as the findings can move. The tab "Report" has all of them. */
const NOTES_KEPT = 2;

/** The findings stand below the steps. If both don't fit, the last notes go, and the rest moves below the code. */
export function fitFindings(): void {
  const steps = find("steps");
  const home = find("findings");
  const parts = [...document.querySelectorAll<HTMLElement>(".finding")];
  const notes = [...document.querySelectorAll<HTMLElement>("#notes li")];
  home.append(...parts.sort((a, b) => a.id.localeCompare(b.id)));
  for (const note of notes) note.hidden = false;
  const isCramped = (): boolean => steps.scrollHeight > steps.clientHeight;
  for (const note of notes.slice(NOTES_KEPT).reverse()) note.hidden = isCramped();
  for (const part of parts.reverse()) if (isCramped()) find("more-findings").prepend(part);
}

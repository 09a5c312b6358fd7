/**
 * Fits the timeline page's "Story" tab on the first screen without scrolling. It makes room for the numbered steps by
 * hiding or moving the findings (the notes about the failure) that are below them.
 */
import { find } from "../../element";

/** This many notes are never hidden. The "Report" tab has all of them. */
const NOTES_ALWAYS_SHOWN = 2;

/**
 * If the steps and the findings don't both fit, hides the last notes, and then moves the remaining findings below the
 * code.
 */
export function fitFindings(): void {
  const steps = find("steps");
  const home = find("findings");
  const parts = [...document.querySelectorAll<HTMLElement>(".finding")];
  const notes = [...document.querySelectorAll<HTMLElement>("#notes li")];
  home.append(...parts.sort((a, b) => a.id.localeCompare(b.id)));
  for (const note of notes) note.hidden = false;
  // In a narrow window, the code follows the steps directly.
  if (find("side").offsetLeft === find("story").offsetLeft) return find("more-findings").append(...parts);
  const isCramped = (): boolean => steps.scrollHeight > steps.clientHeight;
  for (const note of notes.slice(NOTES_ALWAYS_SHOWN).reverse()) note.hidden = isCramped();
  for (const part of parts.reverse()) if (isCramped()) find("more-findings").prepend(part);
}

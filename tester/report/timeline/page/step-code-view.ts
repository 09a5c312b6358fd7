/** The timeline page's card that shows the student's code that ran in the selected step of the narrative. */
import { find } from "../../element";
import { renderStepCode } from "../step-code-html";
import { linkFieldsInCode } from "./field-links";
import type { PageRun } from "./run";

export class StepCodeView {
  private readonly card = find("step-code");
  private step: number | undefined;

  /**
   * @param onOpen gets the number of the event whose whole file the reader wants
   * @param onPlace gets a position that the reader clicks, such as `raft.ts:12`
   */
  constructor(
    private readonly run: PageRun,
    onOpen: (n: number) => void,
    onPlace: (place: string) => void,
  ) {
    this.card.addEventListener("click", ({ target }) => {
      if (target instanceof HTMLButtonElement && target.matches(".link")) onOpen(Number(target.value));
      else if ((target as Element).matches(".place")) onPlace((target as Element).textContent!);
    });
    // The focus moves when the mouse goes down. A pane that grew then would move the target away from the click.
    for (const event of ["click", "keyup"]) this.card.addEventListener(event, () => this.enlargeFocusedPane());
    find("skip").hidden = this.card.hidden;
    find("skip").addEventListener("click", () => this.focusSuspect());
  }

  /** Focuses the first field in the marked line, or else the lines that ran. */
  private focusSuspect(): void {
    const selectors = [".marked .field", ".frame .field", ".ran-lines"];
    selectors
      .flatMap((selector) => this.card.querySelector<HTMLElement>(selector) ?? [])
      .at(0)
      ?.focus();
  }

  show(step: number): void {
    const { stepCode, listings } = this.run.data;
    if (step === this.step || this.card.hidden) return;
    this.step = step;
    this.card.innerHTML = renderStepCode(stepCode[step], step, listings !== undefined);
    for (const place of this.card.querySelectorAll(".place")) {
      const event = this.run.placeOf(Number(place.closest<HTMLElement>(".side")!.dataset.n));
      linkFieldsInCode(this.run, place.closest("div")!, place.textContent!.replace(/:\d.*/, ""), event);
    }
    this.card.querySelectorAll<HTMLElement>("[data-focus]").forEach(reveal);
  }

  private enlargeFocusedPane(): void {
    const focused = this.card.querySelector(".side:has(.ran-lines:focus)");
    if (focused === null) return;
    for (const side of this.card.querySelectorAll(".side")) side.classList.toggle("chosen", side === focused);
  }
}

/** Scrolls a section's line into view. The lines above it led to it, so they get most of the room. */
function reveal(section: HTMLElement): void {
  const list = section.parentElement!;
  const lines = [...section.querySelectorAll("li")];
  const line = lines[Number(section.dataset.focus)];
  const heading = section.querySelector("small")!.offsetHeight;
  const lowest = line.offsetTop + line.offsetHeight - list.clientHeight * 0.8;
  const first = lines.find((each) => each === line || each.offsetTop - heading >= lowest)!;
  list.scrollTop = first.offsetTop - heading;
}

/**
 * The timeline page's "Story" tab, which lists the numbered steps of the run's narrative. It draws a sequence diagram
 * and its legend beside the steps, and shows the code and the cluster at the selected step.
 */
import type { NodeId } from "../../../engine/trace/event";
import { computeMoment, type Moment } from "../../cluster-view/moment";
import { find } from "../../element";
import { escape } from "../../html-text";
import type { NarrativeRow, NarrativeStep } from "../../narrative/step";
import { linkFieldNames } from "./field-links";
import { renderMoment, type StepSelection } from "./moment-view";
import { STEP_SYMBOLS } from "./remarks";
import type { PageRun } from "./run";
import { renderService } from "./service-state";
import type { StepCodeView } from "./step-code-view";
import { ARROWHEADS, badge, renderLanes, TERM_STYLES } from "./story-lanes";

/** This many notes are never hidden. The "Report" tab has all of them. */
const NOTES_ALWAYS_SHOWN = 2;

/**
 * If the steps and the findings don't both fit, hides the last notes, and then moves the remaining findings below the
 * code.
 */
function fitFindings(): void {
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

/** The possible entries of the legend: a selector that finds the symbol in the diagram, the symbol, and its meaning. */
const LEGEND: readonly [selector: string, symbol: string, meaning: string][] = [
  [".leader, .leads", badge("leader", "★1", 1), "leads TERM 1"],
  [".accepted", badge("accepted", "4", 1), "adds entry 4"],
  [".applied", badge("applied", "4", 1), "applies 4"],
  [".request", '<line class="arrow gap0" x1="-12" x2="14"/>', "request"],
  [".reply, .vote", '<line class="arrow reply gap0" x1="-12" x2="14"/>', "reply"],
  [".late", '<line class="arrow late gap0" x1="-12" x2="14"/>', "late"],
  [".cut", "<text>⊘</text>", "blocked"],
  [".apart", '<line class="apart" y1="-9" y2="9"/><line class="lane" y1="-9" y2="9"/>', "no majority"],
  [".down", '<line class="down" y1="-9" y2="9"/>', "down"],
  [".paused", '<line class="paused" y1="-9" y2="9"/>', "paused"],
];

/** This much of the next step stays in view, to show that the list goes on. */
const NEXT_ROW_PX = 30;

export class NarrativeView {
  private readonly list = find("steps");
  private readonly inputs = [...this.list.querySelectorAll("input")];
  private selection: StepSelection | undefined;

  constructor(
    private readonly run: PageRun,
    private readonly code: StepCodeView,
    onChoose: (step: number) => void,
  ) {
    for (const [i, input] of this.inputs.entries()) input.addEventListener("change", () => onChoose(i));
    find("story").style.setProperty("--count", String(run.data.lanes.length));
    find("story").style.setProperty("--steps", String(this.inputs.length));
    this.drawLanes();
    this.drawLegend();
    addEventListener("resize", () => fitFindings());
    find("moment").addEventListener("click", ({ target }) => {
      const button = (target as Element).closest("button");
      if (button === null) return;
      this.showCluster(this.selection!, Number(button.value));
      find("moment").querySelector<HTMLElement>("[aria-pressed=true]")?.focus();
    });
  }

  /** @param step the selected step, or undefined if the event at `place` isn't one */
  show(step: number | undefined, place: number): void {
    const { run, list } = this;
    for (const [i, input] of this.inputs.entries()) input.checked = i === step;
    const selectedStep = step === undefined ? undefined : run.data.steps[step];
    const title = step === undefined ? `After event ${run.events[place].n}` : `After step ${step + 1}`;
    this.showCluster({ title, place, step: selectedStep }, run.serverAt(place));
    fitFindings();
    if (step !== undefined) this.code.show(step);
    const row = step === undefined ? undefined : this.inputs[step].parentElement!;
    if (row === undefined) return;
    // Scroll only the list, and not the page. The failing step sticks to the bottom of the list and covers the rows
    // behind it, so other rows must be scrolled above it.
    const failing = list.querySelector<HTMLElement>(".violation");
    const covered =
      failing !== null && getComputedStyle(failing).position === "sticky" ? failing.offsetHeight : NEXT_ROW_PX;
    const lowest =
      selectedStep!.kind === "violation"
        ? list.scrollHeight
        : row.offsetTop + row.offsetHeight + covered - list.clientHeight;
    list.scrollTop = Math.max(lowest, Math.min(list.scrollTop, row.offsetTop));
  }

  /** @param server the one whose fields to show, if the servers run a service */
  private showCluster(selection: StepSelection, server: NodeId): void {
    this.selection = selection;
    const place = this.run.animation.turnEnd(selection.place);
    const moment = this.momentAt(place);
    find("moment").innerHTML =
      renderService(this.run, moment, selection, server) ?? renderMoment(this.run, moment, selection);
    linkFieldNames(this.run, find("moment").querySelectorAll("#service dt"), server, place);
  }

  private momentAt(place: number): Moment {
    const { animation, data } = this.run;
    const moment = computeMoment(animation, { place, ms: animation.pace.ms[place] });
    // A counterexample (`isWhole`) pauses every server that isn't acting, so its pauses aren't worth showing.
    if (data.isWhole) for (const server of moment.servers) server.isPaused = false;
    return moment;
  }

  /**
   * Adds a slice of the sequence diagram to each row of the list. The rows are the steps, each preceded by a row for
   * its faults if it has any. Each slice starts from the servers' states and the late messages with which the slice
   * above it ended.
   */
  private drawLanes(): void {
    const { run, list } = this;
    const { steps, lanes } = run.data;
    const rows = [...list.children];
    const lateMessages = steps.flatMap(({ n, arrows }) =>
      arrows.flatMap(({ from, sent }) => (sent === undefined ? [] : { from, sent, n })),
    );
    const lateSendersAt = (n: number): NodeId[] =>
      lateMessages.filter((each) => each.sent < n && n <= each.n).map(({ from }) => from);
    const serversAt = (place: number): Moment["servers"] => this.momentAt(Math.max(0, place)).servers;
    let serversAbove: Moment["servers"] | undefined;
    let waitingAbove: NodeId[] = [];
    const draw = (row: NarrativeRow, place: number, mark?: NarrativeStep): void => {
      const after = serversAt(place);
      const symbol = mark && { text: STEP_SYMBOLS[mark.kind], nodes: mark.nodes };
      const end = run.events[place].n;
      const waiting: [NodeId[], NodeId[]] = [waitingAbove, lateSendersAt(end + 1)];
      const element = rows.shift() as HTMLElement;
      element.style.setProperty(
        "--arrows",
        String(row.arrows.filter(({ look }) => look === "request" || look === "reply").length),
      );
      element.insertAdjacentHTML(
        "afterbegin",
        renderLanes(lanes, { ...row, before: serversAbove ?? after, after, waiting, mark: symbol }),
      );
      serversAbove = after;
      waitingAbove = waiting[1];
    };
    for (const step of steps) {
      const place = run.placeOf(step.n);
      if (step.faults) draw(step.faults, run.animation.turnEnd(run.placeOf(step.faults.n)));
      // What changed between two steps must not seem to happen in one of them.
      if (!run.data.isWhole || serversAbove === undefined) serversAbove = serversAt(run.animation.turnStart(place) - 1);
      draw(step, run.animation.turnEnd(place), step.kind === "event" ? undefined : step);
    }
  }

  private drawLegend(): void {
    const key = find("key");
    const used = LEGEND.filter(([selector]) => this.list.querySelector(`svg :is(${selector})`) !== null);
    const items = used.map(([, symbol, meaning]) => {
      const text = escape(meaning.replace("TERM", key.dataset.term!));
      return `<span><svg aria-hidden="true" viewBox="-14 -9 28 18">${symbol}</svg>${text}</span>`;
    });
    key.insertAdjacentHTML("afterbegin", TERM_STYLES + ARROWHEADS + items.join(""));
  }
}

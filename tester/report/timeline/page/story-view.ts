/** Adds the lanes and their key to the story's steps, and shows the cluster at the selected step. */
import type { NodeId } from "../../../engine/trace/event";
import { momentOf, type Moment } from "../../cluster-view/moment";
import { find } from "../../element";
import { escape } from "../../html-text";
import type { StoryRow, StoryStep } from "../../story/step";
import { momentHtml } from "./moment-view";
import { SIGNS } from "./remarks";
import type { PageRun } from "./run";
import { ARROWHEADS, badge, lanesSvg, TERM_STYLES } from "./story-lanes";

/** What the key may explain: a selector that finds the symbol in the story, the symbol, and its meaning. */
const KEY: readonly [selector: string, symbol: string, meaning: string][] = [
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

/** When space is short, the code frame shrinks to `wanted` lines before notes are hidden, and never below `least`. */
const FRAME_LINES = { wanted: 8, least: 3 };

export class StoryView {
  private readonly list = find("steps");
  private readonly inputs = [...this.list.querySelectorAll("input")];

  constructor(
    private readonly run: PageRun,
    onChoose: (step: number) => void,
  ) {
    for (const [i, input] of this.inputs.entries()) input.addEventListener("change", () => onChoose(i));
    find("story").style.setProperty("--count", String(run.data.lanes.length));
    this.drawLanes();
    this.explain();
    addEventListener("resize", () => fitFindings());
  }

  /** @param step the selected step, or undefined if the event at `place` isn't one */
  show(step: number | undefined, place: number): void {
    const { run, list } = this;
    for (const [i, input] of this.inputs.entries()) input.checked = i === step;
    const own = step === undefined ? undefined : run.data.steps[step];
    const title = step === undefined ? `After event ${run.events[place].n}` : `After step ${step + 1}`;
    find("moment").innerHTML = momentHtml(run, this.momentAt(run.animation.turnEnd(place)), {
      title,
      place,
      step: own,
    });
    fitFindings();
    const row = step === undefined ? undefined : this.inputs[step].parentElement!;
    if (row === undefined) return;
    // Scroll only the list. The failing step stays at its bottom, and covers what is there.
    const covered = own!.kind === "violation" ? 0 : (list.querySelector<HTMLElement>(".violation")?.offsetHeight ?? 0);
    const lowest =
      own!.kind === "violation" ? list.scrollHeight : row.offsetTop + row.offsetHeight + covered - list.clientHeight;
    list.scrollTop = Math.max(lowest, Math.min(list.scrollTop, row.offsetTop));
  }

  private momentAt(place: number): Moment {
    const { animation, data } = this.run;
    const moment = momentOf(animation, { place, ms: animation.pace.ms[place] });
    // A counterexample pauses every server that isn't acting.
    if (data.isWhole) for (const server of moment.servers) server.isPaused = false;
    return moment;
  }

  private drawLanes(): void {
    const { run, list } = this;
    const { steps, lanes } = run.data;
    const rows = [...list.children];
    const late = steps.flatMap(({ n, arrows }) =>
      arrows.flatMap(({ from, sent }) => (sent === undefined ? [] : { from, sent, n })),
    );
    const waitingAt = (n: number): NodeId[] =>
      late.filter((each) => each.sent < n && n <= each.n).map(({ from }) => from);
    const serversAt = (place: number): Moment["servers"] => this.momentAt(Math.max(0, place)).servers;
    let above: Moment["servers"] | undefined;
    let waitingAbove: NodeId[] = [];
    const draw = (row: StoryRow, place: number, mark?: StoryStep): void => {
      const after = serversAt(place);
      const symbol = mark && { text: SIGNS[mark.kind], nodes: mark.nodes };
      const end = run.events[place].n;
      const waiting: [NodeId[], NodeId[]] = [waitingAbove, waitingAt(end + 1)];
      const element = rows.shift() as HTMLElement;
      element.style.setProperty(
        "--arrows",
        String(row.arrows.filter(({ look }) => look === "request" || look === "reply").length),
      );
      element.insertAdjacentHTML(
        "afterbegin",
        lanesSvg(lanes, { ...row, before: above ?? after, after, waiting, mark: symbol }),
      );
      above = after;
      waitingAbove = waiting[1];
    };
    for (const step of steps) {
      const place = run.placeOf(step.n);
      if (step.faults) draw(step.faults, run.animation.turnEnd(run.placeOf(step.faults.n)));
      // What changed between two steps must not seem to happen in one of them.
      if (!run.data.isWhole || above === undefined) above = serversAt(run.animation.turnStart(place) - 1);
      draw(step, run.animation.turnEnd(place), step.kind === "event" ? undefined : step);
    }
  }

  private explain(): void {
    const key = find("key");
    const used = KEY.filter(([selector]) => this.list.querySelector(`svg :is(${selector})`) !== null);
    const items = used.map(([, symbol, meaning]) => {
      const text = escape(meaning.replace("TERM", key.dataset.term!));
      return `<span><svg aria-hidden="true" viewBox="-14 -9 28 18">${symbol}</svg>${text}</span>`;
    });
    key.insertAdjacentHTML("afterbegin", TERM_STYLES + ARROWHEADS + items.join(""));
  }
}

/** Hides the frame's outer lines and the last notes until the cluster fits below them. Other tabs have all of these. */
function fitFindings(): void {
  const lines = [...find("findings").querySelectorAll<HTMLElement>(".src li")];
  const notes = [...find("findings").querySelectorAll<HTMLElement>("#notes li")].reverse();
  const marked = lines.findIndex(({ className }) => className.includes("marked"));
  // The lines above the marked one led to it, so they count as nearer.
  const distance = (line: HTMLElement): number =>
    Math.max(marked - lines.indexOf(line), 2 * (lines.indexOf(line) - marked));
  const outer = lines.toSorted((a, b) => distance(b) - distance(a));
  const { wanted, least } = FRAME_LINES;
  const spare = [
    ...outer.slice(0, -wanted),
    ...notes.slice(0, -2),
    ...outer.slice(-wanted, -least),
    ...notes.slice(-2, -1),
  ];
  for (const each of spare) each.hidden = false;
  const moment = find("moment");
  for (const each of spare) if (moment.scrollHeight > moment.clientHeight) each.hidden = true;
}

/**
 * The keyboard shortcuts of the timeline page. The full timeline has a lane for each node, and a row for each turn (a
 * node's handling of one event). A `place` is an index into the run's events.
 */
import { nodeOf } from "../../../engine/trace/turns";
import { maxBy } from "../../../explain/search-lists";
import { find } from "../../element";
import type { ClusterViewer } from "../../cluster-view/page/cluster-view";
import { findCauseIndex } from "../../cluster-view/player";
import type { Chart } from "./chart";
import type { TimelineSelection, PageRun } from "./run";

/** The keys that work without the full timeline. */
const NARRATIVE_KEYS = ["n", "p", "c", "v", "f", "?"];

/** The part of the page that the keyboard controls. */
interface KeyboardTarget {
  readonly run: PageRun;
  readonly chart: Chart;
  readonly cluster: ClusterViewer;
  readonly selection: TimelineSelection;
  select(selection: TimelineSelection): void;
  /** Opens the tab of the full timeline, unless the timeline is in view. */
  showChart(): void;
  openCode(): void;
}

/** Returns the event index of the selected node's next or previous visible turn. */
function findNextInLane({ run, chart: { view }, selection }: KeyboardTarget, direction: 1 | -1): number | undefined {
  const { shown } = view.rows;
  const currentTurn = run.turnOf[selection.place];
  const { node } = run.turns[currentTurn];
  const indices = direction === 1 ? shown : shown.toReversed();
  const found = indices.find((turn) => (turn - currentTurn) * direction > 0 && run.turns[turn].node === node);
  return found === undefined ? undefined : run.turns[found].first;
}

/** Returns the event index of the nearest turn in the neighboring lane. */
function findInNextLane({ run, chart: { view }, selection }: KeyboardTarget, direction: 1 | -1): number | undefined {
  const currentTurn = run.turnOf[selection.place];
  const lane = view.lanes.indexOf(nodeOf(run.events[selection.place]));
  const node = view.lanes[lane < 0 ? 0 : lane + direction];
  const inLane = view.rows.shown.filter((turn) => run.turns[turn].node === node);
  const nearest = maxBy(inLane, (turn) => -Math.abs(turn - currentTurn));
  return nearest === undefined ? undefined : run.turns[nearest].first;
}

/** Returns the index of the event at the other end of the selected event's message. */
function findOtherEnd({ run, selection }: KeyboardTarget): number | undefined {
  const { first, last } = run.turnAt(selection.place);
  for (let place = selection.place; place <= last; place++) {
    const { sent, end } = run.messageAt(place) ?? {};
    if (end === place) return sent;
    if (sent === place && end !== undefined) return end;
  }
  return first === selection.place ? undefined : first;
}

function isTyping({ target }: KeyboardEvent): boolean {
  if (target instanceof HTMLInputElement) return !["range", "checkbox", "radio"].includes(target.type);
  return target instanceof HTMLSelectElement;
}

/** Whether the focused control needs this key, or the key should scroll the "Story" or "Report" tab. */
function isKeyNeededElsewhere({ key, target }: KeyboardEvent): boolean {
  if (!/^(Arrow|Home|End| $)/.test(key)) return false;
  const selectors =
    key === " "
      ? "button, summary, [type=checkbox]"
      : "[type=range], [type=radio], [role=tab], #source, #fields, #detail";
  return (target as Element).matches(selectors) || Boolean(find("lines").hidden);
}

export function createKeyHandler(timeline: KeyboardTarget): (event: KeyboardEvent) => void {
  const go = (place: number | undefined): void => {
    if (place !== undefined) timeline.select({ place });
  };
  const { run, cluster, chart } = timeline;
  const goToStep = (step: number): unknown => step >= 0 && cluster.goToStep(step);
  const actions: { [key: string]: () => void } = {
    n: () => cluster.stepKeyEvent(1),
    p: () => cluster.stepKeyEvent(-1),
    c: () => goToStep(findCauseIndex(run.steps)),
    v: () => goToStep(run.steps.findIndex(({ kind }) => kind === "violation")),
    s: () => cluster.toggle(run.steps.length > 1 ? "key events" : "run"),
    " ": () => cluster.toggle(cluster.player.mode === "key events" ? "key events" : "run"),
    ".": () => cluster.stepTurn(1),
    ",": () => cluster.stepTurn(-1),
    f: () => timeline.openCode(),
    m: () => go(findOtherEnd(timeline)),
    "+": () => chart.zoom(1.5),
    "=": () => chart.zoom(1.5),
    "-": () => chart.zoom(1 / 1.5),
    t: () => chart.toggleAxis(),
    "/": () => find("words").focus(),
    "?": () => find<HTMLDialogElement>("help").showModal(),
    ArrowDown: () => go(findNextInLane(timeline, 1)),
    ArrowUp: () => go(findNextInLane(timeline, -1)),
    ArrowRight: () => go(findInNextLane(timeline, 1)),
    ArrowLeft: () => go(findInNextLane(timeline, -1)),
    Home: () => go(0),
    End: () => go(run.events.length - 1),
  };
  return (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey || document.querySelector("dialog[open]")) return;
    const target = event.target as Element;
    if (event.key === "Escape" && (isTyping(event) || target.id === "source")) {
      // On Escape, the browser would clear the search field without an `input` event, so the filter would silently stay
      // on.
      event.preventDefault();
      find("frame").focus();
    }
    const action = actions[event.key];
    if (action === undefined || isTyping(event) || isKeyNeededElsewhere(event)) return;
    event.preventDefault();
    if (!NARRATIVE_KEYS.includes(event.key)) timeline.showChart();
    action();
  };
}

/**
 * The script of the timeline page, on which a student explores a run. It unpacks the run, draws it, and handles the
 * mouse and the keyboard. A `place` is an index into the run's events, and a turn (a node's handling of one event) is
 * one row. The tab "story" has the narrative's steps, and the tab "lines" has the full timeline. html.ts writes the
 * elements that `find` looks up.
 *
 * A run can have 50,000 events, of which about fifty are in view. The timeline is a canvas, so the number of elements
 * doesn't grow with the run. Reconsider that if readers need a screen reader for the picture itself.
 *
 * The script has its own bundle and tsconfig, because the DOM's types would clash with Node's `setTimeout`.
 */
import { fromBase64 } from "../../../base/text/base64";
import { shownLine } from "../../../base/text/shown";
import { ALL } from "../../../engine/trace/turns";
import { element, find, onClick } from "../../element";
import { unpackTimeline } from "../packing";
import { ClusterViewer } from "../../cluster-view/page/cluster-view";
import type { MenuAction } from "../../cluster-view/page/menu";
import type { SpriteTarget } from "../../cluster-view/sprite";
import { DARK_SCHEME, updateColours } from "./canvas";
import { fieldLists, serverTable } from "./server-table";
import { CodeView } from "./code-view";
import { Detail } from "./detail";
import { createKeyHandler } from "./keys";
import { findNearest } from "./nearest";
import { Overview } from "./overview";
import { Painter } from "./painter";
import { PageRun, type TimelineSelection } from "./run";
import { LaneHeads } from "./lane-heads";
import { lanesToHide } from "../lanes";
import { findOpeningStep } from "../steps";
import { StepCodeView } from "./step-code-view";
import { NarrativeView } from "./narrative-view";
import { Tabs } from "./tabs";
import { listenForFields } from "./writes-view";
import { readBookmark, writeBookmark } from "./bookmark";
import type { FileLine } from "../timeline-data";
import { GUTTER_PX, View, type Filter } from "./view";

async function readEmbeddedRun(): Promise<PageRun> {
  const bytes = fromBase64(find("data").textContent!.trim());
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw"));
  const run = new PageRun(unpackTimeline(await new Response(stream).text()));
  find("data").remove();
  return run;
}

const FOLLOW_MS = 200;

/** In the playground, the page is in a frame beside the editor. */
const isFramed = parent !== window;

/** @param place such as `raft.ts:12` */
function showInEditor(place: string): void {
  if (isFramed) parent.postMessage(place, "*");
}

class Timeline {
  readonly view: View;
  readonly cluster: ClusterViewer;
  choice: TimelineSelection = { place: 0 };
  private readonly viewport = find("frame");
  private readonly canvas = find<HTMLCanvasElement>("canvas");
  private readonly painter: Painter;
  private readonly overview: Overview;
  private readonly detail: Detail;
  private readonly code: CodeView | undefined;
  private readonly narrativeView: NarrativeView;
  private readonly heads: LaneHeads;
  private readonly tabs = new Tabs(() => this.updatePanels());
  private followTimer: ReturnType<typeof setTimeout> | undefined;
  private isRedrawScheduled = false;
  private hasBeenSized = false;

  constructor(readonly run: PageRun) {
    const bookmark = readBookmark(run);
    this.view = new View(run);
    this.painter = new Painter(run, this.view);
    this.overview = new Overview(run, this.view, find<HTMLCanvasElement>("overview"), (fraction) =>
      this.goTo(fraction),
    );
    this.heads = new LaneHeads(run, this.view, (node) => this.toggleLane(node));
    this.detail = new Detail(run, find("detail"), (place) => this.click({ place }));
    this.code = run.data.listings && new CodeView(run, run.data.listings);
    const stepCode = new StepCodeView(run, (n) => this.openCode(n), showInEditor);
    this.narrativeView = new NarrativeView(run, stepCode, (step) => this.cluster.goToStep(step));
    this.cluster = new ClusterViewer(find("cluster"), run.animation, {
      onMove: (place) => this.followSoon(place),
      actionsOf: (target) => this.actionsOf(target),
    });
    this.cluster.load(run.animation, run.steps);
    this.bindControls();
    this.listen();
    this.resize();
    const firstSend = run.events.findIndex(({ kind }) => kind === "send");
    const opening = findOpeningStep(run.data.steps);
    const { tab, step, place } = bookmark ?? { tab: opening >= 0 ? "story" : "lines", step: opening };
    this.tabs.open(tab);
    if (step >= 0) this.cluster.goToStep(step);
    if (step < 0 || place !== undefined) this.chooseInStep(place ?? Math.max(0, firstSend));
  }

  /** Schedules one redraw for the browser's next frame. */
  redraw(): void {
    if (this.isRedrawScheduled) return;
    this.isRedrawScheduled = true;
    requestAnimationFrame(() => {
      this.isRedrawScheduled = false;
      if (this.viewport.clientWidth === 0) return;
      this.view.scrollPx = this.viewport.scrollTop;
      this.view.scrollXPx = this.viewport.scrollLeft;
      updateColours();
      this.painter.draw(this.choice);
      this.overview.draw(this.choice.place);
      find("heads").style.transform = `translateX(${-this.viewport.scrollLeft}px)`;
    });
  }

  /** Selects an event in the timeline and in the cluster view. */
  choose(choice: TimelineSelection, where: "near" | "centre" = "near"): void {
    this.cluster.goTo(choice.place);
    this.follow(choice, where);
  }

  /** Selects an event, and keeps the selected step, whose message may have its other end there. */
  private chooseInStep(place: number): void {
    const { step } = this.cluster.player;
    this.cluster.goTo(place);
    this.cluster.player.step = step ?? this.cluster.player.step;
    this.follow({ place }, "centre");
  }

  /** Shows a write: its line if the page has whole files, or else its step, or its row in the full timeline. */
  private openWrite(place: number, line: FileLine | undefined): void {
    this.choose({ place, ...(line && { line }) }, "centre");
    if (this.code === undefined) this.tabs.open(this.cluster.player.step === undefined ? "lines" : "story");
    else this.openCode();
  }

  /**
   * Syncs the timeline with the cluster view. Drawing is slow, so during playback this happens only every `FOLLOW_MS`.
   */
  private followSoon(place: number): void {
    if (this.cluster.player.mode === "paused") return this.follow({ place });
    this.choice = { place };
    this.followTimer ??= setTimeout(() => this.follow(this.choice), FOLLOW_MS);
  }

  /** Scrolls an event into view, and shows its details. */
  private follow(choice: TimelineSelection, where: "near" | "centre" = "near"): void {
    clearTimeout(this.followTimer);
    this.followTimer = undefined;
    this.choice = choice;
    const { run, view, viewport } = this;
    const y = view.contentY(run.turnOf[choice.place]);
    const margin = Math.min(90, view.heightPx / 4);
    if (where === "centre" || y < viewport.scrollTop + margin || y > viewport.scrollTop + view.heightPx - margin) {
      // A reader wants to see what led to an event.
      viewport.scrollTop = y - view.heightPx * 0.62;
    }
    const x = view.x(run.turns[run.turnOf[choice.place]].node);
    if (x !== undefined && (x < GUTTER_PX || x > view.widthPx))
      viewport.scrollLeft = x + view.scrollXPx - view.widthPx / 2;
    this.updatePanels();
    this.redraw();
  }

  /**
   * If the point of the canvas is in a fold (repeating rows that are collapsed into one), unfolds it. Otherwise selects
   * what is there.
   */
  private clickAt(x: number, y: number): void {
    const { run, view } = this;
    const fold = view.foldsInView().find((each) => view.extentOf(each)[0] <= y && y <= view.extentOf(each)[1]);
    if (fold === undefined) return this.click(findNearest(run, view, x, y));
    this.choose({ place: run.turns[fold.first].first });
    this.setFilter({ unfolded: [...view.filter.unfolded, fold.first] });
  }

  /**
   * Selects a clicked event. Inside the playground, it also tells the editor which line printed or threw in that turn.
   */
  private click(choice: TimelineSelection): void {
    this.choose(choice);
    if (choice.message !== undefined) this.tabs.open("lines");
    const { run } = this;
    const { first, last } = run.turns[run.turnOf[choice.place]];
    let source = run.sourceAt(choice.place);
    for (let place = last; place >= first; place--) source ??= run.sourceAt(place);
    if (source !== undefined) showInEditor(source);
  }

  /** Updates the panels that are in view. */
  private updatePanels(): void {
    const { run, choice, cluster } = this;
    const { place } = choice;
    const tab = this.tabs.current;
    // "said" is the live region that a screen reader announces.
    if (cluster.player.mode === "paused") find("said").textContent = this.detail.describeAloud(place);
    const { step, mode } = cluster.player;
    if (mode === "paused" && !isFramed) writeBookmark(run, { tab, step: step ?? -1, place });
    if (tab === "story" || tab === "report") this.narrativeView.show(step, run.steps[step ?? -1]?.place ?? place);
    else if (tab === "lines") this.detail.show(choice);
    else if (tab === "code") this.code?.show(choice, this.detail.heading(place), this.isAtSite);
    else this.showServers(run.animation.turnEnd(place));
  }

  private showServers(place: number): void {
    find("fields").replaceChildren(
      element("h2", "", this.detail.heading(this.choice.place)),
      serverTable(this.run, place),
      ...fieldLists(this.run, place),
    );
  }

  showChart(): void {
    if (find("lines").hidden) this.tabs.open("lines");
  }

  /** Opens the code with the keyboard's focus in it, at event number `n` or else at the selected event. */
  openCode(n?: number): void {
    if (this.code === undefined) return;
    if (n !== undefined) this.chooseInStep(this.run.placeOf(n));
    this.tabs.open("code");
    find("source").focus();
  }

  /** Whether the selected turn is the one that the failure's code frame shows. */
  private get isAtSite(): boolean {
    const { run, choice } = this;
    const site = run.data.listings?.site;
    return site !== undefined && run.turnOf[run.placeOf(site.n)] === run.turnOf[choice.place];
  }

  /** Returns the menu of a server or a message in the cluster view. Its one item opens the details. */
  private actionsOf(target: SpriteTarget): MenuAction[] {
    if (target.kind === "server") return [{ label: "Show its state", run: () => this.tabs.open("servers") }];
    if (target.kind !== "message") return [];
    const { message } = target;
    return [{ label: "Show its contents", run: () => this.click({ place: message.sent, message }) }];
  }

  /** Jumps to a position, given as a fraction of the timeline's height. */
  private goTo(fraction: number): void {
    const turn = this.run.turns[this.view.turnAt(fraction * this.view.contentHeightPx)];
    this.choose({ place: turn.first }, "centre");
  }

  zoom(factor: number): void {
    this.view.zoom(factor);
    this.resizeScrollArea();
  }

  /** Switches between equal rows and time drawn to scale. */
  setAxis(): void {
    this.view.setAxis(this.view.axis === "rows" ? "time" : "rows");
    find("axis").setAttribute("aria-pressed", String(this.view.axis === "time"));
    this.resizeScrollArea();
  }

  setFilter(change: Partial<Filter>): void {
    this.view.filter = { ...this.view.filter, ...change };
    this.view.arrange();
    this.heads.show();
    this.showMatchCount();
    this.resizeScrollArea();
  }

  /** Shows how many rows match the filter, so that the reader knows that some are hidden. */
  private showMatchCount(): void {
    const { view, run } = this;
    const countNodeTurns = (turns: Iterable<number>) =>
      Array.from(turns).filter((turn) => run.turns[turn].node !== ALL).length;
    const all = countNodeTurns(run.turns.keys());
    const visibleCount = countNodeTurns(view.rows.shown);
    find("count").textContent = view.isUnfiltered
      ? ""
      : visibleCount === 0
        ? "No matches"
        : `${visibleCount} of ${all} rows`;
  }

  toggleLane(node: number): void {
    const hidden = new Set(this.view.filter.hidden);
    if (!hidden.delete(node) && this.view.lanes.length > 1) hidden.add(node);
    this.setFilter({ hidden });
  }

  private bindControls(): void {
    const method = find<HTMLSelectElement>("method");
    for (const name of this.run.methods()) method.append(new Option(shownLine(name), name));
    method.addEventListener("change", () => this.setFilter({ method: method.value }));
    const term = find<HTMLInputElement>("term");
    term.addEventListener("input", () => this.setFilter({ term: term.value === "" ? undefined : Number(term.value) }));
    const searchInput = find<HTMLInputElement>("words");
    let timer = 0;
    searchInput.addEventListener("input", () => {
      clearTimeout(timer);
      timer = window.setTimeout(() => this.setFilter({ words: searchInput.value.trim().toLowerCase() }), 150);
    });
    const timers = find<HTMLInputElement>("timers");
    timers.addEventListener("change", () => this.setFilter({ timers: timers.checked }));
    const repeats = find<HTMLInputElement>("repeats");
    repeats.addEventListener("change", () => this.setFilter({ repeats: repeats.checked, unfolded: [] }));
    onClick("closer", () => this.zoom(1.5));
    onClick("wider", () => this.zoom(1 / 1.5));
    onClick("axis", () => this.setAxis());
    onClick("sift", () => (find("sift").ariaExpanded = String(!find("filters").toggleAttribute("hidden"))));
    onClick("ask", () => find<HTMLDialogElement>("help").showModal());
    onClick("all", () => this.setFilter({ hidden: new Set() }));
  }

  private listen(): void {
    this.viewport.addEventListener("scroll", () => this.redraw(), { passive: true });
    new ResizeObserver(() => this.resize()).observe(this.viewport);
    DARK_SCHEME.addEventListener("change", () => {
      this.overview.invalidate();
      this.redraw();
    });
    this.canvas.addEventListener("click", ({ offsetX, offsetY }) => this.clickAt(offsetX, offsetY));
    this.viewport.addEventListener("wheel", (event) => this.handleWheel(event), { passive: false });
    listenForFields(this.run, (place, line) => this.openWrite(place, line));
    document.addEventListener("keydown", createKeyHandler(this));
  }

  private handleWheel(event: WheelEvent): void {
    if (!event.ctrlKey) return;
    event.preventDefault();
    this.zoom(event.deltaY < 0 ? 1.2 : 1 / 1.2);
  }

  private resize(): void {
    const { view, viewport, canvas } = this;
    const { clientWidth, clientHeight } = viewport;
    if (clientWidth === 0) return;
    view.widthPx = clientWidth;
    view.heightPx = clientHeight;
    canvas.style.width = `${clientWidth}px`;
    canvas.style.height = `${clientHeight}px`;
    canvas.width = clientWidth * devicePixelRatio;
    canvas.height = clientHeight * devicePixelRatio;
    // Zooming by 1 only keeps the scale within the limits for the new size.
    view.zoom(1);
    this.heads.show();
    // Hide lanes automatically only when the page opens. After that, the user controls them.
    if (!this.hasBeenSized) this.setFilter({ hidden: lanesToHide(this.run, view.lanesMax) });
    this.hasBeenSized = true;
    this.resizeScrollArea();
  }

  /**
   * Sizes the scrollable area for the whole timeline, and scrolls to the selection. The canvas covers only the visible
   * part.
   */
  private resizeScrollArea(): void {
    const space = find("space");
    space.style.height = `${this.view.contentHeightPx}px`;
    space.style.width = `${this.view.contentWidthPx}px`;
    this.overview.invalidate();
    this.follow(this.choice, "centre");
  }
}

document.body.classList.toggle("framed", isFramed);
void readEmbeddedRun().then((run) => {
  new Timeline(run).redraw();
  requestAnimationFrame(() => requestAnimationFrame(() => performance.mark("first picture")));
  document.body.dataset.ready = "true";
});

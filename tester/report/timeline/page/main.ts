/**
 * The script of the timeline page, on which a student explores a run. It unpacks the run, creates the page's panels,
 * and keeps them all on the one selected event. html.ts writes the elements that `find` looks up.
 *
 * A `place` is an index into the run's events. A `step` is an index into the failure's narrative, its numbered account.
 *
 * The script has its own bundle and tsconfig, because the DOM's types would clash with Node's `setTimeout`.
 */
import { fromBase64 } from "../../../base/text/base64";
import type { SourceLine } from "../../../explain/replay/ran-line";
import { find } from "../../element";
import { unpackTimeline } from "../packing";
import { ClusterViewer } from "../../cluster-view/page/cluster-view";
import type { MenuAction } from "../../cluster-view/page/menu";
import type { SpriteTarget } from "../../cluster-view/sprite";
import { showServers } from "./server-table";
import { Chart, type Scroll } from "./chart";
import { CodeView } from "./code-view";
import { Detail } from "./detail";
import { createKeyHandler } from "./keys";
import { PageRun, type TimelineSelection } from "./run";
import { findOpeningStep } from "../steps";
import { StepCodeView } from "./step-code-view";
import { NarrativeView } from "./narrative-view";
import { Tabs, readBookmark, writeBookmark } from "./tabs";
import { listenForFields } from "./writes-view";

async function readEmbeddedRun(): Promise<PageRun> {
  const bytes = fromBase64(find("data").textContent!.trim());
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw"));
  const run = new PageRun(unpackTimeline(await new Response(stream).text()));
  find("data").remove();
  return run;
}

/** Drawing is slow, so while the animation plays, the other panels follow it only this often. */
const FOLLOW_MS = 200;

/** In the playground, the page is in a frame beside the editor. */
const isFramed = parent !== window;

/** @param place such as `raft.ts:12` */
function showInEditor(place: string): void {
  if (isFramed) parent.postMessage(place, "*");
}

class TimelinePage {
  /** The selected event. The selected step is `cluster.player.step`, because the animation moves it. */
  selection: TimelineSelection = { place: 0 };
  /** The sequence diagram of all events, in the tab "lines". */
  readonly chart: Chart;
  /** The animated picture of the cluster. */
  readonly cluster: ClusterViewer;
  private readonly detail: Detail;
  private readonly narrative: NarrativeView;
  /** A page without whole source files has no tab "code". */
  private readonly code: CodeView | undefined;
  private readonly tabs = new Tabs(() => this.drawOpenTab());
  private followTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(readonly run: PageRun) {
    this.chart = new Chart(run, this);
    this.detail = new Detail(run, find("detail"), (place) => this.onEventClick({ place }));
    this.code = run.data.listings && new CodeView(run, run.data.listings);
    const stepCode = new StepCodeView(run, (n) => this.openCode(n), showInEditor);
    this.narrative = new NarrativeView(run, stepCode, (step) => this.cluster.goToStep(step));
    this.cluster = new ClusterViewer(find("cluster"), run.animation, {
      onMove: (place) => this.followAnimation(place),
      actionsOf: (target) => this.menuOf(target),
    });
    this.cluster.load(run.animation, run.steps);
    listenForFields(run, (place, line) => this.openWrite(place, line));
    document.addEventListener("keydown", createKeyHandler(this));
  }

  /** Goes where the reader was before a reload, or else to the step that went wrong, or else to the first message. */
  open(): void {
    const { run } = this;
    const openingStep = findOpeningStep(run.data.steps);
    // A `step` of -1 is none. Only a bookmark has a `place`.
    const { tab, step, place } = readBookmark(run) ?? { tab: openingStep >= 0 ? "story" : "lines", step: openingStep };
    this.tabs.open(tab);
    if (step >= 0) this.cluster.goToStep(step);
    if (place !== undefined) this.selectKeepingStep(place);
    else if (step < 0)
      this.selectKeepingStep(
        Math.max(
          0,
          run.events.findIndex(({ kind }) => kind === "send"),
        ),
      );
  }

  /** Selects an event in all panels. */
  select(selection: TimelineSelection, scroll?: Scroll): void {
    this.cluster.goTo(selection.place);
    this.syncPanels(selection, scroll);
  }

  /** Selects a clicked event. In the playground, the editor goes to the line that printed or threw in its turn. */
  onEventClick(selection: TimelineSelection): void {
    const { run } = this;
    this.select(selection);
    if (selection.message !== undefined) this.tabs.open("lines");
    const { first, last } = run.turnAt(selection.place);
    let source = run.sourceAt(selection.place);
    for (let place = last; place >= first; place--) source ??= run.sourceAt(place);
    if (source !== undefined) showInEditor(source);
  }

  showChart(): void {
    if (find("lines").hidden) this.tabs.open("lines");
  }

  /** Opens the code with the keyboard's focus in it, at event number `n` or else at the selected event. */
  openCode(n?: number): void {
    if (this.code === undefined) return;
    if (n !== undefined) this.selectKeepingStep(this.run.placeOf(n));
    this.tabs.open("code");
    find("source").focus();
  }

  /** Shows a write to a field: its line if the page has whole files, or else its step, or its row in the chart. */
  private openWrite(place: number, line: SourceLine | undefined): void {
    this.select({ place, ...(line && { line }) }, "centre");
    if (this.code !== undefined) return this.openCode();
    const tab = this.cluster.player.step === undefined ? "lines" : "story";
    this.tabs.open(tab);
    // The field that opened the dialog has been drawn again, so the focus can't return to it.
    find(`tab-${tab}`).focus();
  }

  /** Selects an event, and keeps the selected step, whose message may have its other end there. */
  private selectKeepingStep(place: number): void {
    const { player } = this.cluster;
    const { step } = player;
    this.cluster.goTo(place);
    player.step = step ?? player.step;
    this.syncPanels({ place }, "centre");
  }

  private followAnimation(place: number): void {
    if (this.cluster.player.mode === "paused") return this.syncPanels({ place });
    this.selection = { place };
    this.followTimer ??= setTimeout(() => this.syncPanels(this.selection), FOLLOW_MS);
  }

  /** Brings the other panels to the event at which the animation is. */
  private syncPanels(selection: TimelineSelection, scroll: Scroll = "near"): void {
    clearTimeout(this.followTimer);
    this.followTimer = undefined;
    this.selection = selection;
    this.chart.reveal(scroll);
    this.drawOpenTab();
  }

  private drawOpenTab(): void {
    const { run, selection, detail } = this;
    const { place } = selection;
    const { step, mode } = this.cluster.player;
    const tab = this.tabs.current;
    // "said" is the live region that a screen reader announces.
    if (mode === "paused") find("said").textContent = detail.describeAloud(place);
    if (mode === "paused" && !isFramed) writeBookmark(run, { tab, step: step ?? -1, place });
    if (tab === "lines") detail.show(selection);
    else if (tab === "code") this.code?.show(selection, detail.heading(place));
    else if (tab === "servers") showServers(run, place, detail.heading(place));
    else this.narrative.show(step, step === undefined ? place : run.steps[step].place);
  }

  /** Returns the menu of a server or a message in the animation. Its one item opens the details. */
  private menuOf(target: SpriteTarget): MenuAction[] {
    if (target.kind === "server") return [{ label: "Show its state", run: () => this.tabs.open("servers") }];
    if (target.kind !== "message") return [];
    const { message } = target;
    return [{ label: "Show its contents", run: () => this.onEventClick({ place: message.sent, message }) }];
  }
}

document.body.classList.toggle("framed", isFramed);
void readEmbeddedRun().then((run) => {
  new TimelinePage(run).open();
  // The benchmark and the tests wait for these two signals.
  requestAnimationFrame(() => requestAnimationFrame(() => performance.mark("first picture")));
  document.body.dataset.ready = "true";
});

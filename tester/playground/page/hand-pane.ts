/**
 * The playground's Cluster tab, an animated picture of a cluster. It plays a recorded demo (a scene), or lets the user
 * drive their own servers by hand: each move, such as a crash or a cut link, reruns their code with all moves so far.
 */
import { counted } from "../../base/text/counted";
import { allowedMoves, parseByHandSize } from "../../course/hand-rules";
import { BY_HAND_MAX_US, parseMoves } from "../../engine/trace/moves";
import { RunAnimation } from "../../report/cluster-view/run-animation";
import { computeMoment, type Moment } from "../../report/cluster-view/moment";
import type { SpriteTarget } from "../../report/cluster-view/sprite";
import { button, find, onClick } from "../../report/element";
import { ClusterViewer } from "../../report/cluster-view/page/cluster-view";
import type { MenuAction } from "../../report/cluster-view/page/menu";
import type { RunOutcome } from "../../run/outcome";
import type { FileTexts } from "../file-texts";
import { AFTERWARDS_US, cursorAt, Drive, type Action } from "../hand/drive";
import { Offers } from "../hand/offers";
import { testNameFor } from "../hand/test-name";
import type { ListedLab } from "../kit";
import type { DriveRequest, DriveResult } from "../messages";
import type { DemoScene } from "../scenes/scene";
import { HandRecord } from "./hand-record";
import { OperationForm, type TypedOperation } from "./operation-form";
import type { RunHistory } from "./run-history";
import { isSameCode, saveAs } from "./zip";

/** Figure 8 of the Raft paper needs five servers. */
const USUAL_SERVERS = 5;

const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

export interface PageServices {
  files(): FileTexts;
  run(request: DriveRequest): Promise<DriveResult>;
  /** Shows the report and the timeline of a run. */
  explain(token: string): void;
  /** Opens a source location such as `raft.ts:69` in the editor. */
  openPlace(place: string): void;
}

type RunSetting = Pick<DriveRequest, "lab" | "servers" | "seed">;

interface CurrentRun {
  request: DriveRequest;
  // The user's moves with their times, and the time at which the run ends.
  drive: Drive;
  outcome: RunOutcome;
  // Builds the menu of possible moves for a clicked server, link or message.
  offers: Offers;
}

export class HandPane {
  private readonly view: ClusterViewer;
  /** The text beside the picture: the verdict, the list of moves and the token. */
  private readonly record = new HandRecord(
    (atUs) => this.seek(atUs),
    (place) => this.services.openPlace(place),
  );
  private readonly form = new OperationForm((operation) => this.sendOperation(operation));
  private readonly servers = find<HTMLSelectElement>("servers");
  private readonly seed = find<HTMLInputElement>("seed");
  private lab!: ListedLab;
  /** The hand-driven run on the screen. It is undefined while a recorded scene is shown. */
  private current: CurrentRun | undefined;
  /**
   * The task queue. Each task starts after the previous one finishes, so it sees the run that the previous task
   * produced.
   */
  private tasks: Promise<void> = Promise.resolve();
  private pendingTasks = 0;
  /** True if the cursor is at the last event. Playing from there extends the run. */
  private isAtEnd = false;

  constructor(
    private readonly scenes: readonly DemoScene[],
    private readonly history: RunHistory,
    private readonly services: PageServices,
  ) {
    this.view = new ClusterViewer(find("picture"), RunAnimation.of(scenes[0].events), {
      actionsOf: (target, moment) => this.actionsOf(target, moment),
      onMove: (place) => {
        this.isAtEnd = place === this.animation.last;
        this.record.markAfter(this.cursorMoment.atUs);
      },
      onEnd: (how) => this.handleEnd(how),
    });
    find("scenes").append(...scenes.map((scene) => button(scene.title, () => this.playScene(scene))));
    this.addListeners();
    this.showScene();
  }

  /** Switches to a lab part, and hides the run and the messages of the previous one. */
  setLab(lab: ListedLab): void {
    if (this.current !== undefined) this.showScene();
    this.record.say("");
    this.lab = lab;
    const { sizes, clients, mayRestart } = lab.hand;
    this.servers.replaceChildren(...sizes.map((size) => new Option(String(size))));
    this.servers.value = String(sizes.find((size) => size >= USUAL_SERVERS) ?? sizes.at(-1));
    this.form.offer(clients);
    find("no-restart").hidden = mayRestart;
  }

  /**
   * Shows the run that a token (the text that replays a run) names. Returns false unless it is a hand-driven run with
   * nothing but its moves, which follow `+u`.
   */
  open(token: string): boolean {
    const run = this.parse(token);
    if (run !== undefined) this.begin(run.drive, run.setting);
    return run !== undefined;
  }

  /** Shows the run that was on the screen before a reload. */
  resume(): void {
    this.open(this.history.latest ?? "");
  }

  /** Clears the messages about an earlier version of the code. The picture of an outdated run stays. */
  codeChanged(): void {
    const { current, services } = this;
    if (current === undefined) return this.record.updateGaps(services.files());
    const isOutdated = !isSameCode(current.request.files, services.files());
    find("cluster").dataset["mode"] = isOutdated ? "outdated" : "hand";
    if (isOutdated) this.view.pause();
    if (isOutdated) this.record.say("Your code has changed since this run.");
    else this.record.showVerdict(current.outcome);
  }

  pause(): void {
    this.view.pause();
  }

  private parse(token: string): { drive: Drive; setting: RunSetting } | undefined {
    const [, lab, name = "", seed, text] = /^([^/]+)\/([^/]+)\/(\d+)\+u([^,]+)$/.exec(token) ?? [];
    const servers = parseByHandSize(name) ?? 0;
    const moves = text === undefined ? undefined : parseMoves(text);
    if (moves === undefined || lab !== this.lab.lab || !this.lab.hand.sizes.includes(servers)) return undefined;
    return {
      drive: Drive.of(allowedMoves(moves, this.lab.hand, servers)),
      setting: { lab, servers, seed: Number(seed) },
    };
  }

  private addListeners(): void {
    onClick("drive", () => this.begin(new Drive()));
    onClick("afresh", () => this.begin(new Drive()));
    onClick("recording", () =>
      this.enqueue(async () => {
        this.setAside(this.current);
        this.history.latest = undefined;
        this.showScene();
      }),
    );
    onClick("heal", () => this.makeMoves(() => [{ kind: "heal" }]));
    onClick("undo", () => this.undo());
    onClick("repeat", () => this.enqueueForRun(({ drive }) => this.runTo(drive, this.cursorMoment.atUs)));
    onClick("violation", () => this.view.seek(this.animation.last));
    onClick("explain", () => this.services.explain(this.current!.outcome.token));
    for (const button of find("cluster").querySelectorAll<HTMLElement>("[data-ms]"))
      button.addEventListener("click", () => this.advance(Number(button.dataset["ms"]) * 1_000));
    for (const field of [this.servers, this.seed]) field.addEventListener("change", () => this.begin(new Drive()));
    const title = find<HTMLInputElement>("title");
    onClick("keep", () => {
      title.focus();
      title.select();
    });
    title.addEventListener("input", () => title.setCustomValidity(""));
    find("save").addEventListener("submit", (event) => {
      event.preventDefault();
      title.setCustomValidity(
        testNameFor(title.value) === ""
          ? "The title needs a letter (a to z) or a digit, because it becomes the file name."
          : "",
      );
      if (title.reportValidity()) this.enqueueForRun((current) => this.save(current, title.value.trim()));
    });
  }

  private get animation(): RunAnimation {
    return this.view.player.animation;
  }

  /** The cluster's state at the player's cursor. The cursor's `place` is the index of the last event shown. */
  private get cursorMoment(): Moment {
    const moment = computeMoment(this.animation, this.view.player.cursor);
    return { ...moment, atUs: Math.round(moment.atUs) };
  }

  /** Pauses at a virtual time, or at the end of the run if that is earlier. */
  private seek(atUs: number): void {
    const cursor = cursorAt(this.animation, atUs);
    this.view.seek(cursor.place);
    this.view.player.cursor = cursor;
  }

  /** True if no move is possible, because a recorded scene is shown or the cursor is at the end of a failed run. */
  private get cannotMove(): boolean {
    const { current, animation } = this;
    return (
      current === undefined || (current.outcome.verdict !== "pass" && this.view.player.cursor.place === animation.last)
    );
  }

  private showScene(scene = this.scenes[0]): void {
    this.current = undefined;
    this.isAtEnd = false;
    this.setMode("recording", "drive");
    this.record.say("");
    for (const each of find("scenes").querySelectorAll("button"))
      each.ariaPressed = String(each.textContent === scene.title);
    this.view.load(RunAnimation.of(scene.events), scene.story);
    this.view.goToStep(0);
  }

  private playScene(scene: DemoScene): void {
    this.showScene(scene);
    if (!reducedMotion.matches) this.view.play("key events");
  }

  /** If the new mode hides the focused button, the focus moves to the element with the id `fallback`. */
  private setMode(mode: "recording" | "hand", fallback: string): void {
    const focused = document.activeElement;
    find("cluster").dataset["mode"] = mode;
    if (focused?.closest("[data-in]") && !focused.checkVisibility()) find(fallback).focus();
  }

  private actionsOf(target: SpriteTarget, moment: Moment): MenuAction[] {
    if (this.cannotMove) return [];
    return this.current!.offers.at(target, moment).map(({ label, move }) => ({
      label,
      run: () => this.makeMoves(() => [move()]),
    }));
  }

  private enqueue(task: () => Promise<unknown>): void {
    const done = (): void => void (find("cluster").ariaBusy = String(--this.pendingTasks > 0));
    const failed = (error: unknown): void => this.record.say(`An error in raftlab, not in your code: ${String(error)}`);
    this.pendingTasks++;
    find("cluster").ariaBusy = "true";
    this.tasks = this.tasks.then(task).then(undefined, failed).then(done);
  }

  /** Queues a task that runs only if a hand-driven run is on the screen when the task starts. */
  private enqueueForRun(task: (current: CurrentRun) => Promise<unknown>): void {
    this.enqueue(async () => this.current && task(this.current));
  }

  /**
   * Starts a new run, by default with the form's servers and seed. Undo brings back the one that it replaces.
   *
   * @param setting a token's. Such a run waits at its last move, and any other plays from the start.
   */
  private begin(drive: Drive, setting?: RunSetting): void {
    if (setting === undefined && !this.seed.reportValidity()) return;
    const chosen = setting ?? { lab: this.lab.lab, servers: Number(this.servers.value), seed: Number(this.seed.value) };
    this.view.pause();
    this.record.say("Compiling your code…");
    this.enqueue(async () => {
      const replaced = this.current;
      const { latest } = this.history;
      if (!(await this.runTo(drive, lastMoveUs(drive), chosen))) return;
      const { token } = this.current!.outcome;
      if (replaced?.outcome.token !== token) this.setAside(replaced);
      this.offerUndo({ isNewRun: token !== latest });
      if (setting === undefined && !reducedMotion.matches) this.view.play();
    });
  }

  private setAside(run: CurrentRun | undefined): void {
    if (run !== undefined && run.drive.timed.length > 0) this.history.setAside({ token: run.outcome.token });
  }

  private offerUndo({ isNewRun = false } = {}): void {
    const top = this.history.earlierIn(this.lab.lab).top.at(0);
    const moves = isNewRun ? (this.parse(top?.token ?? "")?.drive.timed.length ?? 0) : 0;
    find("undo").ariaDisabled = String(top === undefined);
    find("set-aside").textContent =
      moves === 0 ? "" : `This is a new run. Undo brings back your earlier one, with its ${counted(moves, "move")}.`;
  }

  /** Runs the current code and pauses the picture at `atUs`. Returns false if there is no run to show. */
  private async runTo(drive: Drive, atUs: number, setting: RunSetting = this.current!.request): Promise<boolean> {
    const request = { ...setting, files: this.services.files(), moves: drive.moves };
    const result = await this.services.run(request);
    // The user has switched to another lab part in the meantime.
    if (request.lab !== this.lab.lab) return false;
    if ("problem" in result) {
      this.record.say(result.problem, "problem");
      return false;
    }
    const { outcome, events, states } = result;
    const { violation } = outcome;
    // The code reaches a `todo` before any move, so list what is missing instead of showing a run.
    if (violation?.todo !== undefined && drive.timed.length === 0) {
      if (this.current !== undefined) this.showScene();
      this.record.showGaps(violation.todo, this.services.files());
      return false;
    }
    const animation = RunAnimation.of(events, states);
    // The latest run may be another lab part's or another tab's, or may not have opened.
    const { latest } = this.history;
    if (latest !== undefined && ![outcome.token, this.current?.outcome.token].includes(latest))
      this.history.setAside({ token: latest });
    this.current = { request, drive, outcome, offers: new Offers(this.lab.hand, drive, animation) };
    this.history.latest = drive.timed.length === 0 ? undefined : outcome.token;
    this.servers.value = String(request.servers);
    this.seed.value = String(request.seed);
    this.record.show(drive, outcome, request.files, animation.name);
    // Reaching a `todo` isn't a violation, so the picture doesn't mark it as one.
    const violations = violation === undefined || violation.todo !== undefined ? [] : [violation];
    this.view.load(
      animation,
      violations.map(({ n, what, servers }) => ({ place: n, text: what, kind: "violation", nodes: servers })),
    );
    this.seek(atUs);
    this.setMode("hand", "heal");
    this.codeChanged();
    return true;
  }

  /** Makes moves at the cursor. They replace all later moves. */
  private makeMoves(movesAt: (atUs: number, current: CurrentRun) => Action[]): void {
    this.view.pause();
    this.enqueueForRun(async (current) => {
      if (this.cannotMove) return;
      const { drive } = current;
      const before = { token: current.outcome.token, atUs: this.cursorMoment.atUs };
      const atUs = drive.timeForMove(this.animation.events, this.view.player.cursor.place, before.atUs);
      if (!(await this.runTo(drive.with(atUs, movesAt(atUs, current)), atUs))) return;
      this.history.setAside(before);
      this.offerUndo();
    });
  }

  private undo(): void {
    this.enqueueForRun(async () => {
      const earlier = this.history.earlierIn(this.lab.lab);
      const { token = "", atUs } = earlier.top.at(0) ?? {};
      const run = this.parse(token);
      earlier.pop();
      if (run !== undefined && !(await this.runTo(run.drive, atUs ?? lastMoveUs(run.drive), run.setting)))
        earlier.push({ token, atUs });
      this.offerUndo();
    });
  }

  /**
   * A clerk runs one operation at a time. The operation goes to the first idle clerk of its class, or else to a new
   * clerk.
   */
  private sendOperation({ client, op, args }: TypedOperation): void {
    this.makeMoves((atUs, { drive, request }) => {
      const classes = drive.upTo(atUs).flatMap(({ move }) => (move.kind === "clerk" ? [move.client] : []));
      const busy = this.cursorMoment.clerks
        .filter(({ call, result }) => call !== "" && result === undefined)
        .map(({ id }) => id);
      const idle = classes.findIndex((each, i) => each === client && !busy.includes(request.servers + i));
      const move = { kind: "ask", node: request.servers + (idle < 0 ? classes.length : idle), op, args } as const;
      return idle < 0 ? [{ kind: "clerk", client }, move] : [move];
    });
  }

  private advance(us: number): void {
    this.view.pause();
    this.enqueueForRun(async ({ drive, outcome }) => {
      const untilUs = this.cursorMoment.atUs + us;
      if (untilUs > drive.endUs && outcome.verdict === "pass") await this.runTo(drive.extendedTo(untilUs), untilUs);
      this.seek(untilUs);
    });
  }

  /**
   * Called when playback reaches the end of the run. Extends the run if the user asked to continue or the cluster is
   * still changing. Returns true if playback should continue.
   */
  private handleEnd(how: "play" | "step"): boolean {
    const { current, animation, view } = this;
    // A rerun is under way, and may make the run longer.
    if (this.pendingTasks > 0) return how === "play";
    const isRequested = how === "step" || this.isAtEnd;
    // A recorded scene can't be extended, so Play starts it again.
    if (current === undefined && isRequested && how === "play") view.seek(0);
    if (current === undefined) return isRequested && how === "play";
    const { drive, outcome } = current;
    // `notablePlaces` lists the events that change the picture. Skip its last entry, the end of the run.
    const isChanging = animation.events[animation.notablePlaces.at(-2) ?? 0].atUs > drive.endUs - AFTERWARDS_US / 2;
    if (outcome.verdict !== "pass" || drive.endUs >= BY_HAND_MAX_US || !(isRequested || isChanging)) return false;
    this.enqueueForRun(async () => {
      const { player } = view;
      if (!(await this.runTo(drive.extendedTo(drive.endUs + 1), this.cursorMoment.atUs))) return view.pause();
      if (this.isAtEnd) return;
      if (player.mode === "run") view.play();
      else if (how === "step") view.stepTurn(1);
    });
    return how === "play";
  }

  private async save({ request }: CurrentRun, title: string): Promise<void> {
    const result = await this.services.run({ ...request, title });
    if ("problem" in result) return this.record.say(result.problem, "problem");
    const { path, text } = result.file!;
    saveAs(path.slice(path.lastIndexOf("/") + 1), new Blob([text], { type: "application/octet-stream" }));
    this.record.showSaved(path, result.outcome);
  }
}

function lastMoveUs({ timed }: Drive): number {
  return timed.at(-1)?.atUs ?? 0;
}

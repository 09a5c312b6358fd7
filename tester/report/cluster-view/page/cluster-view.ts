/**
 * The cluster view, a browser widget that plays a run as an animation: a caption, the picture of the servers and their
 * messages, the controls and a legend. A `place` is an index into the run's events. A turn is one event at a node
 * together with its effects, and the key events are the steps of a failure's narrative.
 *
 * A page that uses the widget must import cluster-view.css.
 */
import { element } from "../../element";
import type { RunAnimation } from "../run-animation";
import { buildLegend } from "../legend";
import { computeMoment, type Moment } from "../moment";
import { Player, type PlayerStep } from "../player";
import { chooseEmphasis, featuredNodes } from "../emphasis";
import { buildScene } from "../scene";
import type { Point, SpriteTarget } from "../sprite";
import { STYLE } from "../style";
import { Controls } from "./controls";
import { Menu, type MenuAction } from "./menu";
import { SvgSurface, svgElement } from "./svg-surface";

interface ViewOptions {
  /** Called when the view moves its own cursor, but not when the page moves it with `goTo`. */
  onMove?: (place: number) => void;
  /** Called with each state that is drawn, so that the page's text can agree with the picture. */
  onDraw?: (moment: Moment) => void;
  /** Returns the actions for a target. If there are any, a click, Enter or Space on the target opens a menu. */
  actionsOf?: (target: SpriteTarget, moment: Moment) => MenuAction[];
  /** True if the animation records a running cluster. Playback then follows the cluster, and never ends. */
  isLive?: boolean;
  /**
   * Called when playing or stepping reaches the end of the animation. Returns true if the animation has grown or will
   * grow.
   */
  onEnd?: (how: "play" | "step") => boolean;
}

/** The maximum amount by which one repaint advances the cursor, no matter how late the repaint is. */
const ADVANCE_MAX_MS = 100;
const WIDTH_MIN_PX = 300;

const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

export class ClusterViewer {
  player!: Player;
  /** The state that is drawn now, or undefined while the animation is empty. */
  moment: Moment | undefined;
  /** In a wider element, the picture is laid out for this width, and then magnified. */
  widthMaxPx = Infinity;
  private readonly surface = new SvgSurface((target) => this.actionsOf(target).length > 0);
  private readonly controls = new Controls(this);
  private readonly menu = new Menu();
  private readonly legend = element("ul", "cv-legend");
  /** The index of the selected event. The cursor is at the end of that event's turn. */
  private place = 0;
  private widthPx = 0;
  private isRepaintScheduled = false;
  private lastRepaintMs: number | undefined;

  constructor(
    container: HTMLElement,
    animation: RunAnimation,
    private readonly options: ViewOptions = {},
  ) {
    const { surface, controls } = this;
    const picture = element("div", "cv-picture", surface.element);
    container.classList.add("cv");
    container.append(
      element("style", "", STYLE),
      controls.caption,
      picture,
      controls.bar,
      this.legend,
      this.menu.element,
    );
    picture.addEventListener("click", (event) => this.openMenu(event, { x: event.clientX, y: event.clientY }));
    picture.addEventListener(
      "keydown",
      (event) => (event.key === "Enter" || event.key === " ") && this.openMenu(event),
    );
    new ResizeObserver(() => {
      this.widthPx = picture.clientWidth;
      this.redraw();
    }).observe(picture);
    this.load(animation);
  }

  load(animation: RunAnimation, keyEvents: readonly PlayerStep[] = []): void {
    this.player = new Player(animation, keyEvents);
    this.controls.load(keyEvents);
    this.legend.replaceChildren();
    this.place = 0;
    this.redraw();
  }

  private updateLegend(animation: RunAnimation): void {
    const signs = buildLegend(animation);
    if (signs.length === this.legend.childElementCount) return;
    this.legend.replaceChildren(
      ...signs.map(([shapes, meaning]) => {
        const sign = svgElement(["svg", { viewBox: "-11 -11 22 22", class: "t1", "aria-hidden": "true" }]);
        sign.append(...shapes.map(svgElement));
        return element("li", "", sign, meaning);
      }),
    );
  }

  /** Moves the cursor at the page's request, without calling `onMove`. */
  goTo(place: number): void {
    this.place = place;
    this.player.goTo(this.place);
    this.redraw();
  }

  goToStep(step: number): void {
    this.player.goToStep(step);
    this.handleMove(this.player.keyEvents[step].place);
  }

  /** Plays from the cursor. At the end of an animation that can't grow, it starts over. */
  play(mode: "run" | "key events" = "run"): void {
    const { isLive, onEnd } = this.options;
    if (mode === "run" && onEnd !== undefined) this.player.resume();
    else this.player.play(mode === "run" && isLive ? "live" : mode);
    this.redraw();
  }

  pause(): void {
    this.player.pause();
    this.redraw();
  }

  toggle(mode: "run" | "key events"): void {
    const currentMode = this.player.mode;
    if (currentMode === mode || currentMode === "live") this.pause();
    else this.play(mode);
  }

  stepTurn(direction: 1 | -1): void {
    const { cursor, animation } = this.player;
    if (direction === 1 && cursor.place >= animation.last && this.options.onEnd?.("step") !== true) return;
    this.player.stepTurn(direction);
    this.handleMove(this.player.cursor.place);
  }

  stepKeyEvent(direction: 1 | -1): void {
    const step = this.player.adjacentStep(direction);
    if (step !== undefined) this.goToStep(step);
  }

  /** Moves the cursor at the user's request, and calls `onMove`. */
  seek(place: number): void {
    this.player.goTo(place);
    this.handleMove(place);
  }

  /** Schedules a redraw for the browser's next repaint. Call it after the animation has grown. */
  redraw(): void {
    if (this.isRepaintScheduled) return;
    this.isRepaintScheduled = true;
    requestAnimationFrame((nowMs) => this.repaint(nowMs));
  }

  private handleMove(place: number): void {
    this.place = place;
    this.options.onMove?.(place);
    this.redraw();
  }

  private repaint(nowMs: number): void {
    this.isRepaintScheduled = false;
    const { player } = this;
    if (player.animation.last < 0) return;
    const elapsedMs = Math.min(ADVANCE_MAX_MS, nowMs - (this.lastRepaintMs ?? nowMs));
    if (player.mode !== "paused") this.advance(elapsedMs * this.controls.speed);
    this.lastRepaintMs = player.mode === "paused" ? undefined : nowMs;
    this.draw();
    if (player.mode !== "paused") this.redraw();
  }

  private advance(ms: number): void {
    const { player } = this;
    const { mode, step } = player;
    player.advance(ms);
    if (mode === "run" && player.mode === "paused" && this.options.onEnd?.("play") === true) player.resume();
    if (player.cursor.place !== this.place || player.step !== step) this.handleMove(player.cursor.place);
  }

  private draw(): void {
    const { player } = this;
    const { animation, cursor } = player;
    // With reduced motion, the picture changes only at events, and messages are drawn halfway along their paths.
    const isMotionReduced = reducedMotion.matches;
    const moment = computeMoment(
      animation,
      isMotionReduced && player.mode !== "paused" ? { ...cursor, ms: animation.pace.ms[cursor.place] } : cursor,
    );
    if (isMotionReduced) for (const message of moment.messages) if (!message.isHeld) message.part = 0.5;
    this.moment = moment;
    const width = Math.max(WIDTH_MIN_PX, Math.min(this.widthPx, this.widthMaxPx));
    this.surface.draw(
      buildScene(animation, moment, width, chooseEmphasis(player), featuredNodes(animation, player.keyEvents)),
    );
    this.updateLegend(animation);
    this.controls.show(player, moment.atUs, this.place);
    this.options.onDraw?.(moment);
  }

  private actionsOf(target: SpriteTarget): MenuAction[] {
    return (this.moment && this.options.actionsOf?.(target, this.moment)) ?? [];
  }

  private openMenu(event: Event, at?: Point): void {
    const found = this.surface.targetOf(event);
    const actions = found === undefined ? [] : this.actionsOf(found.target);
    if (actions.length === 0) return;
    event.preventDefault();
    event.stopPropagation();
    if (this.options.isLive !== true) this.pause();
    this.menu.open(found!.label, actions, found!.element, at);
  }
}

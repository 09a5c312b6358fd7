/**
 * The cluster view's caption above the picture, and its playback buttons below it. They only display the player's state
 * and report clicks.
 */
import { shownLines } from "../../../base/text/shown";
import { formatSeconds } from "../../../engine/trace/event";
import { button, element } from "../../element";
import { headingOf, describeLatestChange, describeTurn } from "../captions";
import { findCauseIndex, type Player, type PlayerStep } from "../player";
import { svgElement } from "./svg-surface";

const SPEEDS = [0.25, 0.5, 1, 2, 4, 16];

const ICONS = {
  play: "M4 2l10 6-10 6z",
  pause: "M3 2h4v12H3zM9 2h4v12H9z",
  back: "M3 3h2v10H3zM13 3v10L6 8z",
  forward: "M11 3h2v10h-2zM3 3v10l7-5z",
  previous: "M10.5 2L12 3.5 7.5 8l4.5 4.5-1.5 1.5-6-6z",
  next: "M5.5 2L4 3.5 8.5 8 4 12.5 5.5 14l6-6z",
};

export interface Commands {
  toggle(mode: "run" | "key events"): void;
  stepTurn(direction: 1 | -1): void;
  stepKeyEvent(direction: 1 | -1): void;
  goToStep(step: number): void;
  seek(place: number): void;
}

function labelButton(button: HTMLElement, icon: keyof typeof ICONS, name: string): void {
  if (button.title === name) return;
  const picture = svgElement(["svg", { viewBox: "0 0 16 16", "aria-hidden": "true" }]);
  picture.append(svgElement(["path", { d: ICONS[icon] }]));
  button.ariaLabel = name;
  button.title = name;
  const [verb, ...rest] = name.split(" ");
  button.replaceChildren(picture);
  if (button.classList.contains("cv-worded")) button.append(`${verb} `, element("span", "", rest.join(" ")));
}

function iconButton(icon: keyof typeof ICONS, name: string, onClick: () => void, className = ""): HTMLElement {
  const created = button("", onClick, className);
  labelButton(created, icon, name);
  return created;
}

function setText(target: HTMLElement, text: string): void {
  if (target.textContent !== text) target.textContent = text;
}

export class Controls {
  readonly caption = element("div", "cv-caption");
  readonly bar = element("div", "cv-bar");
  private readonly heading = element("span", "cv-heading");
  private readonly sentence = element("p", "cv-sentence");
  private readonly keyEventButtons = element("span", "cv-key-events");
  private readonly toCause: HTMLElement;
  private readonly playKeyEvents: HTMLElement;
  private readonly play: HTMLElement;
  private readonly slider = Object.assign(element("input"), { type: "range", min: "0" });
  private readonly clock = element("span", "cv-clock");
  private readonly speeds = element("select");
  private causeIndex = -1;

  constructor(commands: Commands) {
    this.toCause = button("▲ Cause", () => commands.goToStep(this.causeIndex));
    this.playKeyEvents = iconButton("play", "Play key events", () => commands.toggle("key events"), "cv-worded");
    this.keyEventButtons.append(
      this.toCause,
      iconButton("previous", "Previous key event", () => commands.stepKeyEvent(-1)),
      iconButton("next", "Next key event", () => commands.stepKeyEvent(1)),
      this.playKeyEvents,
    );
    this.caption.append(this.heading, this.keyEventButtons, this.sentence);
    this.play = iconButton("play", "Play", () => commands.toggle("run"));
    this.slider.ariaLabel = "Time";
    this.slider.addEventListener("input", () => commands.seek(Number(this.slider.value)));
    this.speeds.title = "Speed";
    this.speeds.ariaLabel = "Speed";
    this.speeds.append(...SPEEDS.map((speed) => new Option(`${speed}×`, String(speed), speed === 1, speed === 1)));
    const back = iconButton("back", "Step back", () => commands.stepTurn(-1));
    const forward = iconButton("forward", "Step forward", () => commands.stepTurn(1));
    this.bar.append(back, this.play, forward, this.slider, this.clock, this.speeds);
  }

  get speed(): number {
    return Number(this.speeds.value);
  }

  load(keyEvents: readonly PlayerStep[]): void {
    this.causeIndex = findCauseIndex(keyEvents);
    this.toCause.hidden = this.causeIndex < 0 || keyEvents[this.causeIndex].kind === "violation";
    // Reserve space for the longest caption, so that the picture never moves.
    const longest = keyEvents.reduce((found, { text }) => (text.length > found.length ? text : found), "");
    this.caption.dataset.longest = shownLines(longest);
  }

  /** @param place the slider's position, which can be any event of the cursor's turn */
  show(player: Player, atUs: number, place: number): void {
    const { animation, keyEvents, mode, cursor } = player;
    const step = player.shownStep;
    const isPaused = mode === "paused";
    const text =
      step?.text ?? (isPaused ? describeTurn(animation, cursor.place) : describeLatestChange(animation, cursor.place));
    // Don't announce captions while the run is playing, because a screen reader can't keep up.
    this.sentence.ariaLive = isPaused || mode === "key events" ? "polite" : "off";
    setText(this.sentence, shownLines(text));
    setText(this.heading, headingOf(player));
    setText(this.clock, formatSeconds(atUs));
    this.caption.classList.toggle("cv-bad", step !== undefined && step.kind !== "event");
    this.keyEventButtons.hidden = keyEvents.length < 2;
    const isRunning = mode === "run" || mode === "live";
    labelButton(this.play, isRunning ? "pause" : "play", isRunning ? "Pause" : "Play");
    labelButton(
      this.playKeyEvents,
      mode === "key events" ? "pause" : "play",
      mode === "key events" ? "Pause key events" : "Play key events",
    );
    this.slider.max = String(animation.last);
    this.slider.value = String(place);
    if (isPaused) this.slider.ariaValueText = `${formatSeconds(atUs)}, ${this.sentence.textContent}`;
  }
}

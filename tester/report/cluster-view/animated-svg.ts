/**
 * Exports the cluster view (the animated picture of a run's servers, messages and logs) as one SVG file that plays
 * without a script. If the reader prefers reduced motion, it is a still picture.
 *
 * Its colors are CSS variables, so a viewer that ignores those can't draw it.
 */
import { formatSeconds } from "../../engine/trace/event";
import { SvgWriter, escapeXml, PICTURE_MS } from "./svg-writer";
import { headingOf, describeLatestChange } from "./captions";
import type { RunAnimation } from "./run-animation";
import { buildLegend } from "./legend";
import { computeMoment } from "./moment";
import { Player, type PlayerStep } from "./player";
import { chooseEmphasis, featuredNodes } from "./emphasis";
import { buildScene } from "./scene";
import { box, clipText, text, estimateTextWidth, type Shape, type Sprite } from "./sprite";
import { STYLE } from "./style";

interface SvgOptions {
  title: string;
  /**
   * The key events to play: the steps of a failure's narrative, each with its caption. If absent, the animation plays
   * all events between the indices `from` and `until`.
   */
  keyEvents?: readonly PlayerStep[];
  from?: number;
  until?: number;
  /** The step that the still picture shows. The default is the end of the animation. */
  still?: number;
}

/** How long the last picture stays on screen before the animation repeats. */
const REST_MS = 2_000;
/** The maximum length of an animation without key events. A longer one would be too large to play. */
const LENGTH_MAX_MS = 60_000;
const WIDTH_PX = 600;
const MARGIN_PX = 16;
const CAPTION = { sizePx: 15, linePx: 20, lines: 4 };

const FILE_STYLE = `.cv .ground{fill:var(--paper)}
.cv .panel{fill:var(--panel)}
.cv :is(.caption,.legend) text{text-anchor:start;fill:var(--faint)}
.cv .caption .sentence{font-size:${CAPTION.sizePx}px;fill:var(--ink)}
.cv .caption .heading{font-size:12px;font-weight:600}
.cv .caption.bad .heading{fill:var(--bad)}
.cv .clock text{font-size:12px;text-anchor:end;fill:var(--faint)}
.cv .legend text.committed{text-anchor:middle;fill:var(--paper)}
.cv .legend text.pending{text-anchor:middle;fill:var(--c)}`;

/**
 * Plays the animation and records a picture every `PICTURE_MS`, until the player has been paused for `REST_MS`. Returns
 * the SVG elements and their CSS, every caption that was shown, and the height of the tallest scene.
 *
 * @param until the index of the last event to play, if there are no key events
 * @param stillStep the key event that the still picture shows
 * @param caption the caption's number of lines, and its position above the scene
 */
function recordAnimation(
  player: Player,
  until: number,
  stillStep: number | undefined,
  caption: { lines: number; y: number },
) {
  const { animation, keyEvents } = player;
  const hasKeyEvents = keyEvents.length > 0;
  const writer = new SvgWriter();
  const captions = new Set<string>();
  let height = 0;
  let stillPicture: number | undefined;
  for (let restMs = 0; restMs < REST_MS;) {
    const emphasis = hasKeyEvents ? chooseEmphasis(player) : undefined;
    const scene = buildScene(
      animation,
      computeMoment(animation, player.cursor),
      WIDTH_PX,
      emphasis,
      featuredNodes(animation, keyEvents),
    );
    const sentence = player.shownStep?.text ?? describeLatestChange(animation, player.cursor.place);
    captions.add(sentence);
    height = Math.max(height, scene.height);
    if (hasKeyEvents && player.isStill && player.step === stillStep) stillPicture ??= writer.pictures;
    // Update the displayed clock only at events. Otherwise every picture would need its own text element.
    const { atUs } = animation.events[player.cursor.place];
    writer.add([
      ...scene.layers,
      captionSprites(player, wrapCaption(sentence).slice(0, caption.lines), atUs, caption.y),
    ]);
    if (player.mode === "paused") restMs += PICTURE_MS;
    player.advance(PICTURE_MS);
    const isOver = player.cursor.place >= until || writer.pictures * PICTURE_MS >= LENGTH_MAX_MS;
    // `goTo` pauses the player, which starts the final rest. With key events, the player pauses by itself after the
    // last one.
    if (!hasKeyEvents && isOver) player.goTo(Math.min(until, player.cursor.place));
  }
  return { ...writer.render(stillPicture ?? writer.pictures - 1), said: captions, height };
}

/** Returns the file's text, and the index of the last event that it shows. */
export function renderAnimatedSvg(animation: RunAnimation, options: SvgOptions): { svg: string; reached: number } {
  const { title, keyEvents = [], from = 0, until = animation.last, still } = options;
  const player = new Player(animation, keyEvents);
  player.goTo(from);
  player.play(keyEvents.length > 0 ? "key events" : "run");
  const lines = Math.max(1, ...keyEvents.map((step) => wrapCaption(step.text).length));
  const headPx = 36 + lines * CAPTION.linePx;
  const { elements, css, said: captions, height } = recordAnimation(player, until, still, { lines, y: -headPx - 8 });
  const legend = legendSprites(animation, height + 22);
  const top = -headPx - 8 - MARGIN_PX;
  const bottom = Math.ceil(legend[legend.length - 1].y) + 10 + MARGIN_PX;
  const totalWidth = WIDTH_PX + 2 * MARGIN_PX;
  const totalHeight = bottom - top;
  const backdrop = new SvgWriter();
  const backgroundShapes = [
    box("ground", -MARGIN_PX, top, totalWidth, totalHeight, 10),
    box("panel", 0, -headPx - 8, WIDTH_PX, headPx, 6),
  ];
  backdrop.add([[{ key: "ground", x: 0, y: 0, className: "frame", shapes: backgroundShapes }], legend]);
  const description = [...captions].slice(0, 30).map((each) => each.replace(/\.?$/, "."));
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" class="cv" width="${totalWidth}" height="${totalHeight}" viewBox="${-MARGIN_PX} ${top} ${totalWidth} ${totalHeight}" role="img" aria-labelledby="title desc">
<title id="title">${escapeXml(title)}</title>
<desc id="desc">${escapeXml(description.join(" "))}</desc>
<style>
${STYLE}
${FILE_STYLE}
@media (prefers-reduced-motion:no-preference){
${css}
}
</style>
${backdrop.render(0).elements.replace(/ id="g\d+"/g, "")}
${elements}
</svg>
`;
  return { svg, reached: player.cursor.place };
}

function wrapCaption(sentence: string): string[] {
  const lines = [""];
  for (const word of sentence.split(/\s+/)) {
    const longer = `${lines[lines.length - 1]} ${word}`.trimStart();
    const fits = estimateTextWidth(longer, CAPTION.sizePx) <= WIDTH_PX - 24;
    if (fits || lines.length === CAPTION.lines) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines.map((line) => clipText(line, CAPTION.sizePx, WIDTH_PX - 20));
}

function captionSprites(player: Player, lines: readonly string[], atUs: number, y: number): Sprite[] {
  const isBad = (player.shownStep?.kind ?? "event") !== "event";
  const shapes = [
    text("heading", 12, 17, headingOf(player)),
    ...lines.map((line, i) => text("sentence", 12, 39 + i * CAPTION.linePx, line)),
  ];
  return [
    { key: "caption", x: 0, y, className: isBad ? "caption bad" : "caption", shapes },
    { key: "clock", x: 0, y, className: "clock", shapes: [text("", WIDTH_PX - 12, 17, formatSeconds(atUs))] },
  ];
}

function legendSprites(animation: RunAnimation, top: number): Sprite[] {
  let x = 11;
  let y = top;
  return buildLegend(animation).map(([sign, meaning]): Sprite => {
    const width = 34 + estimateTextWidth(meaning, 11);
    if (x + width > WIDTH_PX + 20) {
      x = 11;
      y = y + 22;
    }
    x += width;
    const shapes: Shape[] = [...sign, text("", 14, 0, meaning)];
    return { key: meaning, x: x - width, y, className: "legend t1", shapes };
  });
}

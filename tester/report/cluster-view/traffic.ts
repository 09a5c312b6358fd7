/**
 * Draws the messages in flight in the cluster view, with their labels and an arrow for the highlighted one. A `Flight`
 * is one message from its sending to its arrival or loss, and a sprite is a keyed group of SVG shapes.
 */
import type { NodeId } from "../../engine/trace/event";
import type { RunAnimation, Flight } from "./run-animation";
import { boxAround, FreeSpace, type Box } from "./free-space";
import type { MessageAppearance } from "./moment";
import { pointAlong } from "./ring";
import { box, clipText, disc, toHueClass, path, roundToTenth, text, pathThrough, estimateTextWidth } from "./sprite";
import type { Emphasis, Point, Shape, Sprite } from "./sprite";

/** Only the latest messages are drawn. Reconsider this for runs with hundreds of messages in flight. */
const MESSAGES_MAX = 60;
const LABELS_MAX = 6;
/** Messages keep to the right of their link, so that a reply and a request don't overlap. */
const ASIDE_PX = 5;
/** The fraction of its path that a lost message covers. */
const LOST_FRACTION = 0.5;
/** To find room for a label, these text widths and these positions along its message's path are tried in order. */
const LABEL = { heightPx: 18, widthsPx: [170, 110, 70], parts: [0.5, 0.35, 0.65, 0.2, 0.8] };
/**
 * The distances from its path at which a label may be placed. Only the highlighted message tries more than the first.
 */
const GAPS_PX = [6, 20, 34, 48];
/** How far the middle of the highlighted message's arrow may be from the straight line: 0, 10, -10, 20, and so on. */
const BENDS_PX = Array.from({ length: 33 }, (_, i) => (i % 2 === 0 ? -10 : 10) * Math.ceil(i / 2));
const ARROW = { segments: 32, headPx: 11 };

/** A node's position, and the distance from it at which its messages start. */
export type NodeSpot = Point & { clearPx: number };

/** A message's path. Returns the point at a fraction of its length, shifted `asidePx` to the right. */
type MessagePath = (part: number, asidePx?: number) => Point;

/**
 * Draws the messages of one picture. `draw` fills three layers of sprites: `routes` (the highlighted message's arrow),
 * `messages` and `labels`. The labels avoid the sprites in `beneath`.
 */
export class Traffic {
  readonly routes: Sprite[] = [];
  readonly messages: Sprite[] = [];
  readonly labels: Sprite[] = [];
  private readonly space: FreeSpace;

  constructor(
    private readonly animation: RunAnimation,
    private readonly spots: ReadonlyMap<NodeId, NodeSpot>,
    private readonly size: Pick<Box, "width" | "height">,
    beneath: readonly Sprite[],
  ) {
    const covered = beneath.flatMap(({ x, y, covers = [] }) =>
      covers.map((area) => ({ ...area, x: x + area.x, y: y + area.y })),
    );
    this.space = new FreeSpace(covered);
  }

  draw(messages: readonly MessageAppearance[], emphasis: Emphasis | undefined): void {
    const highlighted = emphasis?.flight;
    const route = highlighted && this.findClearPath(highlighted);
    if (route !== undefined) this.addArrow(highlighted!, route, emphasis!.isMessageBad);
    for (const appearance of messages.slice(-MESSAGES_MAX)) {
      const messagePath = appearance.flight === highlighted ? route : this.pathOf(appearance.flight);
      if (messagePath === undefined) continue;
      const sprite = this.message(appearance, messagePath);
      if (highlighted !== undefined && highlighted !== appearance.flight && !appearance.isHeld)
        // The class "aside" fades the messages that aren't highlighted.
        sprite.className += " aside";
      this.messages.push(sprite);
      if (highlighted === undefined && this.labels.length < LABELS_MAX && this.shouldLabel(appearance)) {
        this.label(appearance.flight, messagePath, "label", GAPS_PX.slice(0, 1));
      }
    }
  }

  /**
   * Whether a message gets a label. Heartbeats and replies don't: the legend explains them, and they would crowd the
   * picture.
   */
  private shouldLabel({ flight, isHeld }: MessageAppearance): boolean {
    const { gist, label } = this.animation.descriptionOf(flight);
    if (flight.message.part === "reply" || gist === "heartbeat" || isHeld) return false;
    // Identical requests from the same turn share a label.
    const before = this.animation.flightAt(flight.message.sent - 1);
    return before?.message.from !== flight.message.from || this.animation.descriptionOf(before).label !== label;
  }

  /**
   * Returns a message's path, bent sideways by `bendPx` in its middle. Returns undefined if either node isn't drawn, or
   * if both are the same.
   */
  private pathOf({ message }: Flight, bendPx = 0): MessagePath | undefined {
    const from = this.spots.get(message.from);
    const to = this.spots.get(message.to);
    if (from === undefined || to === undefined || from === to) return undefined;
    // A curved path is longer than a straight one, so the gap at each end is a smaller fraction of it.
    const length = Math.hypot(to.x - from.x, to.y - from.y, 3 * bendPx);
    const start = Math.min(0.45, from.clearPx / length);
    const end = Math.min(0.45, to.clearPx / length);
    return (fraction, asidePx = 0) => {
      const at = start + fraction * (1 - end - start);
      return pointAlong(from, to, at, ASIDE_PX + asidePx + 4 * bendPx * at * (1 - at));
    };
  }

  /** Returns the straightest path that stays in the picture and crosses no server, or else the straight path. */
  private findClearPath(flight: Flight): MessagePath | undefined {
    const others = [...this.spots].filter(([id]) => id !== flight.message.from && id !== flight.message.to);
    const isClear = ({ x, y }: Point): boolean =>
      x > 0 &&
      x < this.size.width &&
      others.every(([, spot]) => Math.hypot(spot.x - x, spot.y - y) > spot.clearPx - ASIDE_PX);
    const candidates = BENDS_PX.flatMap((bendPx) => this.pathOf(flight, bendPx) ?? []);
    return candidates.find((messagePath) => samplePoints(messagePath).every(isClear)) ?? candidates[0];
  }

  private hueOf({ message }: Flight): string {
    const { animation } = this;
    return toHueClass(animation.states.at(animation.turnEnd(message.sent))[message.from]?.term.value);
  }

  /** Returns the sprite of one message. `part` is the fraction of its path that it has covered. */
  private message({ flight, part, isHeld }: MessageAppearance, messagePath: MessagePath): Sprite {
    const { message, key } = flight;
    const { label, gist } = this.animation.descriptionOf(flight);
    const isLost = (message.lost === "lost" || message.lost === "cut") && part >= LOST_FRACTION;
    const from = messagePath(part);
    const to = messagePath(part + 0.01);
    const angle = Math.round((Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI);
    const shapes = isLost ? LOST_SHAPES : messageSymbol(gist ?? message.part, angle);
    const [sender, receiver] = [message.from, message.to].map(this.animation.name);
    return {
      key: `message ${key}`,
      ...messagePath(isLost ? LOST_FRACTION : part),
      className: `message ${this.hueOf(flight)}`,
      shapes: [disc("hit", 12), ...shapes, ...(isHeld ? [box("hold", -12, -12, 24, 24, 6)] : [])],
      target: { kind: "message", message, isHeld },
      label: `${label} from ${sender} to ${receiver}${isHeld ? ", held" : isLost ? ", lost" : ""}`,
    };
  }

  private addArrow(flight: Flight, messagePath: MessagePath, isBad: boolean): void {
    const to = messagePath(1);
    const shaft = samplePoints(messagePath).filter(
      ({ x, y }, i) => i === 0 || Math.hypot(to.x - x, to.y - y) > ARROW.headPx,
    );
    const from = shaft.at(-1)!;
    const back = 1 - ARROW.headPx / Math.hypot(to.x - from.x, to.y - from.y);
    const head = `${pathThrough(to, pointAlong(from, to, back, 5), pointAlong(from, to, back, -5))}z`;
    const shapes = [path("shaft", pathThrough(...shaft, pointAlong(from, to, back))), path("head", head)];
    this.routes.push({ key: "route", x: 0, y: 0, className: isBad ? "route bad" : "route", shapes });
    this.label(flight, messagePath, isBad ? "label meant bad" : "label meant", GAPS_PX);
  }

  /** Adds a label, which stays in place while its message moves. The label is omitted if there is no room. */
  private label(flight: Flight, messagePath: MessagePath, className: string, gapsPx: readonly number[]): void {
    // Don't label a clerk's messages, because its box already shows the operation and the result.
    if (Math.max(flight.message.from, flight.message.to) >= this.animation.servers) return;
    const { size } = this;
    const forms = LABEL.widthsPx.map((widthPx) => clipText(this.animation.descriptionOf(flight).label, 11, widthPx));
    const found = this.space.claim(
      ...forms
        .filter((labelText) => labelText !== "…")
        .flatMap((labelText) =>
          boxesAlong(messagePath, estimateTextWidth(labelText, 11) + 12, gapsPx).map((area) => ({
            ...area,
            words: labelText,
          })),
        )
        .filter(({ x, y, width, height }) => x >= 0 && y >= 0 && x + width <= size.width && y + height <= size.height),
    );
    if (found === undefined) return;
    const { x, y, width, height, words } = found;
    const shapes = [box("body", 0, 0, width, height, 9), text("", width / 2, height / 2, words)];
    this.labels.push({ key: `label ${flight.key}`, x: roundToTenth(x), y: roundToTenth(y), className, shapes });
  }
}

function samplePoints(messagePath: MessagePath): Point[] {
  return Array.from({ length: ARROW.segments + 1 }, (_, i) => messagePath(i / ARROW.segments));
}

/** Returns the possible positions of a label, best first: on its message's path, and then beside it. */
function boxesAlong(messagePath: MessagePath, width: number, gapsPx: readonly number[]): Box[] {
  const { heightPx, parts } = LABEL;
  const from = messagePath(0);
  const to = messagePath(1);
  const dx = Math.abs(to.x - from.x);
  const dy = Math.abs(to.y - from.y);
  // At this distance from the path, a corner of the label just touches it.
  const touchPx = (dy * width + dx * heightPx) / (2 * Math.hypot(dx, dy));
  const beside = gapsPx.flatMap((gapPx) => [touchPx + gapPx, -touchPx - gapPx]);
  // If the path is short, put the label beside it, or the label would hide the whole arrow.
  const isShort = dx < width + 30 && dy < 60;
  return (isShort ? beside : [0, ...beside]).flatMap((asidePx) =>
    parts.map((part) => boxAround(messagePath(part, asidePx), width, heightPx)),
  );
}

export const LOST_SHAPES: Shape[] = [path("lost", "M-4 -4L4 4M-4 4L4 -4")];

/** Returns a message's symbol. A request is solid and points to its receiver. A reply is hollow. */
export function messageSymbol(
  kind: "request" | "entries" | "heartbeat" | "reply" | "yes" | "no",
  angle: number,
): Shape[] {
  const rotated = (d: string): Shape => ["path", { class: "solid", d, transform: `rotate(${angle})` }];
  if (kind === "request") return [rotated("M9 0L-7 7L-3 0L-7 -7z")];
  if (kind === "entries") return [rotated("M10 0L3 6H-8V-6H3z")];
  if (kind === "heartbeat") return [rotated("M6 0L-4 4.5V-4.5z")];
  if (kind === "reply") return [disc("hollow", 4.5)];
  return [disc("hollow", 7), path("mark", kind === "yes" ? "M-3.2 0L-1 2.6L3.2 -2.6" : "M-3.2 0H3.2")];
}

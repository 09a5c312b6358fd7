/**
 * Turns a sequence of the cluster view's pictures into SVG elements and the CSS keyframes that play them without a
 * script. Each picture is a list of sprites (keyed groups of shapes).
 */
import { escape } from "html-escaper";
import { getOrInsert } from "../../base/get-or-insert";
import { shownLine } from "../../base/text/shown";
import { roundToTenth, type Shape, type Sprite } from "./sprite";

/** One appearance of one sprite. Its shapes never change: it only moves, appears and disappears. */
interface Track {
  layer: number;
  sprite: Sprite;
  /** The sprite's position and the elapsed fraction of its countdown, by picture. */
  poses: Map<number, Pose>;
}

type Pose = [x: number, y: number, spent: number];

/** How long each picture stays on screen. */
export const PICTURE_MS = 50;
/** A pose is dropped if interpolating between its neighbors comes at least this close to it. */
const TOLERANCES: Pose = [0.5, 0.5, 0.01];

export function escapeXml(text: string): string {
  return escape(shownLine(text));
}

/** Returns a shape as SVG, without the tooltips and click targets that only a page needs. */
function renderShape([tag, attributes, text = ""]: Shape): string {
  if (attributes.class === "hit" || (tag === "text" && text === "")) return "";
  const all = Object.entries(attributes).filter(([, value]) => value !== "");
  const opening = [tag, ...all.map(([name, value]) => `${name}="${escapeXml(String(value))}"`)].join(" ");
  return tag === "text" ? `<${opening}>${escapeXml(text)}</text>` : `<${opening}/>`;
}

export class SvgWriter {
  private readonly tracks = new Map<string, Track>();
  pictures = 0;

  /** Adds the next picture. Its layers are ordered from back to front. */
  add(layers: readonly Sprite[][]): void {
    layers.forEach((sprites, layer) => {
      for (const sprite of sprites) {
        const { key, className, shapes, x, y, spent = 0 } = sprite;
        const signature = JSON.stringify([key, className, shapes]);
        const track = getOrInsert(this.tracks, signature, () => ({ layer, sprite, poses: new Map() }));
        track.poses.set(this.pictures, [x, y, spent]);
      }
    });
    this.pictures++;
  }

  /** Returns the elements and their CSS. Without the CSS, the elements show picture number `still`. */
  render(still: number): { elements: string; css: string } {
    const tracks = [...this.tracks.values()].sort((a, b) => a.layer - b.layer);
    const elements = tracks.map(({ sprite, poses }, id) => {
      const [x, y, spent] = poses.get(still) ?? [...poses.values()][0];
      const countdown = sprite.spent === undefined ? "" : ` stroke-dashoffset="${spent.toFixed(2)}"`;
      const hidden = poses.has(still) ? "" : ' visibility="hidden"';
      const transform = `transform="translate(${roundToTenth(x)} ${roundToTenth(y)})"`;
      return `<g id="g${id}" class="${sprite.className}" ${transform}${countdown}${hidden}>${sprite.shapes.map(renderShape).join("")}</g>`;
    });
    return {
      elements: elements.join("\n"),
      css: tracks.flatMap((track, id) => this.renderTrackCss(track, id)).join("\n"),
    };
  }

  /**
   * Returns up to two animations for a track: one that shows and hides it, and one that moves it or runs its countdown.
   */
  private renderTrackCss({ sprite, poses }: Track, id: number): string[] {
    const at = (picture: number): string => `${Number(((100 * picture) / this.pictures).toFixed(3))}%`;
    const loop = `${(this.pictures * PICTURE_MS) / 1_000}s infinite`;
    const animations: [name: string, timing: string, keyframes: string[]][] = [];
    if (poses.size < this.pictures) {
      const visibilityChanges = [...Array(this.pictures).keys()].filter(
        (i) => i === 0 || poses.has(i) !== poses.has(i - 1),
      );
      const keyframes = visibilityChanges.map((i) => `${at(i)}{visibility:${poses.has(i) ? "visible" : "hidden"}}`);
      animations.push([`v${id}`, "step-end", [...keyframes, "to{visibility:hidden}"]]);
    }
    const corners = findCorners([...poses]);
    if (corners.some(([, pose]) => pose.some((value, i) => value !== corners[0][1][i]))) {
      const style = ([x, y, spent]: Pose): string =>
        sprite.spent === undefined
          ? `transform:translate(${roundToTenth(x)}px,${roundToTenth(y)}px)`
          : `stroke-dashoffset:${spent.toFixed(2)}px`;
      const keyframes = [...corners, [this.pictures, corners[corners.length - 1][1]] as const];
      animations.push([`m${id}`, "linear", keyframes.map(([picture, pose]) => `${at(picture)}{${style(pose)}}`)]);
    }
    if (animations.length === 0) return [];
    const uses = animations.map(([name, timing]) => `${name} ${loop} ${timing}`);
    return [
      `#g${id}{animation:${uses.join(",")}}`,
      ...animations.map(([name, , all]) => `@keyframes ${name}{${all.join("")}}`),
    ];
  }
}

/** Returns the first pose, the last pose, and every pose at which the movement changes direction or speed. */
function findCorners(poses: readonly [picture: number, pose: Pose][]): [number, Pose][] {
  const corners = [poses[0]];
  for (let i = 1; i < poses.length; i++) {
    const [picture, pose] = poses[i];
    const [fromPicture, from] = corners[corners.length - 1];
    const next = poses[i + 1];
    const isOnTheWay = (value: number, axis: number): boolean => {
      const expected = from[axis] + ((next[1][axis] - from[axis]) * (picture - fromPicture)) / (next[0] - fromPicture);
      return Math.abs(expected - value) <= TOLERANCES[axis];
    };
    // Also keep the poses just before and after pictures in which the sprite is absent.
    if (next === undefined || next[0] !== picture + 1 || poses[i - 1][0] !== picture - 1 || !pose.every(isOnTheWay))
      corners.push(poses[i]);
  }
  return corners;
}

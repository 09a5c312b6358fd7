/** Draws the minimap beside the full timeline. */
import { isBad } from "../timeline-data";
import { colourOfTerm, colours, fillRect, SMALL_FONT, write } from "./canvas";
import { STEP_SYMBOLS } from "./remarks";
import type { View } from "./view";

const MARGIN_PX = 16;
const BAND_FRACTIONS = { follower: 0.25, candidate: 0.55, leader: 0.9 } as const;

/** A minimap of the whole run, which outlines the visible part. A click scrolls to that point. */
export class Overview {
  private readonly pen: CanvasRenderingContext2D;
  /** The cached minimap, without the moving outline. */
  private background: HTMLCanvasElement | undefined;

  constructor(
    private readonly view: View,
    private readonly canvas: HTMLCanvasElement,
    onGo: (fraction: number) => void,
  ) {
    this.pen = canvas.getContext("2d")!;
    const go = (event: PointerEvent) => onGo(event.offsetY / canvas.clientHeight);
    canvas.addEventListener("pointerdown", (event) => {
      canvas.setPointerCapture(event.pointerId);
      go(event);
    });
    canvas.addEventListener("pointermove", (event) => event.buttons !== 0 && go(event));
  }

  /** Clears the cache. Call it when the filter, the size or the colors change. */
  invalidate(): void {
    this.background = undefined;
  }

  draw(place: number): void {
    const { canvas, pen, view } = this;
    const width = canvas.clientWidth;
    const height = canvas.clientHeight;
    // The minimap is hidden on a phone.
    if (width === 0 || height === 0) return;
    this.background ??= this.drawBackground(width, height);
    pen.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0);
    pen.drawImage(this.background, 0, 0, width, height);
    const scale = height / view.contentHeightPx;
    pen.strokeStyle = colours.focus;
    pen.lineWidth = 2;
    pen.strokeRect(1, Math.max(1, view.scrollPx * scale), width - 2, Math.max(6, view.heightPx * scale - 2));
    fillRect(colours.focus, 0, view.contentY(view.run.turnOf[place]) * scale - 1, width, 2, pen);
  }

  private drawBackground(width: number, height: number): HTMLCanvasElement {
    const { view, canvas } = this;
    canvas.width = width * devicePixelRatio;
    canvas.height = height * devicePixelRatio;
    const image = canvas.cloneNode() as HTMLCanvasElement;
    const pen = image.getContext("2d")!;
    pen.scale(devicePixelRatio, devicePixelRatio);
    fillRect(colours.panel, 0, 0, width, height, pen);
    const scale = height / view.contentHeightPx;
    const servers = view.lanes.filter((node) => node < view.run.servers);
    const column = (width - MARGIN_PX) / Math.max(1, servers.length);
    servers.forEach((node, i) => this.drawBands(pen, node, i * column, column, scale));
    this.drawMarks(pen, width, scale);
    return image;
  }

  private drawBands(pen: CanvasRenderingContext2D, node: number, left: number, column: number, scale: number): void {
    const { view } = this;
    const { places, values } = view.run.animation.states.spans[node];
    const y = (place: number) => view.contentY(view.run.turnOf[place]) * scale;
    values.forEach((state, i) => {
      const top = y(places[i]);
      const end = y(places[i + 1] ?? view.run.events.length - 1);
      if (state.isCut || state.isPaused) {
        fillRect(colours.shade, left, top, column, end - top, pen);
      }
      if (!state.isUp) return;
      const fraction = BAND_FRACTIONS[state.role.value ?? "follower"];
      fillRect(
        colourOfTerm(state.term.value),
        left + (column * (1 - fraction)) / 2,
        top,
        column * fraction,
        Math.max(0.5, end - top),
        pen,
      );
    });
  }

  private drawMarks(pen: CanvasRenderingContext2D, width: number, scale: number): void {
    const { view } = this;
    pen.font = SMALL_FONT;
    pen.textBaseline = "middle";
    const lowest = view.contentHeightPx * scale - MARGIN_PX / 2;
    for (const mark of view.run.steps) {
      const { place, kind } = mark;
      const y = view.contentY(view.run.turnOf[place]) * scale;
      write(
        isBad(mark) ? colours.bad : colours.faint,
        STEP_SYMBOLS[kind],
        width - MARGIN_PX + 3,
        Math.min(y, lowest),
        pen,
      );
      if (kind === "violation") pen.fillRect(0, y - 1, width, 2);
    }
  }
}

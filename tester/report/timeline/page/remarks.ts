import type { Palette } from "../../cluster-view/colours";
import { notesOf, type Note } from "../notes";
import { firstFrom } from "../../../base/first-from";
import { isBad, type Mark } from "../timeline-data";
import { ALL } from "../../../engine/trace/turns";
import { colourOfTerm, fitting, FONT, LABEL_PX, line, READABLE_PX } from "./canvas";
import type { Run } from "./run";
import { GUTTER_PX, type View } from "./view";

/** The symbol for each kind of mark. */
export const SIGNS = { violation: "✕", rule: "▲", hint: "▲", stall: "▲", story: "◆", "turning point": "◦" } as const;

const WEIGHTS = { "turning point": 0, story: 1, stall: 2, hint: 2, rule: 2, violation: 3 } as const;

const NOTE_GAP_PX = 10;
const NOTES_MAX = 8;

type Measured = Note & { widthPx: number };

function widthOfAll(notes: readonly Measured[]): number {
  return notes.reduce((sum, { widthPx }) => sum + widthPx + NOTE_GAP_PX, 0);
}

function fontOf(kind: Note["kind"]): string {
  return `${kind === "role" || kind === "trouble" ? "bold " : ""}11px system-ui, sans-serif`;
}

/** Draws the dots on the lanes, their notes, the tester's banners, and the marks. */
export class Remarks {
  /** The turn of each mark, in order. */
  private readonly markTurns: Int32Array;

  constructor(
    private readonly run: Run,
    private readonly view: View,
    private readonly pen: CanvasRenderingContext2D,
  ) {
    this.markTurns = Int32Array.from(run.marks.map(({ n }) => run.turnOf[run.placeOf(n)]));
  }

  draw(colours: Palette): void {
    const { view, run } = this;
    const { from, to } = view.shownInView();
    const step = Math.max(1, Math.ceil((to - from) / 1_500));
    const isReadable = view.rowPx >= READABLE_PX;
    let bannerY = -100;
    for (let i = from; i < to; i += step) {
      const turn = view.rows.shown[i];
      const { node } = run.turns[turn];
      if (node === ALL) {
        if (view.y(turn) - bannerY < 12) continue;
        bannerY = view.y(turn);
        this.banner(turn, colours);
      } else if (isReadable) this.turn(turn, colours);
    }
  }

  /** Draws one of the tester's events as a banner across all lanes. */
  private banner(turn: number, colours: Palette): void {
    const { pen, view, run } = this;
    const event = run.events[run.turns[turn].first];
    const y = view.y(turn);
    const text = run.describer.label(event) ?? event.kind;
    pen.strokeStyle = colours.faint;
    pen.lineWidth = event.kind === "fault" ? 2 : 1;
    line(pen, GUTTER_PX - 8, y, view.widthPx, y);
    pen.font = event.kind === "fault" ? "bold 12px system-ui, sans-serif" : "italic 12px system-ui, sans-serif";
    const shown = fitting(pen, text, view.widthPx - GUTTER_PX - 40);
    pen.fillStyle = colours.paper;
    pen.fillRect(GUTTER_PX + 4, y - 8, pen.measureText(shown).width + 12, 16);
    pen.fillStyle = colours.ink;
    pen.fillText(shown, GUTTER_PX + 10, y);
    pen.font = FONT;
  }

  private turn(turn: number, colours: Palette): void {
    const { pen, view, run } = this;
    const { node, first, last } = run.turns[turn];
    const x = view.x(node);
    if (x === undefined) return;
    const y = view.y(turn);
    const isServer = node < run.servers;
    const events = run.events.slice(first, last + 1);
    if (events[0].kind === "lose" || events[0].kind === "held") return;
    const before = isServer ? run.history.at(first - 1)[node] : undefined;
    const after = isServer ? run.history.at(last)[node] : undefined;
    pen.fillStyle = colours.paper;
    pen.strokeStyle = colours.ink;
    pen.lineWidth = 1.5;
    pen.beginPath();
    pen.arc(x, y, 3.5, 0, 2 * Math.PI);
    pen.fill();
    pen.stroke();
    const notes = notesOf(events, run.describer, before, after);
    if (notes.length > 0) this.notes(notes, x, y + 3, colourOfTerm(colours, after?.term.value), colours);
  }

  /**
   * Draws a turn's notes to the right of its lane, or to the left at the canvas's edge. A new role is highlighted in its term's
   * color.
   */
  private notes(notes: readonly Note[], x: number, y: number, ofTerm: string, colours: Palette): void {
    const { pen, view } = this;
    const whole = this.measured(notes, Infinity, "text");
    const roomPx = Math.max(LABEL_PX, view.lanePx - 16);
    const shown = widthOfAll(whole) <= view.lanePx - 16 ? whole : this.measured(notes, roomPx, "short");
    const wide = widthOfAll(shown);
    const isLeft = x + 14 + wide > view.widthPx && x - 8 - wide >= GUTTER_PX;
    let left = view.keptInView(x, isLeft ? x - 8 - wide : x + 14, wide);
    for (const { text, kind, widthPx } of shown) {
      pen.font = fontOf(kind);
      pen.fillStyle = kind === "role" ? ofTerm : colours.paper;
      pen.fillRect(left - 3, y - 8, widthPx + 6, 16);
      pen.fillStyle = kind === "role" ? colours.paper : colours.ink;
      if (kind === "save" || kind === "print") pen.fillStyle = colours.faint;
      pen.fillText(text, left, y);
      left += widthPx + NOTE_GAP_PX;
    }
    pen.font = FONT;
  }

  /** Returns the notes that fit into a width, in their full or their short form. */
  private measured(notes: readonly Note[], roomPx: number, form: "text" | "short"): Measured[] {
    const { pen } = this;
    const found: Measured[] = [];
    for (const note of notes.slice(0, NOTES_MAX)) {
      pen.font = fontOf(note.kind);
      const text = fitting(pen, note[form] ?? note.text, Math.min(this.view.widthPx, roomPx - widthOfAll(found)));
      if (text !== "") found.push({ kind: note.kind, text, widthPx: pen.measureText(text).width });
    }
    return found;
  }

  /**
   * Draws the marks' symbols in the margin, or the frames around the cause and the violation. A row shows only its most important
   * mark.
   */
  marks(colours: Palette, part: "signs" | "frames"): void {
    const { view, run, markTurns } = this;
    const { first, last } = view.turnsInView();
    let lastY = -100;
    for (let i = firstFrom(markTurns, first); i < markTurns.length && markTurns[i] <= last;) {
      const turn = markTurns[i];
      let heaviest = run.marks[i];
      for (; markTurns[i] === turn; i++)
        if (WEIGHTS[run.marks[i].kind] > WEIGHTS[heaviest.kind]) heaviest = run.marks[i];
      const y = view.y(turn);
      const isCrowded = y - lastY < 4 && WEIGHTS[heaviest.kind] <= WEIGHTS.story;
      if (heaviest.kind === "turning point" || isCrowded) continue;
      lastY = y;
      if (part === "signs") this.sign(heaviest, y, colours);
      else if (isBad(heaviest)) this.frame(y, colours);
    }
  }

  private sign(mark: Mark, y: number, colours: Palette): void {
    const { pen } = this;
    pen.fillStyle = isBad(mark) ? colours.bad : colours.ink;
    pen.font = "13px system-ui, sans-serif";
    pen.fillText(SIGNS[mark.kind], 8, y);
    pen.font = FONT;
  }

  private frame(y: number, colours: Palette): void {
    const { pen, view } = this;
    pen.strokeStyle = colours.bad;
    const half = Math.max(4, Math.min(15, view.rowPx / 2));
    pen.lineWidth = 1.5;
    pen.strokeRect(GUTTER_PX - 5, y - half, view.widthPx - GUTTER_PX + 4, 2 * half);
  }
}

/**
 * Draws the annotations of the full timeline: a dot and short notes for each turn (a node's handling of one event),
 * what the servers printed, banners for the tester's actions, and symbols for the narrative's steps.
 */
import { boxAround, type Box, type FreeSpace } from "../../cluster-view/free-space";
import { buildNotes, type Note } from "../notes";
import type { PlayerStep } from "../../cluster-view/player";
import { sumBy } from "../../../base/sum";
import { isBad } from "../timeline-data";
import { ALL } from "../../../engine/trace/turns";
import {
  colourOfTerm,
  colours,
  fitText,
  FONT,
  LABEL_PX,
  line,
  pen,
  drawLabelBox,
  READABLE_PX,
  SMALL_FONT,
} from "./canvas";
import type { PageRun } from "./run";
import { GUTTER_PX, type View } from "./view";

export const STEP_SYMBOLS = { violation: "✕", cause: "▲", suspect: "▲", mistake: "▲", event: "◆" } as const;

const NOTE_GAP_PX = 10;
const NOTES_MAX = 8;
/** A print is cut to the width of its lane, but not to less than this. */
const PRINT_PX = 110;

type Measured = Note & { widthPx: number };

function widthOfAll(notes: readonly Measured[]): number {
  return sumBy(notes, ({ widthPx }) => widthPx + NOTE_GAP_PX);
}

function fontOf(kind: Note["kind"]): string {
  return `${kind === "role" || kind === "trouble" ? "bold " : ""}${SMALL_FONT}`;
}

/** Draws the annotations. A text is left out if there is no free space for it. */
export class Remarks {
  /** The prints of the turns in view, each with the box around its dot and its other notes. */
  private pendingPrints: { notes: Note[]; beside: Box }[] = [];

  constructor(
    private readonly run: PageRun,
    private readonly view: View,
  ) {}

  /** Draws each of the tester's events as a banner across all lanes. */
  drawBanners(space: FreeSpace): void {
    const { view, run } = this;
    for (const turn of this.turnsInView().filter((each) => run.turns[each].node === ALL)) {
      const event = run.events[run.turns[turn].first];
      const y = view.y(turn);
      pen.font = `${event.kind === "fault" ? "bold" : "italic"} ${FONT}`;
      const text = fitText(run.describer.label(event) ?? event.kind, view.widthPx - GUTTER_PX - 40);
      const box = space.claim({ x: GUTTER_PX + 4, y: y - 6, width: pen.measureText(text).width + 12, height: 12 });
      if (box === undefined) continue;
      pen.strokeStyle = colours.faint;
      pen.lineWidth = event.kind === "fault" ? 2 : 1;
      line(GUTTER_PX - 8, y, view.widthPx, y);
      drawLabelBox(text, box, colours.ink, colours.paper);
    }
  }

  /** Draws a dot for each turn of a node, and then the notes for which there is room. */
  turns(space: FreeSpace): void {
    const { view, run } = this;
    this.pendingPrints = [];
    if (view.rowPx < READABLE_PX) return;
    const dots = this.turnsInView().flatMap((turn) => {
      const { node, first } = run.turns[turn];
      const x = view.x(node);
      return x === undefined || !("server" in run.events[first]) ? [] : [{ turn, x, y: view.y(turn) }];
    });
    pen.fillStyle = colours.paper;
    pen.strokeStyle = colours.ink;
    pen.lineWidth = 1.5;
    for (const dot of dots) {
      if (space.claim(boxAround(dot, 9)) === undefined) continue;
      pen.beginPath();
      pen.arc(dot.x, dot.y, 3.5, 0, 2 * Math.PI);
      pen.fill();
      pen.stroke();
    }
    for (const { turn, x, y } of dots) this.notes(turn, x, y, space);
  }

  /** Returns the turns in view. If there are very many, they are sampled evenly. */
  private turnsInView(): number[] {
    const turns = this.view.shownInView();
    const step = Math.ceil(turns.length / 1_500);
    return [...turns.filter((_, i) => i % step === 0)];
  }

  /** Draws a turn's notes beside its dot, and sets its prints aside. A new role is highlighted in its term's color. */
  private notes(turn: number, x: number, y: number, space: FreeSpace): void {
    const { view, run } = this;
    const { node, first, last } = run.turns[turn];
    const [before, after] = [first - 1, last].map((place) => run.animation.states.at(place).at(node));
    const all = buildNotes(run.events.slice(first, last + 1), run.describer, before, after);
    const notes = all.filter(({ kind }) => kind !== "print");
    const whole = this.measureNotes(notes, Infinity, "text");
    const roomPx = Math.min(Math.max(LABEL_PX, view.lanePx - 16), Math.max(view.widthPx - x, x - GUTTER_PX) - 22);
    const fits = widthOfAll(whole) <= Math.min(roomPx, view.lanePx - 16);
    const dot = { x: x - 11, y: y - 6, width: 22, height: 16 };
    // The message that started the turn has its label on the sender's side, so the notes prefer the other side.
    const isFromRight = (run.messageAt(first)?.from ?? node) > node;
    const box =
      this.placeNotes(
        fits ? whole : this.measureNotes(notes, roomPx, "short"),
        dot,
        isFromRight,
        space,
        after?.term.value,
      ) ?? dot;
    const left = Math.min(box.x, dot.x);
    const beside = { ...dot, x: left, width: Math.max(box.x + box.width, dot.x + dot.width) - left };
    this.pendingPrints.push({ notes: all.filter(({ kind }) => kind === "print"), beside });
  }

  /**
   * Draws the printed output of the turns whose dots were just drawn. Call it last, so that prints get only the space
   * that is left.
   */
  drawPrints(space: FreeSpace): void {
    const roomPx = Math.max(PRINT_PX, this.view.lanePx - 16);
    for (const { notes, beside } of this.pendingPrints)
      this.placeNotes(this.measureNotes(notes, roomPx, "text"), beside, false, space);
  }

  /** Draws notes on one side of a box. Returns their own box, or undefined if there is no room. */
  private placeNotes(
    notes: readonly Measured[],
    beside: Box,
    prefersLeft: boolean,
    space: FreeSpace,
    term?: number,
  ): Box | undefined {
    const { view } = this;
    const width = widthOfAll(notes);
    const sides = [beside.x + beside.width, beside.x - width].filter(
      (left) => left >= GUTTER_PX && left + width <= view.widthPx,
    );
    if (prefersLeft) sides.reverse();
    const box = width === 0 ? undefined : space.claim(...sides.map((x) => ({ ...beside, x, width })));
    if (box === undefined) return undefined;
    let left = box.x;
    for (const { text, kind, widthPx } of notes) {
      const noteBox = { ...box, x: left, width: widthPx + 6 };
      pen.font = fontOf(kind);
      if (kind === "role") drawLabelBox(text, noteBox, colours.paper, colourOfTerm(term));
      else
        drawLabelBox(text, noteBox, kind === "save" || kind === "print" ? colours.faint : colours.ink, colours.paper);
      left += widthPx + NOTE_GAP_PX;
    }
    return box;
  }

  /** Returns the notes that fit into a width, in their full or their short form. */
  private measureNotes(notes: readonly Note[], roomPx: number, form: "text" | "short"): Measured[] {
    const found: Measured[] = [];
    for (const note of notes.slice(0, NOTES_MAX)) {
      pen.font = fontOf(note.kind);
      const text = fitText(note[form] ?? note.text, Math.min(this.view.widthPx, roomPx - widthOfAll(found)));
      if (text !== "") found.push({ kind: note.kind, text, widthPx: pen.measureText(text).width });
    }
    return found;
  }

  /** Draws the steps' symbols, or the boxes around the cause and the violation. */
  drawStepMarks(part: "signs" | "boxes"): void {
    const { view, run } = this;
    const { first, last } = view.turnsInView();
    for (const step of run.steps) {
      const turn = run.turnOf[step.place];
      if (turn < first || turn > last) continue;
      if (part === "signs") this.drawSign(step, view.y(turn));
      else if (isBad(step)) this.drawBox(view.y(turn));
    }
  }

  private drawSign(mark: PlayerStep, y: number): void {
    pen.fillStyle = isBad(mark) ? colours.bad : colours.ink;
    pen.font = "13px system-ui, sans-serif";
    pen.fillText(STEP_SYMBOLS[mark.kind], 8, y);
  }

  private drawBox(y: number): void {
    const { view } = this;
    pen.strokeStyle = colours.bad;
    const half = Math.max(4, Math.min(15, view.rowPx / 2));
    pen.lineWidth = 1.5;
    pen.strokeRect(GUTTER_PX - 5, y - half, view.widthPx - GUTTER_PX + 4, 2 * half);
  }
}

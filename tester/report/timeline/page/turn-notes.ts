/**
 * Draws a dot for each turn (a node's handling of one event) in the full timeline, and beside it the turn's short notes
 * and what it printed. A text is left out if there is no free space for it.
 */
import { sumBy } from "../../../base/sum";
import { boxAround, type Box, type FreeSpace } from "../../cluster-view/free-space";
import { buildNotes, type Note } from "../notes";
import {
  colourOfTerm,
  colours,
  drawLabelBox,
  fitText,
  LABEL_PX,
  pen,
  READABLE_PX,
  sample,
  setStroke,
  SMALL_FONT,
  widthOf,
} from "./canvas";
import { GUTTER_PX, ROWS_MAX, type View } from "./view";

const NOTE_GAP_PX = 10;
const NOTES_MAX = 8;
/** A print is cut to the width of its lane, but not to less than this. */
const PRINT_PX = 110;

type Measured = Note & { widthPx: number };

/** A turn's prints, and the box around its dot and its other notes. */
interface Prints {
  notes: Note[];
  beside: Box;
}

/** Draws the dots, and then the notes. Returns the prints, which get only the space that other texts leave. */
export function drawTurns(view: View, space: FreeSpace): Prints[] {
  const { run } = view;
  if (view.rowPx < READABLE_PX) return [];
  const dots = sample(view.shownInView(), ROWS_MAX).flatMap((turn) => {
    const { node, first } = run.turns[turn];
    const x = view.x(node);
    return x === undefined || !("server" in run.events[first]) ? [] : [{ turn, x, y: view.y(turn) }];
  });
  pen.fillStyle = colours.paper;
  setStroke(colours.ink, 1.5);
  for (const dot of dots) {
    if (space.claim(boxAround(dot, 9)) === undefined) continue;
    pen.beginPath();
    pen.arc(dot.x, dot.y, 3.5, 0, 2 * Math.PI);
    pen.fill();
    pen.stroke();
  }
  return dots.map(({ turn, x, y }) => drawNotesOfTurn(view, turn, x, y, space));
}

export function drawPrints(view: View, prints: readonly Prints[], space: FreeSpace): void {
  const roomPx = Math.max(PRINT_PX, view.lanePx - 16);
  for (const { notes, beside } of prints) {
    const measured = measureNotes(view, notes, roomPx, "text");
    drawNotes(measured, space.claim(...boxesBeside(view, beside, measured)));
  }
}

function drawNotesOfTurn(view: View, turn: number, x: number, y: number, space: FreeSpace): Prints {
  const { run } = view;
  const { node, first, last } = run.turns[turn];
  const [before, after] = [first - 1, last].map((place) => run.animation.states.at(place).at(node));
  const all = buildNotes(run.events.slice(first, last + 1), run.describer, before, after);
  const notes = all.filter(({ kind }) => kind !== "print");
  const whole = measureNotes(view, notes, Infinity, "text");
  const roomPx = Math.min(Math.max(LABEL_PX, view.lanePx - 16), Math.max(view.widthPx - x, x - GUTTER_PX) - 22);
  const measured =
    widthOfAll(whole) <= Math.min(roomPx, view.lanePx - 16) ? whole : measureNotes(view, notes, roomPx, "short");
  const dot = { x: x - 11, y: y - 6, width: 22, height: 16 };
  const sides = boxesBeside(view, dot, measured);
  // The message that started the turn has its label on the sender's side, so the notes prefer the other side.
  if ((run.messageAt(first)?.from ?? node) > node) sides.reverse();
  const box = space.claim(...sides);
  drawNotes(measured, box, after?.term.value);
  const beside = { ...dot, x: Math.min(box?.x ?? x, dot.x), width: dot.width + (box?.width ?? 0) };
  return { notes: all.filter(({ kind }) => kind === "print"), beside };
}

/** Returns the places for notes to the right and to the left of a box, if they are in view. */
function boxesBeside(view: View, box: Box, notes: readonly Measured[]): Box[] {
  const width = widthOfAll(notes);
  const lefts = [box.x + box.width, box.x - width].filter(
    (x) => width > 0 && x >= GUTTER_PX && x + width <= view.widthPx,
  );
  return lefts.map((x) => ({ ...box, x, width }));
}

/** A new role is highlighted in its term's color. */
function drawNotes(notes: readonly Measured[], box: Box | undefined, term?: number): void {
  if (box === undefined) return;
  let { x } = box;
  for (const { text, kind, widthPx } of notes) {
    const noteBox = { ...box, x, width: widthPx + 6 };
    pen.font = fontOf(kind);
    if (kind === "role") drawLabelBox(text, noteBox, colours.paper, colourOfTerm(term));
    else drawLabelBox(text, noteBox, kind === "save" || kind === "print" ? colours.faint : colours.ink);
    x += widthPx + NOTE_GAP_PX;
  }
}

/** Returns the notes that fit into a width, in their full or their short form. */
function measureNotes(view: View, notes: readonly Note[], roomPx: number, form: "text" | "short"): Measured[] {
  const found: Measured[] = [];
  for (const note of notes.slice(0, NOTES_MAX)) {
    pen.font = fontOf(note.kind);
    const text = fitText(note[form] ?? note.text, Math.min(view.widthPx, roomPx - widthOfAll(found)));
    if (text !== "") found.push({ kind: note.kind, text, widthPx: widthOf(text) });
  }
  return found;
}

function widthOfAll(notes: readonly Measured[]): number {
  return sumBy(notes, ({ widthPx }) => widthPx + NOTE_GAP_PX);
}

function fontOf(kind: Note["kind"]): string {
  return `${kind === "role" || kind === "trouble" ? "bold " : ""}${SMALL_FONT}`;
}

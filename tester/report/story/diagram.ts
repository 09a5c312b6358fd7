/**
 * Draws a story as a space-time diagram beside its lines. Each action is a row of a CSS grid, and an arrow spans rows,
 * so the drawing follows the text however that wraps.
 */
import type { NodeId, TraceEvent } from "../../engine/trace/event";
import { escape } from "../markup";
import { toldEffects, type Action } from "./actions";
import type { Story } from "./story";
import { isArrival, type StoryRun } from "./story-run";

/** A line with more actions, such as a long search, shows only its last ones. */
const ACTIONS_MAX = 12;

const SIGNS: Partial<Record<TraceEvent["kind"], string>> = {
  crash: "✕",
  throw: "✕",
  stall: "‖",
  boot: "▸",
  unstall: "▸",
  apply: "●",
  applySnapshot: "●",
};

const KEY =
  "Dashed arrows are replies. Thick ones are late or duplicates. ★ leads, ● applies, ✕ crashes, ‖ is delayed.";

const ARROWHEAD = `<marker id="tip" viewBox="0 0 8 8" refX="17" refY="4" markerWidth="8" markerHeight="8"
markerUnits="userSpaceOnUse" orient="auto"><path d="M0 0L8 4L0 8z"/></marker>`;

export function diagramOf({ run, lines, legend }: Story): string {
  const actions = lines.flatMap((each) => each.actions);
  const nodes = actions.flatMap(({ node, cause }) => (isArrival(cause) ? [node, cause.from] : node));
  const lanes = [...new Set([...(run.run.facts.groups ? [] : run.ids), ...nodes])].sort((a, b) => a - b);
  const diagram = new Diagram(run, lanes);
  const items = lines.map(({ text, actions: own }, i) => {
    const rows = diagram.add(own.slice(-ACTIONS_MAX));
    return `<p style="grid-row:${rows}"><b>${i + 1}.</b> ${escape(text)}</p>`;
  });
  return `<div id="diagram" style="--lanes:${lanes.length}">${items.join("\n")}${diagram.markup()}</div>
<p class="faint">${escape(legend)} ${KEY}</p>`;
}

class Diagram {
  /** The next free row. The first one has the lanes' names. */
  private row = 2;
  private readonly rows = new Map<TraceEvent | undefined, number>();
  private readonly arrows: string[] = [];
  private readonly signs: string[] = [];

  constructor(
    private readonly run: StoryRun,
    private readonly lanes: readonly NodeId[],
  ) {}

  /** Draws a line's actions, and returns the rows that they take. */
  add(actions: readonly Action[]): string {
    const first = this.row;
    for (const action of actions) this.draw(action, first);
    this.row = Math.max(this.row, first + 1);
    return `${first}/${this.row}`;
  }

  markup(): string {
    const lanes = this.lanes.map((node) => {
      const x = this.x(node);
      return `<text x="${x}">${this.run.name(node)}</text><line class="lane" x1="${x}" x2="${x}" y1="9" y2="100%"/>`;
    });
    return [layer(1, this.row, ARROWHEAD + lanes.join("")), ...this.arrows, ...this.signs].join("\n");
  }

  private draw(action: Action, firstRow: number): void {
    const { run, rows } = this;
    const { node, cause, effects } = action;
    if (isArrival(cause) && cause.from !== node) {
      const from = rows.get(run.originOf(cause)) ?? (this.row === firstRow ? this.row++ : this.row - 1);
      const isOdd = run.isLate(cause) || (cause.kind === "deliver" && cause.copy > 0);
      const ends = `x1="${this.x(cause.from)}" x2="${this.x(node)}" y2="100%"`;
      this.arrows.push(layer(from, this.row, `<line class="${cause.kind}${isOdd ? " late" : ""}" ${ends}/>`));
      rows.set(run.originOf(cause) ?? cause, from);
    }
    for (const effect of effects) rows.set(effect, this.row);
    this.signs.push(layer(this.row, ++this.row, `<text x="${this.x(node)}">${this.signOf(action)}</text>`));
  }

  private signOf(action: Action): string {
    const events = [action.cause, ...toldEffects(action)];
    const state = events.find((event) => event.kind === "state");
    const term = state === undefined ? "" : `${state.isLeader ? "★" : ""}${this.run.numbers.term[0]}${state.term}`;
    return escape([...new Set(events.map(({ kind }) => SIGNS[kind])), term].join("") || "•");
  }

  private x(node: NodeId): string {
    return `${((100 * (this.lanes.indexOf(node) + 0.5)) / this.lanes.length).toFixed(1)}%`;
  }
}

function layer(fromRow: number, toRow: number, content: string): string {
  return `<svg aria-hidden="true" style="grid-row:${fromRow}/${toRow}">${content}</svg>`;
}

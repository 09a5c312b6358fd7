/**
 * What one node did during a part of an inspected run: its turns, the lines that they ran, and the waits that they left
 * open.
 */
import type { Branch, Probe } from "../../engine/realm/program";
import { nameOf, secondsOf, type EventOf, type NodeId, type TraceEvent } from "../../engine/trace/event";
import type { SourceLine } from "../branches/lines-that-ran";
import type { LoggedTurn } from "../branches/logged-turns";
import type { Report } from "../branches/probed";
import type { Hit, Recording } from "../frame/search";
import type { Outline, Spot } from "./outline";

/** A turn, and the event that triggered it. */
export interface Timed {
  turn: LoggedTurn;
  event: TraceEvent;
}

export interface Wait extends Timed {
  id: number;
  probe: Probe;
  /** The position of its report in the turn. */
  position: number;
  /** What it is for, as `Inspected.probed` words it: `reply 5`, `timer` or "". */
  object: string;
  /** Whether a reply has ended a later wait at the same place. Then this wait holds up only its own task. */
  isOvertaken?: boolean;
}

export class Period {
  readonly outline: Outline;
  /** The node's events from its last boot to the end of the period. */
  readonly life: readonly TraceEvent[];
  readonly name: string;
  private readonly lifeTurns: readonly Timed[];

  /** @param from and `to` are event numbers. The turns of both events are part of the period. */
  constructor(
    readonly run: Recording,
    readonly node: NodeId,
    readonly from: number,
    readonly to: number,
  ) {
    this.outline = run.outline;
    this.name = this.nameOf(node);
    const own = run.events.slice(0, to + 1).filter((event) => "server" in event && event.server === node);
    this.life = own.slice(
      Math.max(
        0,
        own.findLastIndex(({ kind }) => kind === "boot"),
      ),
    );
    const firsts = new Map(this.life.toReversed().map((event) => [run.lines.turnAt(event.n), event]));
    this.lifeTurns = [...firsts].flatMap(([turn, event]) => (turn === undefined ? [] : { turn, event }));
  }

  /** The period's turns, latest first. */
  get turns(): Timed[] {
    const first = this.run.lines.turnAt(this.from);
    return this.lifeTurns.filter(({ turn, event }) => event.n >= this.from || turn === first);
  }

  get lengthUs(): number {
    return this.run.events[this.to].atUs - this.run.events[this.from].atUs;
  }

  nameOf(node: NodeId): string {
    return nameOf(node, (this.run.events[0] as EventOf<"run">).servers);
  }

  since(from: number): Period {
    return new Period(this.run, this.node, from, this.to);
  }

  hasRun(turn: LoggedTurn, branch: Branch): boolean {
    return this.run.lines.branchesOf(turn).includes(branch);
  }

  /** Returns the last turn since the boot in which one of the spots ran. */
  lastRunOf(spots: readonly Spot[]): (Timed & { spot: Spot }) | undefined {
    for (const timed of this.lifeTurns) {
      const spot = spots.find(({ branch }) => this.hasRun(timed.turn, branch));
      if (spot !== undefined) return { ...timed, spot };
    }
    return undefined;
  }

  effectsOf(turn: LoggedTurn): TraceEvent[] {
    return this.life.filter(({ n }) => this.run.lines.turnAt(n) === turn);
  }

  /** Returns the waits that are open at the end of the period, oldest first. */
  openWaits(): Wait[] {
    const open = new Map<string, Wait>();
    /** For each place, the event at which the latest wait began that a reply has ended. */
    const answered = new Map<Probe, number>();
    for (const timed of this.lifeTurns.toReversed()) {
      if (!/ [+-]/.test(timed.turn.probed)) continue;
      for (const [position, { probe, result }] of this.run.lines.reportsOf(timed.turn).entries()) {
        const [, sign, id, object] = (probe.kind === "wait" && /^([+-])(\d+) ?(.*)/.exec(result)) || [];
        if (sign === "+") open.set(id, { ...(open.get(id) ?? { ...timed, id: Number(id), probe, position }), object });
        const ended = sign === "-" ? open.get(id) : undefined;
        if (ended === undefined) continue;
        open.delete(id);
        if (timed.event.kind === "return" && ended.object.startsWith("reply"))
          answered.set(ended.probe, Math.max(ended.event.n, answered.get(ended.probe) ?? 0));
      }
    }
    return [...open.values()].map((wait) => ({ ...wait, isOvertaken: wait.event.n < (answered.get(wait.probe) ?? 0) }));
  }

  /** Returns a hit at a line of a turn. Without an execution, the frame shows the values of the line's last one. */
  hitAt({ turn, event }: Timed, place: SourceLine, above: number, execution?: Report[]): Hit {
    const { file, line } = place;
    const listed = this.run.lines.linesOf(turn).find((each) => each.file === file && each.line === line);
    const spot = this.outline.spotAt(place);
    const { name, line: first } = spot === undefined ? { line, name: undefined } : this.outline.functionOf(spot.branch);
    const ran = listed ?? { file, line, text: this.outline.textAt(place), within: { line: first, name } };
    return { line: ran, turn, n: event.n, above, execution };
  }
}

/** Formats a line for a sentence: `raft.ts:141`. */
export function placeOf({ file, line }: SourceLine): string {
  return `${file.replace(/.*\//, "")}:${line}`;
}

export function timeOf({ event }: Timed): string {
  return secondsOf(event.atUs);
}

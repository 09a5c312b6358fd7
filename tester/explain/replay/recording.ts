/**
 * The recording of a failed run's replay, which the report searches for suspect code. It is a sequence of hits: each
 * read, write, call, condition and wait of the submission. The hits are grouped into turns, each a node's handling of
 * one event.
 */
import type { Code, Probe, Branch } from "../../engine/runtime/program";
import { serverOf, type NodeId, type TraceEvent } from "../../engine/trace/event";
import type { Inspected } from "../../engine/trace/inspected";
import { RunLines } from "./lines-that-ran";
import type { LoggedTurn } from "./logged-turns";
import { pathOf } from "./names";
import type { RecordedHit } from "./probed";
import type { ProgramStructure } from "./program-structure";
import { TraceIndex } from "../trace-index";
import type { SourceLine } from "./ran-line";

/** Code on a smaller share of the paths than this is hardly any more specific. */
const RARE_SHARE = 0.05;

/**
 * Measures how specific a piece of code is to a turn (a node's handling of one event), as spectrum-based fault
 * localization does, so that a failure report prefers rarely run code. A **path** is the list of branches that a turn
 * took. Drivers and dispatchers lie on most paths, so they are poor suspects. Code that is on few paths is a good one.
 */
class Spectrum {
  private readonly paths: number;
  /** Has a branch once for each path that includes it. */
  private readonly uses: ReadonlyMap<Branch, Branch[]>;

  constructor(lines: RunLines, states: readonly Inspected[]) {
    const paths = [...new Set(states.map(({ ran }) => ran))];
    this.paths = paths.length;
    this.uses = Map.groupBy(
      paths.flatMap((ran = "") => lines.branchesOf({ ran })),
      (branch) => branch,
    );
  }

  /** Returns the share of the paths that include a branch. Code outside of any branch counts as part of all. */
  shareOf(branch: Branch | undefined): number {
    return branch === undefined ? 1 : (this.uses.get(branch)?.length ?? 0) / this.paths;
  }

  /** Returns a weight that is near 1 for a branch on a single path, and near 0 for a branch on all. */
  rarityOf(branch: Branch | undefined): number {
    return RARE_SHARE / (RARE_SHARE + this.shareOf(branch));
  }
}

/** A moment in a turn: just before the hit at `position`. */
type Moment = Pick<RecordedHit, "turn" | "position">;

/** A function is routine if more than this share of the paths through the program include it. */
const ROUTINE_SHARE = 0.6;

export class Recording extends TraceIndex {
  readonly lines: RunLines;
  readonly structure: ProgramStructure;
  readonly spectrum: Spectrum;

  constructor(
    events: readonly TraceEvent[],
    states: readonly Inspected[],
    readonly code: Code,
  ) {
    super(events);
    this.lines = new RunLines(events, states, code);
    this.structure = this.lines.structure;
    this.spectrum = new Spectrum(this.lines, states);
  }

  /**
   * Whether a probe explains little: it is in code that runs whatever happens, such as a driver or `getState`, or it
   * tests a flag that never changes, such as whether the server was killed.
   */
  isRoutine(probe: Probe): boolean {
    const { structure, lines } = this;
    const isFlag = probe.kind === "test" && pathOf(probe).length > 1 && /^!?[\w.#]+(\(\))?$/.test(probe.text);
    const isConstant = isFlag && structure.selectedBy(probe).some((branch) => lines.countOf(branch) === 0);
    return isConstant || this.spectrum.shareOf(structure.ownFunctionOf(probe)) > ROUTINE_SHARE;
  }

  /** Returns how specific a hit is to its turn. For a condition, that depends on its outcome. */
  rarityOf({ probe, result }: RecordedHit): number {
    const taken =
      probe.kind === "test"
        ? this.structure.selectedBy(probe).find(({ test }) => `${test!.isTrue}` === result)
        : undefined;
    return this.spectrum.rarityOf(taken ?? this.structure.around(probe).at(0));
  }

  /**
   * Returns `n` if that event's turn was recorded. Otherwise returns the last recorded event that is like it: of the
   * same kind, on the same node and from the same peer.
   */
  recordedLike(n: number): number {
    const isLost = (event: TraceEvent) => this.lines.turnAt(event.n)?.isLost === true;
    const keyOf = (event: TraceEvent) => `${event.kind} ${serverOf(event)} ${"from" in event && event.from}`;
    const event: TraceEvent | undefined = this.events[n];
    if (event === undefined || !isLost(event)) return n;
    return this.events.findLast((each) => each.n < n && !isLost(each) && keyOf(each) === keyOf(event))?.n ?? n;
  }

  /** Returns a node's last recorded turn up to event `n`. */
  lastTurn(node: NodeId, n: number): LoggedTurn | undefined {
    for (let at = Math.min(n, this.events.length - 1); at >= 0; at--) {
      const turn = this.lines.turnAt(at);
      if (turn !== undefined && turn.server === node && !turn.isLost) return turn;
    }
    return undefined;
  }

  /**
   * Returns a node's last hit before a moment, among those at some probes that pass `fits`. The search ends at the
   * node's boot, or at a turn that may have lost such a hit.
   */
  lastBefore(
    { turn, position }: Moment,
    probes: readonly Probe[],
    fits?: (hit: RecordedHit) => boolean,
  ): RecordedHit | undefined {
    if (probes.length === 0) return undefined;
    // A turn's `probed` text has a line for each report, starting with the probe's number. Most turns have none of
    // these probes, so search that text before parsing it. A first line such as `?12,14` lists the probes whose reports
    // were lost.
    const numbers = probes.map((probe) => this.structure.numberOf(probe)).join("|");
    const mention = new RegExp(`^(?:${numbers}) `, "m");
    const gap = new RegExp(`^\\?.*\\b(?:${numbers})\\b`);
    for (let each: LoggedTurn | undefined = turn; each !== undefined; each = each.previous) {
      const hits = mention.test(each.probed) ? this.lines.hitsOf(each) : [];
      const earlier = each === turn ? hits.slice(0, Math.max(0, position)) : hits;
      const found = earlier.findLast((hit) => probes.includes(hit.probe) && (fits?.(hit) ?? true));
      if (found !== undefined || gap.test(each.probed)) return found;
    }
    return undefined;
  }

  /** Makes up a hit at a line that may have none, such as a `return`. */
  hitAtLine(turn: LoggedTurn, { file, line }: SourceLine): RecordedHit {
    const hit = this.lines.lastExecution(turn, { file, line })?.findLast(({ probe }) => probe.line === line);
    const { within } = this.structure.probes.find((probe) => probe.file === file && probe.line === line) ?? {};
    return { probe: { kind: "call", file, line, within, text: "" }, result: "", turn, position: -1, ...hit };
  }
}

const recordings = new WeakMap<readonly Inspected[], Recording>();

/** The code frame and the page's steps read the same turns, so they share one recording. */
export function recordingOf(events: readonly TraceEvent[], states: readonly Inspected[], code: Code): Recording {
  const cached = recordings.get(states);
  if (cached?.events !== events || cached.code !== code) recordings.set(states, new Recording(events, states, code));
  return recordings.get(states)!;
}

export function endOf(turn: LoggedTurn): Moment {
  return { turn, position: Infinity };
}

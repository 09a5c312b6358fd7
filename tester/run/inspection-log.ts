/**
 * Collects what an inspected run reports after each turn (a server's handling of one event), including the values that
 * probes (instrumentation in the student's code) have read. To bound the memory, it drops the values from the middle of
 * a long run.
 *
 * A turn's `ran` lists the branches that it executed. Its `probed` has one line for each report, which starts with the
 * probe's number. For a probe that watches a wait, `+` and a number follow when the wait begins, and `-` and a number
 * when it ends.
 *
 * A long replay keeps the values of its last turns, and of the first turns of each path through the code.
 */
import type { Inspected } from "../engine/trace/inspected";

/**
 * The characters of values to keep from the start of a run, and from its end. A mistake usually shows in one of the
 * two.
 */
const FIRST_CHARS = 1_000_000;
const LAST_CHARS = 3_000_000;
/** The share of `FIRST_CHARS` for one path through the code. A loop that spins or polls would take them all. */
const PATH_CHARS = 10_000;

export class InspectionLog {
  private firstChars = 0;
  private readonly charsByPath = new Map<string | undefined, number>();
  private lastChars = 0;
  /** The turns that aren't among the first. Those before the index in the next field have lost their values. */
  private readonly laterTurns: Inspected[] = [];
  private oldestWithValues = 0;
  /**
   * The probes that have begun a wait. The end of a wait looks like a negative number, so only its probe tells them
   * apart.
   */
  private readonly waits = new Set<string>();

  constructor(private readonly states: Inspected[]) {}

  add(turn: Inspected): void {
    const { ran, probed = "" } = turn;
    this.states.push(turn);
    for (const probe of probed.match(/^\d+(?= \+\d)/gm) ?? []) this.waits.add(probe);
    const pathChars = this.charsByPath.get(ran) ?? 0;
    // An early turn keeps its values for good. Any other turn keeps them only while it is among the latest.
    if (this.firstChars < FIRST_CHARS && pathChars < PATH_CHARS) {
      this.firstChars += probed.length;
      this.charsByPath.set(ran, pathChars + probed.length);
      return;
    }
    this.laterTurns.push(turn);
    this.lastChars += probed.length;
    while (this.lastChars > LAST_CHARS) this.dropValues(this.laterTurns[this.oldestWithValues++]);
  }

  /**
   * Replaces a turn's probe reports with a line such as `?3,7`, which lists the probes whose values are lost. The
   * reports about waits stay.
   */
  private dropValues(turn: Inspected): void {
    const { probed = "" } = turn;
    if (probed === "") return;
    this.lastChars -= probed.length;
    const waits = (probed.match(/^\d+ [+-]\d[^\n]*\n/gm) ?? []).filter((line) => this.waits.has(`${parseInt(line)}`));
    // Matches the probe at the start of each report, and the probes on an earlier `?` line.
    const lost = new Set(probed.match(/^\d+|(?<=^\?)[\d,]+/gm));
    turn.probed = `?${[...lost].join()}\n${waits.join("")}`;
  }
}

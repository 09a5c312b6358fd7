/**
 * Collects the notes of an instrumented Go module (inside/probe/): its reports of the branches that ran, the values
 * that were read, and the waits. After each turn, it returns them as text, in the form of `Inspected.ran` and
 * `Inspected.probed`.
 */
import type { GoProbe } from "./program";
import { valueText } from "./values";
import { Waits } from "./waits";

// The kinds of note, in the same order as in inside/probe/probe.go.
const RAN = 0;
const READ = 1;
const WAIT = 2;
const WOKE = 3;
const ENTER = 4;
const EXIT = 5;
const LEAVE = 6;

export interface Note {
  kind: number;
  /** The number of a branch, a probe or a line. */
  number: number;
  goroutine: number;
  address: number;
}

/** The maximum number of lines in one turn, after which values are left out. */
const TURN_LINES_MAX = 2_000;

export class GoRecorder {
  /** True while the kit calls the submission with its locks forcibly released (inside/realm/peek.go). */
  isMuted = false;
  readonly waits: Waits;
  /** The branches of this turn, and a flag for each. A loop that spins reports too often for a set. */
  private branches: number[] = [];
  private readonly hasRun: number[] = [];
  private lines: string[] = [];
  /** The probes whose latest value in this turn was left out. Their earlier values would mislead. */
  private readonly outdated = new Set<number>();
  private goroutine = 0;

  constructor(private readonly probes: readonly (GoProbe | undefined)[]) {
    this.waits = new Waits(probes, (line) => this.lines.push(line));
  }

  note({ kind, number, goroutine, address }: Note, bytes: Buffer, nowUs: number): void {
    if (this.isMuted) return;
    // Another goroutine is running, so any operation that the previous one had begun has blocked.
    if (goroutine !== this.goroutine) this.waits.block();
    this.goroutine = goroutine;
    if (kind === RAN) this.addBranch(number);
    else if (kind === READ) this.read(number, bytes, address);
    else if (kind === WAIT) this.waits.begin(goroutine, number, address);
    else if (kind === WOKE) this.waits.end(goroutine, number, nowUs);
    else if (kind === ENTER) this.waits.enter(goroutine);
    else if (kind === EXIT) this.waits.exit(goroutine, number);
    else if (kind === LEAVE) this.waits.leave(goroutine);
  }

  /** Marks the place at which the tester stops the running goroutine. */
  stall(number: number): void {
    this.lines.push(`stall ${number}`);
  }

  /** Returns the numbers of the branches that ran since the last call, such as `,3,7`, and forgets them. */
  ran(): string {
    const { branches } = this;
    this.branches = [];
    for (const branch of branches) this.hasRun[branch] = 0;
    return branches.length === 0 ? "" : `,${branches.join()}`;
  }

  /**
   * Returns this turn's reports, one per line, such as `12 true` for probe 12, and forgets them. A first line such as
   * `?4,9` lists the probes whose values were left out.
   */
  probed(): string {
    this.waits.endTurn();
    const { lines, outdated } = this;
    const retained = outdated.size === 0 ? lines : lines.filter((line) => !outdated.has(parseInt(line)));
    const mark = outdated.size === 0 ? "" : `?${[...outdated].join()}\n`;
    this.lines = [];
    // Clearing a set allocates, even if it is empty.
    if (outdated.size > 0) outdated.clear();
    return retained.length === 0 ? mark : `${mark}${retained.join("\n")}\n`;
  }

  private addBranch(branch: number): void {
    if (this.hasRun[branch] === 1) return;
    this.hasRun[branch] = 1;
    this.branches.push(branch);
  }

  private read(probe: number, bytes: Buffer, address: number): void {
    if (this.lines.length >= TURN_LINES_MAX) {
      this.outdated.add(probe);
      return;
    }
    const shape = this.probes[probe]?.shape;
    this.lines.push(`${probe} ${(shape && valueText(bytes, address, shape)) ?? ""}`);
  }
}

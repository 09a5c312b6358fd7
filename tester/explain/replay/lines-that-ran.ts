/**
 * Finds which of the submission's lines ran during a given event, and with which values. It uses an inspected run, a
 * replay that logs the branches and the probes (instrumented expressions) of each turn. A turn is a node's handling of
 * one event.
 *
 * A branch is a function or a block of the source. A turn's `ran` lists the numbers of the branches that it entered,
 * such as `,3,7`, and that list is its path. A hit is one recorded evaluation of a probe, and an execution is the
 * hits of one run of a statement.
 */
import { getOrInsert } from "../../base/get-or-insert";
import type { Branch, Code, Probe } from "../../engine/runtime/program";
import type { NodeId, TraceEvent } from "../../engine/trace/event";
import type { Inspected } from "../../engine/trace/inspected";
import { mapEventsToTurns, type LoggedTurn } from "./logged-turns";
import { ProgramStructure } from "./program-structure";
import {
  splitIntoExecutions,
  parseGaps,
  parseReports,
  valuesIn,
  type Gaps,
  type ProbedValue,
  type RecordedHit,
} from "./probed";
import { isSameFunction, type RanLine, type SourceLine } from "./ran-line";
import { hasFrameAt, parseFrame } from "../../engine/trace/stack-frame";

/** The lines of one turn. Files and functions are in order of first execution, and lines are in source order. */
export interface RanEvent {
  n: number;
  atUs: number;
  server: NodeId;
  lines: RanLine[];
}

const RARE_MAX = 3;

/** Matches a line with no content of its own, such as `} else {`. */
const BARE_LINE = /^\W*(else|try|do|finally|catch\s*(\(\w*\))?)?\W*$/;

/** A condition's outcome in one turn, and the number of turns with the same and with the opposite outcome. */
interface ConditionOutcome {
  outcome: RanLine["outcome"];
  turns: number;
  otherTurns: number;
}

export class RunLines {
  readonly structure: ProgramStructure;
  private readonly turns: ReadonlyMap<number, LoggedTurn>;
  private readonly branches: readonly Branch[];
  /** The number of turns in which each branch ran. */
  private readonly counts = new Map<Branch, number>();
  /** The branches of the outermost condition on each line, keyed by `file:line`. */
  private readonly tests = new Map<string, Branch[]>();
  /** The `file:line` of every line where a statement starts. */
  private readonly statements: ReadonlySet<string>;
  private readonly paths = new Map<string, Branch[]>();
  private readonly linesByPath = new Map<string, RanLine[]>();
  private readonly hits = new Map<LoggedTurn, RecordedHit[]>();
  private readonly gaps = new Map<LoggedTurn, Gaps>();

  constructor(events: readonly TraceEvent[], states: readonly Inspected[], code: Code) {
    const { branches = [] } = code;
    this.structure = new ProgramStructure(code);
    this.turns = mapEventsToTurns(events, states);
    this.branches = branches;
    this.statements = new Set(branches.flatMap(({ file, lines }) => lines.map((line) => `${file}:${line}`)));
    for (const [ran, turns] of Map.groupBy(states, ({ ran = "" }) => ran))
      for (const branch of this.quotableIn(ran)) this.counts.set(branch, this.countOf(branch) + turns.length);
    const isOperand = ({ kind }: Branch) => Number(kind === "operand");
    for (const branch of branches.filter(({ test }) => test).sort((a, b) => isOperand(a) - isOperand(b))) {
      const place = `${branch.file}:${branch.decidedAt}`;
      const others = this.tests.get(place) ?? [];
      if (others.every(({ test }) => test!.id === branch.test!.id)) this.tests.set(place, [...others, branch]);
    }
  }

  /** Returns the turn that event `n` belongs to, either as its trigger or as an effect. */
  turnAt(n: number): LoggedTurn | undefined {
    return this.turns.get(n);
  }

  /** Returns the branches that ran in a turn, in the order of their first execution. */
  branchesOf({ ran }: Pick<LoggedTurn, "ran">): readonly Branch[] {
    return getOrInsert(this.paths, ran, () => {
      const numbers = ran.split(",").slice(1);
      return numbers.flatMap((number) => this.branches[Number(number)] ?? []);
    });
  }

  /** Returns the lines that ran in a turn. Turns that ran the same code share one cached list. */
  linesOf({ ran, frames }: Pick<LoggedTurn, "ran" | "frames">): RanLine[] {
    const key = `${ran} ${frames.join()}`;
    return getOrInsert(this.linesByPath, key, () => dropLinesAfterThrow(this.listLines(this.quotableIn(ran)), frames));
  }

  /** Whether a statement that ran in a turn threw, or still waits at the turn's end. */
  hasStoppedAt(turn: LoggedTurn, place: SourceLine): boolean {
    const rest = this.branches.find(
      ({ kind, file, decidedAt }) => kind === "rest" && file === place.file && decidedAt === place.line,
    );
    return hasFrameAt(turn.frames, place) || (rest !== undefined && !this.branchesOf(turn).includes(rest));
  }

  /** Returns what the probes reported in a turn. */
  hitsOf(turn: LoggedTurn): RecordedHit[] {
    return getOrInsert(this.hits, turn, () =>
      parseReports(turn.probed, this.structure.probes).map(({ probe, result }, position) => ({
        probe,
        result,
        turn,
        position,
      })),
    );
  }

  gapsOf(turn: LoggedTurn): Gaps {
    return getOrInsert(this.gaps, turn, () => parseGaps(turn.probed, this.structure.probes));
  }

  /** Returns a filter for the probes of the statement that starts or continues at a line. */
  statementAt(place: SourceLine): (probe: Probe) => boolean {
    const last = this.lastLineOf(place);
    return ({ file, line }) => file === place.file && line >= place.line && line <= last;
  }

  /**
   * Returns each execution, in a turn, of the statement that starts or continues at a line. Hits beside a gap may be
   * of different passes, so they are left out.
   */
  executionsOf(turn: LoggedTurn, place: SourceLine): RecordedHit[][] {
    const isOwn = this.statementAt(place);
    const { lost, skipped } = this.gapsOf(turn);
    const hits = this.hitsOf(turn).filter((hit) => isOwn(hit.probe) && !endsWait(hit));
    if (lost.some(isOwn)) return splitIntoExecutions(hits.filter(({ probe }) => probe.kind === "wait"));
    const busiest = hits.find(({ probe }) => skipped.includes(probe))?.probe;
    const [from, until] = hits.flatMap(({ probe }, i) => (probe === busiest ? i : [])).slice(-2);
    return splitIntoExecutions(until === undefined ? hits : hits.toSpliced(from, until - from));
  }

  /** Returns the hits of the same execution of a hit's statement. A field of a new object counts as a statement. */
  executionOf({ turn, probe, position }: RecordedHit): RecordedHit[] {
    const isStart = (line: number) => line <= 1 || this.statements.has(`${probe.file}:${line}`);
    let { line } = probe;
    while (probe.kind !== "field" && !isStart(line)) line--;
    const executions = this.executionsOf(
      turn,
      this.lastLineOf({ ...probe, line }) < probe.line ? probe : { ...probe, line },
    );
    return executions.find((hits) => hits.some((hit) => hit.position === position)) ?? [];
  }

  /**
   * Returns the values that a line read in a turn: by default, the last time that it ran, or the time that it threw.
   */
  valuesOf(turn: LoggedTurn, place: SourceLine, execution = this.lastExecution(turn, place)): ProbedValue[] {
    const source = this.structure.texts.get(place.file)?.slice(place.line - 1, this.lastLineOf(place)) ?? [];
    return valuesIn(execution ?? [], source.join("\n"), turn.atUs);
  }

  /**
   * Returns the last execution of a line in a turn or, if the line threw, the execution that threw. Returns undefined
   * if that can't be told.
   *
   * A turn goes on after an async function throws, so the line may run again. If anything ran after its last execution,
   * the one that threw is the one that read the least. If they all read the same, it doesn't matter which.
   */
  lastExecution(turn: LoggedTurn, place: SourceLine): RecordedHit[] | undefined {
    // A long loop may also report the end of an earlier pass, which starts with another probe.
    const executions = this.executionsOf(turn, place)
      .filter(([{ probe }], _, all) => probe === all.at(-1)![0].probe)
      .filter((execution) => !this.isBeforeThrow(execution, place));
    const hasThrown = hasFrameAt(turn.frames, place);
    if (!hasThrown || executions.length <= 1 || this.isFinal(executions.at(-1)!)) return executions.at(-1);
    const [least, ...others] = executions.sort((a, b) => a.length - b.length);
    const isAlike = (hits: RecordedHit[]) => hits.every(({ result }, i) => result === least[i].result);
    return others.some(({ length }) => length > least.length) || others.every(isAlike) ? least : undefined;
  }

  private isFinal(execution: readonly RecordedHit[]): boolean {
    return execution.includes(this.hitsOf(execution[0].turn).findLast((hit) => !endsWait(hit))!);
  }

  /**
   * Whether a line threw, and this execution of it may have ended well. The one that threw may have reported nothing,
   * as when it begins with a field of a nil pointer.
   */
  private isBeforeThrow(execution: readonly RecordedHit[], place: SourceLine): boolean {
    const { structure } = this;
    const { probe, turn } = execution.at(-1)!;
    const top = turn.frames.map(parseFrame).find((frame) => frame && structure.texts.has(frame.file));
    if (top?.file !== place.file || top.line !== place.line || structure.hasControl(place, "throw")) return false;
    // What threw may stand after the condition, such as the body of a loop that the tester has stopped.
    if (probe.kind === "test") return probe.line !== top.line || (top.column ?? 0) <= (probe.lastColumn ?? Infinity);
    if (probe.kind === "write") return true;
    const unreported = structure.probes
      .filter(this.statementAt(place))
      .filter((each) => !execution.some((hit) => hit.probe === each));
    const mayBeWhole = /&&|\|\||\?/.test(structure.textAt(place))
      ? unreported.every(({ kind }) => kind !== "test" && kind !== "write")
      : unreported.length === 0;
    return mayBeWhole && (!this.isFinal(execution) || structure.repeatedPartOf(probe)?.name === undefined);
  }

  /**
   * Whether an execution is in another pass of its loop, or another call of its function, than the hit at a position.
   */
  isInOtherPass([{ turn, probe, position }]: readonly RecordedHit[], other = Infinity): boolean {
    const { structure } = this;
    const part = structure.repeatedPartOf(probe);
    const hits = this.hitsOf(turn);
    const first = part && hits.find((hit) => structure.repeatedPartOf(hit.probe) === part && !endsWait(hit));
    const between = hits.slice(Math.min(position, other) + 1, Math.max(position, other) + 1);
    // A pass may have begun in an earlier turn, so its first hit here needn't be the part's first.
    const starts = between.filter((hit) => hit.probe === first?.probe && hit !== first && !endsWait(hit));
    return starts.length > 0 && first!.probe.line <= probe.line;
  }

  /** Returns the last of the further indented lines that continue a line. */
  private lastLineOf({ file, line }: SourceLine): number {
    const source = this.structure.texts.get(file) ?? [];
    const indentOf = (number: number) => source[number - 1]?.search(/\S/) ?? -1;
    const continues = (next: number) => !this.statements.has(`${file}:${next}`) && indentOf(next) > indentOf(line);
    let last = line;
    while (continues(last + 1)) last++;
    return last;
  }

  /** Returns the branches listed in `ran`, except those in files that must not be quoted. */
  private quotableIn(ran: string): Branch[] {
    return this.branchesOf({ ran }).filter(({ file }) => this.structure.texts.has(file));
  }

  /** Returns the number of turns in which a branch ran. */
  countOf(branch: Branch | undefined): number {
    return (branch && this.counts.get(branch)) ?? 0;
  }

  private listLines(path: readonly Branch[]): RanLine[] {
    const ran = new Set(path);
    const functionsThatRan = new Set(path.map((branch) => this.structure.functionOf(branch)));
    const lines = new Map<string, RanLine>();
    const tested = new Map<RanLine, ConditionOutcome>();
    const add = (branch: Branch, line: number, within: Branch) => {
      const { file } = branch;
      const place = `${file}:${line}`;
      const text = this.structure.textAt({ file, line });
      if (lines.has(place) || BARE_LINE.test(text)) return;
      const isHead = line === within.line && within.lines.length > 0 && /[{(]\s*$/.test(text);
      const part = isHead ? "head" : this.statements.has(place) ? undefined : "continuation";
      const test = this.findConditionOutcome(place, ran);
      const { name } = within;
      lines.set(place, { file, line, text, outcome: test?.outcome, within: { line: within.line, name }, part });
      if (test !== undefined) tested.set(lines.get(place)!, test);
    };
    for (const branch of path) {
      const within = this.listedUnder(branch, functionsThatRan);
      // Add the condition's line too. After an await, a loop's condition may run in a later turn than the code before
      // the loop.
      const decided = branch.kind === "block" || branch.kind === "no else" ? [branch.decidedAt] : [];
      for (const line of [...decided, ...branch.lines, ...(branch.moreLines ?? [])]) add(branch, line, within);
    }
    markRare(tested);
    return inReadingOrder([...lines.values()]);
  }

  /** Returns the outcome of the condition at `place` (`file:line`), given the branches that ran in the turn. */
  private findConditionOutcome(place: string, ran: ReadonlySet<Branch>): ConditionOutcome | undefined {
    const branches = this.tests.get(place);
    if (branches === undefined) return undefined;
    const [taken, other] = branches.toSorted(
      (a, b) => Number(ran.has(b)) - Number(ran.has(a)) || this.countOf(a) - this.countOf(b),
    ) as [Branch, Branch?];
    // A loop has only one branch, its body. If the body didn't run, the condition was false.
    if (!ran.has(taken)) return other === undefined ? { outcome: "false", turns: 0, otherTurns: 0 } : undefined;
    const outcome = other !== undefined && ran.has(other) ? "both" : taken.test!.isTrue ? "true" : "false";
    return { outcome, turns: this.countOf(taken), otherTurns: this.countOf(other) };
  }

  /**
   * Returns the function to list a branch under. A callback is listed under its enclosing function, if that also ran.
   */
  private listedUnder(branch: Branch, functionsThatRan: ReadonlySet<Branch>): Branch {
    const own = this.structure.functionOf(branch);
    const outer = own.name === undefined ? this.structure.ownFunctionOf(own) : undefined;
    return outer !== undefined && functionsThatRan.has(outer) ? this.listedUnder(outer, functionsThatRan) : own;
  }
}

/** Whether a hit is the end of a wait, which is reported as "-" and the wait's id. */
function endsWait({ probe, result }: RecordedHit): boolean {
  return probe.kind === "wait" && result.startsWith("-");
}

/** Marks the rarest outcomes. An outcome is rare only if the opposite outcome was more frequent. */
function markRare(tested: ReadonlyMap<RanLine, ConditionOutcome>): void {
  const unusual = [...tested].filter(([, { turns, otherTurns }]) => turns < otherTurns);
  unusual.sort(([, a], [, b]) => a.turns - b.turns || b.otherTurns - a.otherTurns);
  for (const [line] of unusual.slice(0, RARE_MAX)) line.rare = true;
}

function inReadingOrder(lines: readonly RanLine[]): RanLine[] {
  const ranked = lines.map((line) => ({
    line,
    file: lines.findIndex(({ file }) => file === line.file),
    within: lines.findIndex((other) => isSameFunction(line, other)),
  }));
  return ranked
    .sort((a, b) => a.file - b.file || a.within - b.within || a.line.line - b.line.line)
    .map(({ line }) => line);
}

/**
 * Drops the lines after the throw in each function on the stack. They never ran, but entering a branch logs all its
 * lines.
 */
function dropLinesAfterThrow(lines: RanLine[], frames: readonly string[]): RanLine[] {
  const last = lines.filter((each) => hasFrameAt(frames, each));
  return lines.filter((each) => {
    const own = last.filter((other) => isSameFunction(each, other));
    return own.length === 0 || own.some(({ line }) => each.line <= line);
  });
}

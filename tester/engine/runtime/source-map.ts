/** Maps positions in the compiled script back to the student's source files. */
import { SourceMap, type SourceMapping, type SourceMapPayload } from "node:module";
import { OWN_SOURCE } from "./entries";

/** The prefix of a position in the compiled script, such as `submission.js:12:3`. */
const POSITION_PREFIX = "submission.js:";
const POSITION = /submission\.js:(\d+):(\d+)/g;
const FRAME = /^\s*at .*submission\.js:\d+:\d+\)?$/;

/**
 * The insertions made in a script after its source map was built. Maps each line (from 1) to the column and length of
 * each insertion.
 */
export type Shifts = Record<number, [column: number, characters: number][]>;

type ShiftedMap = SourceMapPayload & { x_raftlab_shifts?: Shifts };

/** Adds the insertions to a source map, in the form that {@link Positions} reads. */
export function withShifts(map: string, shifts: Shifts): string {
  return JSON.stringify({ ...(JSON.parse(map) as SourceMapPayload), x_raftlab_shifts: shifts } satisfies ShiftedMap);
}

export class Positions {
  private parsed: { map: SourceMap; shifts: Shifts } | undefined;

  /** `map` is a source map as JSON. It is parsed on first use. */
  constructor(private readonly map: string) {}

  /** Returns the mapping at or before a position, if it points into one of the submission's files. */
  private mappingAt(line: number, column: number): SourceMapping | undefined {
    if (this.parsed === undefined) {
      const payload = JSON.parse(this.map) as ShiftedMap;
      this.parsed = { map: new SourceMap(payload), shifts: payload.x_raftlab_shifts ?? {} };
    }
    let unshifted = column;
    for (const [at, characters] of this.parsed.shifts[line] ?? [])
      if (unshifted > at) unshifted = Math.max(at, unshifted - characters);
    const entry = this.parsed.map.findEntry(line - 1, unshifted - 1);
    return "originalSource" in entry && entry.originalSource?.startsWith(OWN_SOURCE) ? entry : undefined;
  }

  /** Returns the source position, such as `raft.ts:12:3`, or undefined if it isn't in the submission's code. */
  private originOf(line: number, column: number): string | undefined {
    const entry = this.mappingAt(line, column);
    if (entry === undefined) return undefined;
    return `${entry.originalSource.slice(OWN_SOURCE.length)}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
  }

  /**
   * Returns the student's file and line for a position. Returns undefined for any other code, including generated
   * lines.
   */
  exactly(line: number, column: number): { file: string; line: number } | undefined {
    const entry = this.mappingAt(line, column);
    if (entry?.generatedLine !== line - 1) return undefined;
    return { file: entry.originalSource.slice(OWN_SOURCE.length), line: entry.originalLine + 1 };
  }

  /** Returns the student's column for a position, if that lies in this line of the student's file. */
  columnIn(sourceLine: number, line: number, column: number): number | undefined {
    const entry = this.mappingAt(line, column);
    return entry?.originalLine === sourceLine - 1 ? entry.originalColumn + 1 : undefined;
  }

  /** Rewrites one line. Returns undefined for a stack frame in the kit's own code. */
  private rewriteLine(line: string): string | undefined {
    let isForeign = false;
    const rewritten = line.replace(POSITION, (position, row: string, column: string) => {
      const origin = this.originOf(Number(row), Number(column));
      isForeign ||= origin === undefined;
      return origin ?? position;
    });
    return isForeign && FRAME.test(line) ? undefined : rewritten;
  }

  rewriteText(text: string): string {
    if (!text.includes(POSITION_PREFIX)) return text;
    return text
      .split("\n")
      .map((line) => this.rewriteLine(line))
      .filter((line) => line !== undefined)
      .join("\n");
  }

  rewriteFrames(frames: readonly string[]): string[] {
    return frames.map((frame) => this.rewriteLine(frame)).filter((frame) => frame !== undefined);
  }
}

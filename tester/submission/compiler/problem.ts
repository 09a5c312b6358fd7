/** The result of a compilation: a program, or problems. */
import type { Program } from "../../engine/runtime/program";

export type Compiled = CompiledProgram | NotCompiled;

interface CompiledProgram {
  ok: true;
  program: Program;
  /** The warnings of the language's own linter, for a user's own code. They aren't in the program, or in a grade. */
  lint?: Problem[] | undefined;
}

export interface NotCompiled {
  ok: false;
  problems: Problem[];
  /**
   * Set if some problems have esbuild's own wording, which is less clear than the type checker's. It lists all the
   * other problems.
   */
  withoutEsbuilds?: Problem[];
}

/** An error in a submission's source, found before any of its code runs. */
export interface Problem {
  /** The path relative to the submission's folder. */
  file?: string | undefined;
  /** Lines and columns start at 1. */
  line?: number | undefined;
  column?: number | undefined;
  text: string;
  /** Set if the compiler or the type check ran out of time, so the machine may be at fault. */
  isOutOfTime?: true | undefined;
}

/** Formats a problem for the user: `raft.ts:3:20: Unexpected "}"`. */
export function formatProblem({ file, line, column, text }: Problem): string {
  if (file === undefined || line === undefined) return text;
  return `${file}:${line}:${column ?? 1}: ${text}`;
}

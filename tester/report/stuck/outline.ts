/**
 * A program's structure, as far as its branches and its text show it: what encloses a line, and what calls a function.
 */
import { groupBy } from "../../base/group-by";
import type { Branch, Code } from "../../engine/realm/program";
import { LINE_BREAK, type SourceLine } from "../branches/lines-that-ran";
import { codeOf } from "../frame/line-code";

/** A line, and the innermost branch that must run for the part of interest to run. */
export interface Spot extends SourceLine {
  branch: Branch;
}

const LOOP = /^[\s}]*(\w+: )?(for|while|do)\b/;

/** Whether code ends inside a callback, or in the statement that follows a condition. */
function endsNested(code: string): boolean {
  const isClosed = code.split("(").length === code.split(")").length;
  return /=>|\bfunc(tion)?\b/.test(code) || (isClosed && /\b(if|while|for) \(.*\) [^&|]*$|\belse [^i]*$/.test(code));
}

export class Outline {
  private readonly branches: readonly Branch[];
  private readonly code: ReadonlyMap<string, string[]>;
  /** The branches that have code on each line, outermost first, keyed by `file:line`. */
  private readonly onLine = new Map<string, Branch[]>();
  private byFunction: ReadonlyMap<Branch, Branch[]> | undefined;

  constructor({ branches = [], texts = {} }: Code) {
    this.branches = branches;
    this.code = new Map(Object.entries(texts).map(([file, text]) => [file, text.split(LINE_BREAK).map(codeOf)]));
    for (const branch of branches.filter(({ kind }) => kind !== "operand"))
      for (const line of new Set([...branch.lines, ...(branch.moreLines ?? [])])) {
        const key = `${branch.file}:${line}`;
        this.onLine.set(key, [...(this.onLine.get(key) ?? []), branch]);
      }
  }

  textAt({ file, line }: SourceLine): string {
    return this.code.get(file)?.[line - 1] ?? "";
  }

  /** Returns the spot at a column of a line, or undefined for a line outside any function. */
  spotAt({ file, line }: SourceLine, column = 0): Spot | undefined {
    const all = this.onLine.get(`${file}:${line}`) ?? [];
    const isNested = endsNested(this.textAt({ file, line }).slice(0, column));
    const branch = isNested ? (all.findLast(({ kind }) => kind !== "rest") ?? all.at(0)) : all.at(0);
    return branch && { file, line, branch };
  }

  /** Returns the spots that match the first pattern that matches any. */
  spotsOf(...patterns: readonly RegExp[]): Spot[] {
    for (const pattern of patterns) {
      const spots = [...this.code].flatMap(([file, lines]) =>
        lines.flatMap((text, i) => {
          const column = text.search(pattern);
          return (column === -1 ? undefined : this.spotAt({ file, line: i + 1 }, column)) ?? [];
        }),
      );
      if (spots.length > 0) return spots;
    }
    return [];
  }

  /** Returns a branch and the branches around it, innermost first. The last one is the function. */
  around(branch: Branch): Branch[] {
    const isOutermost = branch.kind === "function" || branch.within === undefined;
    return isOutermost ? [branch] : [branch, ...this.around(this.branches[branch.within!])];
  }

  functionOf(branch: Branch): Branch {
    return this.around(branch).at(-1)!;
  }

  /** Returns a function's own branches, without those of the functions inside it. */
  branchesIn(outer: Branch): readonly Branch[] {
    this.byFunction ??= groupBy(this.branches, (branch) => this.functionOf(branch));
    return this.byFunction.get(outer) ?? [];
  }

  isLoop({ kind, file, decidedAt }: Branch): boolean {
    return kind === "block" && LOOP.test(this.textAt({ file, line: decidedAt }));
  }

  /**
   * Returns the spots that call a function or pass it on. For an anonymous function, that is the place where it is
   * written.
   */
  callersOf(called: Branch): Spot[] {
    const { name, file, line, within } = called;
    if (name === undefined) return within === undefined ? [] : [{ file, line, branch: this.branches[within] }];
    const word = name.replace(/.*\./, "").replace(/[^\w#]/g, ".");
    const mentions = (pattern: string): Spot[] =>
      this.spotsOf(new RegExp(pattern)).filter((spot) => spot.file !== file || spot.line !== line);
    // A method of a field, such as `this.queue.push`, counts only if nothing else has that name.
    const direct = mentions(String.raw`(?<![\w.#"'])(?:\w+\.)?${word}(?=\(|\.bind\b|[,)])`);
    return direct.length > 0 ? direct : mentions(String.raw`\.${word}\(`);
  }
}

/** Reads the score and the surviving mutants from Stryker's JSON report. */

interface Position {
  /** Both start at 1. */
  line: number;
  column: number;
}

interface Mutant {
  status: string;
  replacement: string;
  location: { start: Position; end: Position };
}

export interface Report {
  files: Record<string, { source: string; mutants: Mutant[] }>;
}

export interface Score {
  caught: number;
  /** One line for each mutant that no test caught. */
  survivors: string[];
}

const CODE_CHARS = 70;

function brief(code: string): string {
  const line = code.replace(/\s+/g, " ");
  return line.length > CODE_CHARS ? `${line.slice(0, CODE_CHARS)}…` : line;
}

function describe(file: string, source: string, { status, replacement, location: { start, end } }: Mutant): string {
  const lines = source.split("\n").slice(start.line - 1, end.line);
  lines.push(lines.pop()!.slice(0, end.column - 1));
  const original = lines.join("\n").slice(start.column - 1);
  return `${file}:${start.line}  ${brief(original)}  →  ${brief(replacement)}${status === "NoCoverage" ? "  (never run)" : ""}`;
}

/**
 * Counts as Stryker does: a timeout is a catch, and a mutant that stops the suites from loading doesn't count at all.
 */
export function scoreIn({ files }: Report): Score {
  const score: Score = { caught: 0, survivors: [] };
  for (const [file, { source, mutants }] of Object.entries(files)) {
    for (const mutant of mutants.toSorted((a, b) => a.location.start.line - b.location.start.line)) {
      if (["Killed", "Timeout"].includes(mutant.status)) score.caught++;
      if (["Survived", "NoCoverage"].includes(mutant.status)) score.survivors.push(describe(file, source, mutant));
    }
  }
  return score;
}

/** Returns 0 if there are no mutants, since nothing was tested. */
export function percentOf({ caught, survivors }: Score): number {
  return caught === 0 ? 0 : (100 * caught) / (caught + survivors.length);
}

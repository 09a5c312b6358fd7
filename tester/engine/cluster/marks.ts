/**
 * A mark counts how often a scenario reached, or missed, something that it tried to set up, such as "there are old
 * requests to deliver again". Marks aren't in the trace and affect no verdict.
 */

export const MARKS_MAX = 200;
export const MARK_CHARS_MAX = 200;

/** How often the mark with this name was reached and missed. */
export interface Mark {
  name: string;
  reached: number;
  missed: number;
}

/** Counts marks by name, for one run or for many. */
export class Marks {
  private readonly byName = new Map<string, Mark>();

  note(name: string, isReached: boolean): void {
    this.add({ name: name.slice(0, MARK_CHARS_MAX), reached: isReached ? 1 : 0, missed: isReached ? 0 : 1 });
  }

  add({ name, reached, missed }: Mark): void {
    const before = this.byName.get(name);
    if (before === undefined && this.byName.size >= MARKS_MAX) return;
    this.byName.set(name, { name, reached: reached + (before?.reached ?? 0), missed: missed + (before?.missed ?? 0) });
  }

  /** The marks, in order of first occurrence. */
  get all(): Mark[] {
    return [...this.byName.values()];
  }
}

export function sumMarks(runs: readonly { marks?: readonly Mark[] | undefined }[]): Mark[] {
  const sum = new Marks();
  for (const { marks = [] } of runs) for (const mark of marks) sum.add(mark);
  return sum.all;
}

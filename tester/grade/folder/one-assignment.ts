/**
 * A grades folder belongs to one assignment: the one that was downloaded, or else one set of lab parts. These checks
 * refuse to reuse its saved options and adjustments for another one.
 *
 * They refuse rather than guess, because for another assignment both keeping the deadline and dropping it could be
 * wrong.
 */
import { unique } from "../../base/lists";
import { UsageError } from "../../base/usage-error";
import { shownLine } from "../../base/text/shown";
import type { Assignment } from "../platforms/platform";
import { inQuotes } from "../roster/table/sheet";
import type { GradesFile } from "../result";
import { type Adjustments } from "../students/adjustments/adjustments-file";
import { flagNameOf, type ChoiceName, type Choices, OPTIONS, CHOICES } from "../options";
import type { EarlierGrading } from "./graded-folder";

const HUNT_PREFIX = "hunt:";

/**
 * Returns the parts of an assignment, such as `2a`. A bug hunt in that lab part counts as a different part, `hunt:2a`.
 */
export function partsOf(labs: readonly { lab: string }[], hunt?: string): string[] {
  return unique(labs.map(({ lab }) => (hunt === undefined ? lab : `${HUNT_PREFIX}${lab}`))).sort();
}

export function partsIn({ grades, provenance }: Pick<GradesFile, "grades" | "provenance">): string[] {
  return partsOf(provenance?.labs ?? grades.at(0)?.labs ?? [], provenance?.hunt);
}

/** Returns the graded lab parts. For a bug hunt, that is the part that it uses. */
export function gradedPartsOf(file: GradesFile): string[] {
  return partsIn(file).map((part) => part.replace(HUNT_PREFIX, ""));
}

export function describeParts(parts: readonly string[]): string {
  const labs = parts.map((part) => part.replace(HUNT_PREFIX, "").toUpperCase()).join(", ");
  return `${parts.at(0)?.startsWith(HUNT_PREFIX) ? "the bug hunt in " : ""}Lab ${labs}`;
}

/** Whether a folder was graded from the download of another assignment than this one. */
export function isOtherAssignment(
  { memory }: Pick<EarlierGrading, "memory">,
  assignment: Assignment | undefined,
): boolean {
  const old = memory?.assignment?.url;
  const now = assignment?.url;
  return old !== undefined && now !== undefined && old !== now;
}

/** @throws UsageError if the folder belongs to another assignment on the platform */
export function checkSameAssignment(
  out: string,
  past: Pick<EarlierGrading, "memory">,
  assignment: Assignment | undefined,
): void {
  if (!isOtherAssignment(past, assignment)) return;
  const [old, now] = [past.memory!.assignment!, assignment!].map(({ title, url }) =>
    title ? `${inQuotes(title)} (${url})` : url,
  );
  throw new UsageError(
    shownLine(`${out} is the folder of ${old}, but this download is of ${now}. Grade it into a new folder.`),
  );
}

/** Compares the parts that a command grades with those that its folder has. */
export class AssignmentCheck {
  /** The parts that the assignment began with. */
  readonly firstParts: readonly string[];
  private readonly old: readonly string[];
  private readonly isSameAssignment: boolean;

  constructor(
    private readonly out: string,
    past: Pick<EarlierGrading, "before" | "memory">,
    readonly parts: readonly string[],
  ) {
    const old = past.before === undefined ? (past.memory?.firstParts ?? parts) : partsIn(past.before);
    const first = past.memory?.firstParts ?? old;
    const isStillGraded = (part: string): boolean => parts.includes(part);
    // It is the same assignment if parts were only added, or only removed. After a removal, one of the first parts must
    // remain. Otherwise adding 2B and then removing 2A would pass 2A's options on to 2B.
    this.isSameAssignment =
      old.every(isStillGraded) || (parts.every((part) => old.includes(part)) && first.some(isStillGraded));
    this.old = old;
    this.firstParts = this.isSameAssignment ? first : parts;
  }

  /**
   * @param reused the saved options that the command neither repeats nor forgets
   * @throws UsageError if one of them was chosen for another assignment
   */
  checkOptions(reused: Choices, roster: { hasGeneralTimes: boolean } | undefined): void {
    const isTiedToAssignment = (name: ChoiceName): boolean | undefined =>
      name === "roster" ? roster?.hasGeneralTimes : OPTIONS[name].traits?.includes("assignment");
    const names = CHOICES.filter((name) => reused[name] && isTiedToAssignment(name)).map(flagNameOf);
    if (this.isSameAssignment || names.length === 0) return;
    const options = names.map((name) => `--${name}`).join(", ");
    throw this.refusal(
      options,
      `pass ${names.length === 1 ? "that option" : "those options"} again, or add --forget ${names.join()}`,
    );
  }

  /**
   * @param remedy how to get rid of these adjustments
   * @throws UsageError if they may be for another assignment
   */
  checkAdjustments(adjustments: Adjustments, remedy: string): void {
    if (!this.isSameAssignment && adjustments.size > 0) throw this.refusal("adjustments", `or ${remedy}`);
  }

  private refusal(what: string, advice: string): UsageError {
    const [old, now] = [this.old, this.parts].map(describeParts);
    return new UsageError(
      `${this.out} is the folder of ${old}, so its ${what} may not be meant for ${now}: grade into a new folder, ${advice}.`,
    );
  }
}

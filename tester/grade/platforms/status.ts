/**
 * Parses a submission's status in English, such as `Submitted for grading - 2 days 3 hours late`, from a roster or a
 * gradebook.
 */
import type { SubmissionStatus } from "./platform";

/** Dashes or line breaks separate the parts of a status. */
export function partsOfStatus(status: string): string[] {
  return status.split(/ -(?: |$)|[\r\n]/).map((part) => part.trim());
}

export function readStatus(text: string): SubmissionStatus {
  const late = /(?:(\d+) days?\b[^-]*|\d [a-z]+ )late\b/.exec(text);
  return {
    hasSubmitted: /^(submitted|(un)?graded)\b/i.test(text),
    isLate: late !== null,
    days: late === null ? undefined : Number(late[1] ?? 0) + 1,
  };
}

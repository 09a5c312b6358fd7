/** Tells a student that a regrade changed her total, and why. */
import { escape, isolate } from "../../../report/markup";
import type { History } from "../../changes/history";

export type DatedChange = History["lastChanges"][number];

/** The clauses that a student may read as they are. The others may name hidden tests, seeds or other people. */
const PUBLIC_CLAUSE = /^(new files|time|extension|deadline|penalty|adjustment:)/;

function publicClause(clause: string): string[] {
  if (clause.startsWith("tests: ")) return ["the tests or their points changed"];
  if (clause.startsWith("adjustment removed: ")) return ["an adjustment was removed"];
  return PUBLIC_CLAUSE.test(clause) ? [clause] : [];
}

/** @param hasSeen whether she is known to have been sent the earlier total */
export function changeNotice({ before, after, inputs, on }: DatedChange, { hasSeen = false } = {}): string {
  const why = isolate(inputs.flatMap(publicClause).join("; ") || "your work was graded again");
  const change = hasSeen
    ? `<b>Your grade changed from ${before} to ${after}</b>`
    : `If you were sent a grade of ${before}, <b>${after} replaced it</b>`;
  return `<p id="change" class="card">${change} on ${escape(on)} (${why}).</p>`;
}

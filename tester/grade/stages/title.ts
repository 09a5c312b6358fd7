/**
 * A course may number its labs differently, so that its "Lab 3A" is our Lab 2A. Every correct program would then get
 * 0. So a lab part that only the assignment's title has chosen gets no grades while no submission has its files.
 */
import { collectForLabs, hasCodeFor } from "../candidate/for-labs";
import type { Grading } from "../class/resolve-options";
import { describeParts } from "../folder/one-assignment";
import { reopenRows } from "../intake/ledger";
import { inQuotes } from "../roster/table/sheet";
import { shellWord } from "../students/match/match";
import type { Ledger } from "./ledger";

/** Withholds every grade if that is so. */
export function withTitleChecked(ledger: Ledger, { labs, memory }: Grading): Ledger {
  const title = memory.sources.labs === "download" ? memory.assignment?.title : undefined;
  if (title === undefined) return ledger;
  const isHandedIn = (lab: string): boolean =>
    ledger.submissions.some(({ path }) => hasCodeFor(collectForLabs(path, [lab]), lab));
  const lacking = labs.filter((lab) => !isHandedIn(lab));
  if (lacking.length === 0) return ledger;
  const open = `The title ${inQuotes(title)} chose ${describeParts(lacking)}, but no submission has its files. Name the lab parts with --labs. If you number your labs differently, also add --gradebook-column ${shellWord(title)}`;
  const submissions = ledger.submissions.map((each) => ({ ...each, open, openKind: "lab parts" as const }));
  const rows = reopenRows(ledger.rows, new Map(submissions.map(({ name }) => [name, open])));
  return { ...ledger, submissions, rows };
}

/** The second stage of grading a class: decides what the submissions are, and gathers the clues to their authors. */
import { withGradebook, type GradebookAsked } from "../class/format-options";
import { checkMatches, withMatches, type Matches } from "../class/match-options";
import type { HandedIn } from "../intake/handed-in";
import type { Listener } from "../listener";
import type { Roster } from "../roster/roster";
import type { Download } from "./download";

export interface Ledger {
  /** The whole class, even if only one shard is graded. */
  submissions: readonly HandedIn[];
  roster: Roster | undefined;
}

interface LedgerOptions {
  roster: Roster | undefined;
  matches: Matches;
  gradebook: GradebookAsked;
}

/** @throws UsageError if a match or the gradebook doesn't fit the class */
export function ledgerOf(
  download: Download,
  { roster, matches, gradebook }: LedgerOptions,
  listener: Listener,
): Ledger {
  const submissions = withGradebook(withMatches(download.submissions, matches), gradebook, listener);
  checkMatches(submissions, matches.all, roster);
  return { submissions, roster };
}

/**
 * Reports the problems in matching submissions to students: those that match nobody, or that need the instructor's
 * decision. The list of changes reports everything else.
 */
import { few } from "../../base/text/few";
import { showName } from "../../submission/file-name";
import { reportList, warning, warnOf, type Listener } from "../listener";
import type { Attributed } from "./attribution";
import { labelOf } from "./match/match";
import { quotedList } from "../roster/table/table";

const NAMES_SHOWN = 10;

function semicolonList(names: readonly string[]): string {
  return few(names, NAMES_SHOWN).join("; ");
}

/** Reports what needs no decision. */
export function reportMatchRemarks({ sharingTeams, offRoster, untimed }: Attributed, listener: Listener): void {
  const warn = warning(listener).result;
  reportList(warn, "In these teams, one member's submission counts for all", quotedList(sharingTeams));
  reportList(warn, "These students have a submission, but aren't on the roster", semicolonList(offRoster.map(labelOf)));
  reportList(
    warn,
    'These submissions have no "submitted" time, so no late days are counted',
    semicolonList(untimed.map(showName)),
  );
}

export function reportMatchProblems(attributed: Attributed, listener: Listener): void {
  const { undecided, strangers, lacksNames } = attributed;
  reportList(listener.result, "These submissions match no student", semicolonList(strangers.map(showName)));
  if (lacksNames)
    listener.result(
      "The download has the students' names, but your tables don't. Export the gradebook again with first and last names, or add them to the roster.",
    );
  else if (strangers.some((name) => !undecided.has(name)))
    listener.result("To give one to a student, add --match SUBMISSION=LOGIN.");
  for (const caution of undecided.values()) warnOf(caution, listener);
  reportSeveralSubmissions(attributed, warning(listener));
}

function reportSeveralSubmissions({ doubles }: Attributed, listener: Listener): void {
  for (const { student, submissions, isByTeam } of doubles) {
    const who = isByTeam ? `The team of ${labelOf(student)}` : labelOf(student);
    const many = submissions.length === 2 ? "two" : submissions.length;
    listener.result(
      `${who} has ${many} submissions, so there is no grade: ${semicolonList(submissions.map(showName))}.`,
    );
  }
  if (doubles.length > 0)
    listener.result(`Add --match "NAME=" for each submission that doesn't count, and run the command again.`);
  if (doubles.some(({ isByTeam }) => isByTeam))
    listener.result("A team shares one submission. If its members worked alone, clear their team on the roster.");
}

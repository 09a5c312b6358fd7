/** Converts the options in an earlier version's grading.json. */
import { latestMatches } from "../../students/match/confirmed";
import type { Zone } from "luxon";
import { formatIsoTime, parseDeadline, parseMoment } from "../../time/parse-date";

type StoredChoices = Record<string, unknown> & { gradebookMatch?: string[] | undefined };

/** Versions up to 0.8 kept a second list of matches for the gradebook. */
export function upgradeChoices({ gradebookMatch, ...choices }: StoredChoices): StoredChoices {
  const { match = [] } = choices;
  const canMerge = gradebookMatch !== undefined && Array.isArray(match);
  return canMerge ? { ...choices, match: latestMatches([...gradebookMatch, ...match.map(String)]) } : choices;
}

/** Returns the texts under which a folder may have stored a deadline. Older versions read 23:59 as 23:59:00. */
export function storedFormsOfDeadline(deadline: string, zone: Zone): string[] {
  return [parseDeadline, parseMoment].map((read) => formatIsoTime(read(deadline, { zone })!, zone));
}

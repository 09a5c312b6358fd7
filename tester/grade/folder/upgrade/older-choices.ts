/** Converts the options in an earlier version's grading.json. */
import { latestMatches } from "../../students/match/confirmed";
import type { Zone } from "luxon";
import { formatIsoTime, parseDeadline, parseMoment } from "../../time/parse-date";

interface StoredChoices {
  choices: Record<string, unknown> & { gradebookMatch?: string[] | undefined };
  fromSettings: string[];
}

/**
 * Versions up to 0.8 kept a second list of matches for the gradebook, and up to 0.14 whether to show secret runs. A
 * folder from before the safety cap stays uncapped, until the instructor passes `--forget safety-cap`.
 */
export function upgradeChoices({
  choices: { gradebookMatch, showHiddenRuns: _, ...choices },
  fromSettings,
}: StoredChoices): StoredChoices {
  const { match = [] } = choices;
  const canMerge = gradebookMatch !== undefined && Array.isArray(match);
  return {
    choices: {
      safetyCap: "none",
      ...choices,
      ...(canMerge && { match: latestMatches([...gradebookMatch, ...match.map(String)]) }),
    },
    fromSettings: choices.safetyCap === undefined ? [...fromSettings, "safetyCap"] : fromSettings,
  };
}

/** Returns the texts under which a folder may have stored a deadline. Older versions read 23:59 as 23:59:00. */
export function storedFormsOfDeadline(deadline: string, zone: Zone): string[] {
  return [parseDeadline, parseMoment].map((read) => formatIsoTime(read(deadline, { zone })!, zone));
}

/** Converts the options in an earlier version's grading.json. */
import { latestMatches } from "../../students/match/confirmed";

interface StoredChoices {
  choices: Record<string, unknown> & { gradebookMatch?: string[] | undefined };
  fromSettings: string[];
}

/**
 * Versions up to 0.8 kept a second list of matches for the gradebook. A folder from before the safety cap stays
 * uncapped, until the instructor passes `--forget safety-cap`.
 */
export function upgradeChoices({
  choices: { gradebookMatch, ...choices },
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

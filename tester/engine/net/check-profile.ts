/** Checks a network profile that a scenario wrote, because a scenario's file may run without a type check. */
import { UsageError } from "../../base/usage-error";
import { reliable } from "./profile";

const NUMBERS = Object.keys(reliable).filter((field) => field !== "name");
const FIELDS = new Set(["name", ...NUMBERS, "links", "answers", "isSlow"]);
const LINK = /^(0|[1-9]\d*)>(0|[1-9]\d*)$/;
/** No run is longer than an hour. */
const NUMBER_MAX = 3_600_000_000;
const EXAMPLE = "{ ...reliable, minUs: 30_000, maxUs: 60_000 }";

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null;
}

/** Returns the first mistake in a profile's own fields, as the end of a sentence. */
function findMistake(profile: unknown): string | undefined {
  if (!isRecord(profile)) return `must be a profile, such as reliable without quotes, or ${EXAMPLE}`;
  const unknown = Object.keys(profile).find((field) => !FIELDS.has(field));
  if (unknown?.endsWith("Ms")) return `has no field ${unknown}: delays are in microseconds, as in ${EXAMPLE}`;
  if (unknown !== undefined) return `has no field ${unknown}: it has name, ${NUMBERS.join(", ")} and links`;
  const missing = NUMBERS.find((field) => profile[field] === undefined);
  if (missing !== undefined) return `lacks ${missing}: copy a whole profile, as in ${EXAMPLE}`;
  const isValid = (value: unknown): boolean => typeof value === "number" && value >= 0 && value <= NUMBER_MAX;
  const invalid = NUMBERS.find((field) => !isValid(profile[field]));
  if (invalid !== undefined) return `needs a number from 0 to 3,600,000,000 for ${invalid}`;
  const { minUs, maxUs } = profile as typeof profile & Record<"minUs" | "maxUs", number>;
  return minUs > maxUs ? `has a minUs of ${minUs}, which is above its maxUs of ${maxUs}: set both` : undefined;
}

/**
 * Throws a UsageError if a profile, or that of one of its links, can't work as it is written.
 *
 * @param owner where the profile stands, such as `cluster.become`
 */
export function checkProfile(owner: string, profile: unknown): void {
  const check = (subject: string, mistake: string | undefined): void => {
    if (mistake !== undefined) throw new UsageError(`In ${owner}, ${subject} ${mistake}.`);
  };
  check("the network", findMistake(profile));
  for (const [link, own] of Object.entries((profile as typeof reliable).links ?? {})) {
    const wrongName = LINK.test(link) ? undefined : 'must be written like "2>0", which leads from S2 to S0';
    check(`the link "${link}"`, wrongName ?? findMistake(own));
  }
}

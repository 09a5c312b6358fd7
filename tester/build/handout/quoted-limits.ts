/**
 * Keeps the limits that the students' pages quote, such as the time to elect a leader, in sync with the course's
 * raftlab.config.ts.
 */
import type { Bounds } from "../../settings";

/** A quoted limit. `after` matches the text right before its number, and a space in it matches any whitespace. */
type Limit = readonly [after: RegExp, bound: keyof Bounds];

/** The limits that each page quotes. */
export const QUOTED_LIMITS: Readonly<Record<string, readonly Limit[]>> = {
  "labs/2a/README.md": [
    [/\*\*There is a leader within/, "leaderWithinMs"],
    [/If messages are lost, you have/, "leaderUnderLossWithinMs"],
    [/between 1 and/, "quietMessagesASecond"],
    [/and several must fit into/, "leaderWithinMs"],
  ],
  "labs/2b/README.md": [[/The limit is/, "agreeWithinMs"]],
  "labs/px-1/README.md": [
    [/\*\*There is a leader within/, "leaderWithinMs"],
    [/and a command is applied within/, "agreeWithinMs"],
    [/If messages are lost, you have/, "leaderUnderLossWithinMs"],
    [/between 1 and/, "quietMessagesASecond"],
  ],
  "labs/vr-1/README.md": [
    [/A view change may take/, "leaderWithinMs"],
    [/you have/, "leaderWithinMs"],
    [/for each replica that can be down, plus another/, "leaderWithinMs"],
    [/at most/, "quietMessagesASecond"],
  ],
  "docs/students/limits.md": [
    [/\| there is a leader \|/, "leaderWithinMs"],
    [/\| there is a leader \| [^|]+\|/, "leaderUnderLossWithinMs"],
    [/\| agreement, once there is a leader \|/, "agreeWithinMs"],
    [/\| agreement, once there is a leader \| [^|]+\|/, "agreeUnderLossWithinMs"],
  ],
};

/**
 * Writes these limits into a page.
 *
 * @throws Error if the page no longer quotes a limit where `QUOTED_LIMITS` expects one
 */
export function withBounds(file: string, text: string, bounds: Bounds): string {
  return (QUOTED_LIMITS[file] ?? []).reduce((current, [after, bound]) => {
    const place = new RegExp(`(${after.source.replaceAll(" ", "\\s+")}\\s+)[\\d.,]+(\\s+)(s|ms|a|messages)\\b`);
    if (!place.test(current))
      throw new Error(`${file} has no number after ${after}: tester/build/handout/quoted-limits.ts expects one there`);
    return current.replace(place, (_, before: string, blank: string, unit: string) => {
      const number = unit === "s" ? bounds[bound].is / 1_000 : bounds[bound].is;
      return `${before}${number.toLocaleString("en-US")}${blank}${unit}`;
    });
  }, text);
}

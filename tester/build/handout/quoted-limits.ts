/** Keeps the limits that the handouts quote in sync with raftlab.config.ts. */
import type { Bounds } from "../../settings";

interface Limit {
  file: string;
  /** Matches the text right before the number. A space matches any whitespace. */
  after: RegExp;
  bound: keyof Bounds;
}

export const QUOTED_LIMITS: readonly Limit[] = [
  { file: "labs/2a/README.md", after: /\*\*There is a leader within/, bound: "leaderWithinMs" },
  { file: "labs/2a/README.md", after: /If messages are lost, you have/, bound: "leaderUnderLossWithinMs" },
  { file: "labs/2a/README.md", after: /between 1 and/, bound: "quietMessagesASecond" },
  { file: "labs/2a/README.md", after: /Several rounds of an election should fit into/, bound: "leaderWithinMs" },
  { file: "labs/2b/README.md", after: /The limit is/, bound: "agreeWithinMs" },
  { file: "labs/px-1/README.md", after: /\*\*There is a leader within/, bound: "leaderWithinMs" },
  { file: "labs/px-1/README.md", after: /and a command is applied within/, bound: "agreeWithinMs" },
  { file: "labs/px-1/README.md", after: /If messages are lost, you have/, bound: "leaderUnderLossWithinMs" },
  { file: "labs/vr-1/README.md", after: /A view change may take/, bound: "leaderWithinMs" },
  { file: "labs/vr-1/README.md", after: /you have/, bound: "leaderWithinMs" },
  { file: "labs/vr-1/README.md", after: /for each replica that can be down, plus another/, bound: "leaderWithinMs" },
  { file: "labs/vr-1/README.md", after: /at most/, bound: "quietMessagesASecond" },
  { file: "docs/students/limits.md", after: /\| there is a leader \|/, bound: "leaderWithinMs" },
  { file: "docs/students/limits.md", after: /\| there is a leader \| [^|]+\|/, bound: "leaderUnderLossWithinMs" },
  { file: "docs/students/limits.md", after: /\| agreement, once there is a leader \|/, bound: "agreeWithinMs" },
  {
    file: "docs/students/limits.md",
    after: /\| agreement, once there is a leader \| [^|]+\|/,
    bound: "agreeUnderLossWithinMs",
  },
];

/**
 * Writes these limits into a page.
 *
 * @throws Error if the page no longer quotes a limit where `QUOTED_LIMITS` expects one
 */
export function withBounds(file: string, text: string, bounds: Bounds): string {
  return QUOTED_LIMITS.filter((promise) => promise.file === file).reduce((now, { after, bound }) => {
    const place = new RegExp(`(${after.source.replaceAll(" ", "\\s+")}\\s+)[\\d.,]+(\\s+)(s|ms|a|messages)\\b`);
    if (!place.test(now))
      throw new Error(`${file} has no number after ${after}: tester/build/handout/quoted-limits.ts expects one there`);
    return now.replace(place, (_, before: string, blank: string, unit: string) => {
      const number = unit === "s" ? bounds[bound].is / 1_000 : bounds[bound].is;
      return `${before}${number.toLocaleString("en-US")}${blank}${unit}`;
    });
  }, text);
}

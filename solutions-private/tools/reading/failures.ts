/**
 * The example failures in the students' guide. `npm run tools -- reading` generates that page's messages and pictures,
 * but not its prose.
 */

export const PAGE = "docs/students/reading-a-failure.md";

export interface Failure {
  /** The name of the failure's screenshot. */
  name: string;
  /** The program in the bank that fails. The page doesn't name it. */
  mutant: string;
  token: string;
}

/** The failures, in page order. */
export const FAILURES: readonly Failure[] = [
  { name: "two-leaders", mutant: "two-votes-a-term", token: "2a/duelling-candidates/1" },
  { name: "no-leader", mutant: "candidate-never-tries-again", token: "2a/re-election/2" },
  { name: "an-older-log-wins", mutant: "vote-without-up-to-date-check", token: "2b/disconnected-follower/5" },
  { name: "a-hole-before", mutant: "prev-term-not-checked", token: "2b/rejoin-of-partitioned-leader/1" },
  { name: "too-few-copies", mutant: "half-commits", token: "2b/even-cluster/1" },
  { name: "a-forgotten-promise", mutant: "vote-answered-before-it-is-saved", token: "2c/vote-outlives-crash/1" },
  { name: "a-log-that-is-gone", mutant: "log-not-read-back", token: "2c/servers-restart/1" },
  { name: "back-in-time", mutant: "stale-snapshot-rewinds", token: "2d/snapshot-basic/5" },
  { name: "done-twice", mutant: "no-duplicate-detection", token: "3a/unreliable/1" },
  { name: "the-log-stays", mutant: "max-raft-state-ignored", token: "3b/snapshot-size/1" },
];

/** The failure that the README shows as an animation. */
export const ANIMATED = { name: "an-older-log-wins", file: "docs/students/a-failure.svg" };

export const WINDOW = { width: 1_100, height: 760 };

/** Returns the path of a failure's screenshot, relative to the page's folder. */
export function pictureFile({ name }: Failure): string {
  return `failures/${name}.png`;
}

/** Matches the text of each message on the page. */
export const MESSAGES = /(?<=^```text\n)[^]*?(?=\n```$)/gm;

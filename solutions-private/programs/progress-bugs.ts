/** Bugs about progress that show only in a cluster at rest, or after unlucky random draws. */
import reported from "../evidence/reported-bugs.json";
import { bankOf } from "./bank";
import type { Change, Changed } from "./change";

interface ProgressBug {
  /** The test that it fails in its own lab part, as `2b/random-faults`, and the law. */
  test: string;
  law: RegExp;
  program: Changed;
}

function plantedIn(base: string, changes: readonly Change[]): Changed {
  const variant = bankOf("raft").variants.find(({ name }) => name === base)!;
  return { ...variant, changes: [...variant.changes, ...changes] };
}

function reportedBug(name: string): Changed {
  const { base, changes } = reported.cases.find((each) => each.name === name)!;
  return plantedIn(base, changes as Change[]);
}

export const PROGRESS_BUGS: Readonly<Record<string, ProgressBug>> = {
  "election-jitter-drawn-once": {
    test: "2a/servers-in-step",
    law: /^leader$/,
    program: reportedBug("election-jitter-drawn-once"),
  },
  "next-index-stuck-below-match": {
    test: "2b/random-faults",
    law: /^traffic$/,
    program: reportedBug("next-index-stuck-below-match"),
  },
  "failed-call-repeated-at-once": {
    test: "2b/random-faults",
    law: /^traffic$/,
    program: plantedIn("deadlines", [{ find: "        await latido;\n", replace: "" }]),
  },
  "any-later-term-restarts-timer": {
    test: "2b/random-faults",
    law: /^(leader|agreement)$/,
    program: plantedIn("reference", [
      { find: 'if (this.role === "leader") this.resetElectionTimer();', replace: "this.resetElectionTimer();" },
    ]),
  },
  "steps-back-over-missing-entries": {
    test: "2c/long-wrong-log",
    law: /^a-leader-repairs-a-long-log-quickly$/,
    program: reportedBug("steps-back-over-missing-entries"),
  },
  "snapshot-trigger-lost-during-build": {
    test: "3b/crashes-around-saves",
    law: /^state-size$/,
    program: reportedBug("snapshot-trigger-lost-during-build"),
  },
};

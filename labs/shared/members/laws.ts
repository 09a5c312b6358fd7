/** The requirements that Lab 6 adds to the kit's demands. A test checks each with `demands.that`. */
import { law } from "raftlab/kit";

function requirement(id: string, title: string, section: string, what: string): ReturnType<typeof law> {
  return law(title, { id, source: `Raft dissertation ${section}`, isSafety: false }, () => ({
    unmet: ({ law: name, expected, got }) => (name === id ? { what, expected, got } : undefined),
  }));
}

export const changesAreMade = requirement(
  "changes-are-made",
  "A healthy cluster changes its voters in time",
  "§4.1",
  "The tester kept offering a safe change to the leader, but the voters didn't change.",
);

export const removedLeaderStepsDown = requirement(
  "removed-leader-steps-down",
  "A leader steps down after its removal",
  "§4.2.2",
  "A leader has applied its own removal, but it still leads that term.",
);

export const removedServerIsIgnored = requirement(
  "removed-server-is-ignored",
  "The leader stays while a removed server runs",
  "§4.2.3",
  "The leader stopped leading its term, although all voters were healthy.",
);

export const MEMBERSHIP_LAWS = [changesAreMade, removedLeaderStepsDown, removedServerIsIgnored];

/** Words any fact about a Raft run. */
import { brief } from "../../../engine/trace/brief";
import { formatSeconds } from "../../../engine/trace/event";
import type { Fact } from "../../diagnosis";
import type { RaftFact } from "../../raft/facts/facts";
import type { SafetyFact } from "../../raft/facts/safety";
import type { TraceIndex } from "../../trace-index";
import { describeForeignSnapshot } from "../shared-mistakes";
import { type Wording, toFact } from "../wording";
import { ELECTION_FACTS } from "./election-facts";
import { LOST_LEADER_FACTS } from "./lost-leader-facts";
import { REPLICATION_FACTS } from "./replication-facts";
import { TRAFFIC_FACTS } from "./traffic-facts";
import { VOTER_FACTS } from "./voter-facts";

const SAFETY_FACTS: Wording<SafetyFact> = {
  "leader-without-votes": () => "No server ever asked for a vote.",
  /** In term 2, S1 voted for S0 at 0.400 s, S1 voted for S2 at 0.410 s. */
  "votes-of-term": ({ term, votes }, { name }) =>
    `In term ${term}, ${votes.map(({ server, to, atUs }) => `${name(server)} voted for ${name(to)} at ${formatSeconds(atUs)}`).join(", ")}.`,
  /** When S0 applied index 2, only 1 of 3 servers had saved it. */
  "unsaved-entry": ({ apply, holders, servers }, { name }) =>
    `When ${name(apply.server)} applied index ${apply.index}, only ${holders} of ${servers} servers had saved it.`,
  /** On S0, start returned index 1 for "x". */
  "other-command": ({ start, promised }, { name }) =>
    `On ${name(start.server)}, start returned index ${promised} for ${brief(start.command)}.`,
  "other-snapshot": ({ sent }, names) => `${describeForeignSnapshot(sent, names)}.`,
  /** S0 saved a log that starts with the command for index 5, but its snapshot ends at index 5. */
  "misplaced-log": ({ server, first, base }, { name }) =>
    `${name(server)} saved a log that starts with the command for index ${first}, but its snapshot ends at index ${base}.`,
};

const FACTS: Wording<RaftFact, TraceIndex> = {
  ...ELECTION_FACTS,
  ...LOST_LEADER_FACTS,
  ...REPLICATION_FACTS,
  ...TRAFFIC_FACTS,
  ...SAFETY_FACTS,
  ...VOTER_FACTS,
};

/** A report gives some facts the kind of a similar one, so that both lead to the same code. */
const REPORTED_KINDS: Partial<Record<RaftFact["kind"], string>> = {
  "only-server": "alone",
  "lone-leader": "alone",
  "leader-without-votes": "no-candidate",
  "unanswered-votes": "no-reply",
  "votes-of-term": "votes",
  "gap-before-election": "no-heartbeat",
};

/** The sentences that name the method `start`, which other languages spell differently. */
const ABOUT_START: readonly RaftFact["kind"][] = ["start-refuses", "not-sent", "other-command"];

export function wordRaftFact(found: RaftFact, run: TraceIndex): Fact {
  const fact = toFact(FACTS, found, run);
  const opening =
    "noFollowerApplied" in found && found.noFollowerApplied ? "No follower has ever applied an entry. " : "";
  return {
    ...fact,
    kind: REPORTED_KINDS[found.kind] ?? found.kind,
    text: `${opening}${fact.text}`,
    ...(ABOUT_START.includes(found.kind) && { method: "start" }),
  };
}

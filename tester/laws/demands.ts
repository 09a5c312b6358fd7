/**
 * The failure message for each kind of demand, which is progress that a scenario requires in time
 * (engine/cluster/demands.ts). It also has the law that turns an unmet demand into a violation.
 */
import { describeExpected } from "../engine/trace/event-describer";
import { formatSeconds, type DemandName, type EventOf, type TrafficLimit } from "../engine/trace/event";
import type { CheckKind, Law } from "./law";
import type { Violation } from "./violation";

/** A kind of demand, with the text that is printed when a cluster doesn't meet it. */
interface Demand {
  title: string;
  source: string;
  what: string;
  /** See the violation's `method`. */
  method?: "start";
  kind: CheckKind;
  /** See {@link Law.isSafety}. */
  isSafety: boolean;
  /** See the violation's `isBeyondLuck`. */
  isBeyondLuck?: true;
}

export const DEMANDS: Readonly<Record<DemandName, Demand>> = {
  leader: {
    title: "A healthy majority elects a leader in time",
    source: "Raft §5.2",
    what: "A majority is up and connected, but it has no leader.",
    kind: "deadline",
    isSafety: false,
  },
  "same-term": {
    title: "Every server learns the leader's term",
    source: "Raft §5.1, §5.2",
    what: "A leader was elected, but some healthy servers are in another term.",
    // Not a deadline: one more election also breaks this demand, and waiting longer wouldn't help then.
    kind: "other",
    isSafety: false,
  },
  calm: {
    title: "A healthy leader stays leader",
    source: "Raft §5.2",
    what: "The leader stopped leading its term although nothing was wrong.",
    kind: "other",
    isSafety: false,
  },
  "no-leader-without-majority": {
    title: "No leader without a majority",
    source: "Raft §5.2",
    what: "A server became leader although it can't reach a majority.",
    kind: "other",
    isSafety: true,
  },
  "no-commit-without-majority": {
    title: "Nothing is committed without a majority",
    source: "Raft §5.3",
    what: "An entry was applied although no majority could have stored it.",
    kind: "other",
    isSafety: true,
  },
  agreement: {
    title: "A healthy majority reaches agreement in time",
    source: "Raft §5.3",
    what: "A majority is up and connected, but a command isn't applied on every server that should have it.",
    method: "start",
    kind: "deadline",
    isSafety: false,
  },
  traffic: {
    title: "Servers send only as many messages as Raft needs",
    source: "Raft §5.2, §5.3",
    what: "The traffic between the servers is outside this test's limits.",
    kind: "other",
    isSafety: false,
  },
  "index-of-start": {
    title: "start returns the index that the command will have",
    source: "Raft §5.3",
    what: "The call to start() returned an index that the command can't have.",
    method: "start",
    kind: "other",
    isSafety: true,
  },
  "state-size": {
    title: "A snapshot makes the log shorter",
    source: "Raft §7",
    what: "Raft's saved state is too large. Snapshots should keep it small.",
    kind: "other",
    isSafety: false,
    isBeyondLuck: true,
  },
  "snapshot-size": {
    title: "A snapshot holds the state, not its history",
    source: "Raft §7",
    what: "A snapshot is too large for the data that the service holds.",
    kind: "other",
    isSafety: false,
    isBeyondLuck: true,
  },
  "no-snapshot": {
    title: "No snapshot if there is no size limit",
    source: "",
    what: "A server saved a snapshot although its maxRaftState says that there is no limit.",
    kind: "other",
    isSafety: false,
    isBeyondLuck: true,
  },
  operation: {
    title: "A healthy majority answers its clients in time",
    source: "Raft §8",
    what: "A majority is up and connected, but an operation isn't answered.",
    kind: "deadline",
    isSafety: false,
  },
  "no-answer-without-majority": {
    title: "No answer without a majority",
    source: "Raft §8",
    what: "A client got an answer although it can't reach a majority.",
    kind: "other",
    isSafety: true,
  },
  "longest-wait": {
    title: "No client waits too long",
    source: "Raft §8",
    what: "A client waited too long although a majority could have served it.",
    kind: "other",
    isSafety: false,
  },
  "operation-speed": {
    title: "An operation takes much less time than a heartbeat interval",
    source: "Raft §8",
    what: "Operations on a healthy network are slow.",
    kind: "other",
    isSafety: false,
  },
  recovery: {
    title: "A restarted replica recovers in time",
    source: "VR §4.3",
    what: "A majority still has the log and a primary, but a restarted replica executes nothing new.",
    kind: "deadline",
    isSafety: false,
  },
  own: {
    title: "The test's own check must pass",
    source: "",
    what: "A check made with demands.that() failed.",
    kind: "wrong result",
    isSafety: false,
  },
  end: {
    title: "The test finishes in time",
    source: "",
    what: "This test didn't finish within an hour of virtual time, because the program is slow at every step.",
    kind: "other",
    isSafety: false,
  },
};

function describeTraffic({ bound, unit }: TrafficLimit): string {
  if (unit === undefined) return `The servers send too ${bound === "upper" ? "much" : "little"}.`;
  return `The servers send too ${bound === "upper" ? "many" : "few"} ${unit}.`;
}

/** Returns the violation that an `unmet` event reports. */
export function violationOfUnmet(event: EventOf<"unmet">): Violation {
  const { n, atUs, demand, servers, got, traffic, meanwhile, debt } = event;
  const { title, source, method, isBeyondLuck = event.isBeyondLuck } = DEMANDS[demand];
  const what = traffic === undefined ? DEMANDS[demand].what : describeTraffic(traffic);
  return {
    law: demand,
    title,
    source,
    often: "",
    n,
    atUs,
    frames: [],
    what,
    servers,
    expected: describeExpected(event),
    got,
    method,
    traffic,
    ...(meanwhile !== undefined && { meanwhile, debt }),
    ...(isBeyondLuck && { isBeyondLuck }),
  };
}

/**
 * A wait may have a longer limit than a requirement that the monitor watches, and missing both mustn't cost less. So if
 * no luck explains an earlier breach of the same demand, the violation costs points at once, and cites that breach.
 */
export function withEarlierBreach<V extends Violation>(violation: V, breach: EventOf<"unmet"> | undefined): V {
  if (violation.isBeyondLuck || !breach?.isBeyondLuck || breach.demand !== violation.law) return violation;
  const missed = `At ${formatSeconds(breach.atUs)}, a limit was already missed: expected ${breach.expected}.`;
  return { ...violation, isBeyondLuck: true, meanwhile: `${missed} ${breach.meanwhile}` };
}

/** Turns an `unmet` event of the trace into a violation. */
export const demands: Law = {
  name: "demand",
  title: "",
  source: "",
  watches: ["unmet"],
  fold: () => (event) => (event.kind === "unmet" ? violationOfUnmet(event) : undefined),
};

import type { DemandName } from "../engine/trace/event";
import type { Law } from "./law";

/** The text that is printed when a cluster doesn't meet a scenario's demand. */
interface DemandWords {
  title: string;
  source: string;
  what: string;
}

export const DEMANDS: Readonly<Record<DemandName, DemandWords>> = {
  leader: {
    title: "A healthy majority elects a leader in time",
    source: "Raft §5.2",
    what: "A majority is up and connected, but it has no leader.",
  },
  "same-term": {
    title: "Every server learns the leader's term",
    source: "Raft §5.1, §5.2",
    what: "A leader was elected, but some healthy servers are in another term.",
  },
  calm: {
    title: "No unnecessary elections",
    source: "Raft §5.2",
    what: "The leader changed although nothing was wrong.",
  },
  "no-leader-without-majority": {
    title: "No leader without a majority",
    source: "Raft §5.2",
    what: "A server became leader although it can't reach a majority.",
  },
  "no-commit-without-majority": {
    title: "Nothing is committed without a majority",
    source: "Raft §5.3",
    what: "An entry was applied although no majority could have stored it.",
  },
  agreement: {
    title: "A healthy majority reaches agreement in time",
    source: "Raft §5.3",
    what: "A majority is up and connected, but a command isn't applied on every server that should have it.",
  },
  traffic: {
    title: "Servers send only as many messages as Raft needs",
    source: "Raft §5.2, §5.3",
    what: "The servers send too many messages, or too few.",
  },
  "index-of-start": {
    title: "start returns the index that the command will have",
    source: "Raft §5.3",
    what: "The call to start() returned an index that the command can't have.",
  },
  "state-size": {
    title: "A snapshot makes the log shorter",
    source: "Raft §7",
    what: "Raft's saved state is too large. Snapshots should keep it small.",
  },
  "snapshot-size": {
    title: "A snapshot holds the state, not its history",
    source: "Raft §7",
    what: "A snapshot is too large for the data that the service holds.",
  },
  "no-snapshot": {
    title: "No snapshot if there is no size limit",
    source: "",
    what: "A server saved a snapshot although its maxRaftState says that there is no limit.",
  },
  operation: {
    title: "A healthy majority answers its clients in time",
    source: "Raft §8",
    what: "A majority is up and connected, but an operation isn't answered.",
  },
  "no-answer-without-majority": {
    title: "No answer without a majority",
    source: "Raft §8",
    what: "A client got an answer although it can't reach a majority.",
  },
  "longest-wait": {
    title: "No client waits too long",
    source: "Raft §8",
    what: "A client waited too long although a majority could have served it.",
  },
  "operation-speed": {
    title: "An operation takes much less time than a heartbeat interval",
    source: "Raft §8",
    what: "Operations on a healthy network are slow.",
  },
  recovery: {
    title: "A restarted replica recovers in time",
    source: "VR §4.3",
    what: "A majority still has the log and a primary, but a restarted replica executes nothing new.",
  },
  own: {
    title: "The test's own check must pass",
    source: "",
    what: "A check made with demands.that() failed.",
  },
  end: {
    title: "The test finishes in time",
    source: "",
    what: "This test didn't finish within an hour of virtual time, because the program is slow at every step.",
  },
};

/** Turns an `unmet` event of the trace into a violation. */
export const demands: Law = {
  name: "demand",
  title: "",
  source: "",
  kinds: ["unmet"],
  fold: () => (event) => {
    if (event.kind !== "unmet") return undefined;
    const { demand, servers, expected, got } = event;
    return { law: demand, ...DEMANDS[demand], servers, expected, got };
  },
};

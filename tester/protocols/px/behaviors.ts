/** The behaviors that runs must show, in Multi-Paxos terms. */
import { BEHAVIORS, type Behavior, type BehaviorCheck } from "../../laws/behaviors";
import { PAXOS_MODERATE, PAXOS_SIMPLE } from "./law-words";

export const behaviors: Readonly<Record<Behavior, BehaviorCheck>> = {
  election: {
    ...BEHAVIORS.election,
    source: `${PAXOS_SIMPLE} §2.4`,
    what: "No server became leader in this run.",
    expected: "a server that leads with a ballot of its own",
  },
  "re-election": {
    ...BEHAVIORS["re-election"],
    source: `${PAXOS_SIMPLE} §3`,
    what: "No second server became leader in this run.",
  },
  agreement: {
    ...BEHAVIORS.agreement,
    source: `${PAXOS_SIMPLE} §3`,
    what: "No command was decided in this run.",
    expected: "a command that a majority of the servers applies",
  },
  succession: {
    ...BEHAVIORS.succession,
    source: `${PAXOS_SIMPLE} §3`,
    what: "All decided commands came from a single ballot in this run.",
    expected: "commands from two leaders' ballots, each applied by a majority of the servers",
  },
  recovery: { ...BEHAVIORS.recovery, source: `${PAXOS_SIMPLE} §2.5` },
  compaction: {
    ...BEHAVIORS.compaction,
    source: `${PAXOS_MODERATE} §4.2`,
    what: "No server discarded old slots in this run.",
    expected: "a server that saves a snapshot and a smaller state than before",
  },
  service: { ...BEHAVIORS.service, source: `${PAXOS_SIMPLE} §3` },
  failover: {
    ...BEHAVIORS.failover,
    source: `${PAXOS_SIMPLE} §3`,
    what: "Clients got answers under only one ballot in this run.",
    expected: "writes that are answered under one leader's ballot, and then under another's",
  },
};

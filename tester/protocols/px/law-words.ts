/** The titles and sources of the general laws and demands for Multi-Paxos. */
import type { LawWording } from "../protocol";

export const PAXOS_SIMPLE = "Paxos Made Simple";
export const PAXOS_MODERATE = "Paxos Made Moderately Complex";

export const lawWords: LawWording = {
  "one-leader-a-term": {
    title: "At most one leader for each ballot",
    source: `${PAXOS_SIMPLE} §2.2`,
  },
  "terms-never-go-back": {
    title: "A server's promised ballot never goes back",
    source: `${PAXOS_SIMPLE} §2.2`,
  },
  "elected-by-a-majority": {
    title: "A leader needs promises from a majority",
    source: `${PAXOS_SIMPLE} §2.2`,
  },
  "start-keeps-its-promise": { source: `${PAXOS_SIMPLE} §3` },
  "only-started-commands": { source: `${PAXOS_SIMPLE} §3` },
  "applied-in-order": {
    title: "Slots are applied in order, each once",
    source: `${PAXOS_MODERATE} (replica)`,
  },
  "snapshots-cover-what-was-applied": {
    title: "A server keeps each snapshot unchanged and with the right slot",
    source: `${PAXOS_MODERATE} §4.2`,
  },
  "same-command-same-index": {
    title: "All servers apply the same command at the same slot",
    source: `${PAXOS_SIMPLE} §2.2`,
  },
  "committed-by-a-majority": {
    title: "A command is applied only after a majority accepts it",
    source: `${PAXOS_SIMPLE} §2.2`,
  },
  linearizable: { source: `${PAXOS_SIMPLE} §3` },
  "answered-by-the-service": { source: `${PAXOS_SIMPLE} §3` },

  leader: { source: `${PAXOS_SIMPLE} §2.4` },
  "same-term": {
    title: "Every server learns the leader's ballot",
    source: `${PAXOS_SIMPLE} §2.2`,
  },
  calm: {
    title: "No unnecessary leader changes",
    source: `${PAXOS_SIMPLE} §2.4`,
  },
  "no-leader-without-majority": { source: `${PAXOS_SIMPLE} §2.2` },
  "no-commit-without-majority": {
    title: "Nothing is decided without a majority",
    source: `${PAXOS_SIMPLE} §2.2`,
  },
  agreement: { source: `${PAXOS_SIMPLE} §2.3, §3` },
  traffic: {
    title: "Servers send only as many messages as the protocol needs",
    source: `${PAXOS_SIMPLE} §3`,
  },
  "index-of-start": { source: `${PAXOS_SIMPLE} §3` },
  "state-size": {
    title: "A snapshot makes the saved state smaller",
    source: `${PAXOS_MODERATE} §4.2`,
  },
  "snapshot-size": { source: `${PAXOS_MODERATE} §4.2` },
  operation: { source: `${PAXOS_SIMPLE} §3` },
  "no-answer-without-majority": { source: `${PAXOS_SIMPLE} §2.2` },
  "longest-wait": { source: `${PAXOS_SIMPLE} §3` },
  "operation-speed": { source: `${PAXOS_SIMPLE} §3` },
};

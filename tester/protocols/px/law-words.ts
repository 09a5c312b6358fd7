/** The titles and sources of the general laws and demands for Multi-Paxos. */
import type { WordsOfLaws } from "../protocol";

export const SIMPLE = "Paxos Made Simple";
export const MODERATE = "Paxos Made Moderately Complex";

export const lawWords: WordsOfLaws = {
  "one-leader-a-term": {
    title: "At most one leader for each ballot",
    source: `${SIMPLE} §2.2`,
  },
  "terms-never-go-back": {
    title: "A server's promised ballot never goes back",
    source: `${SIMPLE} §2.2`,
  },
  "elected-by-a-majority": {
    title: "A leader needs promises from a majority",
    source: `${SIMPLE} §2.2`,
  },
  "start-keeps-its-promise": { source: `${SIMPLE} §3` },
  "only-started-commands": { source: `${SIMPLE} §3` },
  "applied-in-order": {
    title: "Slots are applied in order, each once",
    source: `${MODERATE} (replica)`,
  },
  "snapshots-cover-what-was-applied": {
    title: "A server keeps each snapshot unchanged and with the right slot",
    source: `${MODERATE} §4.2`,
  },
  "same-command-same-index": {
    title: "All servers apply the same command at the same slot",
    source: `${SIMPLE} §2.2`,
  },
  "committed-by-a-majority": {
    title: "A command is applied only after a majority accepts it",
    source: `${SIMPLE} §2.2`,
  },
  linearizable: { source: `${SIMPLE} §3` },
  "answered-by-the-service": { source: `${SIMPLE} §3` },

  leader: { source: `${SIMPLE} §2.4` },
  "same-term": {
    title: "Every server learns the leader's ballot",
    source: `${SIMPLE} §2.2`,
  },
  calm: {
    title: "No unnecessary leader changes",
    source: `${SIMPLE} §2.4`,
  },
  "no-leader-without-majority": { source: `${SIMPLE} §2.2` },
  "no-commit-without-majority": {
    title: "Nothing is decided without a majority",
    source: `${SIMPLE} §2.2`,
  },
  agreement: { source: `${SIMPLE} §2.3, §3` },
  traffic: {
    title: "Servers send only as many messages as the protocol needs",
    source: `${SIMPLE} §3`,
  },
  "index-of-start": { source: `${SIMPLE} §3` },
  "state-size": {
    title: "A snapshot makes the saved state smaller",
    source: `${MODERATE} §4.2`,
  },
  "snapshot-size": { source: `${MODERATE} §4.2` },
  operation: { source: `${SIMPLE} §3` },
  "no-answer-without-majority": { source: `${SIMPLE} §2.2` },
  "longest-wait": { source: `${SIMPLE} §3` },
  "operation-speed": { source: `${SIMPLE} §3` },
};

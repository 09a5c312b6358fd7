/** The titles and sources of the general laws and demands for Viewstamped Replication. */
import type { LawWording } from "../protocol";

export const lawWords: LawWording = {
  "one-leader-a-term": {
    title: "At most one primary in each view",
    source: "VR §4",
  },
  "terms-never-go-back": { title: "A replica's view never goes back" },
  "start-keeps-its-promise": { source: "VR §4.1 step 3" },
  "only-started-commands": { source: "VR §4.1 step 3" },
  "applied-in-order": { source: "VR §4.1 step 7" },
  "snapshots-cover-what-was-applied": {
    title: "A replica keeps each checkpoint unchanged and with the right op-number",
    source: "VR §5.1",
  },
  "same-command-same-index": { source: "VR §8.1" },
  "committed-by-a-majority": { source: "VR §4.1 step 5" },
  linearizable: { source: "VR §4.1" },
  "answered-by-the-service": { source: "VR §4.1" },

  leader: {
    title: "A healthy majority gets a primary in time",
    source: "VR §4.2",
  },
  "same-term": {
    title: "Every replica learns the current view",
    source: "VR §4.2 step 5",
  },
  calm: {
    title: "No unnecessary view changes",
    source: "VR §4.2 step 1",
  },
  "no-leader-without-majority": {
    title: "No primary without a majority",
    source: "VR §4.2 step 3",
  },
  "no-commit-without-majority": { source: "VR §4.1 step 5" },
  agreement: { source: "VR §4.1, §5.2" },
  traffic: {
    title: "Servers send only as many messages as the protocol needs",
    source: "VR §4.1",
  },
  "index-of-start": { source: "VR §4.1 step 3" },
  "state-size": {
    title: "A checkpoint makes the log shorter",
    source: "VR §5.1",
  },
  "snapshot-size": { source: "VR §5.1" },
  operation: { source: "VR §4.1" },
  "no-answer-without-majority": { source: "VR §4.1 step 5" },
  "longest-wait": { source: "VR §4.1" },
  "operation-speed": { source: "VR §4.1" },
};

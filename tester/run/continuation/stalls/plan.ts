/** What an audit with stalls plays in each kind of test. It leaves out most of what earlier lab parts cover. */
import type { Scenario } from "../../../course/scenario";
import * as episode from "./episodes";

interface Plan {
  /** Each episode with its number of rounds. Every round gets further into the threads' code. */
  episodes: [episode.Episode, number][];
  hasSweep: boolean;
}

const ELECTIONS: Plan = {
  episodes: [
    [episode.rivals, 3],
    [episode.twoRequests, 2],
    [episode.candidateAgain, 2],
    [episode.newLeader, 3],
  ],
  hasSweep: false,
};

const LOG: Plan = {
  episodes: [
    [episode.newLeader, 3],
    [episode.oldRequest, 2],
    [episode.leaderAgain, 1],
    [episode.candidateAgain, 1],
    [episode.rivals, 1],
    [episode.traffic, 1],
  ],
  hasSweep: true,
};

const SNAPSHOTS: Plan = {
  episodes: [
    [episode.overtakenBySnapshot, 3],
    [episode.installation, 2],
    [episode.compaction, 2],
  ],
  hasSweep: false,
};

const SERVICE: Plan = {
  episodes: [
    [episode.lateCommit, 1],
    [episode.lateResult, 2],
    [episode.newLeader, 1],
    [episode.traffic, 1],
  ],
  hasSweep: true,
};

const SERVICE_SNAPSHOTS: Plan = {
  episodes: [
    [episode.overtakenBySnapshot, 1],
    [episode.installation, 1],
    [episode.compaction, 2],
  ],
  hasSweep: false,
};

export function planFor({ abilities, service, snapshotEvery, maxRaftState = -1 }: Scenario): Plan {
  if (service !== undefined) return maxRaftState >= 0 ? SERVICE_SNAPSHOTS : SERVICE;
  if (snapshotEvery !== undefined) return SNAPSHOTS;
  return abilities?.mayStart ? LOG : ELECTIONS;
}

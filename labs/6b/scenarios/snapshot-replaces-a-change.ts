/** A snapshot discards a conflicting log, and with it any change in that log, wherever that change is. */
import { goal, scenario, type ScenarioContext } from "raftlab/kit";
import { reboot, submitMany } from "../../shared/cluster-steps";
import { BEYOND_A_TAIL, SNAPSHOT_EVERY, upToASnapshot } from "../../shared/compaction";
import { otherVoters, readyLeader, shrinkTo } from "../../shared/members/changes";
import { electAtOnce, ELECTION_FAULTS, leadsAtOnce } from "../../shared/members/next-leader";
import { offerAfter, subjectOf } from "../../shared/members/offers";
import { healAndCatchUp, mustLead, oneVoterGoesOn, outvote, twoVotersGoOn } from "../../shared/members/probes";

const installs = goal("a server with an open change gets a snapshot");

/** The indexes of the lost change and of the lost log's last entry, counted from the snapshot's last index. */
const LOST_LOGS = [
  { change: -15, end: -15, subject: "follower", restarts: false },
  { change: -15, end: 5, subject: "leader", restarts: false },
  { change: 0, end: 0, subject: "follower", restarts: false },
  { change: 1, end: 1, subject: "follower", restarts: false },
  { change: 5, end: 8, subject: "leader", restarts: false },
  { change: 5, end: 5, subject: "follower", restarts: true },
] as const;

export default scenario(
  "a snapshot replaces an open change",
  {
    plan: "cut off a leader with an open change, trim the other logs, and make that server lead again.",
    points: 13,
    goals: ["compaction", installs, leadsAtOnce],
    servers: 5,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: [...ELECTION_FAULTS, "disconnect", "snapshot"],
  },
  async (context) => {
    await shrinkTo(context, 3);
    await replaceEach(context, LOST_LOGS);
  },
);

/** No change is committed until the end, so the snapshot has the first configuration. */
export const firstChange = scenario(
  "a snapshot replaces a log's first change",
  {
    plan: "replace the only change in a server's log with a snapshot, and make that server lead.",
    points: 4,
    goals: ["compaction", installs, leadsAtOnce],
    servers: 3,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: [...ELECTION_FAULTS, "disconnect", "snapshot"],
  },
  async (context) => {
    await replaceEach(context, LOST_LOGS.slice(0, 2));
    await oneVoterGoesOn(context);
  },
);

/** Replaces each log among three voters, and makes its server lead. Then one voter is removed. */
async function replaceEach(context: ScenarioContext, logs: readonly (typeof LOST_LOGS)[number][]): Promise<void> {
  const { cluster } = context;
  for (const { change, end, subject, restarts } of logs) {
    const leader = await readyLeader(context);
    const { applied, restored } = cluster.server(leader);
    const last = Math.ceil((applied + 1 + BEYOND_A_TAIL) / SNAPSHOT_EVERY) * SNAPSHOT_EVERY;
    const server = subjectOf(cluster, leader, subject);
    cluster.disconnect(leader);
    const accepted = await offerAfter(context, leader, last + change - applied - 1, server);
    await submitMany(context, leader, "set a", end - change);
    if (accepted === undefined || !(await outvote(context, accepted))) return twoVotersGoOn(context);
    await upToASnapshot(context, last - applied - 1);
    await healAndCatchUp(context);
    cluster.mark(installs.name, cluster.server(leader).restored > restored);
    if (restarts) await reboot(cluster, leader);
    await electAtOnce(context, leader);
    await mustLead(context, leader, subject === "follower" ? server : otherVoters(cluster, leader)[0]);
  }
  await shrinkTo(context, 2);
}

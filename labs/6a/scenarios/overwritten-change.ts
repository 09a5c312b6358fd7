/**
 * When a change is cut from a log, the configuration before it holds again (dissertation §4.1). It doesn't matter where
 * the cut is, how the server got the change, or what replaces it.
 */
import { ARRIVAL_MS, SAVED_MS, scenario, type NodeId, type ScenarioContext } from "raftlab/kit";
import { reboot, splitOff } from "../../shared/cluster-steps";
import {
  beginChange,
  finishChange,
  offer,
  otherVoters,
  readyLeader,
  shrinkTo,
  toggled,
  type Accepted,
} from "../../shared/members/changes";
import { electAtOnce, ELECTION_FAULTS, leadsAtOnce } from "../../shared/members/next-leader";
import { offerAfter, subjectOf, type Subject } from "../../shared/members/offers";
import {
  healAndCatchUp,
  mustLead,
  oneVoterGoesOn,
  outvote,
  overwrite,
  overwritten,
  twoVotersGoOn,
} from "../../shared/members/probes";

/** Who each change is about, how many lost commands precede it, and whether its server restarts after the cut. */
const LOST_CHANGES = [
  { subject: "follower", after: 0, restarts: false },
  { subject: "follower", after: 3, restarts: false },
  { subject: "follower", after: 0, restarts: true },
  { subject: "leader", after: 0, restarts: false },
  { subject: "spare", after: 0, restarts: false },
] as const;

export default scenario(
  "a change is overwritten",
  {
    plan: "overwrite removals and additions, and each time make a server that had one lead.",
    points: 6,
    goals: ["agreement", overwritten, leadsAtOnce],
    servers: 5,
    faults: [...ELECTION_FAULTS, "disconnect"],
  },
  async (context) => {
    await anotherChangeReplacesIt(context);
    await shrinkTo(context, 3);
    await loseEach(context, LOST_CHANGES);
  },
);

/** No change is committed until the end, so each lost one is its log's first, and all servers must vote again. */
export const firstChange = scenario(
  "a log's first change is overwritten",
  {
    plan: "overwrite the only change in a server's log, and make that server lead.",
    points: 3,
    goals: ["agreement", overwritten, leadsAtOnce],
    servers: 3,
    faults: [...ELECTION_FAULTS, "disconnect"],
  },
  async (context) => {
    await loseEach(
      context,
      LOST_CHANGES.filter(({ subject }) => subject !== "spare"),
    );
    await oneVoterGoesOn(context);
  },
);

/** Overwrites each change among three voters, and makes the server that had it lead. */
async function loseEach(context: ScenarioContext, changes: readonly (typeof LOST_CHANGES)[number][]): Promise<void> {
  const { cluster, demands } = context;
  for (const { subject, after, restarts } of changes) {
    if (subject === "spare") await cluster.restart(subjectOf(cluster, await demands.leader(), subject));
    const accepted = await strand(context, subject, after);
    if (accepted === undefined || !(await overwrite(context, accepted))) return twoVotersGoOn(context);
    const { leader, server } = accepted;
    if (restarts) await reboot(cluster, leader);
    await electAtOnce(context, leader);
    await mustLead(context, leader, subject === "follower" ? server : otherVoters(cluster, leader)[0]);
  }
}

/** Gives a leader a change that no other server has yet. Returns undefined if a leader that is cut off refuses it. */
async function strand(
  context: ScenarioContext,
  subject: Subject,
  after: number,
): Promise<(Accepted & { server: NodeId }) | undefined> {
  const { cluster } = context;
  if (after === 0) return beginChange(context, (leader) => subjectOf(cluster, leader, subject));
  const leader = await readyLeader(context);
  const server = subjectOf(cluster, leader, subject);
  cluster.disconnect(leader);
  const accepted = await offerAfter(context, leader, after, server);
  cluster.mark(overwritten.name, accepted !== undefined);
  return accepted && { ...accepted, server };
}

/** A follower gets a command and a change, and the next leader puts its own at the same two indexes. */
async function anotherChangeReplacesIt(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const leader = await readyLeader(context);
  await cluster.sleep(ARRIVAL_MS);
  const [follower, server] = otherVoters(cluster, leader);
  splitOff(cluster, leader, follower);
  const accepted = await offerAfter(context, leader, 1, server);
  await cluster.sleep(SAVED_MS);
  if (accepted === undefined || !(await outvote(context, accepted, follower))) return cluster.heal();
  const rival = await demands.leader();
  const replacement = await offer(context, rival, toggled(cluster.voters, leader));
  if (replacement !== undefined) await finishChange(context, replacement);
  if (!cluster.voters.includes(leader)) cluster.crash(leader);
  await healAndCatchUp(context);
  await electAtOnce(context, follower);
}

/**
 * With two removals, a leader and one follower would be a majority, while the other three servers elect their own
 * leader (dissertation §4.1).
 */
import {
  ARRIVAL_MS,
  committed,
  ELECTION_GRACE_MS,
  goal,
  SAVED_MS,
  scenario,
  SETTLE_MS,
  type ScenarioContext,
} from "raftlab/kit";
import { healAndAgree, splitOff, submit } from "../../shared/cluster-steps";
import { addServer, beginChange, offer, otherVoters, readyLeader, toggled } from "../../shared/members/changes";
import { offerEachChange, subjectOf, type Subject } from "../../shared/members/offers";
import { isDecided, twoVotersGoOn } from "../../shared/members/probes";

const isOfferedAnother = goal("a leader with an open change is offered another");
const commitsEarlier = goal("a leader with an open change commits the entry before it");

export default scenario(
  "a second change while one is open",
  {
    plan: "cut off a leader with an open change, offer it another, and let the others make their own.",
    points: 7,
    goals: ["agreement", isOfferedAnother, commitsEarlier],
    servers: 5,
    faults: ["partition", "crash", "disconnect", "hold"],
  },
  async (context) => {
    const { cluster } = context;
    for (const subject of ["follower", "spare"] as const) await earlierEntryCommits(context, subject);
    while (cluster.voters.length < cluster.size) await addServer(context);
    const first = await beginChange(context, (leader) => otherVoters(cluster, leader)[0]);
    const { leader, server, change } = first;
    const [mate, next] = otherVoters(cluster, leader, server);
    splitOff(cluster, leader, mate);
    cluster.mark(isOfferedAnother.name, cluster.server(leader).isLeader && !isDecided(cluster, first));
    // A refusal, an ordinary command and the passing of time must all leave the first change open.
    for (const waitMs of [0, ARRIVAL_MS, SETTLE_MS]) {
      await cluster.sleep(waitMs);
      await offer(context, leader, toggled(change.voters, next));
      await submit(context, leader, "set a");
    }
    await cluster.sleep(ELECTION_GRACE_MS);
    const rival = cluster.claimant(cluster.except(leader, mate)) ?? next;
    await committed(cluster, rival, await submit(context, rival, "set b"), SETTLE_MS);
    await committed(cluster, rival, await offer(context, rival, toggled(cluster.voters, leader)), SETTLE_MS);
    await twoVotersGoOn(context);
  },
);

/** The commit of an earlier entry leaves a change open. */
async function earlierEntryCommits(context: ScenarioContext, subject: Subject): Promise<void> {
  const { cluster } = context;
  if (subject === "spare" && cluster.voters.length === cluster.size) return;
  const leader = await readyLeader(context);
  await cluster.sleep(ARRIVAL_MS);
  const replies = cluster.hold({ to: leader });
  const earlier = await submit(context, leader, "set c");
  await cluster.sleep(SAVED_MS);
  const { nowUs } = cluster;
  const requests = cluster.hold({ from: leader, where: ({ sentAtUs }) => sentAtUs >= nowUs });
  const accepted = await offer(context, leader, toggled(cluster.voters, subjectOf(cluster, leader, subject)));
  cluster.release(replies);
  if (accepted !== undefined && (await committed(cluster, leader, earlier, SAVED_MS, commitsEarlier.name)))
    await offerEachChange(context, leader, accepted.change.voters);
  cluster.release(requests);
  await healAndAgree(context, "set d");
}

/**
 * The leader goes on until its removal is committed, without counting itself, and then steps down (dissertation
 * §4.2.2).
 */
import {
  AGREE_WITHIN_MS,
  committed,
  goal,
  SAVED_MS,
  scenario,
  SETTLE_MS,
  type NodeId,
  type ScenarioContext,
} from "raftlab/kit";
import { healAndAgree, splitOff } from "../../shared/cluster-steps";
import { asksForVotes, mustStay, mustStepDown } from "../../shared/members/after-removal";
import { beginChange, finishChange, otherVoters, toggle } from "../../shared/members/changes";
import { electAtOnce, ELECTION_FAULTS, leadsAtOnce } from "../../shared/members/next-leader";

const appliesOwnRemoval = goal("a leader applies its own removal");

export default scenario(
  "a leader removes itself",
  {
    plan: "remove one leader after another, with a partition or a restart around the commit.",
    points: 6,
    goals: ["succession", appliesOwnRemoval, leadsAtOnce, asksForVotes],
    servers: 5,
    faults: [...ELECTION_FAULTS, "disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    for (const fault of [reachHalf, standAgain]) {
      await fault(context, (await beginChange(context, (leader) => leader)).leader);
      await healAndAgree(context, "set a");
      for (const id of cluster.except(...cluster.voters)) cluster.crash(id);
    }

    for (let left = cluster.voters.length; left > 1; left--) {
      const accepted = await beginChange(context, (leader) => leader);
      const { leader, term } = accepted;
      if (await committed(cluster, leader, accepted, AGREE_WITHIN_MS, appliesOwnRemoval.name))
        await mustStepDown(context, leader, term);
      if (left === 3) await returnWithWholeLog(context, leader);
      await finishChange(context, accepted);
      if (cluster.voters.includes(leader)) await toggle(context, leader);
      cluster.crash(leader);
    }
    await demands.agree("set b");
  },
);

/** The leader's own copy would complete a majority. */
async function reachHalf({ cluster }: ScenarioContext, leader: NodeId): Promise<void> {
  splitOff(cluster, leader, ...otherVoters(cluster, leader).slice(0, 2));
  await cluster.sleep(SETTLE_MS);
}

/** Only the leader has its removal when it restarts. At first, its own vote would complete a majority. */
async function standAgain(context: ScenarioContext, leader: NodeId): Promise<void> {
  const { cluster } = context;
  cluster.disconnect(leader);
  await cluster.sleep(SAVED_MS);
  cluster.heal();
  await electAtOnce(context, leader);
}

/** A restart makes a removed leader forget the commit. It asks for votes, and its log is as good as anyone's. */
async function returnWithWholeLog(context: ScenarioContext, removed: NodeId): Promise<void> {
  const { cluster, demands } = context;
  // Its replies could depose a leader that still sends to it.
  const requests = cluster.hold({ to: removed, part: "request" });
  cluster.crash(removed);
  await demands.leader();
  await cluster.sleep(SETTLE_MS);
  const leader = await demands.leader();
  await cluster.restart(removed);
  await mustStay(context, { leader, term: cluster.server(leader).term }, removed);
  cluster.crash(removed);
  requests.drop();
}

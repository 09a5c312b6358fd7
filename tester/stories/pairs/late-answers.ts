/**
 * Checks that late replies are harmless. A server retries and moves on, and then the replies to its first requests
 * arrive.
 */
import type { Hold } from "../../engine/cluster/verbs";
import { stretch } from "../log-steps";
import { lateIn } from "./goals";
import { ELECTION_MS, goal, HEARTBEAT_MS, ROUND_TRIP_MS, USUALLY, type NodeId, type Stage, type Story } from "../kit";

/** A step that makes a server send requests. */
type Occasion = (stage: Stage, id: NodeId, leader: NodeId) => Promise<void>;

export const lateAnswers: Story = {
  name: "late-answers",
  summary: "delivered replies long after their requests",
  family: "old messages",
  goals: [goal("an answer reaches a server late", (run) => lateIn(run).length > 0)],
  audits: { log: [["loss"]] },
  walks: { elections: 1, log: 1 },
  async play(stage, first) {
    const { cluster, dice, servers } = stage;
    const occasion = dice.pick<Occasion>([
      campaigns,
      returns,
      ...(stage.setting.survivesCrashes ? [restarts, restarts] : []),
    ]);
    const asker = dice.pick(occasion === returns ? [first, dice.pick(servers)] : stage.except(first));
    const late = await heldAnswers(stage, asker, () => occasion(stage, asker, first));
    await stage.commit(await stage.leaderOf(), dice.int(0, 1));
    await cluster.sleep(2 * HEARTBEAT_MS);

    const leader = await stage.leaderOf();
    stage.split(stage.majorityWith([asker, leader]));
    await stage.commit(leader, dice.int(1, 2));
    // Usually pause the leader, so that it can't repair any damage.
    if (leader !== asker && dice.chance(USUALLY)) cluster.pause(leader);
    cluster.heal();
    cluster.release(late);
    await cluster.sleep(ROUND_TRIP_MS);
  },
};

/** Holds the replies to the first requests that `asker` sends during or after `begin`. */
async function heldAnswers({ cluster, servers }: Stage, asker: NodeId, begin: () => Promise<void>): Promise<Hold> {
  const late = cluster.hold({ from: servers, to: asker, part: "answer" });
  await begin();
  cluster.heal();
  const { length } = late.caught;
  await cluster.waitUpTo(ELECTION_MS, () => late.caught.length > length);
  await cluster.sleep(ROUND_TRIP_MS);
  late.close();
  return late;
}

async function campaigns(stage: Stage, id: NodeId, leader: NodeId): Promise<void> {
  const members = stage.majorityWith([id], leader);
  stage.split(members);
  await stage.triggerElection(members);
}

/** Cuts the server off while the others commit more entries. */
async function returns(stage: Stage, id: NodeId, leader: NodeId): Promise<void> {
  const rest = stage.except(id);
  if (id === leader) await stage.commit(id, stage.dice.int(0, 2));
  stage.split(rest);
  await stretch(stage, await stage.leaderOf(rest));
}

async function restarts({ cluster }: Stage, id: NodeId): Promise<void> {
  cluster.crash(id);
  await cluster.boot(id);
}

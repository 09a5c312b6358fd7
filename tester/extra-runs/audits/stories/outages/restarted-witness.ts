/**
 * Stories for protocols that keep their log only in memory. They check that old messages don't make a restarted server,
 * the witness, forget a commit. It shares that commit only with the leader, which is paused before it can repair
 * anything.
 */
import { reboot } from "../../../scripting/checks/reboot";
import { HEARTBEAT_MS, ROUND_TRIP_MS, type NodeId, type ScriptContext, type Story } from "../../../scripting/kit";

const common = {
  family: "old messages",
  needs: ["survivesCrashes", "forgets"],
  goals: reboot.goals!,
  audits: { log: [["loss"]] },
} as const;

export const answersAfterRestart: Story = {
  ...common,
  name: "answers-after-restart",
  summary: "delayed the first replies to a restarted server",
  async play(context, leader) {
    const { cluster } = context;
    const witness = context.rng.pick(context.except(leader));
    const late = cluster.hold({ to: witness, part: "answer" });
    await restart(context, witness);
    await cluster.sleep(ROUND_TRIP_MS);
    late.close();
    await cluster.sleep(2 * HEARTBEAT_MS);
    await commitWith(context, leader, witness);
    cluster.heal();
    cluster.release(late);
    await cluster.sleep(ROUND_TRIP_MS);
  },
};

export const requestsAfterRestart: Story = {
  ...common,
  name: "requests-after-restart",
  summary: "delivered old requests to a restarted server",
  audits: { log: [["loss"], ["loss"]] },
  async play(context, first) {
    const members = context.majorityWith([], first);
    const leader = await context.elect(members);
    const witness = members.find((id) => id !== leader)!;
    await commitWith(context, leader, witness);
    await restart(context, witness);
    const requests = context.past.requests().filter(({ to }) => to === witness);
    const latest = new Map(requests.map((each) => [each.method, each]));
    await context.cluster.deliverAgain([...latest.values()], { thenWaitMs: 1 });
  },
};

function restart({ cluster }: ScriptContext, id: NodeId): Promise<void> {
  cluster.crash(id);
  return cluster.boot(id);
}

/** Commits on a bare majority that includes the witness, and then pauses the leader. */
async function commitWith(context: ScriptContext, leader: NodeId, witness: NodeId): Promise<void> {
  context.split(context.majorityWith([leader, witness]));
  await context.commit(leader, 2);
  context.cluster.pause(leader);
}

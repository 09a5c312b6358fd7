/** Elects several leaders that each reach only some servers, so that old leaders return with conflicting entries. */
import { bounce } from "../outages/random-faults";
import { HEARTBEAT_MS, OFTEN, RARELY, ROUND_TRIP_MS, SOMETIMES, type NodeId, type Stage, type Story } from "../kit";

export const partialLeaders: Story = {
  name: "partial-leaders",
  summary: "let each of several leaders reach only some servers",
  family: "changes of leader",
  walks: { elections: 3, log: 5, service: 2 },
  async play(stage, first) {
    const { cluster, dice, servers } = stage;
    let leader = first;
    for (let leaders = dice.int(2, 5); leaders > 0; leaders--) {
      for (let phases = dice.pick([1, 1, 2]); phases > 0; phases--) await leadFor(stage, leader);
      if (dice.chance(RARELY)) await cluster.snapshot(dice.pick(servers));
      if (dice.chance(RARELY)) await bounce(stage, [dice.pick(servers)]);
      leader = await stage.elect(stage.majorityWith([], leader));
    }
    await stage.commit(leader, dice.int(0, 1));
  },
};

/**
 * Gives the leader commands while it reaches only some servers, whose replies may be lost. Deposed leaders may get one
 * too.
 */
async function leadFor(stage: Stage, leader: NodeId): Promise<void> {
  const { cluster, dice, servers, majority, workload } = stage;
  const others = stage.except(leader);
  if (dice.chance(SOMETIMES)) stage.release();
  const audience = dice.sample(others, dice.pick([0, 0, 1, majority - 1, majority - 1, others.length]));
  stage.split([leader, ...audience]);
  if (dice.chance(RARELY)) for (const id of audience) cluster.cut(id, leader);
  const late = dice.chance(RARELY) ? stage.hold({ from: dice.pick([leader, others]), to: servers }) : undefined;
  const { applied } = cluster.server(leader);
  await workload.offer(leader, dice.pick([0, 0, 1, 1, 2, 4]));
  if (audience.length > 0) {
    if (dice.chance(OFTEN)) await cluster.untilOver(() => cluster.server(leader).applied > applied, HEARTBEAT_MS);
    else await cluster.sleep(dice.pick([ROUND_TRIP_MS / 2, 3 * ROUND_TRIP_MS, HEARTBEAT_MS]));
  }
  for (const id of others) if (cluster.server(id).isLeader && dice.chance(SOMETIMES)) await workload.offer(id, 1);
  late?.close();
}

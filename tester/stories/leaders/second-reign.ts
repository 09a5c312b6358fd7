/**
 * Checks for state left over from an earlier term. A server is leader or candidate twice, with another leader in
 * between.
 */
import { EVENLY, goal, USUALLY, type Goal, type NodeId, type Stage, type Story } from "../kit";
import { HEARTBEAT_MS, ROUND_TRIP_MS } from "../times";

const twoElections = (name: string): Goal => goal(name, (run) => run.all("state").filter((s) => s.isLeader).length > 1);

export const secondReign: Story = {
  name: "second-reign",
  summary: "made one server leader twice, with another leader in between",
  family: "changes of leader",
  goals: [twoElections("the leader changes twice in a row")],
  audits: {
    elections: [["loss"]],
    log: [["loss"], ["loss"]],
    service: [["old-requests", "silence"], ["silence"]],
    groups: [["old-requests", "silence"]],
  },
  sizes: [5, 3],
  stalls: { log: 1 },
  play: reelect,
};

export const secondCandidacy: Story = {
  name: "second-candidacy",
  summary: "let a losing candidate ask its voters again, after it had missed the winner's entries",
  family: "changes of leader",
  goals: [twoElections("two more elections follow a lost one")],
  audits: { elections: [["second-candidacy", "loss"]], log: [["second-candidacy", "silence"], ["loss"]] },
  sizes: [5, 5],
  async play(stage, leader) {
    const { cluster, dice, servers, majority } = stage;
    await stage.commit(leader, 1);
    const minority = dice.sample(stage.except(leader), servers.length - majority);
    const rest = [...stage.except(leader, ...minority), leader];
    stage.split(minority, rest);
    await stage.triggerElection(minority);
    await cluster.sleep(2 * ROUND_TRIP_MS);
    const { next, audience } = await replace(stage, minority, rest);
    await stage.commit(next, 1);
    cluster.resume(minority[0]);
    await stage.commit(await stage.elect(stage.majorityWith([...minority, ...stage.except(...audience)], next)), 1);
  },
};

/** A leader accepts commands in a minority, loses them to the next leader, and leads again. */
async function reelect(stage: Stage, first: NodeId): Promise<void> {
  const { cluster, dice, servers, majority, workload, stallInjector } = stage;
  const minority = [first, ...dice.sample(stage.except(first), servers.length - majority - 1)];
  const rest = dice.shuffle(stage.except(...minority));
  // Clerks that ask as late as possible are still waiting when the leader applies other commands at their indexes.
  const asksLate = cluster.hasService && dice.chance(EVENLY);
  stage.split(minority, rest);
  stallInjector.set(first, "elected", "end");
  if (!asksLate) await workload.offer(first, dice.pick([1, 2, 4, 4]));
  await cluster.sleep(dice.pick([2 * ROUND_TRIP_MS, HEARTBEAT_MS]));
  if (!stallInjector.remove()) return;
  const { next, audience } = await replace(stage, minority, rest);
  // Then the next leader commits nothing, so the first one applies nothing before it leads again.
  if (asksLate) for (const id of stage.except(next)) cluster.cut(id, next);
  await (asksLate ? workload.offer(next, dice.int(1, 2)) : stage.commit(next, dice.pick([0, 1, 1, 2])));
  cluster.resume(first);
  if (asksLate) await workload.offer(first, dice.int(1, 2));
  if (asksLate || dice.chance(USUALLY)) await stage.hear(first, next);
  const last = await stage.electFirst(stage.majorityWith([...minority, ...stage.except(...audience)], next));
  // One server short of a majority, the leader can commit only by using stale state about a former follower.
  if (minority.length > 1) stage.split([last, ...dice.sample(stage.except(last, ...minority), majority - 2)]);
  await stage.commit(last, dice.int(Number(minority.length > 1), 2));
}

/** Elects a leader among the rest, and connects it to a different majority, which includes the minority's followers. */
async function replace(
  stage: Stage,
  [first, ...followers]: readonly NodeId[],
  rest: readonly NodeId[],
): Promise<{ next: NodeId; audience: NodeId[] }> {
  // The minority is paused, so that its state from the first term doesn't expire.
  const next = await stage.electAmong(rest);
  const audience = stage.majorityWith([next, ...followers], first);
  stage.split(audience);
  await Promise.all(followers.map((id) => stage.wakeBy(id, next)));
  return { next, audience };
}

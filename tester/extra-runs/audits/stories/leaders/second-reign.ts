/**
 * Stories that check for state left over from an earlier term. A server is leader or candidate twice, with another
 * leader in between.
 */
import { EVENLY, goal, USUALLY, type Goal, type NodeId, type ScriptContext, type Story } from "../../../scripting/kit";
import { HEARTBEAT_MS, ROUND_TRIP_MS } from "../../../scripting/times";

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
  async play(context, leader) {
    const { cluster, rng, servers, majority } = context;
    await context.commit(leader, 1);
    const minority = rng.sample(context.except(leader), servers.length - majority);
    const rest = [...context.except(leader, ...minority), leader];
    context.split(minority, rest);
    await context.triggerElection(minority);
    await cluster.sleep(2 * ROUND_TRIP_MS);
    const { next, nextMajority } = await replaceLeader(context, minority, rest);
    await context.commit(next, 1);
    cluster.resume(minority[0]);
    await context.commit(
      await context.elect(context.majorityWith([...minority, ...context.except(...nextMajority)], next)),
      1,
    );
  },
};

/** A leader accepts commands in a minority, loses them to the next leader, and leads again. */
async function reelect(context: ScriptContext, first: NodeId): Promise<void> {
  const { cluster, rng, servers, majority, workload, stallInjector } = context;
  const minority = [first, ...rng.sample(context.except(first), servers.length - majority - 1)];
  const rest = rng.shuffle(context.except(...minority));
  // Clerks that ask as late as possible are still waiting when the leader applies other commands at their indexes.
  const clerksAskLate = cluster.hasService && rng.chance(EVENLY);
  context.split(minority, rest);
  // Only in an audit with stalls: delay some of the leader's threads until it is elected again, or until the story
  // ends.
  stallInjector.set(first, "elected", "end");
  if (!clerksAskLate) await workload.offer(first, rng.pick([1, 2, 4, 4]));
  await cluster.sleep(rng.pick([2 * ROUND_TRIP_MS, HEARTBEAT_MS]));
  // A round with stalls that has delayed no thread is pointless.
  if (!stallInjector.remove()) return;
  const { next, nextMajority } = await replaceLeader(context, minority, rest);
  // If clerks ask late, the next leader must commit nothing, so that the first one applies nothing before it leads
  // again.
  if (clerksAskLate) for (const id of context.except(next)) cluster.cut(id, next);
  await (clerksAskLate ? workload.offer(next, rng.int(1, 2)) : context.commit(next, rng.pick([0, 1, 1, 2])));
  cluster.resume(first);
  if (clerksAskLate) await workload.offer(first, rng.int(1, 2));
  if (clerksAskLate || rng.chance(USUALLY)) await context.connectBriefly(first, next);
  const finalLeader = await context.electFirst(
    context.majorityWith([...minority, ...context.except(...nextMajority)], next),
  );
  // One server short of a majority, the leader can commit only by using stale state about a former follower.
  if (minority.length > 1)
    context.split([finalLeader, ...rng.sample(context.except(finalLeader, ...minority), majority - 2)]);
  await context.commit(finalLeader, rng.int(Number(minority.length > 1), 2));
}

/** Elects a leader among the rest, and connects it to a different majority, which includes the minority's followers. */
async function replaceLeader(
  context: ScriptContext,
  [first, ...followers]: readonly NodeId[],
  rest: readonly NodeId[],
): Promise<{ next: NodeId; nextMajority: NodeId[] }> {
  // The minority is paused, so that its state from the first term doesn't expire.
  const next = await context.electAmong(rest);
  const nextMajority = context.majorityWith([next, ...followers], first);
  context.split(nextMajority);
  await Promise.all(followers.map((id) => context.resumeAfterMessageFrom(id, next)));
  return { next, nextMajority };
}

/**
 * A check within a walk. It requires a healthy cluster to accept a safe change of voters, whatever became of the
 * earlier ones.
 */
import { Demands } from "../../engine/cluster/demands";
import type { Debt } from "../../engine/cluster/progress";
import { regroup } from "../../engine/faults/regroup";
import { Majority } from "../../engine/trace/majority";
import type { NodeId, ScriptContext } from "../scripting/kit";
import { mustProgress } from "../scripting/workload";

/** The id of the law with which a lab part reports this requirement. */
export const CHANGES_ARE_MADE = "changes-are-made";

const OFFER_EVERY_MS = 200;

/**
 * Returns the committed voters with one follower added or removed. Only one of `members` can be added, and `members`
 * must be a majority of the result. Returns undefined if no such change exists.
 */
function drawSafeChange(
  { rng, servers, voters }: ScriptContext,
  members: readonly NodeId[],
  leader: NodeId,
): NodeId[] | undefined {
  const old = voters.committed.voters;
  const changes = servers
    .filter((id) => id !== leader && (old.includes(id) || members.includes(id)))
    .map((changed) => servers.filter((id) => old.includes(id) !== (id === changed)))
    .filter((each) => each.length > 0 && new Majority(each).isMadeBy(members));
  return changes.length === 0 ? undefined : rng.pick(changes);
}

/** Offers one change while the leader keeps its term, until that is overdue. Returns whether it was accepted. */
async function keepOffering(
  { cluster, past }: ScriptContext,
  leader: NodeId,
  voters: NodeId[],
  debt: Debt,
): Promise<boolean> {
  const server = cluster.server(leader);
  const { term } = server;
  while (server.isLeader && server.term === term && !debt.isOverdue) {
    if ((await cluster.start(leader, { voters, id: cluster.command(past.label) }))?.isLeader) return true;
    await cluster.waitUpTo(OFFER_EVERY_MS, () => false);
  }
  return false;
}

/** Returns false if no change is safe, or if no leader stays long enough to be blamed. */
export async function demandChange(context: ScriptContext): Promise<boolean> {
  const { cluster, servers, voters, past } = context;
  if (mustProgress(cluster, servers) === undefined || cluster.network.profile.isSlow) return false;
  const terms = servers.map((id) => cluster.server(id).term);
  // Agreeing on a command decides any open change. If the leader keeps its term throughout, it has then committed an
  // entry of that term.
  const demands = new Demands(cluster);
  await demands.agree(past.label);
  const members = mustProgress(cluster, servers) ?? [];
  const leader = cluster.claimant(voters.committed.votersAmong(members));
  // A leader may refuse a change if it was elected only during that agreement, or if an earlier change is still
  // uncommitted.
  if (leader === undefined || cluster.server(leader).term !== terms[leader] || voters.open.length > 0) return false;
  const change = drawSafeChange(context, members, leader);
  if (change === undefined) return false;
  const debt = demands.change();
  if (await keepOffering(context, leader, change, debt)) {
    await regroup(cluster);
    return true;
  }
  // The leader lost its term before the deadline, so it isn't to blame.
  if (!debt.isOverdue) return false;
  const owed = `${cluster.name(leader)} to accept the voters ${cluster.name(...change)}`;
  debt.miss({ servers: [leader], owed, law: CHANGES_ARE_MADE });
  return true;
}

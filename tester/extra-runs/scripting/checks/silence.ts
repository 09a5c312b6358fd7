/**
 * A story that usually ends an audit, and checks that pending work finishes by itself. The faults end, and the servers
 * must catch up before any new command or request follows.
 */
import { demandsOn, mustProgress } from "../workload";
import type { NodeId, ScriptContext, Story } from "../kit";
import { Demands } from "../../../engine/cluster/demands";

/**
 * A reconnected server may depose the leader. The deadline restarts with each new leader, for at most this many
 * leaders.
 */
const LEADERS_MAX = 3;

export const silence: Story = {
  name: "silence",
  summary: "ended all faults and waited before sending new work",
  keepsFaults: true,
  async play(context) {
    await context.endFaults();
    await demandCatchingUp(context);
    await context.workload.demandAnswers?.();
    await context.workload.demandProgress();
  },
};

/**
 * Requires every server to apply what the leader has applied. It can't require more, because a new leader may not know
 * what is committed until it gets a command (Raft §5.4.2).
 */
export async function demandCatchingUp(context: ScriptContext): Promise<void> {
  const { cluster, servers } = context;
  const demands = demandsOn(cluster, servers);
  for (let leaders = 0; leaders < LEADERS_MAX; leaders++) {
    const members = mustProgress(cluster, servers);
    if (members === undefined) return;
    const id = await demands.leader();
    if (id === undefined) return;
    const leader = cluster.server(id);
    const { term } = leader;
    // If the leader has applied nothing beyond the snapshot that it restarted from, it may not know that anything is
    // committed.
    const index = leader.applied > leader.restored ? leader.applied : 0;
    const isDeposed = (): boolean => !leader.isLeader || leader.term !== term || cluster.claimant(members) !== id;
    const isOver = (): boolean => isDeposed() || members.every((member) => mayHaveApplied(context, member, index));
    await demands.applied(index, isOver);
    if (!isDeposed()) return;
  }
}

/** Whether a server may have reached the index. The tester can't read a service's snapshot, so any snapshot counts. */
function mayHaveApplied({ cluster }: ScriptContext, id: NodeId, index: number): boolean {
  const { applied, disk } = cluster.server(id);
  return applied >= index || !cluster.remembers(id) || (cluster.hasService && disk.snapshot !== undefined);
}

/** Requires the leader to finish the work that it has, without a new command. */
export async function demandPendingWork(context: ScriptContext): Promise<void> {
  const { cluster, servers, traits } = context;
  if (mustProgress(cluster, servers) === undefined) return;
  if (traits.subject === "log") {
    const demands = new Demands(cluster);
    const leader = await demands.leader();
    await demands.appliedWhileLeading(leader, cluster.taken.filter(({ server }) => server === leader).at(-1));
  }
  await demandCatchingUp(context);
}

/** A story that checks that nothing committed is lost when only a bare majority, without the leader, keeps running. */
import { LEADER_WITHIN_MS } from "../../../engine/cluster/bounds";
import type { Audit } from "../../../engine/trace/edit";
import { mustProgress } from "../workload";
import { silence } from "./silence";
import { OPERATION_MS, SOMETIMES, type NodeId, type ScriptContext, type Story } from "../kit";

/** The servers that have applied the fewest entries survive. */
export const bareMajority: Story = {
  name: "loss",
  summary: "kept only a bare majority running",
  keepsFaults: true,
  async play(context) {
    const { cluster, rng } = context;
    const states = rng.shuffle(context.servers).map((id) => cluster.server(id));
    const leader = context.latestLeader(states.map(({ id }) => id));
    const laggards = states.sort((a, b) => a.applied - b.applied).map(({ id }) => id);
    cluster.heal();
    await playBareMajority(context, {
      kind: "isolation",
      members: rng.shuffle(context.majorityWith(laggards, leader)),
    });
    if (cluster.groups !== undefined) await silence.play(context, context.servers[0]);
  },
};

/**
 * Keeps only the audit's `members` running, and demands progress. The first member campaigns first. Finally, all
 * servers come back.
 */
export async function playBareMajority(context: ScriptContext, audit: Omit<Audit, "n">): Promise<void> {
  const { cluster, rng, servers } = context;
  const members = context.majorityWith(audit.members.filter((id) => servers.includes(id)));
  if (cluster.groups !== undefined) return cutPowerToGroup(context, members);
  await runOnly(context, members, audit.kind);
  if (members.length === servers.length) return;
  // Sometimes a second majority follows, made of the servers that were left out, and without the leader if possible.
  if (rng.chance(SOMETIMES))
    await runOnly(context, context.majorityWith(rng.shuffle(context.except(...members)), cluster.claimant(members)));
  cluster.step("extra run: all servers are back");
  await context.endFaults();
  await demandProgress(context);
}

async function runOnly(
  context: ScriptContext,
  members: readonly NodeId[],
  kind: Audit["kind"] = "isolation",
): Promise<void> {
  const { cluster } = context;
  const names = cluster.name(...members);
  const verbEnding = members.length === 1 ? "s" : "";
  cluster.step(
    kind === "powerCut"
      ? `extra run: all servers lose power, and only ${names} restart${verbEnding}`
      : `extra run: only ${names} keep${verbEnding} running`,
  );
  context.keepOnly(members);
  await context.wake(members);
  if (members.length > 1 && !cluster.server(members[0]).isLeader) await context.triggerElection(members);
  await demandProgress(context);
}

/** If too few servers still have their logs, they only run for a while. */
function demandProgress({ cluster, servers, traits, workload }: ScriptContext): Promise<void> {
  if (!mustProgress(cluster, servers)) return cluster.waitUpTo(OPERATION_MS, () => false);
  // A service with a `walk` has operations that are always valid, so a reply is required.
  return workload.demandProgress(traits.walk && true);
}

/** Pending operations keep running. The test may have left faults in other groups, so only the laws check this. */
async function cutPowerToGroup(context: ScriptContext, members: readonly NodeId[]): Promise<void> {
  const { cluster, servers, workload } = context;
  const group = cluster.groups!.find((each) => each.servers.includes(servers[0]))!;
  cluster.step(`extra run: ${group.name} loses power, and the tester restarts ${cluster.name(...members)}`);
  for (const id of servers) cluster.crash(id);
  await cluster.restart(...members);
  await cluster.waitUpTo(LEADER_WITHIN_MS, () => cluster.claimant(members) !== undefined);
  await workload.readRecentKeys?.("amidOthers");
  await context.untilIdle(OPERATION_MS);
}

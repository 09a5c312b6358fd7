import { ARRIVAL_MS, SETTLE_MS, type NodeId, type ScenarioContext } from "raftlab/kit";
import { makeCommands } from "./cluster-steps";
import { carriesOneOf } from "./messages";

/**
 * Gives a leader `count` commands, and waits until the last has traveled to `peers`, where it arrives, is held or is
 * lost.
 */
export async function propose(
  { cluster, demands }: ScenarioContext,
  leader: NodeId,
  peers: readonly NodeId[],
  count = 1,
): Promise<void> {
  const commands = makeCommands(cluster, "set b", count);
  const sent = cluster.capture({ from: leader, to: peers, where: carriesOneOf(commands.slice(-1)) });
  for (const command of commands) await demands.tryAt(leader, command);
  await cluster.reach(
    "the leader sends the command",
    () => peers.every((id) => sent.seen.some(({ to }) => to === id)),
    SETTLE_MS,
  );
  sent.close();
  await cluster.sleep(ARRIVAL_MS);
}

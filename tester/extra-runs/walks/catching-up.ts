/** A move of a walk: makes a server fall behind, and interrupts it while it catches up. */
import { HEARTBEAT_MS, ROUND_TRIP_MS, type NodeId } from "../scripting/kit";
import { leaveBehind } from "../scripting/log-steps";
import { SERVERS_MIN } from "../audits/stories/story";
import type { WalkState } from "./moves";

/** A message of this size may be a piece of a snapshot. */
const PIECE_BYTES = 1_000;

/**
 * Lets the server `behind` miss some entries, and reconnects it. Once it has been sent `count` messages that may carry
 * what it lacks, this holds either the messages to it or those from it.
 */
export async function interruptCatchingUp({ context, late }: WalkState, behind: NodeId, count: number): Promise<void> {
  const { cluster, rng } = context;
  if (context.servers.length < SERVERS_MIN) return;
  const lost = cluster.hold({ to: behind });
  const leader = await leaveBehind(context, behind, [4, 12]);
  lost.drop();
  cluster.heal();
  const bytes = Math.min(PIECE_BYTES, cluster.server(leader).disk.snapshot?.length ?? 0);
  const sent = cluster.capture({ to: behind, where: ({ text }) => text.length >= bytes });
  await context.resumeAfterMessageFrom(behind, leader);
  await cluster.untilOver(() => sent.seen.length >= count, 3 * HEARTBEAT_MS);
  sent.close();
  late.hold(rng.pick([{ to: behind }, { from: behind }]));
  await cluster.sleep(2 * ROUND_TRIP_MS);
}

/**
 * Checks that a stall, a delay of one thread, does no harm. Each round plays a story that stalls some threads, releases
 * them, and demands that their work finishes.
 *
 * These rules keep stalls fair:
 *
 * - Progress is demanded only between rounds. The 2 s limit for a call from the tester starts when the server's last
 *   stall ends.
 * - An audit has no result if it exceeds a budget or loops during a stall, exceeds a limit of time or memory, or
 *   crashes its process. The test keeps its points, and gets a warning.
 * - `GetState` and `Start` may be stalled, so the tester's view of a server can be outdated. Laws with `endsAtStall`
 *   end at the first stall, as do a lab's laws that watch `state` or aren't about safety.
 * - The Lab 2 service reads nothing from `applyCh` while its call to `Snapshot` or `CondInstallSnapshot` is stalled, as
 *   in MIT's tests.
 * - Constructors and clerks are never stalled.
 */
import { THREAD } from "../../../../engine/trace/stalls";
import { playStory, type Story } from "../story";
import { stallLoneServer } from "./lone-server";
import { demandWakeUps } from "./wake-ups";
import { HEARTBEAT_MS, ROUND_TRIP_MS, type ScriptContext } from "../../../scripting/kit";

/** Whether the server of a round's last stall policy crashes before or after its threads are released. */
const CRASHES = ["before", "after", "never", "never", "never", "never"] as const;

/** Returns the two stories that play the others, and add stalls to them. */
export function createStallStories(stories: readonly Story[]): Story[] {
  const random: Story = {
    name: "stalls",
    summary: `caused elections and other changes while it could delay ${THREAD}s`,
    family: "delays",
    serversMin: 1,
    keepsFaults: true,
    play: (context) =>
      context.traits.race ? stallLoneServer(context, context.traits.race) : stallReplicas(context, stories),
  };
  const summary = `caused elections and other changes while it could delay ${THREAD}s before each lock`;
  return [
    random,
    { ...random, name: "stall-sweep", summary, play: (context) => stallReplicas(context, stories, "exhaustive") },
  ];
}

async function stallReplicas(
  context: ScriptContext,
  stories: readonly Story[],
  exhaustive?: "exhaustive",
): Promise<void> {
  const { rng, traits, stallInjector } = context;
  const subject = traits.subject === "groups" ? "service" : traits.subject;
  const kind = traits.compacts ? (`${subject} with snapshots` as const) : subject;
  for (const story of rng.shuffle(stories.filter(({ stalls }) => stalls?.[kind])))
    await stallInjector.playRounds(exhaustive ?? story.stalls![kind]!, () => playRound(context, story));
  if (kind === "service") await readOnTwoServers(context);
}

/** A service that has applied two commands out of order looks correct until another server replies. */
async function readOnTwoServers(context: ScriptContext): Promise<void> {
  const { workload } = context;
  await context.endFaults();
  const leader = await context.waitForLeader();
  await workload.readAt?.(leader);
  await workload.demandAnswers?.();
  await workload.readAt?.(await context.elect(context.majorityWith([], leader)));
}

async function playRound(context: ScriptContext, story: Story): Promise<void> {
  const { cluster, rng, past, traits, stallInjector } = context;
  const crash = traits.survivesCrashes ? rng.pick(CRASHES) : "never";
  const firstEventNumber = past.events.length;
  await context.endFaults();
  // A story misses its aim if a server hasn't heard of the leader yet.
  const { term } = cluster.server(await context.waitForLeader());
  await cluster.waitUpTo(2 * HEARTBEAT_MS, () => context.servers.every((id) => cluster.server(id).term >= term));
  await playStory(context, story);
  stallInjector.remove();
  if (crash === "before") cluster.crash(stallInjector.target!);
  await context.endFaults();
  stallInjector.release();
  // Edits can't skip this wait, so no thread is stalled when a deadline starts.
  await cluster.waitUpTo(ROUND_TRIP_MS, () => false);
  if (crash === "after") cluster.crash(stallInjector.target!);
  await context.endFaults();
  await demandWakeUps(context, firstEventNumber);
}

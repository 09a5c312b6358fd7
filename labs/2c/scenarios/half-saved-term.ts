import {
  afterSave,
  ARRIVAL_MS,
  betweenSaves,
  committed,
  everyoneRestarts,
  firstOf,
  isUnsolicited,
  LEADER_WITHIN_MS,
  SAVED_MS,
  scenario,
  type Cluster,
  type Hold,
  type ScenarioContext,
} from "raftlab/kit";
import { drawRoles, pickFollower, untilDown, untilHeld } from "../../shared/cluster-steps";
import { Duel } from "../../shared/duel";
import { followerCrashesWhileSaving } from "../../shared/goals/crashes";
import { voteBeforeInterruptedSave } from "../../shared/goals/second-vote";
import { USUAL_HEARTBEAT_MS } from "../../shared/messages";

/** Time for a voter that gets no messages to start its own election. */
const CAMPAIGN_WITHIN_MS = 2_000;

/** Time for the leader's next heartbeat, even in a slow program. */
const HEARTBEAT_WITHIN_MS = 1_200;

/**
 * A server votes, moves to the next term, and crashes when it has saved only part of its new state. After it restarts,
 * another candidate from the earlier term asks for its vote (Raft §5.2). Then a follower crashes in the middle of an
 * AppendEntries.
 */
export default scenario(
  "a crash between two saves",
  {
    plan: "crash servers right after a save, during elections and while they receive entries.",
    points: 5,
    goals: ["recovery", voteBeforeInterruptedSave, followerCrashesWhileSaving],
    servers: 3,
    faults: ["disconnect", "cut", "hold", "pause", "crash", "crash within", "restart", "lose"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    for (const crashInTheNextTerm of [asACandidate, whenAsked]) {
      const duel = await Duel.begin(cluster, await demands.leader());
      await duel.ask(duel.first, duel.voter);
      if (await duel.win()) {
        await crashInTheNextTerm(cluster, duel);
        await cluster.restart(duel.voter);
        await duel.tryAgain(duel.voter);
      }
      await duel.end();
      await demands.agree("set b");
    }
    await whileAppending(context);
    await whileCatchingUp(context);
    await everyoneRestarts(context);
  },
);

/** The voter gets no messages, starts an election for the next term, and crashes after its first save. */
async function asACandidate(cluster: Cluster, { voter }: Duel): Promise<void> {
  cluster.crashWithin(voter, firstOf(betweenSaves, afterSave));
  // With pre-votes, the voter saves nothing.
  await cluster.waitUpTo(CAMPAIGN_WITHIN_MS, () => !cluster.server(voter).isUp);
  cluster.callOffCrashes();
}

/** The winner restarts, and asks for the voter's vote in the next term. The voter crashes after its first save. */
async function whenAsked(cluster: Cluster, { first, second, voter }: Duel): Promise<void> {
  const unheard = cluster.hold({ from: voter, where: isUnsolicited });
  cluster.crash(first);
  await cluster.sleep(ARRIVAL_MS);
  await cluster.restart(first);
  cluster.cut(first, second);
  cluster.reconnect(first);
  cluster.crashWithin(voter, firstOf(betweenSaves, afterSave));
  await untilDown(cluster, "the voter crashes when it is asked for its vote", voter, LEADER_WITHIN_MS);
  cluster.disconnect(first);
  unheard.drop();
}

/**
 * A follower gets a message that repeats a committed entry and adds a new one. Every save must include the committed
 * entry.
 */
async function whileAppending(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const [leader, holder, absent] = await drawRoles(context);
  const first = cluster.command("set c");
  const second = cluster.command("set d");
  cluster.disconnect(absent);
  // The first entry is delayed, so the leader resends it with the second.
  const withFirst = (hasSecond: boolean): Hold =>
    cluster.hold({ to: holder, where: ({ text }) => text.includes(first) && text.includes(second) === hasSecond });
  const alone = withFirst(false);
  const both = withFirst(true);
  const taken = await demands.tryAt(leader, first);
  await untilHeld(cluster, "the first entry is held", alone, HEARTBEAT_WITHIN_MS);
  await demands.tryAt(leader, second);
  await untilHeld(cluster, "the first entry is sent again with the second", both, USUAL_HEARTBEAT_MS);
  cluster.release(alone);
  const agreed = await committed(cluster, leader, taken, HEARTBEAT_WITHIN_MS);

  cluster.crashWithin(holder, betweenSaves);
  cluster.release(both);
  await cluster.sleep(SAVED_MS);
  cluster.callOffCrashes();
  cluster.disconnect(leader);
  await cluster.restart(holder);
  cluster.reconnect(absent);
  await demands.agree("set e");
  if (agreed !== undefined) demands.holds(agreed.index, first);
  cluster.heal();
}

/** A follower gets entries that are already committed, and crashes after its first save. */
async function whileCatchingUp(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  await demands.agree("set f");
  const [, behind] = await pickFollower(context);
  const command = cluster.command("set g");
  cluster.crash(behind);
  await demands.agree("set g", { command });
  const entry = cluster.hold({ to: behind, where: ({ text }) => text.includes(command) });
  await cluster.restart(behind);
  await untilHeld(cluster, "the committed entry is held", entry, LEADER_WITHIN_MS);
  cluster.crashWithin(behind, firstOf(betweenSaves, afterSave));
  cluster.release(entry);
  await cluster.sleep(SAVED_MS);
  cluster.callOffCrashes();
  await cluster.restart(behind);
}

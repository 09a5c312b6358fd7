import {
  afterSave,
  ARRIVAL_MS,
  betweenSaves,
  committed,
  everyoneRestarts,
  firstOf,
  isUnasked,
  LEADER_WITHIN_MS,
  reliable,
  SAVED_MS,
  scenario,
  type Cluster,
  type Hold,
  type ScenarioContext,
} from "raftlab/kit";
import { Duel } from "../../shared/duel";
import { USUAL_HEARTBEAT_MS } from "../../shared/messages";

/** A voter that hears nobody campaigns itself within this time, ms. */
const CAMPAIGN_WITHIN_MS = 1_500;

/** A slow heartbeat, and slack, ms. */
const HEARTBEAT_WITHIN_MS = 1_200;

/**
 * A server that has voted goes on to the next term and crashes in the middle of it, with some of what it saves saved:
 * back again it is asked by another candidate of the term in which it voted (Raft §5.2). Then a follower crashes in the
 * middle of an AppendEntries. The schedule is steered.
 */
export default scenario(
  "a crash between two saves",
  {
    points: 5,
    shows: ["recovery"],
    servers: 3,
    network: reliable,
    promises: ["disconnect", "cut", "hold", "pause", "crash", "crash within", "restart", "lose"],
  },
  async (stage) => {
    const { cluster, demands } = stage;
    await demands.agree("before");
    for (const crashInTheNextTerm of [asACandidate, whenAsked]) {
      const duel = await Duel.begin(cluster, await demands.leader());
      await duel.ask(duel.first, duel.voter);
      if (await duel.win()) {
        await crashInTheNextTerm(cluster, duel);
        await cluster.restart(duel.voter);
        await duel.tryAgain(duel.voter);
      }
      await duel.end();
      await demands.agree("after the duel");
    }
    await whileAppending(stage);
    await everyoneRestarts(stage);
  },
);

/** The voter hears nobody, and begins the next term itself. */
async function asACandidate(cluster: Cluster, { voter }: Duel): Promise<void> {
  cluster.crashWithin(voter, betweenSaves);
  await cluster.reach(
    "the voter crashes between two saves as a candidate",
    () => !cluster.server(voter).isUp,
    CAMPAIGN_WITHIN_MS,
  );
}

/** The winner restarts, and asks for the voter's vote in the next term. The voter crashes after its first save. */
async function whenAsked(cluster: Cluster, { first, second, voter }: Duel): Promise<void> {
  const unheard = cluster.hold({ from: voter, where: isUnasked });
  cluster.crash(first);
  await cluster.sleep(ARRIVAL_MS);
  await cluster.restart(first);
  cluster.cut(first, second);
  cluster.reconnect(first);
  cluster.crashWithin(voter, firstOf(betweenSaves, afterSave));
  await cluster.reach("the voter crashes when it is asked", () => !cluster.server(voter).isUp, LEADER_WITHIN_MS);
  cluster.disconnect(first);
  unheard.drop();
}

/** A message repeats an entry that is committed by now, and brings a new one. The first must be on the disk at any instant. */
async function whileAppending({ cluster, demands }: ScenarioContext): Promise<void> {
  const leader = await demands.leader();
  const [holder, absent] = cluster.dice.shuffle(cluster.except(leader));
  const [first, second] = [cluster.command("sent twice"), cluster.command("sent with it")];
  cluster.disconnect(absent);
  // The first entry is late, so the leader sends it again with the second.
  const withFirst = (hasSecond: boolean): Hold =>
    cluster.hold({ to: holder, where: ({ text }) => text.includes(first) && text.includes(second) === hasSecond });
  const [alone, both] = [withFirst(false), withFirst(true)];
  const taken = await demands.tryAt(leader, first);
  await cluster.reach("the first entry is held", () => alone.caught.length > 0, USUAL_HEARTBEAT_MS);
  await demands.tryAt(leader, second);
  await cluster.reach(
    "the first entry is sent again with the second",
    () => both.caught.length > 0,
    USUAL_HEARTBEAT_MS,
  );
  cluster.release(alone);
  const agreed = await committed(cluster, leader, taken, HEARTBEAT_WITHIN_MS);

  cluster.crashWithin(holder, betweenSaves);
  cluster.release(both);
  await cluster.sleep(SAVED_MS);
  cluster.callOffCrashes();
  cluster.disconnect(leader);
  await cluster.restart(holder);
  cluster.reconnect(absent);
  await demands.agree("by the two others");
  if (agreed !== undefined) demands.holds(agreed.index, first);
  cluster.heal();
}

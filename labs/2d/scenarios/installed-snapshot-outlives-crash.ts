import {
  afterAnswer,
  answeredUnsaved,
  betweenSaveAndWord,
  betweenSaves,
  elect,
  firstOf,
  reliable,
  SAVED_MS,
  scenario,
  type ScenarioContext,
} from "raftlab/kit";
import {
  burst,
  SNAPSHOT_EVERY,
  SNAPSHOT_TAKEN_MS,
  snapshots,
  twoSnapshots,
  untilInstalled,
} from "../../shared/compaction";
import { replacedOnDisk, savedByTwo, withAnOldTail, type Cast } from "../../shared/saved-by-two";

/** A leader commits, or turns to a server that is back, within this, ms: some slow heartbeats. */
const HEARTBEATS_MS = 1_000;

/**
 * A server takes a snapshot over and crashes: in the very event in which it answers, or in the middle of it. What the
 * leader believes of it after the answer is what it has after the restart (Raft §7; Figure 2: saved before it answers);
 * and it fits the log of the third server, which crashed before it made a snapshot. The schedule is steered.
 */
export default scenario(
  "an installed snapshot survives a crash",
  {
    points: 6,
    shows: ["compaction"],
    servers: 3,
    network: reliable,
    snapshotEvery: SNAPSHOT_EVERY,
    promises: ["disconnect", "hold", "pause", "crash", "crash within", "restart", "snapshot"],
  },
  async (stage) => {
    const { cluster, demands } = stage;
    const { dice } = cluster;
    let last = await burst(stage, dice.int(0, 5));
    const leader = await demands.leader();
    const [absent, keeper] = dice.shuffle(cluster.except(leader));
    cluster.disconnect(absent);
    for (let i = SNAPSHOT_EVERY + dice.int(0, 3) - last; i > 0; i--) {
      last = (await demands.tryAt(leader, cluster.command("while one is away")))?.index ?? last;
    }
    await cluster.reach(
      "the entries are committed without the absent server",
      () => cluster.server(leader).applied >= last,
      HEARTBEATS_MS,
    );
    cluster.crash(keeper);
    await cluster.sleep(SNAPSHOT_TAKEN_MS);

    const hold = cluster.hold(snapshots(stage, undefined, absent));
    cluster.reconnect(absent);
    await cluster.reach("a snapshot is held", () => hold.caught.length > 0, HEARTBEATS_MS);
    const plan = firstOf(betweenSaves, answeredUnsaved, dice.pick([afterAnswer, betweenSaveAndWord]));
    cluster.crashWithin(absent, plan);
    cluster.release(hold);
    await cluster.reach("the receiver crashes over the snapshot", () => !cluster.server(absent).isUp, SAVED_MS);
    cluster.callOffCrashes();
    await cluster.sleep(dice.int(2, 100));
    // With the snapshot it goes on without the leader. Without it the leader must find out that it isn't there.
    if (cluster.server(absent).disk.snapshot !== undefined) cluster.disconnect(leader);
    await cluster.restart(absent, keeper);
    await demands.agree("by those who are there");
    cluster.heal();
    await demands.agree("by all");
    // The next entry stands where an old one was saved, and must be saved all the same.
    await savedByTwo(stage, await overALongerLog(stage), { commands: 1, comesBack: "holder" });
    await replacedOnDisk(stage, (holder) => cluster.snapshot(holder));
    await shortenedLogLeads(stage);
    await snapshotWhileSaving(stage);
    await twoSnapshots(stage);
  },
);

/** A log that has become shorter leads. Its first entry as a leader stands where an old one was saved, too. */
async function shortenedLogLeads(stage: ScenarioContext): Promise<void> {
  const { leader, holder, absent } = await overALongerLog(stage);
  const cast = { leader: holder, holder: leader, absent };
  if (await elect(stage.cluster, holder)) await savedByTwo(stage, cast, { commands: 1, comesBack: "leader" });
  stage.cluster.heal();
}

/** The leader makes a snapshot while it may still be saving an entry. That save must not bring the old log back. */
async function snapshotWhileSaving({ cluster, demands }: ScenarioContext): Promise<void> {
  await demands.agree("before");
  const leader = await demands.leader();
  await demands.tryAt(leader, cluster.command("being saved"));
  await cluster.snapshot(leader);
  await cluster.sleep(SAVED_MS);
  cluster.crash(leader);
  await cluster.restart(leader);
  await demands.agree("by all");
}

/** A snapshot replaces a longer log, the holder's. */
async function overALongerLog(stage: ScenarioContext): Promise<Cast> {
  const { cluster } = stage;
  const cast = await withAnOldTail(stage, SNAPSHOT_EVERY / 2);
  await cluster.snapshot(cast.leader);
  // Entries that are still on their way must not reach it.
  await cluster.sleep(SNAPSHOT_TAKEN_MS);
  cluster.reconnect(cast.holder);
  await untilInstalled(cluster, cast.holder);
  await cluster.sleep(SNAPSHOT_TAKEN_MS);
  return cast;
}

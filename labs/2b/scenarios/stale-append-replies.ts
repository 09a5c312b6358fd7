import { elect, LEADER_WITHIN_MS, reliable, SAVED_MS, scenario, SETTLE_MS, type ScenarioContext } from "raftlab/kit";

/** Entries that the first time as leader leaves at one follower. */
const STORED = 7;

/** Between two of them, ms: none overtakes another, and each is answered. */
const APART_MS = 10;

/** By then a leader has committed what it thinks it may, also if everybody saves in the background, ms. */
const COUNTED_MS = 60;

/**
 * A leader that was deposed and elected again gets an answer to what it sent in its first term: that says nothing about
 * what its followers hold now, nor does what it knew of them then (Raft §5.3). The schedule is steered: each run comes
 * to both points.
 */
export default scenario(
  "replies from an earlier time as leader",
  {
    points: 4,
    shows: ["succession"],
    servers: 5,
    network: reliable,
    promises: ["disconnect", "partition", "cut", "hold", "pause"],
  },
  async (stage) => {
    const { cluster, demands } = stage;
    await demands.agree("before");
    const leader = await demands.leader();
    const [mate, helper, ...others] = cluster.dice.shuffle(cluster.except(leader));

    // Entries reach one follower. It answers, and only what it says of the last one is held back.
    cluster.partition([leader, mate], [helper, ...others]);
    for (let i = 1; i < STORED; i++) {
      await demands.tryAt(leader, cluster.command("replaced later"));
      await cluster.sleep(APART_MS);
    }
    await cluster.sleep(SAVED_MS);
    const hold = cluster.hold({ from: mate, to: leader, part: "answer" });
    const requests = cluster.hold({ from: leader, to: helper, part: "request" });
    const last = await demands.tryAt(leader, cluster.command("replaced later"));
    await cluster.reach("the answer to the last entry is held", () => hold.caught.length > 0, SETTLE_MS);
    hold.close();
    requests.close();

    // The others commit something else there, two entries less, and everybody takes it over.
    cluster.disconnect(leader, mate);
    let index = await demands.agree("in its place");
    cluster.heal();
    while (last !== undefined && index < last.index - 2) index = await demands.agree("by all");

    // The same server leads again. It has two entries more, on two of five; then the old answer comes.
    const leadsAgain = await elect(cluster, leader);
    // What it sent in its first term is refused now, and that says nothing about a log either.
    cluster.release(requests);
    if (!leadsAgain) return;
    await cluster.sleep(APART_MS);
    cluster.partition([leader, helper], [mate, ...others]);
    const started = await demands.tryAt(leader, cluster.command("on two of five"));
    await demands.tryAt(leader, cluster.command("on two of five"));
    if (started !== undefined) await demands.notCommitted(Math.max(started.index, index + 1), COUNTED_MS);
    cluster.heal();
    for (const id of [mate, ...others]) cluster.cut(leader, id);
    for (const id of others) cluster.cut(id, leader);
    cluster.release(hold);
    if (started !== undefined) await demands.notCommitted(Math.max(started.index, index + 1), COUNTED_MS);
    cluster.heal();
    await demands.agree("healed");
    await cutBeforeItsOwnEntries(stage);
  },
);

/** A leader inherits an entry and adds two. They are replaced, and it leads again: a laggard gets what its log has now. */
async function cutBeforeItsOwnEntries({ cluster, demands }: ScenarioContext): Promise<void> {
  const old = await demands.leader();
  const heir = cluster.dice.pick(cluster.except(old));
  cluster.partition([old, heir], cluster.except(old, heir));
  await demands.tryAt(old, cluster.command("inherited"));
  await cluster.sleep(COUNTED_MS);
  cluster.partition([old], cluster.except(old));
  const leads = cluster.reach("the heir leads", () => cluster.server(heir).isLeader, LEADER_WITHIN_MS);
  await Promise.all([elect(cluster, heir), leads.then(() => cluster.disconnect(heir))]);
  for (let i = 0; i < 2; i++) await demands.tryAt(heir, cluster.command("its own"));
  await demands.agree("in their place");
  const index = await demands.agree("in their place");
  cluster.heal();
  cluster.disconnect(old);
  await cluster.reach("the heir's own entries are replaced", () => cluster.server(heir).applied >= index, SETTLE_MS);
  await elect(cluster, heir);
  cluster.reconnect(old);
  await demands.agree("after the cut");
}

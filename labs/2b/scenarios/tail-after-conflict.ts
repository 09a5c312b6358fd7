import { SAVED_MS, scenario, type ScenarioContext } from "raftlab/kit";
import {
  disconnectLeader,
  drawRoles,
  healAndAgree,
  makeCommands,
  submit,
  submitMany,
} from "../../shared/cluster-steps";
import { tailReplacedByOne } from "../../shared/goals/replication";
import { ANNOUNCED_WITHIN_MS, carriesOneOf } from "../../shared/messages";

/** More entries than many programs send in one message. */
const MANY = 70;

/**
 * A follower has three entries from an old term where the leader has one. It must delete the conflicting entry and all
 * that follow (Raft §5.3). To expose any leftovers, it is then grouped with the old leader, which created them, and a
 * third server.
 */
export default scenario(
  "entries after a conflicting entry are removed too",
  {
    plan: "leave uncommitted entries on some servers, commit others at those indices, and then regroup the servers.",
    points: 4,
    goals: ["succession", tailReplacedByOne],
    servers: 5,
    faults: ["disconnect", "partition"],
  },
  async (context) => {
    const { cluster, demands } = context;
    // The very first entry of a log can conflict, too.
    const first = await disconnectLeader(context);
    await submit(context, first, "set a");
    await demands.agree("set b");
    cluster.reconnect(first);

    await demands.agree("set c");
    const [old, follower, ...others] = await drawRoles(context);
    cluster.partition([old, follower], others);
    await submitMany(context, old, "set a", 3);
    await cluster.sleep(300);

    // The others elect a leader, which replaces the follower's three entries with one. `absent` gets neither version.
    cluster.disconnect(old, follower);
    const leader = await demands.leader();
    const [present, absent] = cluster.rng.shuffle(others.filter((server) => server !== leader));
    cluster.heal();
    cluster.partition([leader, present, follower], [old], [absent]);
    await demands.agree("set d");

    cluster.partition([follower, old, absent], [leader], [present]);
    await demands.agree("set e");
    await healAndAgree(context, "set f");
    // Where a repair starts depends on the program and on who wins the elections.
    for (let round = 0; round < 2; round++) await conflictFarAhead(context);
  },
);

/**
 * A former leader returns with many entries that were committed without its knowledge, followed by one that was
 * replaced. The repair may take several messages, and only the last one reaches the conflict.
 */
async function conflictFarAhead(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const [old, heir, absent, ...voters] = await drawRoles(context);
  cluster.partition([old, heir], [absent], voters);
  const commands = makeCommands(cluster, "set g", MANY);
  const last = cluster.capture({ from: old, to: heir, where: carriesOneOf(commands.slice(-1)) });
  for (const command of commands) await demands.tryAt(old, command);
  await cluster.waitUpTo(ANNOUNCED_WITHIN_MS, () => last.seen.length > 0);
  last.close();
  await cluster.sleep(SAVED_MS);

  // Of these three servers, only `heir` can win.
  cluster.partition([old], [absent], [heir, ...voters]);
  await submit(context, old, "set h");
  await demands.agree("set i");
  cluster.partition([old], [heir], [absent, ...voters]);
  await demands.agree("set j");
  await healAndAgree(context, "set k");
}

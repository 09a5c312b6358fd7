import { ELECTION_GRACE_MS, scenario, type Clerk, type Goal, type ScenarioContext } from "raftlab/kit";
import { anotherServes } from "../../shared/cluster-steps";
import { requestGoal } from "../../shared/goals/requests";

/** Whether the messages to the leader are lost, or those from it. */
type Direction = "to" | "from";

function askedWhileCut(lost: Direction): Goal {
  return requestGoal(`a client reaches a server while its peers' links ${lost} it are cut`, ({ to, n }, run) => {
    const faults = run.all("fault").filter((fault) => fault.n < n);
    const links = faults
      .slice(faults.findLastIndex(({ verb }) => verb === "heal") + 1)
      .flatMap((fault) => (fault.verb === "cut" ? [fault.link] : []));
    return links.filter((link) => link[lost === "to" ? 1 : 0] === to).length === run.servers - 1;
  });
}

/**
 * A leader's links to its peers work in only one direction. It gets no acknowledgments from a majority, so it must not
 * answer reads or writes, whether or not the others elect a new leader. After the network heals, all operations must
 * complete.
 */
export default scenario(
  "a leader that can only send, or only receive",
  {
    plan: "send a get and an append to a leader whose links to its peers work in only one direction.",
    points: 4,
    goals: ["failover", askedWhileCut("to"), askedWhileCut("from")],
    servers: 3,
    faults: ["disconnect", "cut"],
  },
  async (context) => {
    const clerks = await context.clients.several(3);
    for (const lost of context.cluster.rng.shuffle(["to", "from"] as const))
      await askOneWayLeader(context, clerks, lost);
    await anotherServes(context, clerks[2]);
  },
);

async function askOneWayLeader(
  { cluster, demands, clients }: ScenarioContext,
  [reader, writer, free]: readonly Clerk[],
  lost: Direction,
): Promise<void> {
  await clients.put(free, "x", cluster.command("v"));
  for (const clerk of [reader, writer]) await clients.get(clerk, "x");
  const leader = await demands.leader();
  for (const other of cluster.except(leader)) {
    if (lost === "to") cluster.cut(other, leader);
    else cluster.cut(leader, other);
    for (const clerk of [reader, writer]) cluster.cut(clerk.id, other);
  }
  await cluster.sleep(ELECTION_GRACE_MS);
  void reader.get("x");
  void writer.append("x", `(${cluster.command("w")})`);
  await clients.unanswered([reader, writer], 1_000);

  cluster.heal();
  await clients.answered(reader, writer);
  await clients.get(free, "x");
}

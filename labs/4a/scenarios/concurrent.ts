/**
 * The leader gets fifty concurrent submits, and each must return its own result. Corresponds to MIT's TestConcurrent4A.
 */
import { scenario, type Clerk, type NodeId, type ScenarioContext, type ScenarioDefinition } from "raftlab/kit";
import { allGetResults } from "../../shared/counter/laws";
import { allServersCount, increment, submitAt } from "../../shared/counter/steps";
import { NOTICE_MS } from "../../shared/versioned/leaders";

/** Returns how many of the fifty submits got a result, or undefined if the leader has changed meanwhile. */
async function countResults(context: ScenarioContext, clerk: Clerk, leader: NodeId): Promise<number | undefined> {
  const { cluster, clients } = context;
  const { term } = cluster.server(leader);
  const replies = cluster.capture({ from: leader, to: clerk.id });
  submitAt(context, clerk, leader, 50);
  await clients.answered(clerk);
  const hasStayed = cluster.server(leader).isLeader && cluster.server(leader).term === term;
  return hasStayed ? replies.seen.filter(({ text }) => text.includes('"OK"')).length : undefined;
}

async function submitFifty(context: ScenarioContext, judge: "the law" | "the test"): Promise<void> {
  const { cluster, demands, clients } = context;
  const clerk = await clients.clerk();
  await increment(context, clerk);
  let leader = await demands.leader();
  let results = await countResults(context, clerk, leader);
  if (judge === "the test" && results !== undefined && results < 50) {
    // The layer may only just have noticed the election.
    const { term } = cluster.server(leader);
    await cluster.sleep(NOTICE_MS);
    leader = await demands.leader();
    results = cluster.server(leader).term === term ? await countResults(context, clerk, leader) : undefined;
  }
  const expected = `50 results, because ${cluster.name(leader)} stayed leader`;
  if (judge === "the test" && results !== undefined)
    demands.that(results === 50, expected, `${results} results`, allGetResults);
  await allServersCount(context, clerk);
}

/** With defaults before 0.11, no law forbids a refusal, so the test counts the results itself. */
const concurrent = scenario(
  "fifty submits at once",
  {
    plan: "send the leader fifty submits at once.",
    points: 8,
    goals: ["service"],
    servers: 3,
    classic: true,
  },
  (context) => submitFifty(context, "the test"),
);

export default concurrent;

export const underTheLaw: ScenarioDefinition = { ...concurrent, body: (context) => submitFifty(context, "the law") };

import { reliable, scenario, type NodeId, type ScenarioContext } from "raftlab/kit";
import { anotherLeaderCommits } from "../../shared/change-of-leader";
import { heartbeatsIn } from "../../shared/message-rates";

/** The requests are counted in periods of this length. */
const PERIOD_SECONDS = 3;

/** The absence lasts for two RPC timeouts, and for up to a minute if the leader keeps speeding up. */
const PERIODS = { least: 5, most: 21 };

/**
 * A follower is disconnected for a long time. The leader keeps retrying at about its heartbeat rate, and must not speed up over time
 * (Raft §5.3 says to retry indefinitely, not at an unlimited rate).
 */
export default scenario(
  "a follower is disconnected for a long time",
  {
    points: 4,
    goals: ["succession"],
    servers: 3,
    network: reliable,
    promises: ["disconnect"],
  },
  async (stage) => {
    const { cluster, demands } = stage;
    await demands.agree("set a");
    const leader = await demands.leader();
    const absent = cluster.dice.pick(cluster.except(leader));
    cluster.disconnect(absent);
    await demands.agree("set b");
    const count = await steadyRequests(stage, absent);
    const what = `requests in ${PERIOD_SECONDS} s to a disconnected server`;
    demands.atMost(
      2 * heartbeatsIn(PERIOD_SECONDS),
      count,
      what,
      "the limit allows for the heartbeats plus one delayed retry for each",
    );
    cluster.reconnect(absent);
    await demands.agree("set c");
    await anotherLeaderCommits(stage);
  },
);

/** Waits until the leader's rate of requests to a server has stopped rising, and returns their number in the last period. */
async function steadyRequests({ cluster, demands }: ScenarioContext, to: NodeId): Promise<number> {
  const counts: number[] = [];
  const isRising = (): boolean => counts.at(-1)! > counts[Math.floor(counts.length / 3)] + 1;
  while (counts.length < (isRising() ? PERIODS.most : PERIODS.least)) {
    const tried = cluster.capture({ from: await demands.leader(), to, part: "request" });
    await cluster.sleep(PERIOD_SECONDS * 1_000);
    tried.close();
    counts.push(tried.seen.length);
  }
  return counts.at(-1)!;
}

import { scenario } from "raftlab/kit";
import { anotherLeaderCommits, disconnectFollower } from "../../shared/cluster-steps";
import { heartbeatsIn } from "../../shared/message-rates";

/** How long the follower is disconnected before the test counts the requests to it. */
const ABSENCE_MS = 60_000;

/**
 * A follower is disconnected for a minute. The leader keeps retrying at about its heartbeat rate, and must not speed up
 * over time (Raft §5.3 says to retry indefinitely, not at an unlimited rate).
 */
export default scenario(
  "a follower is disconnected for a minute",
  {
    plan: "cut off one server for a long time, count the leader's requests to it, and bring it back.",
    points: 4,
    goals: ["succession"],
    servers: 3,
    faults: ["disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    const [, absent] = await disconnectFollower(context);
    await demands.agree("set b");
    await cluster.sleep(ABSENCE_MS);
    const now = await demands.leader();
    const seconds = 3;
    const tried = cluster.capture({ from: now, to: absent, part: "request" });
    await cluster.sleep(seconds * 1_000);
    const what = { text: `requests in ${seconds} s to a disconnected server`, unit: "messages" } as const;
    demands.atMost(
      2 * heartbeatsIn(seconds),
      tried.seen.length,
      what,
      "the limit allows for the heartbeats plus one delayed retry for each",
    );
    cluster.reconnect(absent);
    await demands.agree("set c");
    await anotherLeaderCommits(context);
  },
);

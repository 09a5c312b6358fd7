import { elect, everyoneRestarts, scenario } from "raftlab/kit";
import { releaseShuffled, sleepBetween, submitMany, untilHeld } from "../../shared/cluster-steps";
import { requestOfAFormerLife } from "../../shared/goals/crashes";
import { USUAL_HEARTBEAT_MS } from "../../shared/messages";

/** Time for a leader to send its messages: a slow heartbeat. */
const SENT_MS = 260;

/**
 * A leader crashes with requests and replies in flight. Its requests arrive long after the others have moved on.
 * Replies to requests from before the crash must not affect the restarted server (Raft §5.3,
 * docs/students/interface.md#crash-restart-pause-kill).
 */
export default scenario(
  "messages from before a crash",
  {
    plan: "crash a leader with messages in flight, and deliver them after its restart.",
    points: 3,
    goals: ["recovery", requestOfAFormerLife],
    servers: 3,
    faults: ["hold", "pause", "crash", "restart"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    const leader = await demands.leader();
    const requests = cluster.hold({ from: leader, part: "request" });
    const replies = cluster.hold({ to: leader, part: "answer" });
    await submitMany(context, leader, "set b", 3);
    await untilHeld(cluster, "a request is held", requests, SENT_MS);
    await sleepBetween(cluster, 0, USUAL_HEARTBEAT_MS);
    cluster.crash(leader);
    // Stop holding new messages, because the restarted server may need them to catch up.
    requests.close();
    replies.close();
    const index = await demands.agree("set c");
    await cluster.restart(leader);
    await demands.applied(index);
    releaseShuffled(cluster, requests);
    await elect(cluster, leader);
    cluster.release(replies);
    await cluster.sleep(5);
    await everyoneRestarts(context);
  },
);

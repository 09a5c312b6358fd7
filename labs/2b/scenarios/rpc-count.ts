/** Tests how many messages an election, a batch of commands and an idle second need. */
import { scenario, SETTLE_MS } from "raftlab/kit";
import { anotherLeaderCommits, makeCommands } from "../../shared/cluster-steps";
import { atMostOnEachLink, countLinks, heartbeatsIn, quietSeconds } from "../../shared/message-rates";

const COMMANDS = 12;

/**
 * The messages allowed per command on each link. A correct Raft may send each command in its own message, and resend a
 * message that arrives out of order and is rejected. It may also send pending commands after each reply, and announce
 * each commit immediately.
 */
const MESSAGES_A_COMMAND = 4;

/**
 * An election, twelve concurrent commands and an idle second should each need only a few dozen messages (Raft §5.2,
 * §5.3).
 */
export default scenario(
  "RPC counts aren't too high",
  {
    plan: "count the messages needed for a first leader, for a batch of commands and for an idle second.",
    points: 3,
    goals: ["succession"],
    servers: 3,
    classic: true,
    faults: ["disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    const asked = countLinks(context);
    const leader = await demands.leader();
    const untilLeader = heartbeatsIn(Math.ceil(cluster.nowMs / 1_000));
    atMostOnEachLink(
      context,
      asked,
      untilLeader,
      { text: "before the first leader is elected" },
      "a candidate needs to ask for each vote only once per election",
    );
    await demands.calm(SETTLE_MS);
    const sent = countLinks(context);
    const startedMs = cluster.nowMs;
    const commands = makeCommands(cluster, "set a", COMMANDS);
    const answers = await Promise.all(commands.map((command) => demands.tryAt(leader, command)));
    await demands.applied(Math.max(...answers.map((answer) => answer?.index ?? 0)));
    const limit = COMMANDS * MESSAGES_A_COMMAND + heartbeatsIn((cluster.nowMs - startedMs) / 1_000);
    const why = `a command needs one message, or ${MESSAGES_A_COMMAND} if messages overtake each other`;
    atMostOnEachLink(context, sent, limit, { text: `for ${COMMANDS} commands` }, why);
    await cluster.sleep(SETTLE_MS); // wait for the last replies
    await quietSeconds(context, 1);
    await anotherLeaderCommits(context);
  },
);

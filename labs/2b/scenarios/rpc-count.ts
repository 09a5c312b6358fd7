/** Scenario: how many messages agreement and a quiet second take. */
import { reliable, scenario, SETTLE_MS } from "raftlab/kit";
import { anotherGoesOn } from "../../shared/change-of-leader";
import { atMostOnEachLink, countLinks, heartbeatsIn, quietSeconds } from "../../shared/message-rates";

const COMMANDS = 12;

/**
 * A right Raft may send each command at once and by itself. One that overtakes another is refused, and goes again with
 * the others. An answer may be followed by what came in meanwhile, and each commit may be told at once.
 */
const MESSAGES_A_COMMAND = 4;

/**
 * Few messages: an election, twelve commands given at once and a quiet second take some dozens each (Raft §5.2, §5.3).
 */
export default scenario(
  "RPC counts aren't too high",
  {
    points: 3,
    shows: ["succession"],
    servers: 3,
    network: reliable,
    classic: true,
    promises: ["disconnect"],
  },
  async (stage) => {
    const { cluster, demands } = stage;
    const asked = countLinks(stage);
    const leader = await demands.leader();
    const untilLeader = heartbeatsIn(Math.ceil(cluster.nowMs / 1_000));
    atMostOnEachLink(stage, asked, untilLeader, "up to the first leader", "a vote is asked for once an election");
    await demands.calm(SETTLE_MS);
    const sent = countLinks(stage);
    const startedMs = cluster.nowMs;
    const commands = Array.from({ length: COMMANDS }, (_, i) => cluster.command(`counted ${i}`));
    const answers = await Promise.all(commands.map((command) => demands.tryAt(leader, command)));
    await demands.applied(Math.max(...answers.map((answer) => answer?.index ?? 0)));
    const limit = COMMANDS * MESSAGES_A_COMMAND + heartbeatsIn((cluster.nowMs - startedMs) / 1_000);
    const why = `a command needs one message, or ${MESSAGES_A_COMMAND} if messages overtake each other`;
    atMostOnEachLink(stage, sent, limit, `for ${COMMANDS} commands`, why);
    await cluster.sleep(SETTLE_MS); // the last answers
    await quietSeconds(stage, 1);
    await anotherGoesOn(stage);
  },
);

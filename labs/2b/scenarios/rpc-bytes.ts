/** Scenario: how often a command goes to each follower. */
import { reliable, scenario } from "raftlab/kit";
import { anotherGoesOn } from "../../shared/change-of-leader";

const COMMANDS = 10;
const COMMAND_BYTES = 5_000;

/**
 * Figure 2's nextIndex moves with the answer: whatever is sent before it comes, such as word of the commit, carries the
 * command once more.
 */
const COPIES = 2;

/** All else that is sent meanwhile: terms, indices, heartbeats. */
const REST_BYTES = 50_000;

/** Everybody's answer has arrived, ms: the next command doesn't take the last one along. */
const ACKNOWLEDGED_MS = 10;

/**
 * A command isn't sent over and over, as long as nothing is lost (Raft §5.3).
 */
export default scenario(
  "RPC byte count",
  {
    points: 2,
    shows: ["succession"],
    servers: 3,
    network: reliable,
    classic: true,
    promises: ["disconnect"],
  },
  async (stage) => {
    const { cluster, demands } = stage;
    await demands.agree("first");
    const before = cluster.bytes;
    for (let i = 0; i < COMMANDS; i++) {
      await demands.agree("large", { sizeBytes: COMMAND_BYTES });
      await cluster.sleep(ACKNOWLEDGED_MS);
    }
    const limit = cluster.size * COPIES * COMMANDS * COMMAND_BYTES + REST_BYTES;
    const why = "each command may go to each peer once, and once more while the reply is on its way";
    demands.atMost(limit, cluster.bytes - before, `bytes for ${COMMANDS} large commands`, why);
    await anotherGoesOn(stage);
  },
);

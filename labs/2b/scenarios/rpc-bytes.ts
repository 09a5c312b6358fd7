/** Tests how often a command is sent to each follower. */
import { scenario } from "raftlab/kit";
import { anotherLeaderCommits } from "../../shared/cluster-steps";

const COMMANDS = 10;
const COMMAND_BYTES = 5_000;

/**
 * How many times a command may be sent to each peer. In Figure 2, `nextIndex` advances only when the reply arrives, so
 * a message that is sent before then, for example to announce the commit, carries the command again.
 */
const COPIES = 2;

/** The allowance for everything else: terms, indices and heartbeats. */
const REST_BYTES = 50_000;

/** Time for all replies to arrive, so that the next command's message doesn't repeat the previous command. */
const ACKNOWLEDGED_MS = 10;

/** A leader must not keep resending a command when no messages are lost (Raft §5.3). */
export default scenario(
  "RPC byte count",
  {
    plan: "commit ten commands of 5,000 bytes each, and count the bytes that the servers send.",
    points: 2,
    goals: ["succession"],
    servers: 3,
    classic: true,
    faults: ["disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    const before = cluster.bytes;
    for (let i = 0; i < COMMANDS; i++) {
      await demands.agree("set b", { sizeBytes: COMMAND_BYTES });
      await cluster.sleep(ACKNOWLEDGED_MS);
    }
    const limit = cluster.size * COPIES * COMMANDS * COMMAND_BYTES + REST_BYTES;
    const why = "each command may be sent to each peer once, and once more while the reply is in flight";
    if (!cluster.allows("resent-commands"))
      demands.atMost(
        limit,
        cluster.bytes - before,
        { text: `bytes for ${COMMANDS} large commands`, unit: "bytes" },
        why,
      );
    await anotherLeaderCommits(context);
  },
);

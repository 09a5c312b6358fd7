import { reliable, scenario } from "raftlab/kit";
import { readAnyText, writeAnyText } from "../../shared/any-text";
import { MAX_RAFT_STATE, smallStateAtRest } from "../../shared/small-state";

/** Keys and values must come back from a snapshot unchanged, whatever characters they contain. */
export default scenario(
  "any string survives a restart from a snapshot",
  {
    points: 9,
    goals: ["compaction"],
    servers: 3,
    network: reliable,
    maxRaftState: MAX_RAFT_STATE,
    promises: ["crash", "restart"],
  },
  async (stage) => {
    const { cluster, clients } = stage;
    const clerk = await clients.clerk();
    await writeAnyText(stage, clerk);
    await smallStateAtRest(stage);
    for (const id of cluster.servers) cluster.crash(id);
    await cluster.restart(...cluster.servers);
    await readAnyText(stage, clerk);
  },
);

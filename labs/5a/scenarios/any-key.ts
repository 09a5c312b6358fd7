/**
 * Tests that unusual keys and values survive a shard move and a snapshot. One shard holds several keys with different
 * versions.
 */
import { scenario } from "raftlab/kit";
import {
  ALL_SHARDS,
  Deployment,
  keyIn,
  restoredServerServes,
  untilSnapshots,
  withGroups,
} from "../../shared/sharded/index";

const ODD_TEXTS = ["__proto__", "constructor", "", "0", 'a "quoted"\nline', "größe 😀", "config"];

export default scenario(
  "arbitrary keys move with their versions",
  {
    plan: "move unusual keys and values to another group, restart it from snapshots, and read them back.",
    points: 3,
    goals: ["service", restoredServerServes],
    ...withGroups(2),
    maxRaftState: 1_000,
    faults: ["crash", "restart"],
  },
  async (context) => {
    const store = await Deployment.start(context, []);
    for (const [i, key] of ODD_TEXTS.entries()) {
      await store.read(key);
      store.keys.add(key);
      await store.ask(store.clerk, "put", key, ODD_TEXTS[(i + 1) % ODD_TEXTS.length], 0);
      if (i % 3 === 0) await store.write(key);
    }
    for (const prefix of ["a", "b", "c"]) await store.write(keyIn(0, prefix));
    await store.change(store.among("G2"));
    store.switchOff("G1");
    await untilSnapshots(store, keyIn(0));
    await store.restart("G2");
    // Some shards were empty when they moved.
    for (const shard of ALL_SHARDS) await store.write(keyIn(shard));
    await store.readAll();
  },
);

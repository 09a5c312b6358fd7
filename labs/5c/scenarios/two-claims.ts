import { scenario } from "raftlab/kit";
import { releaseShuffled } from "../../shared/cluster-steps";
import {
  changeOnceMore,
  IN_FLIGHT_MS,
  proposalsRace,
  replyIsLost,
  startWithShards,
  STEER_MS,
  withGroups,
} from "../../shared/sharded/index";

/** Two controllers write different changes to the store at the same time. Neither gets a reply to its first attempt. */
export default scenario(
  "two controllers claim the same configuration number",
  {
    plan: "deliver two controllers' competing writes to the store together, with and without losing the replies.",
    points: 14,
    goals: ["service", proposalsRace, replyIsLost("changeConfigTo")],
    ...withGroups(3),
    faults: ["hold", "lose"],
  },
  async (context) => {
    const { cluster } = context;
    const [store, shards] = await startWithShards(context, 2);
    const both = [await store.newController(), await store.newController()];
    for (const losesReplies of [true, false, true]) {
      const claims = cluster.hold({ method: "Store.put", part: "request" });
      for (const [i, controller] of both.entries())
        void store.begin(controller, "changeConfigTo", store.shuffling([shards[i]]));
      const hasClaimed = ({ id }: { id: number }): boolean => claims.caught.some(({ from }) => from === id);
      await cluster.reach("both controllers' puts are held", () => both.every(hasClaimed), STEER_MS);
      const replies = losesReplies ? cluster.hold({ method: "Store.put", part: "reply" }) : undefined;
      releaseShuffled(cluster, claims);
      await cluster.sleep(IN_FLIGHT_MS);
      replies?.drop();
      await store.awaitAnswers(...both);
      for (const key of store.keys) await store.write(key);
    }
    if (cluster.hasOwnMessages) await changeOnceMore(store, shards);
    await store.readAll();
  },
);

import { scenario } from "raftlab/kit";
import {
  awayMs,
  Deployment,
  groupAwayAt,
  hangingChange,
  SOME_SHARDS,
  VERBS,
  waitsForGroup,
  withGroups,
} from "../../shared/sharded/index";

/** Longer than the request timeout, to expose a controller that gives up after a limited number of retries. */
const DOWN_MS = 8_000;

/**
 * A join needs the shards' old owner, and a leave needs their new owner. Each time, that group is down. The controller
 * must keep retrying, and return only when the change is done. Then a group goes down at each step of a move.
 * Corresponds to MIT's TestJoinLeave5B.
 */
export default scenario(
  "a change waits for a group that is down",
  {
    plan: "change the configuration while a group that the change needs is down for a long time.",
    points: 10,
    goals: ["service", waitsForGroup("changeConfigTo")],
    classic: true,
    ...withGroups(2),
    faults: ["crash", "restart"],
  },
  async (context) => {
    const { cluster } = context;
    const store = await Deployment.start(context, SOME_SHARDS);
    for (const members of [["G1", "G2"], ["G1"]]) {
      await hangingChange(store, store.among(...members), "G1");
      await cluster.sleep(Math.min(DOWN_MS, awayMs(cluster)));
      await store.switchOn("G1");
      await store.awaitAnswers(store.controller);
      await store.readAll();
    }
    for (const verb of VERBS) await groupAwayAt(store, verb, SOME_SHARDS[0]);
    await store.readAll();
  },
);

/** Tests that servers tell many clients apart. */
import { ARRIVAL_MS, scenario } from "raftlab/kit";
import { anotherServes } from "../../shared/cluster-steps";
import { repeatsAnAppend, requestGoal } from "../../shared/goals/requests";
import { readUntil } from "../../shared/reads";

const lateRetry = requestGoal(
  "a client retries a committed append after many other clients have written",
  ({ n }, run) => n > run.all("boot").at(-1)!.n,
  repeatsAnAppend,
);

/**
 * Many clients each append once or twice to the same key, and are never heard from again. The servers must tell them
 * apart, and must not lose any of their appends. Servers may remember every client forever, because they never learn
 * that one has left. One client misses its reply, and retries after all the others.
 */
export default scenario(
  "many short-lived clients",
  {
    plan: "lose the reply to an append, and let 32 new clients append before its client gets through again.",
    points: 3,
    goals: ["failover", lateRetry],
    servers: 3,
    faults: ["disconnect", "cut"],
  },
  async (context) => {
    const { cluster, clients } = context;
    const [patient, last] = await clients.several(2);
    await clients.append(patient, "k1", "(v1)");
    for (const server of cluster.servers) cluster.cut(server, patient.id);
    void patient.append("k1", "(v2)");
    await cluster.sleep(ARRIVAL_MS);
    await readUntil(context, last, "k1", "(v2)");
    cluster.disconnect(patient.id);

    for (let round = 0; round < 8; round++) {
      const crowd = await clients.several(4);
      for (const clerk of crowd) void clerk.append("k1", `(${clerk.id}.1)`);
      await clients.answered(...crowd);
      const [again] = crowd;
      await clients.append(again, "k1", `(${again.id}.2)`);
    }
    cluster.heal();
    await clients.answered(patient);
    await anotherServes(context, last);
    await clients.get(last, "k1");
  },
);

/**
 * A story that delivers the requests of clerks and shard controllers again, long after their first copy.
 *
 * A service opts in with `outlastsFaults`, which is the default if it has a `walk`.
 */
import type { Message } from "../../../../engine/net/message";
import { isCopy } from "../../../scripting/deliveries";
import { goal, ROUND_TRIP_MS, type ScriptContext, type Story } from "../../../scripting/kit";

/** About this many requests arrive again. */
const ECHOED = 48;

const repeatedRequestGoal = goal(
  "a client's request reaches a leader again",
  (run) => run.deliveries.some((each) => each.from >= run.servers && each.before.isLeader && isCopy(each)),
  // The network refuses to repeat a request that the README says is never duplicated.
  (run) => !run.all("fault").some(({ verb }) => verb === "echo") || run.deliveries.some(isCopy),
);

export const oldRequests: Story = {
  name: "old-requests",
  summary: "delivered old client requests again",
  family: "old messages",
  needs: ["repeatsRequests"],
  goals: [repeatedRequestGoal],
  keepsFaults: true,
  async play(context) {
    await context.waitForLeader(context.cluster.healthy(context.servers));
    await redeliver(context);
    await context.cluster.sleep(10 * ROUND_TRIP_MS);
  },
};

function isForLeader({ cluster }: ScriptContext, { from, to }: Message): boolean {
  return from >= cluster.size && to < cluster.size && cluster.server(to).isLeader;
}

/** Repeats the latest requests of each method that the current leaders were sent, newest first. */
async function redeliver(context: ScriptContext): Promise<void> {
  const all = context.past.requests().filter((request) => isForLeader(context, request));
  const distinct = new Map(all.map((request) => [`${request.to} ${request.method} ${request.text}`, request]));
  const methods = [...Map.groupBy([...distinct.values()], ({ method }) => method).values()];
  const chosen = methods.flatMap((sameMethod) => sameMethod.slice(-Math.ceil(ECHOED / methods.length)));
  chosen.sort((a, b) => b.call - a.call);
  if (chosen.length > 0) await context.cluster.deliverAgain(chosen, { thenWaitMs: 1 });
}

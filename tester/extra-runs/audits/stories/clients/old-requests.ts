/**
 * Stories that deliver the requests of clerks and shard controllers again, long after their first copy.
 *
 * A service opts in with `outlastsFaults`, which is the default if it has a `walk`.
 */
import type { Message } from "../../../../engine/net/message";
import { isCopy } from "../../../scripting/deliveries";
import { goal, HEARTBEAT_MS, ROUND_TRIP_MS, type ScriptContext, type Story } from "../../../scripting/kit";

/** The maximum number of times that old requests arrive again while operations are pending. */
const REDELIVERIES_MAX = 8;

/** About this many requests arrive again each of those times, and at the end. */
const ECHOED = { atStep: 3, atEnd: 48 };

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
    await redeliver(context, ECHOED.atEnd);
    await context.cluster.sleep(10 * ROUND_TRIP_MS);
  },
};

/**
 * The requests arrive again in all groups, whenever a pending operation sends a new request, and after the operations
 * end.
 */
export const echoedRequests: Story = {
  name: "echoed-requests",
  summary: "delivered client requests again during later operations",
  family: "old messages",
  needs: ["repeatsRequests"],
  goals: [repeatedRequestGoal],
  audits: { service: [["loss"]], groups: [["silence"]] },
  async play(context, leader) {
    const sent = context.cluster.capture({ part: "request", where: (request) => isForLeader(context, request) });
    const state = { isDone: false };
    const work = async (): Promise<void> => {
      await context.untilIdle();
      await context.workload.fill(leader, 2);
      await context.workload.offer(await context.waitForLeader(), 1);
      await context.untilIdle();
    };
    const redeliverMeanwhile = async (): Promise<void> => {
      let times = 0;
      let seenCount = 0;
      const isDue = (): boolean => sent.seen.length > seenCount && times < REDELIVERIES_MAX;
      while (!state.isDone) {
        await context.cluster.waitUpTo(HEARTBEAT_MS, () => state.isDone || isDue());
        if (!isDue()) continue;
        times = times + 1;
        seenCount = sent.seen.length;
        await redeliver(context, ECHOED.atStep);
      }
    };
    await Promise.all([work().finally(() => (state.isDone = true)), redeliverMeanwhile()]);
    sent.close();
    await oldRequests.play(context, leader);
    await context.workload.readRecentKeys?.();
  },
};

function isForLeader({ cluster }: ScriptContext, { from, to }: Message): boolean {
  return from >= cluster.size && to < cluster.size && cluster.server(to).isLeader;
}

/** Repeats the latest requests of each method that the current leaders were sent, newest first. */
async function redeliver(context: ScriptContext, count: number): Promise<void> {
  const all = context.past.requests().filter((request) => isForLeader(context, request));
  const distinct = new Map(all.map((request) => [`${request.to} ${request.method} ${request.text}`, request]));
  const methods = [...Map.groupBy([...distinct.values()], ({ method }) => method).values()];
  const chosen = methods.flatMap((sameMethod) => sameMethod.slice(-Math.ceil(count / methods.length)));
  chosen.sort((a, b) => b.call - a.call);
  if (chosen.length > 0) await context.cluster.deliverAgain(chosen, { thenWaitMs: 1 });
}

/** Checks that the messages of clerks and controllers may be lost, late or repeated. */
import { groupBy } from "../../../base/group-by";
import { ELECTION_MS, ROUND_TRIP_MS } from "../../../engine/faults/walk-moves";
import type { Message } from "../../../engine/net/message";
import { stretch } from "../caught-up";
import { Operations } from "../operations";
import type { Stage } from "../stage";
import { reactDuring, whileLosing } from "./lost-and-repeated";
import { electAmong } from "./repair";

/** How long to wait for operations that aren't required to finish. */
const OPERATIONS_MS = 3_000;

/** The maximum number of steps at which old requests arrive again. */
const STEPS_MAX = 8;

/** About this many requests arrive again at each step, and at the end. */
const ECHOED = { atStep: 3, atEnd: 40 };

/** Loses the first message of each kind between each client and each server. Afterward, every server has been sent a request. */
export async function lostRequests(stage: Stage): Promise<void> {
  const { cluster, dice, servers, workload } = stage;
  const isOfClient = ({ from, to }: Message): boolean => Math.max(from, to) >= cluster.size;
  await stage.endFaults();
  await whileLosing(stage, isOfClient, async () => {
    await untilIdle(stage);
    for (const id of dice.shuffle(servers)) {
      await workload.offer(id, 1);
      await untilIdle(stage);
    }
  });
  await workload.readAt(await stage.leaderOf());
  await untilIdle(stage);
}

/** Holds a leader's replies for so long that a client may retry, and delivers them during a later operation. */
export async function lateReplies(stage: Stage): Promise<void> {
  const { cluster, servers, workload } = stage;
  await stage.endFaults();
  const leader = await stage.leaderOf();
  const late = cluster.hold({ from: leader, part: "reply", where: ({ to }) => to >= cluster.size });
  await workload.readAt(leader);
  await workload.offer(leader, 1);
  await cluster.waitUpTo(ELECTION_MS, () => late.caught.length > 1);
  late.close();
  await untilIdle(stage, ELECTION_MS);
  await stage.commit(leader, 1);
  const later = cluster.hold({ to: servers, part: "request", where: ({ from }) => from >= cluster.size });
  await workload.readAt(leader);
  await workload.offer(leader, 1);
  cluster.release(late);
  await cluster.sleep(ROUND_TRIP_MS);
  cluster.release(later);
}

/** Delivers the clients' earlier requests again, in all groups, at each step of the pending operations and after their end. */
export async function echoedRequests(stage: Stage): Promise<void> {
  const { cluster, workload } = stage;
  await stage.endFaults();
  const sent = cluster.capture({ part: "request", where: (request) => isForLeader(stage, request) });
  const work = async (): Promise<void> => {
    await untilIdle(stage);
    await workload.offer(await stage.leaderOf(), 2);
    await untilIdle(stage);
  };
  let [times, read] = [0, 0];
  const react = async (): Promise<void> => {
    times++;
    read = sent.seen.length;
    await echo(stage, ECHOED.atStep);
  };
  await reactDuring(stage, work(), () => sent.seen.length > read && times < STEPS_MAX, react);
  sent.close();
  await echo(stage, ECHOED.atEnd);
  await cluster.sleep(10 * ROUND_TRIP_MS);
  await workload.readRecentKeys();
}

/** Lets the leader fall behind, catch up and lead again. Of all servers, it has the most old requests that can arrive again. */
export async function returningLeader(stage: Stage): Promise<void> {
  const { cluster, dice, workload } = stage;
  await stage.endFaults();
  const first = await stage.leaderOf();
  await workload.readRecentKeys();
  const next = await electAmong(stage, dice.shuffle(stage.except(first)));
  await untilIdle(stage);
  await stretch(stage, next);
  await stage.endFaults();
  await cluster.waitUpTo(ELECTION_MS, () => cluster.server(first).applied >= cluster.server(next).applied);
  await stage.electFirst(stage.majorityWith([first], next));
}

function isForLeader({ cluster }: Stage, { from, to }: Message): boolean {
  return from >= cluster.size && to < cluster.size && cluster.server(to).isLeader;
}

/** Repeats the latest requests of each method that the current leaders were sent, newest first. */
async function echo(stage: Stage, count: number): Promise<void> {
  const all = stage.past.requests().filter((request) => isForLeader(stage, request));
  const distinct = new Map(all.map((request) => [`${request.to} ${request.method} ${request.text}`, request]));
  const methods = [...groupBy([...distinct.values()], ({ method }) => method).values()];
  const chosen = methods.flatMap((alike) => alike.slice(-Math.ceil(count / methods.length)));
  chosen.sort((a, b) => b.call - a.call);
  await stage.cluster.deliverAgain(chosen, { thenWaitMs: 1 });
}

async function untilIdle({ cluster, past }: Stage, withinMs = OPERATIONS_MS): Promise<void> {
  const operations = new Operations(past.events);
  const open = (): boolean =>
    [...operations.open("clerks"), ...operations.open("other clients")].some(({ server }) => cluster.isUp(server));
  await cluster.waitUpTo(withinMs, () => !open());
}

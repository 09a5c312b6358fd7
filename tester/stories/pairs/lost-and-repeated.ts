/** Checks that every kind of message may be lost, and that every request may arrive twice in quick succession. */
import type { Message } from "../../engine/net/message";
import type { ClusterChange } from "./changes";
import { KindsSeen } from "./kinds";
import { electRepairer, openGap, spread } from "./repair";
import { collectAnswers } from "./stale";
import { isCopy, losesBothWays } from "./goals";
import { goal, HEARTBEAT_MS, ROUND_TRIP_MS, type Stage, type Story } from "../kit";

/** The maximum number of times that requests are doubled. If a program answers with requests, each copy causes more. */
const DOUBLINGS_MAX = 40;

/** Loses the first message of each kind on each link, while a new leader repairs logs and commits a last command. */
export const lostMessages: Story = {
  name: "lost-messages",
  summary: "lost one message of each kind after an election",
  family: "lost messages",
  goals: [losesBothWays("a new leader's request is lost, and so is an answer")],
  audits: { elections: [["silence"]], log: [["silence"]] },
  async play(stage, first) {
    const { repair } = await electRepairer(stage, await openGap(stage, first));
    await whileLosing(stage, isAmongPeers(stage), async () => {
      await repair();
      await stage.cluster.sleep(2 * HEARTBEAT_MS);
    });
  },
};

/**
 * Returns the story that loses messages after this change. Calls of every kind from before the change fail, so their
 * callers may retry in a new state. Then the first new message of each kind is lost too.
 */
export function lostAfter(change: ClusterChange): Story["play"] {
  return async (stage, first) => {
    const { cluster } = stage;
    const { leader, answers } = await collectAnswers(stage, first);
    const late = await change(stage, leader);
    cluster.heal();
    for (const hold of [...late, ...answers]) hold.drop();
    await cluster.sleep(2 * ROUND_TRIP_MS);
    await whileLosing(stage, isAmongPeers(stage), async () => {
      await stage.endFaults();
      await spread(stage, await stage.leaderOf());
    });
  };
}

function isAmongPeers({ servers }: Stage): (message: Message) => boolean {
  return ({ from, to }) => servers.includes(from) && servers.includes(to);
}

/** Delivers requests between servers twice, while a new leader is elected and repairs logs. */
export const doubledMessages: Story = {
  name: "doubled-messages",
  summary: "delivered requests twice during and after an election",
  family: "old messages",
  goals: [
    goal("a new leader's request arrives twice", (run) =>
      run.deliveries.some((each) => each.sender.isLeader && isCopy(each)),
    ),
  ],
  audits: { elections: [["loss"]], log: [["loss"]] },
  async play(stage, first) {
    const { cluster, servers } = stage;
    const gap = await openGap(stage, first);
    const sent = cluster.capture({ from: servers, to: servers, part: "request" });
    const work = async (): Promise<void> => {
      const { leader, repair } = await electRepairer(stage, gap);
      await repair();
      await stage.commit(leader, 2);
    };
    await stage.reactToNew(work(), sent.seen, DOUBLINGS_MAX, (requests) =>
      cluster.deliverAgain(requests.slice(0, 2 * servers.length), { thenWaitMs: 1 }),
    );
    sent.close();
  },
};

/** Loses the first selected message of each kind on each link, until the work is done. */
export async function whileLosing(
  stage: Stage,
  isSelected: (message: Message) => boolean,
  work: () => Promise<unknown>,
): Promise<void> {
  const { cluster } = stage;
  const requests = cluster.capture({ part: "request", where: isSelected });
  const kinds = new KindsSeen(requests.seen);
  const where = (message: Message): boolean => isSelected(message) && kinds.isFirst(message);
  let lost = cluster.hold({ where });
  const dropAndGoOn = (): void => {
    lost.drop();
    lost = cluster.hold({ where });
  };
  await stage.reactDuring(work(), () => lost.caught.length > 0, dropAndGoOn);
  lost.drop();
  requests.close();
}

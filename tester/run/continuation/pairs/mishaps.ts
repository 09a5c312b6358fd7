/** Checks that every kind of message may be lost, and that every request may arrive twice in quick succession. */
import { HEARTBEAT_MS } from "../../../engine/faults/walk-moves";
import type { Message } from "../../../engine/net/message";
import type { Stage } from "../stage";
import { KindsSeen } from "./kinds";
import { electRepairer, openGap } from "./repair";

/** The maximum number of times that requests are doubled. If a program answers with requests, each copy causes more. */
const DOUBLINGS_MAX = 40;

/** Loses the first message of each kind on each link, while a new leader repairs logs and commits a last command. */
export async function lostMessages(stage: Stage): Promise<void> {
  const { cluster, servers } = stage;
  const isOfPeers = ({ from, to }: Message): boolean => servers.includes(from) && servers.includes(to);
  const { repair } = await electRepairer(stage, await openGap(stage));
  await whileLosing(stage, isOfPeers, async () => {
    await repair();
    await cluster.sleep(2 * HEARTBEAT_MS);
  });
}

/** Delivers requests between servers twice, while a new leader is elected and repairs logs. */
export async function doubledMessages(stage: Stage): Promise<void> {
  const { cluster, servers } = stage;
  const gap = await openGap(stage);
  const sent = cluster.capture({ from: servers, to: servers, part: "request" });
  const work = async (): Promise<void> => {
    const { leader, repair } = await electRepairer(stage, gap);
    await repair();
    await stage.commit(leader, 2);
  };
  let [times, read] = [0, 0];
  const double = async (): Promise<void> => {
    const requests = sent.seen.slice(read, read + 2 * servers.length);
    [times, read] = [times + 1, sent.seen.length];
    await cluster.deliverAgain(requests, { thenWaitMs: 1 });
  };
  await reactDuring(stage, work(), () => sent.seen.length > read && times < DOUBLINGS_MAX, double);
  sent.close();
}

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
  await reactDuring(stage, work(), () => lost.caught.length > 0, dropAndGoOn);
  lost.drop();
  requests.close();
}

/** Calls `react` whenever `isDue` holds, until the work is done. */
export async function reactDuring(
  { cluster }: Stage,
  work: Promise<unknown>,
  isDue: () => boolean,
  react: () => void | Promise<void>,
): Promise<void> {
  const state = { isDone: false };
  const watch = async (): Promise<void> => {
    while (!state.isDone) {
      await cluster.waitUpTo(HEARTBEAT_MS, () => state.isDone || isDue());
      if (isDue()) await react();
    }
  };
  await Promise.all([work.finally(() => (state.isDone = true)), watch()]);
}

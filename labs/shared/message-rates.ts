/** How many messages servers send each other: counted on each link by itself, as the handouts count them. */
import { QUIET_MESSAGES_A_SECOND, type Capture, type NodeId, type ScenarioContext } from "raftlab/kit";

/** One direction between two servers; an answer may be a message of its own there. */
interface Link {
  from: NodeId;
  to: NodeId;
  /** The requests since the counting began. */
  sent: Capture;
}

/** Counts from now on. */
export function countLinks({ cluster }: ScenarioContext): readonly Link[] {
  const { servers } = cluster;
  return servers.flatMap((from) =>
    servers.map((to) => ({ from, to, sent: cluster.capture({ from, to, part: "request" }) })),
  );
}

/** Heartbeats in so many seconds, at most: one more may fall in than the pace says, as they don't begin together. */
export function heartbeatsIn(seconds: number): number {
  return Math.ceil(QUIET_MESSAGES_A_SECOND * seconds) + 1;
}

/** No server has sent another more than `limit`. */
export function atMostOnEachLink(
  { cluster, demands }: ScenarioContext,
  links: readonly Link[],
  limit: number,
  when: string,
  why: string,
): void {
  for (const { from, to, sent } of links) {
    demands.atMost(limit, sent.seen.length, `messages from ${cluster.name(from)} to ${cluster.name(to)} ${when}`, why);
  }
}

/** Nothing happens for so many seconds, and nobody sends more than heartbeats. */
export async function quietSeconds(stage: ScenarioContext, seconds: number): Promise<void> {
  const links = countLinks(stage);
  await stage.cluster.sleep(seconds * 1_000);
  const why = `a leader sends each peer at most ${QUIET_MESSAGES_A_SECOND} a second while nothing happens`;
  atMostOnEachLink(stage, links, heartbeatsIn(seconds), `in ${seconds} quiet seconds`, why);
}

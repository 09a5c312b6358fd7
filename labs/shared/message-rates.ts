/** Limits on the messages between servers. They count each link separately, as the handouts do. */
import { QUIET_MESSAGES_A_SECOND, type Capture, type NodeId, type ScenarioContext } from "raftlab/kit";

/** One direction between two servers. It includes answers that are sent as requests. */
interface Link {
  from: NodeId;
  to: NodeId;
  /** The requests since the counting began. */
  sent: Capture;
}

/** Starts to count the requests on each link. */
export function countLinks({ cluster }: ScenarioContext): readonly Link[] {
  const { servers } = cluster;
  return servers.flatMap((from) =>
    servers.map((to) => ({ from, to, sent: cluster.capture({ from, to, part: "request" }) })),
  );
}

/**
 * Returns the most heartbeats in so many seconds. It allows one extra, because counting may begin just before a
 * heartbeat.
 */
export function heartbeatsIn(seconds: number): number {
  return Math.ceil(QUIET_MESSAGES_A_SECOND * seconds) + 1;
}

/** Demands that no server has sent another more than `limit` requests. */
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

/** Lets so many seconds pass, and demands that nobody sends more than heartbeats. */
export async function quietSeconds(stage: ScenarioContext, seconds: number): Promise<void> {
  const links = countLinks(stage);
  await stage.cluster.sleep(seconds * 1_000);
  const why = `a leader sends each peer at most ${QUIET_MESSAGES_A_SECOND} a second while nothing happens`;
  atMostOnEachLink(stage, links, heartbeatsIn(seconds), `in ${seconds} quiet seconds`, why);
}

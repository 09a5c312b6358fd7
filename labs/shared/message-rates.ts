/** Limits on the number of messages between servers. Each link is counted separately, as the READMEs specify. */
import { heartbeatLimit, type Capture, type NodeId, type ScenarioContext } from "raftlab/kit";

/** A one-way link between two servers. Replies count too if the program sends them as requests. */
interface Link {
  from: NodeId;
  to: NodeId;
  /** The requests since counting started. */
  sent: Capture;
}

/** Starts counting the requests on each link. */
export function countLinks({ cluster }: ScenarioContext): readonly Link[] {
  const { servers } = cluster;
  return servers.flatMap((from) =>
    servers.map((to) => ({ from, to, sent: cluster.capture({ from, to, part: "request" }) })),
  );
}

/** Returns how many heartbeats are allowed in `seconds`. */
export function heartbeatsIn(seconds: number): number {
  return heartbeatLimit(seconds).most;
}

/** Checks that no server has sent more than `limit` requests to any other server. */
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

/** Waits for `seconds`, and checks that no server exceeds the heartbeat rate in that time. */
export async function quietSeconds(context: ScenarioContext, seconds: number): Promise<void> {
  const links = countLinks(context);
  await context.cluster.sleep(seconds * 1_000);
  const { most, why } = heartbeatLimit(seconds);
  atMostOnEachLink(context, links, most, `in ${seconds} idle ${seconds === 1 ? "second" : "seconds"}`, why);
}

/** Limits on the number of messages between servers. Each link is counted separately, as the READMEs specify. */
import { heartbeatLimit, type Capture, type Counted, type NodeId, type ScenarioContext } from "raftlab/kit";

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

/** The time in which messages were counted. Its text follows "messages from S0 to S1". */
type Period = Pick<Counted, "text" | "isIdle">;

export function idleFor(seconds: number): Period {
  return { text: `in ${seconds} idle ${seconds === 1 ? "second" : "seconds"}`, isIdle: true };
}

export function messagesOn({ cluster }: ScenarioContext, from: NodeId, to: NodeId, when: Period): Counted {
  const text = `messages from ${cluster.name(from)} to ${cluster.name(to)} ${when.text}`;
  return { ...when, text, unit: "messages", link: { from, to } };
}

/** Checks that no server has sent more than `limit` requests to any other server. */
export function atMostOnEachLink(
  context: ScenarioContext,
  links: readonly Link[],
  limit: number,
  when: Period | string,
  why: string,
): void {
  const period = typeof when === "string" ? { text: when } : when;
  for (const { from, to, sent } of links) {
    context.demands.atMost(limit, sent.seen.length, messagesOn(context, from, to, period), why);
  }
}

/** Waits for `seconds`, and checks that no server exceeds the heartbeat rate in that time. */
export async function quietSeconds(context: ScenarioContext, seconds: number): Promise<void> {
  const links = countLinks(context);
  await context.cluster.sleep(seconds * 1_000);
  const { most, why } = heartbeatLimit(seconds);
  atMostOnEachLink(context, links, most, idleFor(seconds), why);
}

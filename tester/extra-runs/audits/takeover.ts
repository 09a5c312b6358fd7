/**
 * Plays the second half of an audit. The passing run has been replayed up to the audit's event, and this code takes
 * over from the scenario: it leaves only a bare majority running, or plays the audit's stories.
 */
import type { Scenario } from "../../course/scenario";
import { traitsOf } from "../../course/test-traits";
import type { ClusterEngine } from "../../engine/cluster/cluster";
import type { Message } from "../../engine/net/message";
import { reliable } from "../../engine/net/profile";
import type { AnyAudit, ContinuationAudit } from "../../engine/trace/edit";
import type { Group, NodeId, TraceEvent } from "../../engine/trace/event";
import { playBareMajority } from "../scripting/checks/bare-majority";
import { storyNamed } from "./stories/library";
import { Operations } from "../scripting/operations";
import { ScriptContext } from "../scripting/script-context";
import { playStory, SERVERS_MIN } from "./stories/story";
import { lengthWithoutPrints } from "./choose";
import { withoutTimers } from "../../engine/trace/timers";

/**
 * Takes over a replayed run and injects the audit's faults. Does nothing if the cluster has no servers that the audit
 * can target.
 *
 * @param requests returns every request that has been sent to a server
 */
export async function playAudit(
  cluster: ClusterEngine,
  scenario: Scenario,
  audit: AnyAudit,
  requests = (): readonly Message[] => [],
): Promise<void> {
  const events = cluster.events!;
  const traits = traitsOf(scenario);
  // A test with a `race` has a single server, which only gets stalls.
  const servers = traits.race ? cluster.servers : findTargetServers(cluster, audit);
  if (servers === undefined) return;
  const eventCount = lengthWithoutPrints(events.slice(0, audit.n));
  const context = new ScriptContext(cluster, servers, traits, { events, requests, label: `audit_${eventCount}` });
  cluster.become(reliable);
  // A power cut or an isolation. Each branch reseeds the random choices, so that an added print can't change them.
  if (audit.kind !== "continuation") {
    cluster.rng.restart(eventCount, 0);
    return playBareMajority(context, audit);
  }
  // Stories need a cluster that survives the loss of a server. The exception is the stalls of a test with a `race`.
  if (servers.length < SERVERS_MIN && !(traits.race && audit.names.every((name) => name === "stalls"))) return;
  cluster.rng.restart(0, audit.draw);
  crashCutOffClients(cluster, events);
  for (const name of audit.names) {
    const story = storyNamed(name);
    cluster.step(phaseNameOf(name));
    // A program need not save anything before the lab part on persistence, whatever a token says.
    if (traits.survivesCrashes || !story.needs?.includes("survivesCrashes")) await playStory(context, story);
  }
}

/**
 * Returns the groups that stories can target: those that run Raft (aren't `isPlain`) on enough servers. An audit's
 * `draw` (its random seed), modulo their number, selects one.
 */
export function replicatedGroups(groups: readonly Group[]): Group[] {
  return groups.filter(({ isPlain, servers }) => !isPlain && servers.length >= SERVERS_MIN);
}

function findTargetServers({ groups, servers }: ClusterEngine, audit: AnyAudit): readonly NodeId[] | undefined {
  if (groups === undefined) return servers;
  if (audit.kind !== "continuation")
    return groups.find((group) => !group.isPlain && group.servers.includes(audit.members[0]))?.servers;
  const replicated = replicatedGroups(groups);
  return replicated[audit.draw % replicated.length]?.servers;
}

/**
 * Crashes the shard controllers that are cut off. A story restores all links, which would reconnect them, but a lab may
 * promise students that a cut-off controller never comes back.
 */
function crashCutOffClients(cluster: ClusterEngine, events: readonly TraceEvent[]): void {
  for (const { server: client } of new Operations(events).open("other clients"))
    if (!cluster.servers.some((id) => cluster.network.links.isOpen(client, id))) cluster.crash(client);
}

/** Returns the audit without the stories that haven't started within these events. */
export function withStartedStories(events: readonly TraceEvent[], audit: ContinuationAudit): ContinuationAudit {
  return { ...audit, names: audit.names.slice(0, Math.max(1, findStoryStarts(events, audit).length)) };
}

/** Returns the numbers of the events at which the audit's stories start. */
export function findStoryStarts(events: readonly TraceEvent[], { names }: ContinuationAudit): number[] {
  const phaseNames = new Set(names.map(phaseNameOf));
  return withoutTimers(events)
    .filter((event) => event.kind === "step" && phaseNames.has(event.text))
    .map(({ n }) => n);
}

function phaseNameOf(name: string): string {
  return `extra run: ${storyNamed(name).summary}`;
}

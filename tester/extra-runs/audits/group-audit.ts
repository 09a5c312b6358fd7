/**
 * Chooses the audits of a run with several Raft groups, as in a sharded service. Each replays the run until just after
 * a leader replies to a client, and then cuts the power of that leader's group. It demands no progress.
 *
 * Audits that play stories also hit only one group, but place.ts chooses those.
 */
import { getOrInsert } from "../../base/get-or-insert";
import type { Stream } from "../../engine/sim/random";
import type { Audit } from "../../engine/trace/edit";
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import { groupsIn } from "../../engine/trace/groups";
import { Majority } from "../../engine/trace/majority";
import { protocolIn } from "../../protocols/protocols";

/**
 * Returns `count` audits, each at a leader's reply. Every RPC method is equally likely to be picked, even a rare one.
 */
export function chooseGroupAudits(events: readonly TraceEvent[], count: number, rng: Stream): Audit[] {
  const run = events[0] as EventOf<"run">;
  const methods = new Map<number, string>();
  const leaders = new Set<NodeId>();
  const repliesByMethod = new Map<string, EventOf<"answer">[]>();
  for (const event of events) {
    if (event.kind === "kill") break;
    if (event.kind === "state" && event.isLeader) leaders.add(event.server);
    else if (event.kind === "state" || event.kind === "crash") leaders.delete(event.server);
    // Clients are numbered after the servers, so this records only the clients' requests.
    if (event.kind === "send" && event.server >= run.servers) methods.set(event.call, event.method);
    const method = event.kind === "answer" && leaders.has(event.server) ? methods.get(event.call) : undefined;
    if (method !== undefined) getOrInsert(repliesByMethod, method, () => []).push(event as EventOf<"answer">);
  }
  return Array.from({ length: repliesByMethod.size === 0 ? 0 : count }, () => {
    const { n, server } = rng.pick(rng.pick([...repliesByMethod.values()]));
    const { servers } = groupsIn(run).find((group) => group.servers.includes(server))!;
    // The leader that replied comes last, so the surviving majority leaves it out if it can.
    const members = [...rng.shuffle(servers.filter((id) => id !== server)), server];
    const { size } = new Majority(servers.length, protocolIn(events).voting);
    // In a run with groups, an audit of this kind also crashes the group's servers.
    return { kind: "isolation", n, members: members.slice(0, size) };
  });
}

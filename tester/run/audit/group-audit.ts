/**
 * Audits a run with several groups. Right after a leader replies to a client, its group loses power and a majority restarts,
 * without that leader if possible. The scenario may have left faults in place, so the audit requires no progress and checks only
 * the laws.
 */
import type { Json } from "../../engine/trace/json-value";
import { LEADER_WITHIN_MS } from "../../engine/cluster/bounds";
import type { ClusterEngine } from "../../engine/cluster/cluster";
import { reliable } from "../../engine/net/profile";
import type { ServiceInterface } from "../../engine/realm/entries";
import type { Stream } from "../../engine/sim/random";
import type { Audit } from "../../engine/trace/edit";
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import { groupsIn } from "../../engine/trace/groups";
import { Majority } from "../../engine/trace/majority";
import { argumentsOf, isWrite } from "../../engine/trace/operations";
import { protocolIn } from "../../protocols/protocols";

/** The time to wait for a read, which may need an election in a group that has just restarted. */
const READ_MS = 1_500;

/** The number of most recently written keys that the clerk reads. */
const KEYS_READ = 2;

/** Returns `count` audits, each at a leader's reply. Every RPC method is equally likely to be picked, even a rare one. */
export function auditsOfGroups(events: readonly TraceEvent[], count: number, dice: Stream): Audit[] {
  const run = events[0] as EventOf<"run">;
  const methods = new Map<number, string>();
  const leaders = new Set<NodeId>();
  const answers = new Map<string, EventOf<"answer">[]>();
  for (const event of events) {
    if (event.kind === "kill") break;
    if (event.kind === "state" && event.isLeader) leaders.add(event.server);
    else if (event.kind === "state" || event.kind === "crash") leaders.delete(event.server);
    if (event.kind === "send" && event.server >= run.servers) methods.set(event.call, event.method);
    const method = event.kind === "answer" && leaders.has(event.server) ? methods.get(event.call) : undefined;
    if (method !== undefined)
      (answers.get(method) ?? answers.set(method, []).get(method)!).push(event as EventOf<"answer">);
  }
  return Array.from({ length: answers.size === 0 ? 0 : count }, () => {
    const { n, server } = dice.pick(dice.pick([...answers.values()]));
    const { servers } = groupsIn(run).find((group) => group.servers.includes(server))!;
    const members = [...dice.shuffle(servers.filter((id) => id !== server)), server];
    const { size } = new Majority(servers.length, protocolIn(events).voting);
    return { kind: "isolation", n, members: members.slice(0, size) };
  });
}

/**
 * Plays the audit in place of the rest of the scenario. Pending client operations keep running.
 * @param past the run's events so far
 */
export async function auditGroup(
  cluster: ClusterEngine,
  audit: Audit,
  service: ServiceInterface,
  past: readonly TraceEvent[],
): Promise<void> {
  const group = cluster.groups!.find(({ servers, isPlain }) => !isPlain && servers.includes(audit.members[0]));
  if (group === undefined) return;
  const members = group.servers.filter((id) => audit.members.includes(id));
  cluster.step(`audit: ${group.name} loses power, and the tester restarts ${cluster.name(...members)}`);
  cluster.become(reliable);
  for (const id of group.servers) cluster.crash(id);
  await cluster.restart(...members);
  await cluster.waitUpTo(LEADER_WITHIN_MS, () => cluster.claimant(members) !== undefined);
  const read = readOf(service);
  if (read === undefined) return cluster.sleep(READ_MS);
  const clerk = await cluster.clerk();
  for (const key of lastKeys(past, service, KEYS_READ)) {
    void clerk.ask(read, key);
    if (!(await cluster.until(() => clerk.open === undefined, READ_MS))) return;
  }
}

/** Returns the name of the service's first read that takes one argument. */
export function readOf({ operations }: ServiceInterface): string | undefined {
  return Object.entries(operations).find(([, { isWrite, takes }]) => !isWrite && Object.keys(takes).length === 1)?.[0];
}

/** Returns the `count` most recently written keys, assuming that a write's first argument is its key. */
export function lastKeys(past: readonly TraceEvent[], { operations }: ServiceInterface, count: number): Json[] {
  const writes = past.filter(
    (event): event is EventOf<"invoke"> =>
      event.kind === "invoke" && isWrite(event) && Object.hasOwn(operations, event.op),
  );
  return [...new Set(writes.reverse().map((write) => argumentsOf(write)[0]))].slice(0, count);
}

/** Gives the servers work during a continuation: commands, or the operations of a service's clerks. */
import type { Json } from "../../engine/trace/json-value";
import type { Scenario } from "../../course/scenario";
import type { Walk } from "../../course/service";
import { leadTo } from "../../course/walks";
import { BACKUP_PER_ENTRY_MS } from "../../engine/cluster/bounds";
import type { Clerk } from "../../engine/cluster/clerk";
import { operationWithinMs } from "../../engine/cluster/clients";
import type { ClusterEngine } from "../../engine/cluster/cluster";
import { Demands } from "../../engine/cluster/demands";
import { Groups, type GroupDemands } from "../../engine/cluster/groups";
import { HEARTBEAT_MS } from "../../engine/faults/walk-moves";
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import { formatCall } from "../../engine/trace/operations";
import { lastKeys, readOf } from "../audit/group-audit";
import { UNAPPLIED_MAX } from "../audit/story";
import { Operations } from "./operations";

export interface Workload {
  /** Sends `count` commands to this server, without requiring a result. Returns false if the lab part has no commands. */
  offer(server: NodeId, count: number): Promise<boolean>;
  /** Lets this leader commit up to `count` commands, stopping early if `isEnough` returns true. No result is required. */
  fill(leader: NodeId, count: number, isEnough: () => boolean): Promise<void>;
  /** Lets a clerk read the most recently written keys, while holding the other clients' messages. No result is required. */
  readRecentKeys(): Promise<void>;
  /** Sends a clerk's read to this server, without requiring a result. */
  readAt(server: NodeId): Promise<void>;
  /** Whether a leader with a healthy majority must complete this operation, whatever other clients do. */
  isOwed(invoke: EventOf<"invoke">): boolean;
  /** Requires a reply to every pending operation. */
  demandAnswers(): Promise<void>;
  /** Requires a new command or operation to succeed. */
  demandProgress(): Promise<void>;
}

/** The prefix of a continuation's commands. */
export const COMMAND_LABEL = "audit";

/** The number of most recently written keys that a clerk reads. */
const KEYS_READ = 4;

/** The maximum number of clerks that a continuation starts, since booting one is slow. */
const CLERKS_MAX = 3;

/** How long to wait for an operation that isn't required to finish. */
const OPERATION_MS = 1_500;

/** How many distinct requests may extend a controller's deadline. Retries that carry a counter all look distinct. */
const STEPS_MAX = 100;

export function workloadOf(
  cluster: ClusterEngine,
  servers: readonly NodeId[],
  { scenario, events }: { scenario: Scenario; events: readonly TraceEvent[] },
): Workload {
  if (scenario.service !== undefined) return new ClerkWorkload(cluster, servers, scenario, events);
  return new CommandWorkload(cluster, scenario.abilities?.mayStart === true);
}

/** Returns the servers that must make progress now, or undefined if too few are healthy and still have their log. */
export function mustProgress(cluster: ClusterEngine, servers: readonly NodeId[]): NodeId[] | undefined {
  const members = cluster.healthy(servers);
  const able = members?.filter((id) => cluster.remembers(id)) ?? [];
  return able.length >= cluster.majorityOf(servers).size ? members : undefined;
}

/** Returns the demands (progress checks) for these servers, which are the whole cluster or one group. */
export function demandsOn(cluster: ClusterEngine, servers: readonly NodeId[]): GroupDemands {
  const group = cluster.groups?.find((each) => each.servers.includes(servers[0]));
  return group === undefined ? new Demands(cluster) : new Groups(cluster).demands(group.name);
}

class CommandWorkload implements Workload {
  constructor(
    private readonly cluster: ClusterEngine,
    private readonly mayStart: boolean,
  ) {}

  async offer(server: NodeId, count: number): Promise<boolean> {
    for (let i = 0; this.mayStart && i < count; i++)
      await this.cluster.start(server, this.cluster.command(COMMAND_LABEL));
    return this.mayStart;
  }

  async fill(leader: NodeId, count: number): Promise<void> {
    const { cluster } = this;
    const server = cluster.server(leader);
    const index = server.applied + count;
    if (await this.offer(leader, count)) await cluster.waitUpTo(4 * HEARTBEAT_MS, () => server.applied >= index);
    await cluster.snapshot(leader);
  }

  async readRecentKeys(): Promise<void> {}

  async readAt(): Promise<void> {}

  isOwed(): boolean {
    return false;
  }

  async demandAnswers(): Promise<void> {}

  async demandProgress(): Promise<void> {
    if (mustProgress(this.cluster, this.cluster.servers) === undefined) return;
    const demands = new Demands(this.cluster);
    await (this.mayStart ? demands.agree(COMMAND_LABEL) : demands.leader());
  }
}

/** The workload of a service. If the service has no `walk`, we know of no write that is always valid, so clerks only read. */
class ClerkWorkload implements Workload {
  private readonly clerks: Clerk[] = [];
  private readonly operations: Operations;
  private readonly walk: Walk | undefined;
  /** The name of the service's operation that reads one key, if it has one. */
  private readonly read: string | undefined;
  private readonly keys: Json[];
  private readonly begunAt: number;
  private readonly owesAnswers: boolean;

  constructor(
    private readonly cluster: ClusterEngine,
    private readonly servers: readonly NodeId[],
    { service, abilities }: Scenario,
    private readonly events: readonly TraceEvent[],
  ) {
    this.begunAt = events.length;
    this.owesAnswers = abilities?.outlastsFaults === true;
    this.operations = new Operations(events);
    const walk = (this.walk = abilities?.walk);
    this.read = walk === undefined ? readOf(service!) : walk.read.length === 2 ? walk.read[0] : undefined;
    const keys = this.read === undefined ? [] : lastKeys(events, service!, KEYS_READ);
    this.keys = keys.filter((key) => typeof key === "string");
  }

  async offer(server: NodeId, count: number): Promise<boolean> {
    for (let i = 0; i < Math.min(count, 2); i++) {
      const clerk = await this.begin(this.work(this.cluster.dice.int(0, 99)));
      if (clerk === undefined) return i > 0;
      await leadTo(this.cluster, clerk, server, this.servers);
    }
    return true;
  }

  async fill(leader: NodeId, count: number, isEnough: () => boolean): Promise<void> {
    const { cluster } = this;
    const server = cluster.server(leader);
    await cluster.waitUpTo(OPERATION_MS, () => !this.others().some((other) => cluster.isUp(other.server)));
    for (let i = 0, variety = 0; i < count && !isEnough(); i++) {
      const { applied } = server;
      if (!(await this.attempt(this.work(variety)))) return;
      // The leader applied nothing, so the key may belong to another group. Try a different key.
      if (server.applied === applied) variety++;
    }
  }

  async readRecentKeys(): Promise<void> {
    const others = this.operations.open("other clients").map(({ server }) => server);
    const hold = others.length === 0 ? undefined : this.cluster.hold({ from: others });
    for (const key of this.keys) if (!(await this.attempt([this.read!, key]))) break;
    if (hold !== undefined) this.cluster.release(hold);
  }

  async readAt(server: NodeId): Promise<void> {
    const clerk = await this.begin(this.walk?.read ?? this.work(0));
    if (clerk !== undefined) await leadTo(this.cluster, clerk, server, this.servers);
  }

  isOwed({ op }: EventOf<"invoke">): boolean {
    return this.owesAnswers && (this.cluster.groups?.length ?? 1) === 1 && this.isPlain(op);
  }

  private isPlain(op: string): boolean {
    return [this.read, this.walk?.read[0], this.walk?.write("")[0]].includes(op);
  }

  async demandAnswers(): Promise<void> {
    const { cluster } = this;
    await cluster.waitUpTo(1, () => false);
    const limitMs = this.owedWithinMs();
    if (limitMs === undefined) return cluster.waitUpTo(OPERATION_MS, () => this.waiting().length === 0);
    const lastStep = this.operations.steps() + STEPS_MAX;
    const steps = (): number => Math.min(this.operations.steps(), lastStep);
    await this.demandEnd(() => this.others().filter(({ server }) => cluster.isUp(server)), limitMs, steps);
    // Don't demand answers while a controller's operation is pending. If it crashed partway through a move, clerks can't finish.
    if (this.others().length === 0) await this.demandEnd(() => this.waiting(), this.owedWithinMs() ?? limitMs);
  }

  /** Requires these operations to finish. The deadline resets whenever one finishes or `steps` increases. */
  private async demandEnd(open: () => EventOf<"invoke">[], limitMs: number, steps = (): number => 0): Promise<void> {
    const { cluster } = this;
    for (let count; (count = open().length) > 0;) {
      const taken = steps();
      if (await cluster.until(() => open().length < count || steps() > taken, limitMs)) continue;
      const [late] = open();
      const expected = `an answer to ${cluster.name(late.server)}'s ${formatCall(late)} within ${limitMs} ms`;
      const standing = new Demands(cluster).standing(this.servers);
      return cluster.unmet("operation", [late.server, ...this.servers], expected, standing, { withinMs: limitMs });
    }
  }

  async demandProgress(): Promise<void> {
    const reads = this.keys.slice(0, 2).map((key): Walk["read"] => [this.read!, key]);
    const { walk } = this;
    await this.demandAnswers();
    for (const call of walk === undefined ? reads : [this.work(0), ...reads, walk.read]) {
      await this.begin(call);
      await this.demandAnswers();
    }
  }

  /** Returns the clerks' pending plain reads and writes. Other operations, such as taking a lock, may block legitimately. */
  private waiting(): EventOf<"invoke">[] {
    return this.operations.open("clerks").filter(({ op, server }) => this.isPlain(op) && this.cluster.isUp(server));
  }

  /** Returns the pending operations that a clerk may have to wait for, such as a controller's move of a shard. */
  private others(): EventOf<"invoke">[] {
    return this.cluster.groups === undefined ? [] : this.operations.open("other clients");
  }

  /** Returns a reply's deadline, or undefined if none is required. An operation may need any group, so all must be healthy. */
  private owedWithinMs(): number | undefined {
    const { cluster } = this;
    if (!this.owesAnswers) return undefined;
    const groups = cluster.groups?.map(({ servers }) => servers) ?? [cluster.servers];
    if (groups.some((servers) => mustProgress(cluster, servers) === undefined)) return undefined;
    const eachMs = groups.map((servers) => operationWithinMs(cluster, servers, mustProgress(cluster, servers)!));
    // Use `appliedBefore`, since a leader may have to back up over entries that restarted servers haven't reapplied.
    const applied = Math.max(...cluster.servers.map((id) => cluster.server(id).appliedBefore));
    const entries = applied + UNAPPLIED_MAX + this.requestsDelivered();
    return Math.min(2, groups.length) * Math.max(...eachMs) + entries * BACKUP_PER_ENTRY_MS;
  }

  /** Counts the clerks' requests since the audit began. Each may have left an entry in the log of a leader that was cut off. */
  private requestsDelivered(): number {
    const isOfClerk = (event: TraceEvent): boolean => event.kind === "deliver" && event.from >= this.cluster.size;
    return this.events.slice(this.begunAt).filter(isOfClerk).length;
  }

  /** Returns an operation that probably goes through a log. Different `variety` values may reach different groups. */
  private work(variety: number): Walk["read"] | undefined {
    if (this.walk !== undefined) return this.walk.write(this.cluster.command(COMMAND_LABEL));
    const { keys } = this;
    if (keys.length === 0) return undefined;
    // A service that doesn't set `outlastsFaults` may support only the keys that its tests use.
    return [this.read!, this.owesAnswers ? (keys[variety] ?? `audit ${variety}`) : keys[variety % keys.length]];
  }

  /** Starts the operation on an idle clerk and returns that clerk, or undefined if all are busy. */
  private async begin(call: Walk["read"] | undefined): Promise<Clerk | undefined> {
    if (call === undefined) return undefined;
    const idle = (): Clerk | undefined => this.clerks.find(({ open }) => open === undefined);
    if (idle() === undefined && this.clerks.length < CLERKS_MAX) this.clerks.push(await this.cluster.clerk());
    const clerk = idle();
    void clerk?.ask(...call);
    return clerk;
  }

  /** Starts an operation, and returns whether it finishes within `OPERATION_MS`. */
  private async attempt(call: Walk["read"] | undefined): Promise<boolean> {
    const clerk = await this.begin(call);
    return clerk !== undefined && this.cluster.until(() => clerk.open === undefined, OPERATION_MS);
  }
}

/**
 * The fault schedule of an audit. It takes over from a scenario and creates the worst legal case: only a chosen majority keeps
 * running, and its first member starts an election before the others. Finally, all servers come back.
 */
import type { Json } from "../../engine/trace/json-value";
import type { Abilities } from "../../course/scenario";
import type { Walk } from "../../course/service";
import { BACKUP_PER_ENTRY_MS } from "../../engine/cluster/bounds";
import type { Clerk } from "../../engine/cluster/clerk";
import { Clients } from "../../engine/cluster/clients";
import type { ClusterEngine } from "../../engine/cluster/cluster";
import { Demands } from "../../engine/cluster/demands";
import { reliable } from "../../engine/net/profile";
import type { Audit } from "../../engine/trace/edit";
import type { NodeId, TraceEvent } from "../../engine/trace/event";
import { argumentsOf, isWrite } from "../../engine/trace/operations";

/** The time that the first member gets to start an election. It allows for election timeouts of up to two seconds. */
const HEAD_START_MS = 2_200;

/** The time for the first member's vote requests to arrive. */
const ARRIVAL_MS = 3;

/** If too few servers still have their logs, the audit can't require progress. It just lets them run for this long. */
const UNASKED_MS = 1_000;

/** The maximum number of unapplied entries to expect in a log. */
export const UNAPPLIED_MAX = 20;

/** The maximum number of most recently written keys that the clerk reads. */
const KEYS_READ = 2;

export class AuditStory {
  private readonly demands: Demands;
  private readonly clients: Clients;
  private clerk: Clerk | undefined;

  /** @param past the run's events before the audit starts */
  constructor(
    private readonly cluster: ClusterEngine,
    private readonly audit: Audit,
    private readonly abilities: Abilities | undefined,
    private readonly past: readonly TraceEvent[],
  ) {
    this.demands = new Demands(cluster);
    this.clients = new Clients(cluster, this.demands);
  }

  async play(): Promise<void> {
    const { cluster, audit } = this;
    const { dice } = cluster;
    dice.restart(audit.n, 0);
    const members = this.majorityWith(audit.members);
    const others = cluster.except(...members);
    const names = cluster.name(...members);
    cluster.step(
      audit.kind === "powerCut"
        ? `audit: all servers lose power, and only ${names} ${members.length === 1 ? "restarts" : "restart"}`
        : this.onlyRunningText(members),
    );
    cluster.become(reliable);
    await this.runOnly(members);
    if (others.length === 0) return;
    if (dice.chance(300_000)) {
      const followers = members.filter((id) => id !== cluster.claimant(members));
      const next = this.majorityWith([...dice.shuffle(others), ...dice.shuffle(followers)]);
      cluster.step(this.onlyRunningText(next));
      await this.runOnly(next);
    }
    cluster.step("audit: all servers are back");
    cluster.heal();
    await this.wake(cluster.servers);
    await this.demandProgress();
  }

  private onlyRunningText(members: readonly NodeId[]): string {
    return `audit: only ${this.cluster.name(...members)} ${members.length === 1 ? "keeps" : "keep"} running`;
  }

  /** Returns a bare majority: the first servers of `wanted`, plus other servers if needed. */
  private majorityWith(wanted: readonly NodeId[]): NodeId[] {
    const { servers, majority } = this.cluster;
    return [...new Set([...wanted.filter((id) => servers.includes(id)), ...servers])].slice(0, majority);
  }

  /** Pauses all other servers, lets the first member start an election, and requires progress. */
  private async runOnly(members: readonly NodeId[]): Promise<void> {
    const { cluster } = this;
    const [first, ...rest] = members;
    const others = cluster.except(...members);
    cluster.heal();
    if (others.length > 0) cluster.disconnect(...others);
    for (const id of others) cluster.pause(id);
    await this.wake(members);
    if (rest.length > 0 && !cluster.server(first).isLeader) {
      for (const id of rest) cluster.pause(id);
      const asked = cluster.capture({ from: first, to: rest, part: "request" });
      await cluster.waitUpTo(HEAD_START_MS, () => asked.seen.length > 0);
      asked.close();
      await cluster.waitUpTo(ARRIVAL_MS, () => false);
      for (const id of rest) cluster.resume(id);
    }
    await this.demandProgress();
  }

  private async wake(servers: readonly NodeId[]): Promise<void> {
    const { cluster } = this;
    for (const id of servers) cluster.resume(id);
    const down = servers.filter((id) => !cluster.server(id).isUp);
    if (down.length > 0) await cluster.restart(...down);
  }

  private async demandProgress(): Promise<void> {
    const { cluster, demands } = this;
    const { walk, mayStart } = this.abilities ?? {};
    const able = (cluster.healthy() ?? []).filter((id) => cluster.remembers(id));
    if (!cluster.majorityOf().isMadeBy(able)) await cluster.waitUpTo(UNASKED_MS, () => false);
    else if (walk !== undefined) await this.demandAnswers(walk);
    else if (mayStart) await demands.agree(`audit_${this.audit.n}`);
    else await demands.leader();
  }

  private async demandAnswers(walk: Walk): Promise<void> {
    const [op, ...args] = walk.read;
    const keys = this.clerk === undefined && args.length === 1 ? this.lastKeys() : [];
    await this.ask(walk.write(this.cluster.command(`audit_${this.audit.n}`)));
    for (const key of keys) await this.ask([op, key]);
    if (!keys.includes(args[0])) await this.ask(walk.read);
  }

  /** Returns the keys of the latest writes, assuming that a write's first argument is its key. */
  private lastKeys(): Json[] {
    const keys = new Set<Json>();
    for (let n = this.past.length - 1; n >= 0 && keys.size < KEYS_READ; n--) {
      const event = this.past[n];
      const key = event.kind === "invoke" && isWrite(event) ? argumentsOf(event)[0] : undefined;
      if (typeof key === "string") keys.add(key);
    }
    return [...keys];
  }

  /**
   * Runs an operation with extra time. The usual deadline grows with the number of entries that running servers have applied, but
   * after a power cut that number is 0.
   */
  private async ask([op, ...args]: Walk["read"]): Promise<void> {
    const { cluster, clients } = this;
    const clerk = (this.clerk ??= await clients.clerk());
    const applied = Math.max(...cluster.servers.map((id) => cluster.server(id).appliedBefore));
    void clerk.ask(op, ...args);
    await cluster.waitUpTo((applied + UNAPPLIED_MAX) * BACKUP_PER_ENTRY_MS, () => clerk.open === undefined);
    await clients.answered(clerk);
  }
}

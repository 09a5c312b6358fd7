/**
 * Tracks which servers have the log, for protocols that keep it only in memory. A restarted server counts as recovered
 * only once it applies entries again, or once the README's time limit has passed.
 *
 * A fixed wait would fail a slow program for the wrong reason, and a longer one would slow down every run.
 *
 * A replica must apply again everything that it had applied before. If it hasn't shown that after 300 ms, the tester
 * submits a command. Under a service, the tester can't, so a replica with nothing to apply counts as recovered at the
 * limit. The limit applies only while the network is reliable, and the replica can reach a healthy majority that has
 * its logs and one primary. It restarts with each new view.
 */
import { reliable } from "../net/profile";
import type { NodeId } from "../trace/event";
import type { Voters } from "../trace/voters";
import type { Host } from "./host";
import type { Network } from "../net/network";
import type { Awaited, Debt, HealthyGroup } from "./progress";
import type { Server } from "./server";
import type { Cluster } from "./verbs";

/**
 * How long a scenario waits for the conditions that let a server recover. After that, it continues without the server.
 */
const PRECONDITION_WAIT_MS = 2_000;

/**
 * If a restarted server has applied nothing after this time, the tester submits a command. Applying it proves the
 * recovery.
 */
const PROBE_AFTER_MS = 300;

/** If leaders keep changing for this long, the scenario continues without the server. */
const CHANGING_LEADERS_MS = 15_000;

interface RecoveryCluster extends Pick<Cluster, "servers" | "nowMs" | "claimant" | "command" | "name"> {
  readonly network: Network;
  server(id: NodeId): Readonly<Server>;
  votersOf(): Voters;
  healthy(): NodeId[] | undefined;
  owe(awaited: Awaited, group: HealthyGroup): Debt;
  until(condition: () => boolean, withinMs: number): Promise<boolean>;
  start(id: NodeId, command: unknown): ReturnType<Host["start"]>;
}

export class Recoveries {
  /**
   * For each server, the incarnation that is assumed to have recovered, because it had nothing to apply before time ran
   * out.
   */
  private readonly timedOut = new Map<NodeId, number>();

  /** @param takesCommands whether the tester may call `start`. With a service, only clerks submit commands. */
  constructor(
    private readonly cluster: RecoveryCluster,
    private readonly takesCommands: boolean,
  ) {}

  /**
   * Whether the server has the log. A checkpoint isn't proof, since a server may fetch one before it recovers (VR
   * §5.1).
   */
  remembers(id: NodeId): boolean {
    const { isUp, incarnation, commands, applied, appliedBefore } = this.cluster.server(id);
    // `incarnation` counts boots. A server that hasn't booted yet, or is in its first boot, has lost nothing.
    if (incarnation === 0) return true;
    const hasCaughtUp = commands.size > 0 && applied >= appliedBefore;
    return isUp && (incarnation === 1 || hasCaughtUp || this.timedOut.get(id) === incarnation);
  }

  /**
   * Waits for these servers to recover. A server is required to recover only if the network and its peers allow it to.
   */
  async waitFor(servers: readonly NodeId[]): Promise<void> {
    const { cluster } = this;
    const waitEndsAtMs = cluster.nowMs + PRECONDITION_WAIT_MS;
    for (const id of servers) {
      const canRecoverOrHas = (): boolean => this.remembers(id) || this.findHelpers(id) !== undefined;
      if (await cluster.until(canRecoverOrHas, Math.max(0, waitEndsAtMs - cluster.nowMs)))
        await this.requireRecovery(id);
    }
  }

  /** Requires one server to recover. Each new leader restarts the clock, unless leaders keep changing. */
  private async requireRecovery(id: NodeId): Promise<void> {
    const endsAtMs = this.cluster.nowMs + CHANGING_LEADERS_MS;
    while (!this.remembers(id) && this.findHelpers(id) !== undefined && this.cluster.nowMs < endsAtMs) {
      const timedOut =
        this.leadershipKey(id) === undefined ? await this.waitForLeader(id) : await this.waitForCatchUp(id);
      if (timedOut) return;
    }
  }

  private owe(awaited: Awaited): Debt {
    return this.cluster.owe(awaited, { servers: this.cluster.servers, members: this.cluster.healthy()! });
  }

  /** Requires the other servers to elect a leader, since recovery needs one. Returns true if the election timed out. */
  private async waitForLeader(id: NodeId): Promise<boolean> {
    const { cluster } = this;
    const helpers = this.findHelpers(id)!;
    const isOver = (): boolean =>
      this.remembers(id) || this.findHelpers(id)?.join() !== helpers.join() || this.leadershipKey(id) !== undefined;
    const debt = this.owe("leader");
    if ((await debt.wait(isOver)) || isOver()) return false;
    if (cluster.claimant(cluster.healthy()) === undefined)
      debt.miss({ servers: helpers, owed: "a leader", got: `none, so ${cluster.name(id)} can't recover` });
    return true;
  }

  /** Waits for the server to recover under the current leader. Returns true if the wait timed out. */
  private async waitForCatchUp(id: NodeId): Promise<boolean> {
    const { cluster } = this;
    const leadership = this.leadershipKey(id);
    const leader = cluster.claimant(cluster.healthy())!;
    const isOver = (): boolean => this.remembers(id) || this.leadershipKey(id) !== leadership;
    if (await cluster.until(isOver, PROBE_AFTER_MS)) return false;
    const probe = this.takesCommands ? await cluster.start(leader, cluster.command("set restart_seq")) : undefined;
    const leaderAppliedAtStart = cluster.server(leader).applied;
    if (isOver()) return false;
    const debt = this.owe("recovery");
    if ((await debt.wait(isOver)) || isOver()) return false;
    // The time is up. The server must have applied what the leader had applied when the wait began, and also the probe
    // command if the leader has applied it.
    const requiredIndex = Math.min(cluster.server(leader).applied, Math.max(leaderAppliedAtStart, probe?.index ?? 0));
    const { applied, appliedBefore, incarnation, disk } = cluster.server(id);
    // The tester can't read a service's snapshot, so it assumes that the snapshot covers all entries applied before the
    // restart.
    const snapshotIndex = !this.takesCommands && disk.snapshot !== undefined ? appliedBefore : 0;
    const owed = `${cluster.name(id)} catches up with ${cluster.name(leader)} (index ${requiredIndex})`;
    if (Math.max(applied, snapshotIndex) >= requiredIndex) this.timedOut.set(id, incarnation);
    else debt.miss({ servers: [id], owed });
    return true;
  }

  /**
   * Returns the helpers of a recovering server: the other healthy servers that have the log. Returns undefined unless
   * they form a majority and can reach this server without loss or delay.
   */
  private findHelpers(id: NodeId): NodeId[] | undefined {
    const { network } = this.cluster;
    const { losePpm, longPpm, maxUs, links, answers } = network.profile;
    if (losePpm > 0 || longPpm > 0 || maxUs > reliable.maxUs || (links ?? answers) !== undefined || network.isCatching)
      return undefined;
    const members = this.cluster.healthy() ?? [];
    const helpers = members.filter((other) => other !== id && this.remembers(other));
    return members.includes(id) && this.cluster.votersOf().possible.isMadeBy(helpers) ? helpers : undefined;
  }

  /**
   * Returns a string that changes whenever the conditions for this server's recovery change: its incarnation, the
   * leader, the leader's term, or the helpers. Returns undefined unless there is a leader and all helpers share its
   * term.
   */
  private leadershipKey(id: NodeId): string | undefined {
    const { cluster } = this;
    const helpers = this.findHelpers(id);
    const leader = helpers && cluster.claimant(cluster.healthy());
    if (helpers === undefined || leader === undefined) return undefined;
    const { term } = cluster.server(leader);
    if (helpers.some((other) => cluster.server(other).term !== term)) return undefined;
    return `${cluster.server(id).incarnation} ${leader} ${term} ${helpers.join()}`;
  }
}

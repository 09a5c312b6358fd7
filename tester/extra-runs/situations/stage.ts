/** The waits and the work that the steps of a situation share. They demand nothing: the monitor of progress does. */
import { SETTLE_MS } from "../../engine/cluster/bounds";
import { SERVICE_IDLE_MS } from "../../engine/cluster/idle-limits";
import { ALL_PPM } from "../../engine/sim/random";
import type { Situation } from "../../engine/trace/situations";
import { HEARTBEAT_MS, type NodeId, type ScriptContext } from "../scripting/kit";

const MEDIUM_BYTES = 1_000;

/** A program may save its whole log at each change. So the load thins out once a step has cost this many bytes. */
const STEP_VOLUME_MAX = 2_000_000;

/** Longer than any time limit. The monitor ends a wait much sooner. */
const WAIT_MAX_MS = 1_000_000;

export class Stage {
  private volumeAtStep = 0;

  constructor(
    readonly context: ScriptContext,
    readonly situation: Situation,
  ) {}

  /** Begins a step, which a failure's story shows. */
  step(text: string): void {
    this.context.cluster.step(text);
    this.volumeAtStep = this.context.cluster.volume;
  }

  get isCostly(): boolean {
    return this.context.cluster.volume > this.volumeAtStep + STEP_VOLUME_MAX;
  }

  /** The server that leads the highest term, among those that reach a majority. */
  get leader(): NodeId | undefined {
    const { cluster, servers } = this.context;
    const { links } = cluster.network;
    const leaders = servers.filter((id) => cluster.server(id).isLeader);
    const isHeard = (id: NodeId): boolean => servers.filter((to) => links.isOpen(id, to)).length >= cluster.majority;
    return cluster.claimant(leaders.filter(isHeard));
  }

  /** Waits until a server leads, and returns it before it has sent anything else. */
  async nextLeader(): Promise<NodeId | undefined> {
    await this.context.cluster.waitUpTo(WAIT_MAX_MS, () => this.leader !== undefined);
    return this.leader;
  }

  /** Waits until the servers have done what they owe now. */
  async settle(): Promise<void> {
    await this.context.cluster.waitUpTo(WAIT_MAX_MS, this.context.cluster.progress.watchDebts());
  }

  /** Waits for a leader, and then until the servers have done all their work. Returns it, or else any server. */
  async finish(): Promise<NodeId> {
    for (let round = 0; round < 2; round++) {
      await this.context.cluster.sleep(1);
      await this.settle();
    }
    return this.leader ?? this.context.servers[0];
  }

  /** Lets the servers idle for as long as they may take to shorten their logs. */
  async rest(): Promise<void> {
    const { cluster, traits } = this.context;
    await this.finish();
    if (traits.compacts) await cluster.sleep((cluster.hasService ? SERVICE_IDLE_MS : SETTLE_MS) + HEARTBEAT_MS);
  }

  /** Gives the leader `count` commands at once, or lets as many idle clerks write. */
  async write(
    count: number,
    bytes = this.situation.commands === "medium" && !this.isCostly ? MEDIUM_BYTES : 0,
  ): Promise<void> {
    const { cluster, workload, traits } = this.context;
    if (!cluster.hasService)
      return void (this.leader !== undefined && (await workload.offer(this.leader, count, bytes)));
    if (traits.walk!.writeApart !== undefined) await workload.writeAtOnce!(count, bytes);
    else await workload.load(count, { clerks: Math.min(count, 4), readPpm: 0, bytes });
  }

  /** Like {@link write}, but in batches, and waits for each. */
  async commit(count: number, bytes?: number): Promise<void> {
    const batch = this.context.cluster.hasService ? 4 : count;
    for (let left = count; left > 0 && this.context.traits.writes; left -= batch) {
      await this.write(Math.min(left, batch), bytes);
      await this.finish();
    }
  }

  read(clerks: number): Promise<void> {
    return this.context.workload.load(clerks, { clerks, readPpm: ALL_PPM, bytes: 0 });
  }

  /** Like a client that retries, gives each new leader a command. It never returns. */
  async serveNewLeaders(): Promise<void> {
    const { cluster, servers, workload } = this.context;
    const states = servers.map((id) => cluster.server(id));
    const served = states.map(() => -1);
    const findNew = (): NodeId =>
      states.findIndex(({ id, isLeader, isRunning, term }) => isLeader && isRunning && term !== served[id]);
    for (;;) {
      if (!(await cluster.until(() => findNew() >= 0, WAIT_MAX_MS))) continue;
      const id = findNew();
      if (id < 0) continue;
      served[id] = states[id].term;
      if (!states[id].killed) await workload.offer(id, 1);
    }
  }
}

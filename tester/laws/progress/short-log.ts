import { utf8Bytes } from "../../base/platform/utf8";
import { SETTLE_MS } from "../../engine/cluster/bounds";
import { logLimitAt, SERVICE_IDLE_MS, serviceStateLimit, type IdleLimit } from "../../engine/cluster/idle-limits";
import type { NodeId } from "../../engine/trace/event";
import { argumentsOf, isWrite } from "../../engine/trace/operations";
import { NEVER, type Breach, type MonitoredRun, type Requirement } from "./requirement";

/** A log may keep this many entries that its snapshot covers, however large they are. */
const TAIL_ENTRIES = 10;

/** The log is short once the healthy servers have caught up and are idle, whatever the other servers lack. */
export class ShortLog implements Requirement {
  private lookedAtUs = -1;
  private idleSinceUs = 0;

  constructor(private readonly run: MonitoredRun) {}

  review(): number {
    const { setting, standing, premise } = this.run;
    const { period } = premise;
    if (period === undefined || !premise.needsNoRepair || standing.openOperations.size > 0) return NEVER;
    this.idleSinceUs = Math.max(standing.busyAtUs, period.sinceUs);
    const dueUs = this.idleSinceUs + (setting.snapshotEvery === undefined ? SERVICE_IDLE_MS : SETTLE_MS) * 1_000;
    return dueUs > this.lookedAtUs ? Math.max(dueUs, this.run.nowUs) : NEVER;
  }

  hasDoubts(): boolean {
    const { members } = this.run.premise.period!;
    const { most } = this.limitFor(members);
    return members.some((id) => this.sizeOf(id) > most);
  }

  judge(): Breach | undefined {
    const { standing, premise, nowUs } = this.run;
    const { healthy } = premise.period!;
    this.lookedAtUs = nowUs;
    const newest = Math.max(standing.highestApplied, premise.commandOf(premise.reign!, "last")?.index ?? 0);
    if (standing.leastApplied(healthy) < newest) return undefined;
    const { most, why } = this.limitFor(healthy);
    const servers = healthy.filter((id) => this.hadItsSnapshot(id) && this.sizeOf(id) > most);
    if (servers.length === 0) return undefined;
    const sizes = servers.map((id) => this.sizeOf(id));
    return {
      demand: "state-size",
      sizes,
      limitBytes: most,
      why,
      servers,
      sinceUs: this.idleSinceUs,
      isBeyondLuck: true,
    };
  }

  private sizeOf(id: NodeId): number {
    const { savedState } = this.run.standing.servers[id];
    return this.run.setting.sizeOf?.(id, savedState) ?? utf8Bytes(savedState);
  }

  private limitFor(servers: readonly NodeId[]): IdleLimit {
    const { setting, standing } = this.run;
    if (setting.snapshotEvery === undefined) return this.serviceLimit();
    return logLimitAt(standing.leastApplied(servers), standing.accepted, setting.snapshotEvery, setting.differences);
  }

  /** If the tester takes the snapshots, a server that was paused may have missed the one that was due. */
  private hadItsSnapshot(id: NodeId): boolean {
    const { snapshotEvery } = this.run.setting;
    const { applied, snapshotIndex } = this.run.standing.servers[id];
    return snapshotEvery === undefined || snapshotIndex >= applied - (applied % snapshotEvery);
  }

  private serviceLimit(): IdleLimit {
    const { setting, standing } = this.run;
    const limit = serviceStateLimit(setting.maxRaftState!);
    const writes = standing.invoked.filter(isWrite);
    const values = writes.slice(-2 * TAIL_ENTRIES).flatMap(argumentsOf);
    const largest = Math.max(
      0,
      ...values.map((each) => (typeof each === "string" ? each : JSON.stringify(each)).length),
    );
    if (largest <= setting.maxRaftState! / 2) return limit;
    return {
      most: limit.most + TAIL_ENTRIES * largest,
      why: `${limit.why}, and room for ${TAIL_ENTRIES} large values`,
    };
  }
}

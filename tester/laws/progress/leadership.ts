/** The requirements on elections: a leader in time, no needless election, and one term. */
import { ELECTION_GRACE_MS, SETTLE_MS } from "../../engine/cluster/bounds";
import type { NodeId } from "../../engine/trace/event";
import { dueUs, leaderLimitMs } from "./limits";
import type { Period, Reign } from "./premise";
import { NEVER, type Breach, type MonitoredRun, type Requirement } from "./requirement";

/** A young leader may lose to a rival of its own election. Bad luck does that at most this often after one fault. */
const UNLUCKY_MAX = 2;

/** A healthy majority has a leader in time. */
export class LeaderInTime implements Requirement {
  owedSinceUs: number | undefined;
  private period: Period | undefined;

  constructor(private readonly run: MonitoredRun) {}

  review(): number {
    const { period, reign } = this.run.premise;
    if (period !== this.period || reign !== undefined) this.owedSinceUs = undefined;
    this.period = period;
    if (period === undefined || reign !== undefined) return NEVER;
    this.owedSinceUs ??= this.run.nowUs;
    return dueUs(this.run, this.owedSinceUs, leaderLimitMs(this.run));
  }

  judge(): Breach {
    const limitMs = leaderLimitMs(this.run);
    const servers = this.period!.members;
    return { demand: "leader", owed: "a leader", got: "none", limitMs, servers, sinceUs: this.owedSinceUs! };
  }
}

/** Once the faults are over, the leader stays in its term. */
export class NoNeedlessElection implements Requirement {
  private reign: Reign | undefined;
  private deposed: Reign | undefined;
  private unlucky = 0;

  constructor(private readonly run: MonitoredRun) {}

  review(): number {
    const { nowUs, premise } = this.run;
    const before = this.reign;
    this.reign = premise.reign;
    if (!premise.period?.quality.isOrdinary || nowUs < premise.quietFromUs) this.unlucky = 0;
    else if (before !== undefined && before !== premise.reign && !this.mayBeLuck(before)) this.deposed = before;
    return this.deposed === undefined ? NEVER : nowUs;
  }

  get isDueAtOnce(): boolean {
    return this.deposed !== undefined;
  }

  hasDoubts(sinceUs: number): boolean {
    const { period, reign } = this.run.premise;
    return period!.quality.isOrdinary && (reign?.sinceUs ?? NEVER) > sinceUs;
  }

  private mayBeLuck({ sinceUs }: Reign): boolean {
    return this.run.nowUs < sinceUs + ELECTION_GRACE_MS * 1_000 && ++this.unlucky <= UNLUCKY_MAX;
  }

  judge(): Breach {
    const { leader, term } = this.deposed!;
    const { sinceUs } = this.run.premise.period!;
    this.deposed = undefined;
    return { demand: "calm", leader, term, servers: [leader], sinceUs };
  }
}

/** Once the faults are over, every healthy server is in the leader's term. */
export class SameTerm implements Requirement {
  private lookedAtUs = -1;

  constructor(private readonly run: MonitoredRun) {}

  review(): number {
    const { period, reign, quietFromUs } = this.run.premise;
    if (reign === undefined || !period?.quality.isOrdinary) return NEVER;
    const atUs = Math.max(quietFromUs, reign.sinceUs + SETTLE_MS * 1_000);
    return atUs > this.lookedAtUs ? atUs : NEVER;
  }

  hasDoubts(): boolean {
    return this.run.premise.period!.quality.isOrdinary && this.findOutdated().length > 0;
  }

  private findOutdated(): NodeId[] {
    const { premise, standing } = this.run;
    return premise.period!.members.filter((id) => standing.servers[id].term < (premise.reign?.term ?? 0));
  }

  judge(): Breach | undefined {
    const { premise, nowUs } = this.run;
    const { leader, term, sinceUs } = premise.reign!;
    const servers = this.findOutdated();
    this.lookedAtUs = nowUs;
    if (servers.length === 0) return undefined;
    return { demand: "same-term", leader, term, servers, sinceUs };
  }
}

/**
 * Follows the premises of the requirements through a run: which servers are a healthy majority and since when, who
 * leads them, and which of them have recovered from the faults. It reads only faults and their effects, so it is the
 * same for any script.
 */
import { AFTERMATH_MS } from "../../engine/cluster/bounds";
import { healthyMajority } from "../../engine/cluster/healthy-majority";
import type { HealthyGroup } from "../../engine/cluster/progress";
import type { Majority } from "../../engine/trace/majority";
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import type { LinkQuality } from "./link-quality";
import type { Standing } from "./standing";

/** A time in which the same servers are a healthy majority, and no fault strikes them. */
export interface Period extends HealthyGroup {
  sinceUs: number;
  healthy: readonly NodeId[];
  /** The healthy servers that are sure to have their logs. Only they owe anything. */
  members: readonly NodeId[];
  quality: LinkQuality;
}

/** A time in which one healthy server leads one term. */
export interface Reign {
  leader: NodeId;
  term: number;
  sinceUs: number;
  /** The position of its first command among all that were accepted, if it gets one. */
  firstCommand: number;
}

export class Premise {
  /** Undefined while nothing is owed. */
  period: Period | undefined;
  /** It may outlast a period. */
  reign: Reign | undefined;
  /** When the last fault that might cause an election is over. That may be in the future. */
  quietFromUs = Infinity;
  /** The members that have applied a new entry of this reign since the last fault that struck them. */
  inStep: readonly NodeId[] = [];
  /** For each server that isn't in step, the highest index that anybody had applied when a fault last struck it. */
  private readonly appliedAtFault: number[] = [];
  private readonly openCalls = new Map<number, EventOf<"send">>();
  private lastCall = 0;
  /** The calls up to this number may hang, because of a fault. It is 0 once the healthy servers have none left. */
  private doubtfulUpTo = 0;

  constructor(
    private readonly standing: Standing,
    private readonly majority: Majority,
    /** Whether a server loses its log in a crash. */
    private readonly forgets: boolean,
  ) {}

  /** Whether these servers are enough for the limits. Under loss, those assume more than a bare majority. */
  isEnough(servers: readonly NodeId[]): boolean {
    return this.majority.isMadeBy(this.standing.quality.isLossy ? servers.slice(1) : servers);
  }

  /** Whether each healthy server is in step, or has applied the leader's last command, so that their logs agree. */
  get needsNoRepair(): boolean {
    const { period, reign, inStep } = this;
    if (period === undefined || reign === undefined) return false;
    if (inStep.length === period.healthy.length) return true;
    const last = this.doubtfulUpTo === 0 ? this.commandOf(reign, "last") : undefined;
    return last !== undefined && period.healthy.every((id) => this.standing.servers[id].lastEntry >= last.index);
  }

  /** Treats all servers as just struck by a fault. */
  restart(nowUs: number): void {
    this.followPeriod(nowUs, "all are struck");
  }

  seeSend(event: EventOf<"send">): void {
    this.openCalls.set(event.call, event);
    this.lastCall = event.call;
  }

  /** Notes the end of a call. Returns whether that changes a premise. */
  seeEndOfCall({ call, atUs }: EventOf<"return" | "noreply">): boolean {
    this.openCalls.delete(call);
    if (call > this.doubtfulUpTo || !this.clearDoubts(atUs)) return false;
    this.followSteps();
    return true;
  }

  /** Notes any other event, after `standing` has. */
  see(event: TraceEvent): void {
    const { kind, atUs } = event;
    if (kind === "crash") this.forgetCallsOf(event.server);
    if (this.disturbs(event)) this.followPeriod(atUs, "all are struck");
    else if (this.mayChangeMembers(event)) this.followPeriod(atUs, "those that return");
    this.followReign(atUs);
    this.followSteps();
  }

  private forgetCallsOf(server: NodeId): void {
    for (const [call, send] of this.openCalls) if (send.server === server) this.openCalls.delete(call);
  }

  /** Whether the event is a fault that leaves the links as they are. */
  private disturbs(event: TraceEvent): boolean {
    if (event.kind === "fault") return ["network", "hold", "release", "echo"].includes(event.verb);
    if (event.kind === "step") return event.slows !== undefined || event.hastens !== undefined;
    return event.kind === "held";
  }

  private mayChangeMembers({ kind }: TraceEvent): boolean {
    if (kind === "apply") return this.period?.members !== this.period?.healthy || this.period === undefined;
    return kind === "fault" || kind === "boot" || kind === "crash" || kind === "pause" || kind === "resume";
  }

  private findPeriod(sinceUs: number): Period | undefined {
    const { servers, links, quality } = this.standing;
    const healthy = quality.isInRange ? healthyMajority(servers, links, this.majority, "may listen") : undefined;
    if (healthy === undefined) return undefined;
    if (quality.deadEnds.some((id) => healthy.includes(id) || id >= servers.length)) return undefined;
    const isAble = (id: NodeId): boolean => !this.forgets || !servers[id].isRecovering;
    const members = healthy.every(isAble) ? healthy : healthy.filter(isAble);
    if (!this.isEnough(members)) return undefined;
    return { sinceUs, servers: servers.map(({ id }) => id), healthy, members, quality };
  }

  private followPeriod(nowUs: number, struck: "all are struck" | "those that return"): void {
    const before = struck === "all are struck" ? undefined : this.period;
    const period = this.findPeriod(nowUs);
    if (before !== undefined && period !== undefined && haveSameServers(before, period)) return;
    this.period = period;
    this.inStep = this.inStep.filter((id) => before !== undefined && period?.members.includes(id));
    if (period === undefined) return;
    const returned = period.healthy.filter((id) => !before?.members.includes(id));
    for (const id of returned) this.appliedAtFault[id] = this.standing.highestApplied;
    // Followers that leave are no reason for an election.
    if (returned.length === 0 && this.reign !== undefined && period.healthy.includes(this.reign.leader)) return;
    this.quietFromUs = Infinity;
    this.doubtfulUpTo = this.lastCall;
    this.clearDoubts(nowUs);
  }

  /** Starts the aftermath, unless a call among the healthy servers may still hang. Returns whether it did. */
  private clearDoubts(nowUs: number): boolean {
    const healthy = this.period?.healthy;
    if (healthy === undefined) return false;
    for (const [call, { server, to }] of this.openCalls) {
      if (call > this.doubtfulUpTo) break;
      if (healthy.includes(server) && healthy.includes(to)) return false;
    }
    this.doubtfulUpTo = 0;
    this.quietFromUs = nowUs + AFTERMATH_MS * 1_000;
    return true;
  }

  private followReign(nowUs: number): void {
    const { accepted, highestApplied } = this.standing;
    const leader = this.period && this.standing.leaderAmong(this.period.healthy);
    if (leader?.id === this.reign?.leader && leader?.term === this.reign?.term) return;
    this.reign = leader && { leader: leader.id, term: leader.term, sinceUs: nowUs, firstCommand: accepted.length };
    this.inStep = [];
    this.appliedAtFault.fill(highestApplied);
  }

  /** An entry of an older term doesn't show that a log needs no repair, so the reign must have done work of its own. */
  private followSteps(): void {
    const { period, reign, standing } = this;
    if (period === undefined || reign === undefined || this.doubtfulUpTo > 0) return;
    if (this.inStep.length === period.members.length) return;
    const firstIndex = standing.answeredFromUs > reign.sinceUs ? 0 : this.commandOf(reign, "first")?.index;
    if (firstIndex === undefined) return;
    const isInStep = (id: NodeId): boolean =>
      this.inStep.includes(id) || standing.servers[id].lastEntry >= Math.max(firstIndex, this.appliedAtFault[id] + 1);
    const inStep = period.members.filter(isInStep);
    if (inStep.length > this.inStep.length) this.inStep = inStep;
  }

  /** Returns the first or the last command that the leader has accepted in its reign. */
  commandOf({ leader, term, firstCommand }: Reign, which: "first" | "last"): Standing["accepted"][number] | undefined {
    const { accepted } = this.standing;
    const [start, step] = which === "first" ? [firstCommand, 1] : [accepted.length - 1, -1];
    for (let at = start; at >= firstCommand && at < accepted.length; at += step)
      if (accepted[at].server === leader && accepted[at].term === term) return accepted[at];
    return undefined;
  }
}

function haveSameServers(a: Period, b: Period): boolean {
  return a.healthy.join() === b.healthy.join() && a.members.length === b.members.length;
}

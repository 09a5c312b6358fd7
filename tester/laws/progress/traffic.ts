/** The limits on messages (docs/students/limits.md#messages). */
import { BACK_OFF_MAX_MS, SETTLE_MS } from "../../engine/cluster/bounds";
import { COPIES_MAX, COUNTED_SECONDS, heartbeatLimit } from "../../engine/cluster/idle-limits";
import { CALL_DEADLINE_MS } from "../../engine/net/calls";
import type { EventOf, NodeId } from "../../engine/trace/event";
import { PIECE_BYTES } from "./limits";
import type { Period, Reign } from "./premise";
import { NEVER, type Breach, type MonitoredRun, type Requirement, type TrafficRule } from "./requirement";

const REQUESTS_A_COMMAND = 4;

/** How long a command may cause requests to a server that doesn't answer: a call may hang, and its retry back off. */
const RETRIES_MS = CALL_DEADLINE_MS + BACK_OFF_MAX_MS;

/** A larger snapshot may take more requests than the limits allow for. */
const SMALL_SNAPSHOT_BYTES = 10 * PIECE_BYTES;

/** Each of this many commands in one instant may make a leader resend the others, in small batches. */
const BURST_MIN = 10;

interface Count {
  period: Period;
  reign: Reign;
  sinceUs: number;
  requests: EventOf<"send">[];
  /** What all healthy servers had applied before the count began. Later entries may still be on their way. */
  applied: number;
}

interface Link {
  from: NodeId;
  to: NodeId;
  sent: readonly EventOf<"send">[];
  isAnswered: boolean;
  needsHeartbeats: boolean;
}

/** Returns the most requests on an idle link. If they go unanswered, each heartbeat may be repeated once. */
function mostOf(seconds: number, isAnswered: boolean): number {
  return (isAnswered ? 1 : 2) * heartbeatLimit(seconds).most;
}

/** Once the faults are over and no log needs repair, the requests on each link stay within the limits. */
export class Traffic implements Requirement {
  private count: Count | undefined;
  /** The requests during a script's short look. */
  private looked: EventOf<"send">[] | undefined;

  constructor(private readonly run: MonitoredRun) {}

  seeSend(event: EventOf<"send">): void {
    if (this.count !== undefined && event.atUs >= this.count.sinceUs) this.count.requests.push(event);
    this.looked?.push(event);
  }

  beginLook(): void {
    this.looked = [];
  }

  endLook(): void {
    this.looked = undefined;
  }

  hasDoubts(_: number, forMs: number): boolean {
    const { quality } = this.run.premise.period!;
    const seconds = forMs / 1_000;
    const isOff = ({ sent, isAnswered, needsHeartbeats }: Link): boolean =>
      (needsHeartbeats && sent.length < Math.min(1, Math.floor(seconds))) ||
      sent.length > mostOf(seconds, isAnswered) ||
      (isAnswered && this.countCopies(sent) > (COPIES_MAX * seconds) / COUNTED_SECONDS);
    return quality.isOrdinary && this.linksOf(this.looked!).some(isOff);
  }

  review(): number {
    const { premise, standing, nowUs } = this.run;
    const { period, reign, quietFromUs } = premise;
    const applies = period !== undefined && reign !== undefined && this.holdsIn(period);
    if (!applies || this.count?.period !== period || this.count.reign !== reign) this.count = undefined;
    if (!applies) return NEVER;
    const sinceUs = this.count?.sinceUs ?? Math.max(nowUs, quietFromUs, reign.sinceUs + SETTLE_MS * 1_000);
    if (this.count === undefined || nowUs < sinceUs - SETTLE_MS * 1_000)
      this.count = { period, reign, sinceUs, requests: [], applied: standing.leastApplied(period.members) };
    return sinceUs + COUNTED_SECONDS * 1_000_000;
  }

  private holdsIn({ quality, healthy, members }: Period): boolean {
    const { premise, standing } = this.run;
    const needsRepair = members !== healthy || (standing.accepted.length > 0 && !premise.needsNoRepair);
    return quality.isOrdinary && !quality.duplicates && !needsRepair && premise.quietFromUs < Infinity;
  }

  judge(): Breach | undefined {
    const count = this.count!;
    this.count = undefined;
    for (const link of this.linksOf(count.requests)) {
      const breach = this.judgeLink(count, link);
      if (breach !== undefined) return breach;
    }
    return undefined;
  }

  /** Sorts requests by the links that leave the members. */
  private linksOf(requests: readonly EventOf<"send">[]): Link[] {
    const { premise, standing } = this.run;
    const { members } = premise.period!;
    const linkOf = (from: NodeId, to: NodeId): Link => {
      const isAnswered = members.includes(to);
      const sent = requests.filter((each) => each.server === from && each.to === to);
      return { from, to, sent, isAnswered, needsHeartbeats: isAnswered && from === premise.reign?.leader };
    };
    return members.flatMap((from) => standing.servers.flatMap(({ id }) => (id === from ? [] : [linkOf(from, id)])));
  }

  private judgeLink({ reign, sinceUs, applied }: Count, link: Link): Breach | undefined {
    const { from, to, sent, isAnswered, needsHeartbeats } = link;
    const broken = (rule: TrafficRule, limit: number, count = sent.length): Breach => {
      // How soon a call to an absent server fails is random.
      return {
        demand: "traffic",
        rule,
        count,
        limit,
        link: { from, to },
        servers: [],
        sinceUs,
        isBeyondLuck: isAnswered,
      };
    };
    const least = needsHeartbeats ? COUNTED_SECONDS - 1 : 0;
    if (sent.length < least) return broken({ name: "least" }, least);
    const recent = this.countCommandsFrom(sinceUs - (isAnswered ? SETTLE_MS : RETRIES_MS) * 1_000);
    const commands = Math.max(recent, (this.run.premise.commandOf(reign, "last")?.index ?? 0) - applied);
    const isIdle = isAnswered && this.wasIdle(sinceUs, commands);
    if (!isIdle && this.mayNeedMore(commands)) return undefined;
    const most = mostOf(COUNTED_SECONDS, isAnswered) + REQUESTS_A_COMMAND * commands;
    if (sent.length > most) return broken({ name: isAnswered ? "most" : "retries", commands }, most);
    const copies = isIdle ? this.countCopies(sent) : 0;
    return copies > COPIES_MAX ? broken({ name: "copies" }, COPIES_MAX, copies) : undefined;
  }

  private wasIdle(sinceUs: number, commands: number): boolean {
    return commands === 0 && this.run.standing.busyAtUs + SETTLE_MS * 1_000 <= sinceUs;
  }

  /** Whether a large snapshot, or a burst among the last `commands`, may take more requests than the limits allow. */
  private mayNeedMore(commands: number): boolean {
    const { accepted, largestSnapshotBytes } = this.run.standing;
    const counted = accepted.slice(Math.max(0, accepted.length - commands));
    const hasBurst = counted.some(({ atUs }, i) => counted.at(i + BURST_MIN - 1)?.atUs === atUs);
    return hasBurst || largestSnapshotBytes > SMALL_SNAPSHOT_BYTES;
  }

  private countCommandsFrom(fromUs: number): number {
    const { accepted } = this.run.standing;
    return accepted.length - 1 - accepted.findLastIndex(({ atUs }) => atUs < fromUs);
  }

  /** Counts the requests that carry the last command, if all have applied it. Only a string can't appear by chance. */
  private countCopies(sent: readonly EventOf<"send">[]): number {
    const { setting, standing, premise } = this.run;
    const last = premise.reign && premise.commandOf(premise.reign, "last");
    if (setting.mayResend || !last?.command.startsWith('"')) return 0;
    if (standing.leastApplied(premise.period!.members) < last.index) return 0;
    return sent.filter(({ args }) => args.includes(last.command)).length;
  }
}

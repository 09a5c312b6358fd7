/** The requirement on a service: its clerks get their answers. */
import { answerLimitMs, countOutstanding } from "../../engine/cluster/time-limits";
import type { EventOf } from "../../engine/trace/event";
import { withTransferMs } from "./agreement";
import type { Period } from "./premise";
import { NEVER, type Breach, type MonitoredRun, type Requirement } from "./requirement";

interface Debt {
  period: Period;
  sinceUs: number;
  limitMs: number;
}

/** A clerk that reaches the healthy majority gets its answer in time, unless it may have to wait for another client. */
export class Answers implements Requirement {
  owedSinceUs: number | undefined;
  private readonly debts = new Map<EventOf<"invoke">, Debt>();

  constructor(private readonly run: MonitoredRun) {}

  review(): number {
    const { premise, standing } = this.run;
    const { period } = premise;
    for (const [operation, debt] of this.debts)
      if (debt.period !== period || !this.isOwed(operation, period)) this.debts.delete(operation);
    for (const operation of standing.openOperations.values())
      if (period !== undefined && !this.debts.has(operation) && this.isOwed(operation, period))
        this.debts.set(operation, this.open(period));
    this.owedSinceUs = undefined;
    let dueUs = NEVER;
    for (const debt of this.debts.values()) {
      this.owedSinceUs ??= debt.sinceUs;
      dueUs = Math.min(dueUs, this.dueUs(debt));
    }
    return dueUs;
  }

  judge(): Breach {
    const [operation, debt] = [...this.debts].find(([, each]) => this.dueUs(each) <= this.run.nowUs)!;
    const { period, sinceUs } = debt;
    const limitMs = withTransferMs(this.run, debt.limitMs);
    const servers = [operation.server, ...period.members];
    return { demand: "operation", operation, limitMs, servers, sinceUs, isBeyondLuck: false };
  }

  private dueUs({ sinceUs, limitMs }: Debt): number {
    return this.run.dueUs(sinceUs, withTransferMs(this.run, limitMs));
  }

  private isOwed(operation: EventOf<"invoke">, { healthy }: Period): boolean {
    const { setting, standing, premise } = this.run;
    const { server: clerk, op } = operation;
    if (standing.openOperations.get(clerk) !== operation || !setting.plainOperations!.includes(op)) return false;
    return healthy.every((id) => premise.links.isOpen(clerk, id) && premise.links.isOpen(id, clerk));
  }

  private open(period: Period): Debt {
    const { run } = this;
    const { setting, standing, nowUs } = run;
    const outstanding = countOutstanding(standing.logLength, standing.leastApplied(period.members));
    const absent = setting.servers - period.members.length;
    const limitMs = answerLimitMs(period.quality, absent, outstanding);
    return { period, sinceUs: nowUs, limitMs };
  }
}

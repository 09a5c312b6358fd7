/** The requirement on a service: its clerks get their answers. */
import { brief } from "../../engine/trace/brief";
import type { EventOf } from "../../engine/trace/event";
import { formatCall } from "../../engine/trace/operations";
import { answerLimitMs, dueUs, withTransferMs } from "./limits";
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
        this.debts.set(operation, { period, sinceUs: this.run.nowUs, limitMs: answerLimitMs(this.run, [period]) });
    this.owedSinceUs = undefined;
    let firstUs = NEVER;
    for (const debt of this.debts.values()) {
      this.owedSinceUs ??= debt.sinceUs;
      firstUs = Math.min(firstUs, this.dueUs(debt));
    }
    return firstUs;
  }

  judge(): Breach {
    const [operation, debt] = [...this.debts].find(([, each]) => this.dueUs(each) <= this.run.nowUs)!;
    const { period, sinceUs } = debt;
    const limitMs = withTransferMs(this.run, debt.limitMs);
    const servers = [operation.server, ...period.members];
    const owed = `an answer to ${this.run.name(operation.server)}'s ${formatCall(operation, (text) => brief(text))}`;
    return { demand: "operation", owed, got: "none", limitMs, servers, sinceUs };
  }

  private dueUs({ sinceUs, limitMs }: Debt): number {
    return dueUs(this.run, sinceUs, withTransferMs(this.run, limitMs));
  }

  private isOwed(operation: EventOf<"invoke">, { healthy }: Period): boolean {
    const { setting, standing } = this.run;
    const { server: clerk, op } = operation;
    if (standing.openOperations.get(clerk) !== operation || !setting.plainOperations!.includes(op)) return false;
    return healthy.every((id) => standing.links.isOpen(clerk, id) && standing.links.isOpen(id, clerk));
  }
}

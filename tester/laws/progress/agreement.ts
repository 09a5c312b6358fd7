/** The requirements on the log: the healthy servers catch up and agree, and sooner while their leader is steady. */
import type { NodeId } from "../../engine/trace/event";
import { agreementLimitMs, commitLimitMs, dueUs, withTransferMs } from "./limits";
import type { Period, Reign } from "./premise";
import { NEVER, type Breach, type MonitoredRun, type Requirement } from "./requirement";

/**
 * Without snapshots, a new leader may have to step back over all that the load has added, so it restarts a lagging
 * server's clock. After this many restarts, the debt lapses, or a script would wait for it forever.
 */
const RESTARTS_MAX = 3;

interface Debt {
  period: Period;
  /** The leader that has the entry. */
  reign: Reign;
  index: number;
  sinceUs: number;
  limitMs: number;
  elections: number;
  /** The highest index that anybody had applied when the clock started. */
  appliedThen: number;
  /** A later leader, which has yet to get a command. */
  successor?: Reign | undefined;
}

/**
 * Every healthy server applies what the leader has applied or accepted, even if no command follows. A later leader may
 * need an entry of its own term for that (Raft §5.4.2). So it takes over the debt only if it gets a command at once.
 */
export class Agreement implements Requirement {
  owedSinceUs: number | undefined;
  private debt: Debt | undefined;

  constructor(private readonly run: MonitoredRun) {}

  review(): number {
    if (this.debt !== undefined && !this.stillHolds(this.debt)) this.debt = this.owedSinceUs = undefined;
    this.debt ??= this.open();
    if (this.debt === undefined) return NEVER;
    this.owedSinceUs ??= this.debt.sinceUs;
    return dueUs(this.run, this.debt.sinceUs, withTransferMs(this.run, this.debt.limitMs));
  }

  judge(): Breach | undefined {
    if (!this.stillHolds(this.debt!)) return (this.debt = this.owedSinceUs = undefined);
    const { period, reign, index, sinceUs, elections } = this.debt!;
    const limitMs = withTransferMs(this.run, this.debt!.limitMs);
    const isBeyondLuck = elections === 0 && reign === this.run.premise.reign && !period.quality.isLossy;
    const servers = this.lacking(period, index);
    const owed = `${this.run.name(...servers)} apply everything up to index ${index}`;
    return { demand: "agreement", owed, index, limitMs, servers, sinceUs, isBeyondLuck };
  }

  private lacking({ members }: Period, index: number): NodeId[] {
    return members.filter((id) => !this.run.standing.servers[id].mayHaveApplied(index));
  }

  private open(): Debt | undefined {
    const { premise, standing } = this.run;
    const { period, reign } = premise;
    if (period === undefined || reign === undefined) return undefined;
    const index = Math.max(standing.servers[reign.leader].lastEntry, premise.commandOf(reign, "last")?.index ?? 0);
    if (this.lacking(period, index).length === 0) return undefined;
    return { period, reign, index, elections: 0, ...this.startClock(period) };
  }

  private startClock(period: Period): Pick<Debt, "sinceUs" | "limitMs" | "appliedThen"> {
    const { run } = this;
    const limitMs = agreementLimitMs(run, period);
    return { sinceUs: run.nowUs, limitMs, appliedThen: run.standing.highestApplied };
  }

  /** Returns false if the debt is paid or lifted. */
  private stillHolds(debt: Debt): boolean {
    const { premise, standing, nowUs } = this.run;
    if (debt.period !== premise.period || this.lacking(debt.period, debt.index).length === 0) return false;
    if (premise.reign === debt.reign) return true;
    if (standing.accepted.length === 0 || (debt.successor !== undefined && nowUs > debt.successor.sinceUs))
      return false;
    debt.successor = premise.reign;
    const command = premise.reign && premise.commandOf(premise.reign, "first");
    return command === undefined || this.handOver(debt, command.index);
  }

  /** Lets the successor owe its first command in place of the debt. Returns false if the debt lapses. */
  private handOver(debt: Debt, index: number): boolean {
    const { setting, standing } = this.run;
    const lacking = this.lacking(debt.period, debt.index);
    const isPaidByMajority = setting.majority.isMadeBy(debt.period.members.filter((id) => !lacking.includes(id)));
    const onlyLags = isPaidByMajority || standing.highestApplied > debt.appliedThen;
    Object.assign(debt, { reign: debt.successor, successor: undefined, index, elections: debt.elections + 1 });
    if (!onlyLags || setting.snapshotEvery !== undefined) return true;
    Object.assign(debt, this.startClock(debt.period));
    return debt.elections <= RESTARTS_MAX;
  }
}

/** While a majority is in step with its leader, a majority applies each command in time, whatever the others do. */
export class SteadyAgreement implements Requirement {
  owedSinceUs: number | undefined;
  private inStep: readonly NodeId[] = [];
  /** The commands that were accepted while the premise held, and that no majority has applied, oldest first. */
  private debts: { index: number; sinceUs: number; limitMs: number }[] = [];
  private seenCommands = 0;

  constructor(private readonly run: MonitoredRun) {}

  review(): number {
    const { inStep } = this.run.premise;
    if (inStep !== this.inStep && this.inStep.some((id) => !inStep.includes(id))) this.debts = [];
    this.inStep = inStep;
    while (this.seenCommands < this.run.standing.accepted.length) this.owe(this.seenCommands++);
    while (this.debts.length > 0 && this.isPaid(this.debts[0].index)) this.debts.shift();
    const oldest = this.debts.at(0);
    this.owedSinceUs = oldest?.sinceUs;
    return oldest === undefined ? NEVER : dueUs(this.run, oldest.sinceUs, withTransferMs(this.run, oldest.limitMs));
  }

  judge(): Breach {
    const [{ index, sinceUs }] = this.debts;
    const limitMs = withTransferMs(this.run, this.debts[0].limitMs);
    const servers = this.inStep.filter((id) => this.run.standing.servers[id].applied < index);
    const isBeyondLuck = !this.run.premise.period!.quality.isLossy;
    const owed = `a majority applies index ${index}, which its steady leader accepted,`;
    return { demand: "agreement", owed, index, limitMs, servers, sinceUs, isBeyondLuck };
  }

  private isPaid(index: number): boolean {
    const { setting, standing } = this.run;
    return setting.majority.isMadeBy(standing.servers.filter(({ applied }) => applied >= index).map(({ id }) => id));
  }

  private owe(position: number): void {
    const { premise, standing } = this.run;
    const { period, reign } = premise;
    const { server, term, index, atUs } = standing.accepted[position];
    if (period === undefined || server !== reign?.leader || term !== reign.term) return;
    if (!this.inStep.includes(server) || !premise.isEnough(this.inStep)) return;
    const limitMs = commitLimitMs(this.run, index - 1 - standing.leastApplied(this.inStep));
    this.debts.push({ index, sinceUs: atUs, limitMs });
  }
}

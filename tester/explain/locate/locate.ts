/** Chooses the locators to follow for a failure, and returns the steps that they make suspect. */
import { placeIn, secondsOf } from "../../engine/trace/event";
import type { Violation } from "../../laws/violation";
import { protocolIn } from "../../protocols/protocols";
import { absentServers } from "../absent-servers";
import type { Broken, Fact, Observation } from "../diagnosis";
import { isAboutProgress } from "../ranking";
import { withCauses } from "../replay/flow";
import type { AnnotatedStep, Recording } from "../replay/recording";
import type { RunReport } from "../run-report";
import { firstBlocked, isDeadlock, lastStall } from "../stuck/held-threads";
import { keptLock } from "../stuck/locks";
import { RunCursor, type RankedSteps, type Locator } from "./run-cursor";
import { PROGRESS_LOCATORS } from "./progress-locators";
import { LAW_LOCATORS, RULE_LOCATORS } from "./raft-locators";
import {
  OPERATION_LOCATORS,
  SERVICE_FACT_LOCATORS,
  SERVICE_LAW_LOCATORS,
  SERVICE_RULE_LOCATORS,
} from "./service-locators";

const BY_RULE = new Map(Object.entries({ ...RULE_LOCATORS, ...SERVICE_RULE_LOCATORS }));
const BY_LAW = new Map(Object.entries({ ...LAW_LOCATORS, ...SERVICE_LAW_LOCATORS }));

/** The most frames of a stack to look at for one that isn't an accessor. */
const FRAMES_MAX = 3;

export interface Located {
  /** The most likely first. */
  steps: AnnotatedStep[];
  /** For a lack of progress: what stopped or keeps repeating, where in the code, and which servers are absent. */
  stuck?: string[] | undefined;
  /** Whether a lock is never released. That explains more than any rule or stack. */
  isLocked?: true;
}

function present(steps: RankedSteps): AnnotatedStep[] {
  return steps.filter((step) => step !== undefined);
}

class Search {
  private readonly violation: Violation;
  private readonly isCertain: boolean;
  private readonly isRaft: boolean;

  constructor(
    private readonly report: RunReport,
    private readonly run: Recording,
  ) {
    this.violation = report.run.violation!;
    this.isCertain = report.failure!.origin?.isCertain === true;
    this.isRaft = protocolIn(run.events).name === "raft";
  }

  /** Follows the strongest locator first: a lock, a certain rule, a stack, then facts and guesses, and last the law. */
  locate(): Located {
    const { violation, run } = this;
    const stuck = this.whereStuck();
    if (stuck.isLocked) return stuck;
    if (isDeadlock(violation)) return { ...stuck, steps: present([firstBlocked(run, violation)]) };
    const diagnosed = [...(this.isRaft ? this.whereDiagnosed() : []), ...stuck.steps];
    // In a storm of requests, the line that exceeded the budget says little.
    const steps =
      this.isCertain || violation.law === "budget"
        ? [...diagnosed, ...this.whereThrown()]
        : [...this.whereThrown(), ...diagnosed];
    const isBare = steps.length === 0 && this.isRaft;
    return { ...stuck, steps: isBare ? this.follow(BY_LAW.get(violation.law), { nodes: violation.servers }) : steps };
  }

  private follow(
    locator: Locator | undefined,
    { nodes = [], at, ...more }: Omit<Observation, "text">,
    repeats = false,
  ): AnnotatedStep[] {
    const { n, writeAt } = this.violation;
    const cursor = new RunCursor(this.run, { ...more, nodes, at: at ?? [n], writeAt, repeats });
    return present([...(locator?.(cursor) ?? []), cursor.focus, cursor.earlier.focus]);
  }

  /** Returns the facts that have a locator, in the order of the locators. */
  private factsFor(leads: Record<string, Locator>): Fact[] {
    return Object.keys(leads).flatMap((kind) => this.report.diagnosis?.facts?.find((each) => each.kind === kind) ?? []);
  }

  private whereDiagnosed(): AnnotatedStep[] {
    const { run, diagnosis, failure } = this.report;
    const isUsed = run.stalls === undefined ? failure!.origin !== undefined : this.isCertain;
    const broken = isUsed ? this.whereBroken(diagnosis!.broken[0]) : [];
    if (run.stalls !== undefined) return present([...broken, lastStall(this.run, run.stalls)]);
    const fact = this.isCertain ? undefined : this.factsFor(SERVICE_FACT_LOCATORS).at(0);
    return [...(fact === undefined ? [] : this.follow(SERVICE_FACT_LOCATORS[fact.kind], fact)), ...broken];
  }

  private whereBroken({ rule, subcase, servers: nodes, n, ranAt = [n] }: Broken): AnnotatedStep[] {
    return this.follow(BY_RULE.get(rule), { subcase, nodes, at: ranAt });
  }

  /** Marks where the stack ends, and what made the values there go wrong. */
  private whereThrown(): AnnotatedStep[] {
    const { run, violation } = this;
    const turn = run.lines.turnAt(violation.n);
    const steps = violation.frames.slice(0, FRAMES_MAX).flatMap((frame, depth): AnnotatedStep[] => {
      const [file, line, column] = placeIn([frame])?.split(":") ?? [];
      if (turn === undefined || line === undefined) return [];
      const note = depth === 0 ? "the run stopped here" : "the run stopped in this call";
      return [{ ...run.stepAtLine(turn, { file, line: Number(line) }, note), column: Number(column) || undefined }];
    });
    // A missing value in an accessor comes from its caller.
    const isMissing = /of undefined|out of range/.test(violation.what);
    const caller = steps.find(({ probe }) => !run.structure.isInShortFunction(probe)) ?? steps.at(1);
    const step = (isMissing ? caller : undefined) ?? steps.at(0);
    if (step === undefined) return [];
    const [, check, ...causes] = withCauses(run, step);
    return present([step, check, new RunCursor(run, { nodes: [], at: [violation.n] }).novel.focus, ...causes]);
  }

  /** Follows the most telling fact about progress. It says only what the recording shows. */
  private whereStuck(): Located {
    const { violation, run, report } = this;
    const leads = this.isRaft ? { ...PROGRESS_LOCATORS, ...OPERATION_LOCATORS } : OPERATION_LOCATORS;
    const facts = this.factsFor(leads);
    // If a server has broken a rule, a leader that steps down is probably its victim.
    const fact = facts.find(({ kind }) => kind !== "steps-down" || report.failure!.origin === undefined);
    const { nodes = [], at = [violation.n] } = fact ?? {};
    const mayBeLocked = fact !== undefined || isDeadlock(violation) || isAboutProgress(violation);
    const keeper = mayBeLocked ? keptLock(run, [...new Set([...nodes, ...violation.servers])], violation.n) : undefined;
    if (keeper !== undefined) return { steps: [keeper], stuck: [keeper.says!], isLocked: true };
    if (report.run.stalls !== undefined) return { steps: [] };
    if (fact === undefined) return { steps: [], stuck: this.firstWaiting() };
    const steps = this.follow(leads[fact.kind], fact, true);
    const [naming, absent] =
      nodes.length > 0
        ? [undefined, absentServers(run.events, at[0], nodes[0])]
        : [facts.find((each) => each.nodes)?.text];
    return { steps, stuck: [naming, fact.text, steps.at(0)?.says, absent].flatMap((text) => text ?? []) };
  }

  /** Without a fact, says what the first of the violation's servers was waiting for. */
  private firstWaiting(): string[] | undefined {
    const { diagnosis, failure } = this.report;
    const waiting = diagnosis?.waiting.find(({ server }) => this.violation.servers.includes(server));
    if (waiting === undefined || failure!.origin !== undefined || diagnosis!.facts?.length) return undefined;
    const absent = absentServers(this.run.events, this.violation.n, waiting.server);
    return [
      this.violation.what,
      `${this.run.nameOf(waiting.server)} ${waiting.text} (since ${secondsOf(waiting.sinceUs)}).`,
      ...(absent === undefined ? [] : [absent]),
    ];
  }
}

export function locate(report: RunReport, run: Recording): Located {
  return new Search(report, run).locate();
}

/**
 * Decides which line of a submission a failure report shows. A locator is a function that, for one kind of broken rule,
 * fact or law, picks a suspect among the steps (reads, writes, calls and conditions) that a replay recorded. This file
 * chooses the locator to follow for a failure.
 *
 * In VR, Paxos and a course's protocol, a finding gets the statement that produced its event's effect (effect.ts).
 *
 * If a locator finds nothing, the report shows no code, because second choices mostly showed correct code. Delete a
 * locator if it misses the mistake more often than not, in programs that it wasn't written for. Patterns on source text
 * would need additions for each new style, and testing a guess on changed copies of the program would take many runs.
 */
import { parseFrame } from "../../engine/trace/stack-frame";
import type { AnnotatedStep } from "../annotated-step";
import type { Broken } from "../diagnosis";
import { isAboutProgress } from "../ranking";
import type { Recording } from "../replay/recording";
import type { RunReport } from "../run-report";
import { SERVICE_RULES } from "../service/hints";
import { isAboutReplicas } from "../service/layers";
import { isDeadlock } from "../stuck/blocked-call";
import { locateDeadlock, locateStall } from "../stuck/held-threads";
import { TIMING_RULES } from "../timing-rule";
import { findStatementBehind } from "./effect";
import { locateTimer } from "./progress-locators";
import { locateLastPrint, RULE_LOCATORS } from "./raft-locators";
import type { Suspect } from "./run-cursor";
import { showFailingRequest } from "./service-code";
import { SERVICE_FACT_LOCATORS, SERVICE_RULE_LOCATORS } from "./service-locators";
import { Search } from "./search";
import { StuckSearch, type Located } from "./stuck-search";

const BY_RULE = new Map(Object.entries({ ...RULE_LOCATORS, ...SERVICE_RULE_LOCATORS }));

/** The most frames of a stack to look at for one that isn't an accessor. */
const FRAMES_MAX = 3;

class SuspectSearch extends Search {
  /** Follows the strongest locator first: a lock, a certain rule, a stack, then facts and guesses, and last the law. */
  locate(): Located {
    const { violation, run } = this;
    const { stuck, step: stuckAt } = new StuckSearch(this.report, run).locate();
    if (stuck?.kind === "locked") return { stuck, step: stuckAt };
    if (isDeadlock(violation)) return { stuck, step: locateDeadlock(run, this.report.failure!.violation) };
    // Once a mistake is proven, the place where the cluster got stuck later would only mislead.
    const isUnplaced = this.report.diagnosis?.broken.at(0)?.subcase === "unplaced-timer";
    const symptom = this.hasProvenRule && !isUnplaced ? undefined : stuckAt;
    const diagnosed = this.locateFromDiagnosis() ?? symptom;
    // In a storm of requests, the line that exceeded the budget says little.
    if (diagnosed !== undefined && (this.hasProvenRule || violation.law === "budget"))
      return { stuck, step: diagnosed };
    return { stuck, step: this.locateFromStack() ?? diagnosed ?? this.locateWrongReply() ?? this.locateViolation() };
  }

  /** Shows the code behind a service's wrong reply, unless the replicas are known to be at fault. */
  private locateWrongReply(): Suspect {
    const { run, violation } = this;
    const missedDeadline = run.events.at(violation.n)?.kind === "unmet" && isAboutProgress(violation);
    if (this.hasProvenRule || missedDeadline || !this.hasClients || isAboutReplicas(run.events, violation))
      return undefined;
    return showFailingRequest(run, violation, this.report.failure!.origin?.n);
  }

  /**
   * Suspects the statement that caused the violation, unless the law has its own locator. If several servers broke the
   * law together, it suspects nothing, because the last of them need not be at fault. The same goes for Raft's own
   * laws, which break long after the mistake.
   */
  private locateViolation(): Suspect {
    const { law, servers: nodes, n } = this.violation;
    const isActing = nodes.length === 1 && this.run.lines.turnAt(n)?.server === nodes[0];
    const lawLocator = this.isRaft && law === "budget" ? locateLastPrint : undefined;
    const isFarFromCause = this.isRaft && isAboutReplicas(this.run.events, this.violation);
    return this.runLocator(lawLocator ?? (isActing && !isFarFromCause ? findStatementBehind : undefined), { nodes });
  }

  /**
   * Follows the first broken rule of the diagnosis. Unless that rule is proven, a fact about the service takes
   * precedence. A run with stalls follows only a proven rule, and otherwise shows the delayed thread.
   */
  private locateFromDiagnosis(): Suspect {
    const { run, diagnosis, failure } = this.report;
    const isUsed = run.stalls === undefined ? failure!.origin !== undefined : this.hasProvenRule;
    const broken = isUsed ? this.locateBrokenRule(diagnosis!.broken[0]) : undefined;
    if (run.stalls !== undefined) return broken ?? this.locateStalledThread();
    const fact = this.hasProvenRule ? undefined : this.factsFor(SERVICE_FACT_LOCATORS).at(0);
    return (fact && this.runLocator(SERVICE_FACT_LOCATORS[fact.kind], fact)) ?? broken;
  }

  /**
   * Shows where a stall delayed a thread, unless another server certainly broke a rule, which the stall doesn't
   * explain.
   */
  private locateStalledThread(): Suspect {
    const { run, diagnosis } = this.report;
    const stall = this.run.events.filter((event) => event.kind === "stall").find(({ n }) => n === run.stallAt);
    const isElsewhere = this.hasProvenRule && diagnosis!.broken[0].servers[0] !== stall?.server;
    return stall === undefined || isElsewhere ? undefined : locateStall(this.run, stall);
  }

  /**
   * Runs the locator of a broken rule. The rules of Raft and of services have their own locators. Any other protocol
   * gets the statement behind the finding's event, unless the finding is only a guess about a lack of progress.
   */
  private locateBrokenRule({ rule, subcase, servers: nodes, n, ranAt = [n], isHint }: Broken): Suspect {
    if (rule in TIMING_RULES) return this.runLocator(locateTimer, { subcase, nodes, at: ranAt });
    const general = isHint && isAboutProgress(this.violation) ? undefined : findStatementBehind;
    const locator = this.isRaft || SERVICE_RULES.some((each) => each === rule) ? BY_RULE.get(rule) : general;
    // `ranAt` lists the events whose code should be shown. If the finding's own event is in the same turn, use that
    // event instead, because it says which of the turn's effects matters.
    const isOwnTurn = this.run.lines.turnAt(ranAt[0]) === this.run.lines.turnAt(n);
    return this.runLocator(locator, { subcase, nodes, at: locator === findStatementBehind && isOwnTurn ? [n] : ranAt });
  }

  /**
   * Shows where the stack ends. An exception gets no caret, because its line usually only used a bad value from
   * elsewhere.
   */
  private locateFromStack(): Suspect {
    const { run, violation } = this;
    const turn = run.lines.turnAt(violation.n);
    const steps = violation.frames.slice(0, FRAMES_MAX).flatMap((frame, depth): AnnotatedStep[] => {
      const place = parseFrame(frame);
      if (turn === undefined || place === undefined) return [];
      const { file, line, column } = place;
      const note = { kind: depth === 0 ? "stopped-here" : "stopped-in-call" } as const;
      return [{ ...run.stepAtLine(turn, { file, line }), note, column }];
    });
    const event = run.events.at(violation.n);
    const isException = event?.kind === "throw" && ["throw", "rejection"].includes(event.error.how);
    if (!isException) return steps.at(0);
    // An exception in an accessor or in an assertion comes from its caller.
    const step = steps.find(({ probe }) => !run.structure.isInAccessor(probe)) ?? steps.at(1) ?? steps.at(0);
    return step && { ...step, isUnmarked: true };
  }
}

export function locate(report: RunReport, run: Recording): Located {
  return new SuspectSearch(report, run).locate();
}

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
import { formatSeconds, type NodeId } from "../../engine/trace/event";
import type { Violation } from "../../laws/violation";
import { protocolIn } from "../../protocols/protocols";
import { describeAbsentServers, eventOfViolation } from "../absent-servers";
import type { Broken, Fact, Observation } from "../diagnosis";
import { isAboutProgress } from "../ranking";
import type { AnnotatedStep, Recording } from "../replay/recording";
import type { RunReport } from "../run-report";
import { SERVICE_RULES } from "../service/hints";
import { isAboutReplicas } from "../service/layers";
import { isDeadlock } from "../stuck/blocked-call";
import { locateDeadlock, locateStall } from "../stuck/held-threads";
import { findHeldLock } from "../stuck/locks";
import { findStoppedReader } from "../stuck/stopped-reader";
import { TIMING_RULES } from "../timing";
import { findStatementBehind } from "./effect";
import { RunCursor, type Suspect, type Locator } from "./run-cursor";
import { locateTimer, PROGRESS_LOCATORS } from "./progress-locators";
import { locateLastPrint, RULE_LOCATORS } from "./raft-locators";
import { showFailingRequest, showPass } from "./service-code";
import { OPERATION_LOCATORS, SERVICE_FACT_LOCATORS, SERVICE_RULE_LOCATORS } from "./service-locators";
import { parseFrame } from "../../engine/trace/stack-frame";

const BY_RULE = new Map(Object.entries({ ...RULE_LOCATORS, ...SERVICE_RULE_LOCATORS }));

/** The most frames of a stack to look at for one that isn't an accessor. */
const FRAMES_MAX = 3;

export interface Located {
  /** The suspect step. Its `says` is a sentence for the report, and `isUnmarked` means that its line gets no caret. */
  step?: Suspect;
  /** For a lack of progress: what stopped or keeps repeating, where in the code, and which servers are absent. */
  stuck?: string[] | undefined;
  /** Whether a lock is never released, or a service has stopped reading. That explains more than any rule or stack. */
  isLocked?: true;
}

/**
 * One search for the suspect of a failure. In the report, `failure.origin` is the first broken rule, proven or guessed,
 * and `run.stalls` is set if the run fails only because the tester delayed single threads. A trace event of kind
 * "unmet" is a missed deadline.
 */
class SuspectSearch {
  private readonly violation: Violation;
  private readonly hasProvenRule: boolean;
  private readonly isRaft: boolean;

  constructor(
    private readonly report: RunReport,
    private readonly run: Recording,
  ) {
    this.violation = report.run.violation!;
    this.hasProvenRule = report.failure!.origin?.isCertain === true;
    this.isRaft = protocolIn(run.events).name === "raft";
  }

  /** Follows the strongest locator first: a lock, a certain rule, a stack, then facts and guesses, and last the law. */
  locate(): Located {
    const { violation, run } = this;
    const stuck = this.locateStuck();
    if (stuck.isLocked) return stuck;
    if (isDeadlock(violation)) return { ...stuck, step: locateDeadlock(run, this.report.failure!.violation) };
    // Once a mistake is proven, the place where the cluster got stuck later would only mislead.
    const isUnplaced = this.report.diagnosis?.broken.at(0)?.subcase === "unplaced-timer";
    const symptom = this.hasProvenRule && !isUnplaced ? undefined : stuck.step;
    const diagnosed = this.locateFromDiagnosis() ?? symptom;
    // In a storm of requests, the line that exceeded the budget says little.
    if (diagnosed !== undefined && (this.hasProvenRule || violation.law === "budget"))
      return { ...stuck, step: diagnosed };
    return { ...stuck, step: this.locateFromStack() ?? diagnosed ?? this.locateWrongReply() ?? this.locateViolation() };
  }

  /** Shows the code behind a service's wrong reply, unless the replicas are known to be at fault. */
  private locateWrongReply(): Suspect {
    const { run, violation } = this;
    const missedDeadline = run.events.at(violation.n)?.kind === "unmet" && isAboutProgress(violation);
    if (this.hasProvenRule || missedDeadline || !this.hasClients || isAboutReplicas(run.events, violation))
      return undefined;
    return showFailingRequest(run, violation, this.report.failure!.origin?.n);
  }

  private get hasClients(): boolean {
    return this.run.events.some(({ kind }) => kind === "invoke");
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
   * Runs a locator. A locator finds the right function far more often than the right line. So the report marks its line
   * with a caret only if the node is blocked there, or if the locator asserts that the step itself is the violation.
   */
  private runLocator(
    locator: Locator | undefined,
    { nodes = [], at, ...more }: Omit<Observation, "text">,
    repeats = false,
  ): Suspect {
    const { n, writeAt } = this.violation;
    const cursor = new RunCursor(this.run, { ...more, nodes, at: at ?? [n], writeAt, until: n, repeats });
    const step = locator?.(cursor);
    return step && { isUnmarked: !("kind" in step && step.kind === "wait"), ...step };
  }

  /** Returns the facts that have a locator, in the order of the locators. */
  private factsFor(locators: Record<string, Locator>): Fact[] {
    return Object.keys(locators).flatMap(
      (kind) => this.report.diagnosis?.facts?.find((each) => each.kind === kind) ?? [],
    );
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
      const note = depth === 0 ? "the run stopped here" : "the run stopped in this call";
      return [{ ...run.stepAtLine(turn, { file, line }, note), column }];
    });
    const event = run.events.at(violation.n);
    const isException = event?.kind === "throw" && ["throw", "rejection"].includes(event.error.how);
    if (!isException) return steps.at(0);
    // An exception in an accessor or in an assertion comes from its caller.
    const step = steps.find(({ probe }) => !run.structure.isInAccessor(probe)) ?? steps.at(1) ?? steps.at(0);
    return step && { ...step, isUnmarked: true };
  }

  /**
   * Explains a lack of progress, from a lock, a stopped reader or the most informative fact. It says only what the
   * recording shows.
   */
  private locateStuck(): Located {
    const { violation, report } = this;
    const locators = this.isRaft ? { ...PROGRESS_LOCATORS, ...OPERATION_LOCATORS } : OPERATION_LOCATORS;
    const facts = this.factsFor(locators);
    // If a server has broken a rule, a leader that steps down is probably its victim.
    const fact = facts.find(({ kind }) => kind !== "steps-down" || report.failure!.origin === undefined);
    const nodes = fact?.nodes ?? [];
    const mayBeLocked = fact !== undefined || isDeadlock(violation) || isAboutProgress(violation);
    const lockHolder = mayBeLocked ? this.locateHeldLock(nodes) : undefined;
    if (lockHolder !== undefined) return { step: lockHolder, stuck: [lockHolder.says!], isLocked: true };
    const reader = this.locateStoppedReader(nodes);
    if (reader !== undefined) return reader;
    if (report.run.stalls !== undefined) return {};
    if (fact === undefined) return { stuck: this.describeFirstWaiting() };
    const step = this.runLocator(locators[fact.kind], fact, true);
    const textNamingNodes = nodes.length > 0 ? undefined : facts.find((each) => each.nodes)?.text;
    const sentences = [textNamingNodes, fact.text, step?.says].flatMap((text) => text ?? []);
    return { step, stuck: this.withAbsentServers(sentences, nodes.at(0)) };
  }

  /**
   * Looks for a service that has stopped reading applied entries, which explains any deadline that its clients miss.
   */
  private locateStoppedReader(nodes: readonly NodeId[]): Located | undefined {
    const { run, violation } = this;
    const isUnmet = run.events.at(violation.n)?.kind === "unmet" && !this.hasProvenRule && this.hasClients;
    // A replica that falls behind is held up only by its own service.
    const others = isAboutReplicas(run.events, violation) ? [] : [...Array(run.servers).keys()];
    const servers = [...nodes, ...violation.servers, ...others];
    const reader = isUnmet ? findStoppedReader(run, servers, violation.n) : undefined;
    if (reader === undefined) return undefined;
    const step = reader.wait ?? (reader.lastPass && showPass(run, reader.lastPass));
    return { step, stuck: [reader.says], isLocked: true };
  }

  /**
   * Looks for a lock that is never released. If a rule was certainly broken, only the servers involved are searched,
   * because a lock on an unrelated server doesn't outrank that rule.
   */
  private locateHeldLock(nodes: readonly NodeId[]): Suspect {
    const { run, violation } = this;
    const others = this.hasProvenRule ? [] : run.events.flatMap((event) => (event.kind === "boot" ? event.server : []));
    return findHeldLock(run, [...nodes, ...violation.servers], others, violation.n);
  }

  /** Adds the servers that `from` couldn't reach in the end. */
  private withAbsentServers(
    sentences: readonly string[],
    from: NodeId | undefined = this.violation.servers.at(0),
  ): string[] {
    const { events } = this.run;
    const absent = describeAbsentServers(events, eventOfViolation(events, this.violation), from);
    return absent === undefined ? [...sentences] : [...sentences, absent];
  }

  /** Without a fact, says what the first of the violation's servers was waiting for. */
  private describeFirstWaiting(): string[] | undefined {
    const { diagnosis, failure } = this.report;
    const waiting = diagnosis?.waiting.find(({ server }) => this.violation.servers.includes(server));
    if (waiting === undefined || failure!.origin !== undefined || diagnosis!.facts?.length) return undefined;
    const state = `${this.run.nameOf(waiting.server)} ${waiting.text} (since ${formatSeconds(waiting.sinceUs)}).`;
    return this.withAbsentServers([this.violation.what, state], waiting.server);
  }
}

export function locate(report: RunReport, run: Recording): Located {
  return new SuspectSearch(report, run).locate();
}

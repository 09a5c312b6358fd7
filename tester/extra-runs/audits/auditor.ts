/**
 * Chooses, plays and judges the audits of a passing run. An audit is an extra run that replays the passing run up to
 * some event and then injects new faults, to expose a bug that the test missed.
 *
 * An audit crashes all servers (a power cut), isolates a bare majority, or plays a chain of stories. The last kind is a
 * continuation audit, and it may include stalls, which are delays of single threads. A story has goals: the situations
 * that it tries to create.
 *
 * A run is identified by its seed and its edits, a list of changes to its schedule. An audit is one more edit at the
 * end of that list. A failed audit is passed to `Suspicions`, which decides whether it costs points or is only a
 * warning.
 */
import { formatToken, type Scenario } from "../../course/scenario";
import type { ReachedLock } from "../../engine/trace/stalls";
import type { Bootable } from "../../engine/runtime/mailbox";
import { randomnessOf, type Stream } from "../../engine/sim/random";
import {
  hasStalls,
  printEdits,
  type AnyAudit,
  type Audit,
  type Edit,
  type ContinuationAudit,
} from "../../engine/trace/edit";
import type { TraceEvent } from "../../engine/trace/event";
import { missedGoals, type GoalResult } from "../../laws/goals/goal";
import { protocolOf } from "../../protocols/protocols";
import { languageOf } from "../../submission/languages";
import { planRaceAudit } from "./stories/stalls/lone-server";
import { withStartedStories } from "./takeover";
import { evaluateAuditGoals } from "./goals";
import { chooseContinuationAudit } from "./place";
import { selectChains, selectStallChains, type Chain } from "./chains";
import type { RunOptions } from "../../run/run-options";
import { simulate, type Played } from "../kinds";
import type { Run } from "../../run/run-once";
import type { Suspicions } from "../suspicions";
import { chooseAudits, lengthWithoutPrints, type AuditOptions } from "./choose";
import { minimizeStalls } from "./fewest-stalls";
import { chooseGroupAudits } from "./group-audit";
import { withoutTimers } from "../../engine/trace/timers";

/**
 * The fraction of runs that are audited at a random event, in a course without continuation audits. Other courses need
 * no such sample, because their continuation audits end with the same faults. If `powerFails` is "anywhere", every run
 * is audited, because a power cut needs no replay.
 */
const SAMPLED_RUNS_PPM = 500_000;

/**
 * The fraction of runs that are audited, in a test with several Raft groups, whether or not the test has crashes. It is
 * lower because each such audit has to replay the run.
 */
const SAMPLED_RUNS_OF_GROUPS_PPM = 250_000;

/** The maximum number of audits that try to reach a continuation's goals. */
const ATTEMPTS = 8;

export type AuditorOptions = RunOptions & { suspicions: Suspicions };

/** The run that an audit continues. */
interface BaseRun {
  events: readonly TraceEvent[];
  edits: readonly Edit[];
}

/** The audits of one seed of one test. They are a pure function of the submission, the test and the seed. */
export class Auditor {
  // The number of audits played so far.
  count = 0;
  /** The token of the latest extra run that exceeded a budget and was stopped without a verdict. */
  unfinished: string | undefined;
  /** The goals of the planned continuation audits that have passed. */
  readonly goals: GoalResult[] = [];
  /** The student's locks that the audits with stalls have reached. */
  readonly locks: ReachedLock[] = [];
  private readonly rng: Stream;

  /** @param sample the minimum number of events to audit per run; overrides the default sampling rate */
  constructor(
    private readonly loaded: Bootable,
    private readonly scenario: Scenario,
    private readonly seed: number,
    private readonly options: AuditorOptions,
    private readonly sample?: number,
  ) {
    this.rng = randomnessOf(seed).stream("audits");
  }

  /**
   * Returns the first audit that doesn't pass, if any.
   *
   * @param edits the edits of the passing run, none of which is an audit
   */
  async findFirstFailure(events: readonly TraceEvent[], edits: readonly Edit[]): Promise<Run | undefined> {
    return (await this.failures(events, edits).next()).value;
  }

  /**
   * Plays the audits of a passing run, and yields every one that doesn't pass. Power cuts and isolations come first,
   * then the planned chains of stories.
   */
  async *failures(events: readonly TraceEvent[], edits: readonly Edit[]): AsyncGenerator<Run, undefined> {
    // All tests use the same seeds, so mix in the run's length to get different random choices.
    this.rng.restart(lengthWithoutPrints(events));
    for (const audit of this.chooseAudits(events, this.powerFails(events))) {
      const failed = await this.playAndJudge(audit, { events, edits });
      if (failed !== undefined) yield failed;
    }
    // A caller that sets `sample` wants only the sampled audits, without the planned chains.
    if (this.sample === undefined) yield* this.playPlan(events, edits);
  }

  /** Plays the test's share of its lab part's continuation audits. Yields those that don't pass. */
  private async *playPlan(events: readonly TraceEvent[], edits: readonly Edit[]): AsyncGenerator<Run> {
    const rng = randomnessOf(this.seed).stream("sequels").restart(lengthWithoutPrints(events));
    for (const chain of selectChains(this.scenario, this.seed)) {
      const failed = await this.playUntilGoalsReached(chain, { events, edits }, rng);
      if (failed !== undefined) yield failed;
    }
  }

  /**
   * Plays a chain of stories from random events, until it reaches its goals or runs out of attempts. Returns the audit
   * if it fails.
   *
   * An attempt may break a law without doing harm. That costs points only if it recurs, so the chain then uses all its
   * attempts, even if it has reached its goals.
   */
  private async playUntilGoalsReached(chain: Chain, base: BaseRun, rng: Stream): Promise<Run | undefined> {
    const { suspicions } = this.options;
    const violationsBefore = suspicions.count;
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const audit = chooseContinuationAudit(base.events, this.scenario, rng, chain);
      if (audit === undefined) return undefined;
      const played = await this.play(audit, base);
      const failed = await this.judge(played, audit, base);
      if (failed !== undefined) return failed;
      if (suspicions.count > violationsBefore) continue;
      const results = evaluateAuditGoals(played.trace.events, audit).flat();
      this.goals.push(...results);
      const missed = missedGoals(this.goals);
      // An audit with a heavy load isn't repeated: it would miss its goal again, at the same high cost.
      if (played.plan.isHeavy || !results.some(({ name }) => missed.includes(name))) break;
    }
    return undefined;
  }

  /**
   * Retries a continuation audit that used to fail, after the student has changed the code. The change may have shifted
   * the event numbers, so this plays the same stories from `sample` random events. Every other attempt keeps the
   * original's random seed (`draw`) and its choice of stalls (`only`).
   */
  async retryFromOtherEvents({ draw, names, only }: ContinuationAudit, base: BaseRun): Promise<Run | undefined> {
    for (let i = 0; i < (this.sample ?? 1); i++) {
      const drawn = chooseContinuationAudit(base.events, this.scenario, this.rng, names);
      const failed = drawn && (await this.playAndJudge(i % 2 === 0 ? { ...drawn, draw, only } : drawn, base));
      if (failed !== undefined) return failed;
    }
    return undefined;
  }

  /** Audits a run with stalls, if the program has threads. Returns that audit if it doesn't pass. */
  async stall(events: readonly TraceEvent[], edits: readonly Edit[]): Promise<Run | undefined> {
    const { scenario, loaded, seed } = this;
    if (!languageOf(loaded.program)?.hasThreads) return undefined;
    // A test with a `race` has a single server, and gets one fixed audit instead of the planned chains.
    if (scenario.abilities?.race !== undefined) return this.playWithStalls(planRaceAudit(events), edits);
    const rng = randomnessOf(seed).stream("sequels").restart(lengthWithoutPrints(events), 1);
    for (const chain of selectStallChains(scenario, seed)) {
      const audit = chooseContinuationAudit(events, scenario, rng, chain);
      const failed = audit && (await this.playWithStalls(audit, edits));
      if (failed !== undefined) return failed;
    }
    return undefined;
  }

  /** Plays an audit with stalls. If it fails, returns a run with as few of them as possible. */
  private async playWithStalls(audit: ContinuationAudit, baseEdits: readonly Edit[]): Promise<Run | undefined> {
    let firstFailing: ContinuationAudit | undefined;
    const minimized = await minimizeStalls(audit, async (tried) => {
      // Only a power cut reads the base run's events, so none are passed here.
      const played = await this.play(tried, { events: [], edits: baseEdits });
      this.locks.push(...played.cluster.stalls!.locks.values());
      const failing = played.failure && {
        ...withStartedStories(played.trace.events, tried),
        only: played.cluster.stalls!.played,
      };
      firstFailing ??= failing;
      return failing;
    });
    if (minimized === undefined) return undefined;
    // `charge` replays the audit, and returns its run if the failure costs points.
    const charge = (failing: ContinuationAudit) => this.options.suspicions.charge(printEdits([...baseEdits, failing]));
    // If the reduced audit doesn't count as a failure, try the original: the removed stalls may be those that do the
    // harm.
    return (await charge(minimized)) ?? (minimized === firstFailing ? undefined : charge(firstFailing!));
  }

  private chooseAudits(events: readonly TraceEvent[], powerFails: AuditOptions["powerFails"]): Audit[] {
    const { rng } = this;
    if (this.scenario.groups !== undefined)
      return chooseGroupAudits(events, this.sample ?? Number(rng.chance(SAMPLED_RUNS_OF_GROUPS_PPM)), rng);
    const isSampled = (): boolean => !this.scenario.abilities?.continuationRounds && rng.chance(SAMPLED_RUNS_PPM);
    const sample = this.sample ?? Number(powerFails === "anywhere" || isSampled());
    return chooseAudits(events, { powerFails, sample, after: 0 }, rng);
  }

  /**
   * Decides where audits may cut the power. A test without crashes doesn't require a program to save anything, so its
   * audits must not fail a program for that.
   */
  private powerFails(events: readonly TraceEvent[]): AuditOptions["powerFails"] {
    const { abilities, groups } = this.scenario;
    // A group's audit crashes that group's servers itself, while the other groups keep running.
    if (groups !== undefined) return "nowhere";
    // A protocol that forgets its state in a crash can't survive the crash of all servers at once.
    if (protocolOf(this.loaded.program.protocol).differences?.forgets !== undefined) return "nowhere";
    if (withoutTimers(events).some(({ kind }) => kind === "crash")) return "anywhere";
    return abilities?.mayCrash ? "when few servers have saved an entry" : "nowhere";
  }

  private async playAndJudge(audit: AnyAudit, base: BaseRun): Promise<Run | undefined> {
    if (audit.kind === "continuation" && hasStalls(audit)) return this.playWithStalls(audit, base.edits);
    return this.judge(await this.play(audit, base), audit, base);
  }

  private async play(audit: AnyAudit, { events, edits: baseEdits }: BaseRun): Promise<Played> {
    const { loaded, scenario, seed, options } = this;
    const edits = printEdits([...baseEdits, audit]);
    const beforePowerCut = audit.kind === "powerCut" ? events : undefined;
    const played = await simulate(loaded, scenario, seed, edits, { ...options, beforePowerCut });
    this.count++;
    this.recordIfCutShort(played, edits);
    return played;
  }

  /** If a run exceeded a budget and was stopped without a verdict, remembers its token for a warning. */
  recordIfCutShort({ isCutShort }: Played, edits: string): void {
    const { loaded, scenario, seed } = this;
    if (isCutShort) this.unfinished = formatToken(scenario, { protocol: loaded.program.protocol, seed, edits });
  }

  /**
   * Returns the audit's run if it has failed in a way that costs points. If the audit has passed, this may play one
   * power cut within it, and returns that run if it fails.
   */
  private async judge(played: Played, audit: AnyAudit, base: BaseRun): Promise<Run | undefined> {
    // Returns the edits that replay this audit up to event `n`. They name only the stories that had started by then.
    const editsUpTo = (n: number): Edit[] => [
      ...base.edits,
      audit.kind === "continuation" ? withStartedStories(played.trace.events.slice(0, n + 1), audit) : audit,
    ];
    if (played.failure !== undefined) return this.options.suspicions.suspect(printEdits(editsUpTo(Infinity)), played);
    const powerFails = this.powerFails(base.events);
    if (audit.kind === "powerCut" || powerFails === "nowhere") return undefined;
    // If a leader counted an unsaved acknowledgment during this audit, too few disks now hold a committed entry. Look
    // for a point at which a power cut would expose that.
    const later = chooseAudits(played.trace.events, { powerFails, sample: 0, after: audit.n }, this.rng);
    const powerCut = later.find(({ kind }) => kind === "powerCut");
    return powerCut && this.playAndJudge(powerCut, { events: played.trace.events, edits: editsUpTo(powerCut.n) });
  }
}

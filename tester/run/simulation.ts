/**
 * One simulation of a run. It sets up a simulated cluster, plays a scenario on it, records the trace, and checks each
 * event against the laws (invariants). Each server's code runs in a realm, an isolated context.
 *
 * The run's edits (changes to its schedule, written in its token) can turn it into an audit, which injects faults from
 * some event on, a walk, which injects random faults from the start, or a fixed list of steps. An audit is a power cut
 * (all servers crash), an isolation of a bare majority, or a continuation, which plays stories (scripted sequences of
 * faults). A run may also be told to continue past its violation, to see whether that does any harm.
 */
import { endOfEvent } from "../base/platform/end-of-event";
import { formatToken, type Scenario, type ScenarioContext } from "../course/scenario";
import { RUN_BUDGETS } from "../engine/cluster/budget";
import { ClusterEngine } from "../engine/cluster/cluster";
import { buildGroups } from "../engine/cluster/layout";
import { buildCrashEvents, buildDurableState, type DurableState } from "../engine/cluster/durable-state";
import type { Bootable, Mailbox, RunWarning } from "../engine/runtime/mailbox";
import { parseEdits, type Audit, type ContinuationAudit } from "../engine/trace/edit";
import { Edits } from "../engine/trace/edits";
import {
  isEndless,
  TRACE_FORMAT,
  type EventOf,
  type EventData,
  type Role,
  type TraceEvent,
} from "../engine/trace/event";
import type { Inspected } from "../engine/trace/inspected";
import { Trace } from "../engine/trace/trace";
import { checksOfKind } from "../laws/check-kinds";
import type { Judgment } from "../laws/law";
import type { LawResult } from "../laws/violation";
import { judgeRun } from "../protocols/judge-run";
import { lawsOf, protocolOf } from "../protocols/protocols";
import { languageOf } from "../submission/languages";
import { playAudit } from "../extra-runs/audits/takeover";
import { withWalk, whyUnwalkable } from "../extra-runs/walks/plan";
import { whyUnrepeatable } from "../extra-runs/versions";
import { InspectionLog } from "./inspection-log";
import { driveScenario } from "./drive-scenario";
import { EXTENSION_EVENTS, BYTES_PER_EVENT, EXTENSIONS_MAX, OVERTIME_EVENTS_MAX } from "./limits";
import { storyNamed } from "../extra-runs/audits/stories/library";
import { withStepList, whyUnplayable } from "../extra-runs/steps/plan";
import type { Candidate } from "./child/child-messages";
import { Playback } from "../extra-runs/steps/playback";
import { DIMENSIONS } from "../engine/trace/dimensions";
import { isTimerEvent } from "../engine/trace/timers";

/** Returns the maximum time before an RPC to a crashed or disconnected server fails (docs/students/interface.md). */
export function unreachableMaxMs(role: Role): number {
  return role === "raft" ? 6_999 : 99;
}

/** The empty fields of a result that has only an `unknown` reason, for a run that can't be played. */
const BLANK_VIOLATION = {
  law: "",
  title: "",
  source: "",
  n: 0,
  atUs: 0,
  servers: [],
  what: "",
  expected: "",
  got: "",
  often: "",
  frames: [],
};

const OBSERVE_EVERY_EVENTS = 256;

/**
 * A walk or a list of steps in which the leaders have accepted this many commands counts as having had a burst of
 * commands.
 */
const BURST_MIN = 40;

/** Under a heavy load, a correct program applies an entry at least this often. */
const PROGRESS_WITHIN_US = 2_000_000;

/**
 * The server that is handling an event, and the virtual time. The watchdog reports these if the event never finishes.
 */
interface HandledEvent {
  server: number;
  atUs: number;
}

/** Wraps a realm's mailbox to observe each event. It must not change anything. */
export type MailboxWrapper = (realm: Mailbox, trace: Trace) => Mailbox;

/**
 * The options of a run. Most of them only observe the run. Those that disable a law, continue past a violation, name a
 * candidate or share realms can change it.
 */
export interface RunOptions {
  watch?: HandledEvent | undefined;
  /** Whether to use the program's shared realms, which it must have. run-once.ts says when a failure counts there. */
  isShared?: boolean | undefined;
  /** Whether a passing run's outcome may have an empty `traceHash`. */
  skipsHash?: boolean | undefined;
  /** A law or demand to disable, in order to measure what it catches. Such a run is never used for a verdict. */
  without?: string | undefined;
  /**
   * The time of the run's violation, if the run should continue past it (harm.ts). It then fails only on a wrong result
   * or a missed deadline, and its deadlines are extended.
   */
  continuesFromUs?: number | undefined;
  /** Whether a run passes if it breaks only laws that the program's course doesn't check. */
  ignoresUnchecked?: boolean | undefined;
  // Set if the run plays a list of steps that the shrinker is trying.
  candidate?: Candidate | undefined;
  /** The debugger's hook. */
  wrapMailbox?: MailboxWrapper | undefined;
  /** Collects each server's Raft fields after every event. */
  states?: Inspected[] | undefined;
  /** Called with each run's edits before it starts, so that the watchdog knows which run exceeded a limit. */
  begins?: ((edits: string) => void) | undefined;
  /** Called whenever the run has done enough work to get more CPU time. */
  onProgress?: (() => void) | undefined;
  /** Called with the trace so far, every few hundred events. */
  onEvents?: ((events: readonly TraceEvent[]) => void) | undefined;
}

/** Returns a trace's first event, which identifies the run and holds the facts that laws and reports need. */
export function buildFirstEvent(
  {
    lab,
    name,
    shows,
    snapshotEvery,
    maxRaftState,
    role = "raft",
    groups,
    service,
    changesVoters,
  }: Pick<
    Scenario,
    "lab" | "name" | "shows" | "snapshotEvery" | "maxRaftState" | "role" | "groups" | "service" | "changesVoters"
  >,
  { seed, edits, servers }: Pick<EventOf<"run">, "seed" | "edits" | "servers">,
  program: Bootable["program"],
): EventData {
  const { protocol, isHunt, hasOwnMessages } = program;
  // The order of these fields affects the trace's hash.
  return {
    kind: "run",
    format: TRACE_FORMAT,
    lab,
    scenario: name,
    seed,
    edits,
    servers,
    shows,
    protocol,
    role,
    facts: {
      snapshotEvery,
      maxRaftState,
      isHunt,
      groups: buildGroups({ servers, groups, service }),
      tellsLayers: service?.tellsLayers,
      hasOwnMessages,
      hasOwnHandout: languageOf(program) && true,
      changesVoters,
    },
  };
}

/** Returns the laws and clauses that the program's own course doesn't check in a test. */
function uncheckedLawsOf(
  { role = "raft", snapshotEvery }: Scenario,
  { unchecked }: Bootable["program"],
): readonly string[] {
  return unchecked?.[role !== "raft" ? "service" : snapshotEvery === undefined ? "log" : "snapshots"] ?? [];
}

/** Each instance plays once, through either {@link runFromStart} or {@link runAfterPowerCut}. */
export class Simulation {
  readonly trace = new Trace();
  readonly edited: Edits;
  private readonly token: string;
  /** Set if the run plays a list of steps. */
  readonly playback: Playback | undefined;
  /** The violation that ended the run. */
  violation: LawResult | undefined;
  /** The first violation of a law that the program's course doesn't check. The run goes on after it. */
  unchecked: LawResult | undefined;
  /** The virtual time at which an audit took over, if one did. */
  auditedAtUs: number | undefined;
  /**
   * Warnings from the realms' final review. Only a passing run without edits is reviewed, because any other may end in
   * the middle of its work.
   */
  warnings: RunWarning[] = [];
  /** Whether the run ended early, because the program exceeded a budget during a stall, a heavy load or a burst. */
  isCutShort = false;
  /** Set when the run starts. */
  cluster!: ClusterEngine;
  private readonly scenario: Scenario;
  private readonly servers: number;
  private readonly judgeEvent: (event: TraceEvent) => Judgment | undefined;
  /** The realms whose resources must be released when the run ends. */
  private readonly realmsToRelease: Mailbox[] = [];
  // Set once a law is violated or a demand for progress is unmet.
  private hasFailed = false;
  /** The work done since the run last asked for more CPU time, in events. */
  private work = 0;
  /** The weighted number of events since the violation that the run continues past. */
  private eventsPastViolation = 0;
  /** Set when the run has ended. A waiting scenario may continue briefly, but its events must not be recorded. */
  private isOver = false;
  /** Actions to perform as soon as event number `n` is recorded. */
  private triggers: { n: number; act: () => void }[] = [];

  constructor(
    private readonly loaded: Bootable,
    test: Scenario,
    private readonly seed: number,
    edits: string,
    private readonly options: RunOptions,
  ) {
    options.begins?.(edits);
    this.token = formatToken(test, { protocol: loaded.program.protocol, seed, edits });
    this.edited = new Edits(parseEdits(edits));
    // A heavy load gets all its extra CPU time up front. The prints that it drops take time too, but don't count as
    // events.
    for (let i = 0; this.isHeavy && i < EXTENSIONS_MAX; i++) options.onProgress?.();
    const list = this.edited.last("list")?.list ?? test.list;
    this.playback = list && new Playback(list, options.candidate);
    const scenario = this.playback ? withStepList(test, this.playback) : withWalk(test, this.edited.last("walk"));
    this.scenario = scenario;
    this.servers = scenario.servers;
    const first = buildFirstEvent(scenario, { seed, edits, servers: this.servers }, loaded.program);
    const run = this.trace.record(0, first) as EventOf<"run">;
    const unchecked = uncheckedLawsOf(scenario, loaded.program);
    const protocol = protocolOf(loaded.program.protocol);
    // A run that continues past its violation checks only for wrong results and missed deadlines.
    const without = this.continuesPastViolation ? checksOfKind("other", lawsOf(protocol, scenario.laws)) : [];
    this.judgeEvent = judgeRun(protocol, scenario.laws ?? [], run, without.concat(options.without ?? []), unchecked);
  }

  /** The violation to report. One that ended the run comes first, because only that can cost the test its points. */
  get failure(): LawResult | undefined {
    return this.violation ?? this.unchecked;
  }

  /**
   * Plays the scenario. If the edits include a power cut, stops once the server running at that point finishes its
   * event.
   */
  async runFromStart(): Promise<void> {
    const { scenario, edited } = this;
    const powerCut = edited.last("powerCut");
    // These audits replace the rest of the scenario while the servers keep running. A power cut may follow them.
    const takeover = edited.last("isolation", "continuation");
    this.cluster = this.newCluster(edited, undefined);
    const whyNoVerdict =
      whyUnrepeatable(scenario.name, edited.all, this.token) ??
      whyUnwalkable(scenario, edited.last("walk")) ??
      whyUnplayable(scenario) ??
      whyNotAuditable(scenario, powerCut ?? takeover);
    if (whyNoVerdict !== undefined) {
      this.violation = { ...BLANK_VIOLATION, unknown: whyNoVerdict };
      return;
    }
    if (powerCut !== undefined) this.triggers.push({ n: powerCut.n, act: () => this.cluster.sim.stop() });
    if (takeover === undefined) return this.drive(scenario.body);
    return this.drive((context) => Promise.race([scenario.body(context), this.takeOver(takeover)]));
  }

  /**
   * Plays the edits' power cut with new servers, which boot from the saves recorded in a trace.
   *
   * @param events the events of the same run without the power cut
   */
  async runAfterPowerCut(events: readonly TraceEvent[]): Promise<void> {
    const { trace, servers } = this;
    const audit = this.edited.last("powerCut")!;
    for (let n = 1; n <= audit.n && n < events.length && !endsReplay(events[n]); n++) {
      trace.events.push(events[n]);
      this.check(events[n]);
    }
    // Edits refer to messages, effects and timers by number, so they apply only to the scenario.
    this.cluster = this.newCluster(new Edits(), buildDurableState(trace.events, servers));
    this.auditedAtUs = this.cluster.nowUs;
    for (const crash of buildCrashEvents(events, trace.events.length - 1, servers)) this.record(crash);
    if (!this.isOver) await this.drive(() => playAudit(this.cluster, this.scenario, audit));
  }

  private async drive(body: (context: ScenarioContext) => Promise<unknown>): Promise<void> {
    await driveScenario(
      this.cluster,
      { ...this.scenario, body: body as Scenario["body"] },
      this.record,
      () => this.hasFailed || this.continuesPastViolation,
    );
    // A story may throw when the run continues past a violation. The history must still be checked.
    if (this.continuesPastViolation) this.record({ kind: "end" });
    if (!this.hasFailed && this.edited.all.length === 0)
      this.warnings = this.realmsToRelease.flatMap((realm) => realm.review?.() ?? []);
    for (const realm of this.realmsToRelease.splice(0)) realm.release!();
  }

  private newRealm(): Mailbox {
    const { loaded, options } = this;
    const realm = options.isShared ? loaded.sharedRealm!() : loaded.realm(options.states !== undefined);
    if (realm.release !== undefined) this.realmsToRelease.push(realm);
    return realm;
  }

  /** Waits for the audit's starting event, then plays the audit instead of the rest of the scenario. */
  private takeOver(audit: Audit | ContinuationAudit): Promise<void> {
    const { cluster, scenario } = this;
    const sent = { to: cluster.servers, part: "request" } as const;
    // A story may redeliver old requests, so collect those that the scenario sends before the audit starts.
    const before = audit.kind === "continuation" ? cluster.capture(sent).seen : [];
    const startAudit = (): Promise<void> => {
      // Abandoning the scenario closed the earlier capture, so start a new one.
      const since = cluster.capture(sent).seen;
      return playAudit(cluster, scenario, audit, () => [...before, ...since]);
    };
    return new Promise((resolve) => {
      const begin = (): void | Promise<void> => {
        // Nothing can be required of a killed server, so the scenario goes on without the audit.
        if (cluster.servers.some((id) => cluster.server(id).killed)) return;
        cluster.abandonScenario();
        this.auditedAtUs = cluster.nowUs;
        resolve(startAudit());
        return endOfEvent();
      };
      this.triggers.push({ n: audit.n, act: () => cluster.sim.after(0, begin) });
    });
  }

  // Receives every event of the cluster. It records the event, checks it against the laws, and ends the run if it must.
  private readonly record = (data: EventData): void => {
    if (this.isOver) return;
    const { kind } = data;
    if (this.shouldCutShortAt(data)) {
      this.isCutShort = true;
      return this.endEarly();
    }
    if (this.isFairToGiveUp(data)) return this.endEarly();
    const event = this.trace.record(this.cluster.sim.nowUs, data);
    if (this.continuesPastViolation) this.countOvertime(event);
    this.violation = this.check(event);
    this.isOver = this.violation !== undefined || kind === "end";
    this.hasFailed ||= this.violation !== undefined || kind === "unmet";
    if (this.violation !== undefined) this.cluster.stop();
    this.countWork(kind === "save" ? data.sizeBytes : kind === "send" ? data.args.length : 0);
    if (event.n % OBSERVE_EVERY_EVENTS === 0) this.options.onEvents?.(this.trace.events);
    if (this.triggers.length > 0) this.fireTriggers(event.n);
  };

  /**
   * Whether the run ends here without failing: it has gone on long enough past its violation, or it has exceeded a
   * budget (`overrun`) or looped endlessly in a way that is excused.
   */
  private shouldCutShortAt(data: EventData): boolean {
    const { kind } = data;
    if (this.eventsPastViolation >= OVERTIME_EVENTS_MAX) return kind !== "end";
    return (kind === "overrun" || (kind === "throw" && isEndless(data.error))) && this.isExcused(data);
  }

  /** A timer's events count less: they take little memory, and a correct program that polls has many. */
  private countOvertime(event: TraceEvent): void {
    if (event.atUs >= this.options.continuesFromUs!) this.eventsPastViolation += isTimerEvent(event) ? 0.25 : 1;
  }

  private endEarly(): void {
    this.playback?.cutShort();
    this.record({ kind: "end" });
    this.cluster.stop();
  }

  /**
   * Whether a client may give up here, because an extra run's outage lasted longer than the course allows. A test's own
   * runs never have such outages.
   */
  private isFairToGiveUp(data: EventData): boolean {
    const mayGiveUp = this.scenario.abilities?.mayGiveUp;
    if (mayGiveUp === undefined) return false;
    const { hasOwnMessages, answersRequiredSinceUs, nowUs } = this.cluster;
    const isExtra = this.auditedAtUs !== undefined || this.isWalkOrList;
    if (!isExtra || !hasOwnMessages) return false;
    const operation = operationEndedBy(data, this.trace.events);
    return operation !== undefined && mayGiveUp(this.trace.events, operation, answersRequiredSinceUs ?? nowUs);
  }

  /** Returns the violation that ends the run at this event, if any. */
  private check(event: TraceEvent): LawResult | undefined {
    const judgment = this.judgeEvent(event);
    if (!judgment?.isUnchecked) return judgment;
    const { isUnchecked, ...violation } = judgment;
    if (!this.options.ignoresUnchecked) this.unchecked ??= violation;
    return undefined;
  }

  private get continuesPastViolation(): boolean {
    return this.options.continuesFromUs !== undefined;
  }

  private get isWalkOrList(): boolean {
    return this.edited.last("walk") !== undefined || this.playback !== undefined;
  }

  /** Whether the run's walk or one of its stories puts a heavy load on the servers, such as very many commands. */
  get isHeavy(): boolean {
    const { extent } = this.edited.last("walk") ?? {};
    if (extent && DIMENSIONS[extent.dimension].isHeavy) return true;
    return this.edited.last("continuation")?.names.some((name) => storyNamed(name).family === "heavy loads") ?? false;
  }

  /** Whether an exceeded budget or an endless loop may be the tester's doing. The run then ends without failing. */
  private isExcused(runaway: EventData): boolean {
    const { stalls, nowUs } = this.cluster;
    // A program may wait busily for a stalled thread, and one that polls may run out of events in a long audit with
    // stalls.
    if (stalls!.servers.length > 0) return true;
    if (runaway.kind !== "overrun") return false;
    // These budgets bound the cost of a run that continues past its violation. It ignores the others.
    if (this.continuesPastViolation && [...RUN_BUDGETS, "effects"].includes(runaway.budget)) return true;
    if (stalls!.isOn && runaway.budget === "events") return true;
    // A list may be longer than any test, so the budgets of a whole run prove nothing.
    if (this.playback !== undefined && RUN_BUDGETS.includes(runaway.budget)) return true;
    // A list of steps holds messages back, and can then deliver the terms or the large commands of many seconds at
    // once.
    if (this.cluster.network.keeper !== undefined && ["terms", "bytes"].includes(runaway.budget)) return true;
    // A leader that repairs a log once for each command of a walk's burst may exceed a budget, but holds no elections.
    if (this.isWalkOrList && this.cluster.accepted >= BURST_MIN && runaway.budget !== "terms") return true;
    // Under a heavy load, a wasteful program may exceed any budget. One that has stopped applying entries is stuck
    // instead.
    const isProgress = ({ kind, atUs }: TraceEvent): boolean =>
      (kind === "apply" || kind === "step") && atUs > nowUs - PROGRESS_WITHIN_US;
    return this.isHeavy && this.trace.events.some(isProgress);
  }

  private countWork(bytes: number): void {
    this.work += 1 + Math.floor(bytes / BYTES_PER_EVENT);
    if (this.work < EXTENSION_EVENTS) return;
    this.work = 0;
    this.options.onProgress?.();
  }

  private fireTriggers(eventNumber: number): void {
    if (this.triggers.every(({ n }) => n > eventNumber)) return;
    const due = this.triggers.filter(({ n }) => n <= eventNumber);
    this.triggers = this.triggers.filter(({ n }) => n > eventNumber);
    for (const { act } of due) act();
  }

  private newCluster(edits: Edits, durable: DurableState | undefined): ClusterEngine {
    const { loaded, scenario, seed, servers, trace, record } = this;
    const { watch, wrapMailbox = (realm) => realm, states, continuesFromUs } = this.options;
    const inspection = states && new InspectionLog(states);
    const { role = "raft" } = scenario;
    return new ClusterEngine({
      ...scenario,
      seed,
      servers,
      edits,
      durable,
      record,
      events: trace.events,
      realm: () => wrapMailbox(this.newRealm(), trace),
      watch,
      role,
      hasOwnMessages: loaded.program.hasOwnMessages,
      leniencies: loaded.program.leniencies,
      correctsTerms: this.continuesPastViolation || uncheckedLawsOf(scenario, loaded.program).includes("term-of-start"),
      dropsExcessPrints: this.isHeavy || this.isWalkOrList || this.continuesPastViolation,
      overtimeFromUs: continuesFromUs,
      unreachableMaxMs: unreachableMaxMs(role),
      differences: protocolOf(loaded.program.protocol).differences,
      voting: protocolOf(loaded.program.protocol).voting,
      inspected: inspection && ((seen) => inspection.add({ n: trace.events.length - 1, ...seen })),
    });
  }
}

/** A token may ask for an audit in any lab part, but stories and their majorities assume that all servers vote. */
function whyNotAuditable({ changesVoters }: Scenario, audit: object | undefined): string | undefined {
  return changesVoters && audit && "A lab part whose voters change has no audits.";
}

/** An audit can't continue past the end of a run or a `kill`. */
function endsReplay({ kind }: TraceEvent): boolean {
  return kind === "end" || kind === "kill";
}

/** Returns the operation that a client ends by returning, exiting or panicking. A client that is stuck ends nothing. */
function operationEndedBy(
  data: EventData,
  events: readonly TraceEvent[],
): Pick<EventOf<"ok">, "server" | "operation"> | undefined {
  if (data.kind === "ok") return data;
  if (data.kind !== "throw" || isEndless(data.error) || data.error.halt === "deadlock") return undefined;
  const { server } = data;
  const last = events.findLast((event) => (event.kind === "invoke" || event.kind === "ok") && event.server === server);
  return last?.kind === "invoke" ? last : undefined;
}

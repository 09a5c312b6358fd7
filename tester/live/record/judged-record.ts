/**
 * Checks the record of a run on real processes against the same laws as a simulated run, and turns the outcome into a
 * test result.
 */
import { judgeRun } from "../../protocols/judge-run";
import { protocolOf } from "../../protocols/protocols";
import { showsItsPoint } from "../../laws/shows-its-point";
import type { LawResult } from "../../laws/violation";
import { reliable } from "../../engine/net/profile";
import { buildFirstEvent } from "../../run/first-event";
import { formatLastPrints, describeLastEvents } from "../../run/last-events";
import { verdictOfLawResult } from "../../run/verdict";
import type { DeliveredEvent } from "../../run/debugger/deliveries";
import type { RunOutcome } from "../../run/outcome";
import type { ScenarioResult } from "../../run/result";
import { findScenario, inheritedFields } from "../../course/registry";
import type { Scenario } from "../../course/scenario";
import { Trace } from "../../engine/trace/trace";
import type { EventData, EventOf } from "../../engine/trace/event";
import { TimerLateness } from "../lateness";
import { readHead, readRecord, type LiveFacts, type RunHead } from "./record";
import { TraceConverter } from "./trace-converter";

/** Returns a stand-in scenario for a run of `raftlab live`, which follows no test. */
function placeholderScenario({ lab, maxRaftState }: LiveFacts): ScenarioInfo {
  const fields = { title: "real processes", points: 0, ...inheritedFields(lab, "live") };
  return { ...fields, shows: [], maxRaftState: maxRaftState < 0 ? undefined : maxRaftState };
}

type ScenarioInfo = Parameters<typeof buildFirstEvent>[0] &
  Pick<Scenario, "title" | "points" | "laws"> &
  Partial<Pick<Scenario, "network">>;

function scenarioOf(facts: LiveFacts): ScenarioInfo {
  return (facts.scenario !== undefined && findScenario(facts.lab, facts.scenario)) || placeholderScenario(facts);
}

function headEvent({ facts, program }: RunHead): EventData {
  const { seed, servers } = facts;
  return buildFirstEvent(scenarioOf(facts), { seed, edits: "", servers }, program);
}

/** Returns a checker for the run's laws. Call it with each event in order; it returns a violation if it finds one. */
export function createLawChecker(head: RunHead): ReturnType<typeof judgeRun> {
  const run = { n: 0, atUs: 0, ...headEvent(head) } as EventOf<"run">;
  return judgeRun(protocolOf(head.program.protocol), scenarioOf(head.facts).laws ?? [], run);
}

function* readEvents(file: string): Generator<{ atUs: number; data: EventData }> {
  const converter = new TraceConverter();
  let atUs = 0;
  for (const line of readRecord(file)) {
    if (line.kind === "head") yield { atUs, data: headEvent(line) };
    else {
      for (const data of converter.convert(line)) {
        atUs = line.atUs;
        yield { atUs, data };
      }
    }
  }
  yield { atUs, data: { kind: "end" } };
}

export function readTrace(file: string, last = Infinity): Trace {
  const trace = new Trace();
  for (const { atUs, data } of readEvents(file)) {
    trace.record(atUs, data);
    if (trace.events.length >= last) break;
  }
  return trace;
}

/** Returns the events that the nodes handled, numbered from 1, each with its position in the trace. */
export function readTurns(file: string): DeliveredEvent[] {
  const converter = new TraceConverter();
  const turns: DeliveredEvent[] = [];
  let n = 0;
  for (const line of readRecord(file)) {
    const eventCount = line.kind === "head" ? 1 : [...converter.convert(line)].length;
    if (line.kind === "turn")
      turns.push({ number: turns.length + 1, node: line.node, atUs: line.atUs, cause: n, from: n + 1 });
    n += eventCount;
  }
  return turns;
}

export interface RecordVerdict {
  // The first violation. If its `unknown` is set, the check couldn't decide, and that field says why.
  breach: LawResult | undefined;
  /** The number of events checked, including the one with the violation. */
  events: number;
  /** The number of client operations that completed (`answered`) and that were started (`asked`). */
  answered: number;
  asked: number;
  crashes: number;
  virtualUs: number;
  rpcs: number;
  commits: number;
}

/**
 * If the machine delays heartbeats this much, it can cause needless elections, so a missed deadline doesn't prove a
 * bug.
 */
const LATE_MS = 100;

/**
 * Makes the verdict unknown if the machine was busy, and the run only missed a deadline for progress or never showed
 * the tested behavior.
 */
function excuseIfBusy(breach: LawResult, data: EventData, lateUs: number): LawResult {
  // An `unmet` event is a missed deadline, and the law `showsItsPoint` fails a run that never reached the state
  // under test.
  const isDemand = data.kind === "unmet" || breach.law === showsItsPoint.name;
  const lateMs = Math.round(lateUs / 1_000);
  if (!isDemand || lateMs < LATE_MS) return breach;
  return { ...breach, unknown: `the machine was busy: a timer or a message was ${lateMs} ms late` };
}

/** Checks a record against all laws. It streams the file, so the record can have any length. */
export function judgeRecord(file: string): RecordVerdict {
  const head = readHead(file);
  const checkLaws = createLawChecker(head);
  const lateness = new TimerLateness(scenarioOf(head.facts).network ?? reliable);
  const summary: RecordVerdict = {
    breach: undefined,
    events: 0,
    answered: 0,
    asked: 0,
    crashes: 0,
    virtualUs: 0,
    rpcs: 0,
    commits: 0,
  };
  for (const { atUs, data } of readEvents(file)) {
    const event = { n: summary.events++, atUs, ...data };
    summary.virtualUs = atUs;
    countEvent(summary, data);
    lateness.see(atUs, data);
    const breach = checkLaws(event);
    if (breach === undefined) continue;
    summary.breach = excuseIfBusy(breach, data, lateness.worstUs);
    break;
  }
  return summary;
}

function countEvent(summary: RecordVerdict, data: EventData): void {
  if (data.kind === "ok") summary.answered++;
  else if (data.kind === "invoke") summary.asked++;
  else if (data.kind === "crash") summary.crashes++;
  else if (data.kind === "send") summary.rpcs++;
  else if (data.kind === "apply") summary.commits = Math.max(summary.commits, data.index);
}

/** The maximum number of events in a run that can be displayed. A longer trace doesn't fit in memory. */
const SHOWN_MAX = 1_000_000;

/**
 * Wraps a judged record as a test result, so that the usual reports can show it. The file's path serves as its token.
 */
export function resultOfRecord(file: string, summary: RecordVerdict): ScenarioResult {
  const { facts } = readHead(file);
  const { breach, events, virtualUs, rpcs, commits } = summary;
  const { seed, servers } = facts;
  const { lab, name: scenario, title, points } = scenarioOf(facts);
  const isShown = events <= SHOWN_MAX;
  const trace = isShown ? readTrace(file, events) : new Trace();
  const violation = breach?.unknown === undefined ? breach : undefined;
  const verdict = verdictOfLawResult(breach);
  const outcome: RunOutcome = {
    token: file,
    lab,
    scenario,
    seed,
    edits: "",
    verdict,
    violation,
    reason: breach?.unknown,
    story: violation === undefined ? [] : describeLastEvents(trace, violation, servers),
    logs: violation === undefined ? [] : formatLastPrints(trace.events, servers),
    stats: { virtualUs, servers, rpcs, bytes: 0, commits, events },
    traceHash: trace.hash(),
    cpuMs: 0,
  };
  return {
    lab,
    scenario,
    title,
    points,
    verdict,
    earned: 0,
    seedsPlanned: 1,

    runs: [outcome],
    shown: outcome,
    trace: isShown ? trace.jsonl() : undefined,
    isComplete: true,
    wallMs: 0,
  };
}

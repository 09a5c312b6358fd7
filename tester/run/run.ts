import { judge } from "../laws/law";
import type { Breach } from "../laws/violation";
import { Clients } from "../engine/cluster/clients";
import { ClusterEngine } from "../engine/cluster/cluster";
import { Demands } from "../engine/cluster/demands";
import { cpuMs } from "../base/platform/cpu-clock";
import { lawsOf, protocolOf } from "../protocols/protocols";
import { Edits } from "../engine/trace/edits";
import type { Bootable, Mailbox } from "../engine/realm/mailbox";
import type { Scenario } from "../course/scenario";
import { TRACE_FORMAT, type EventOf, type Happening, type Role } from "../engine/trace/event";
import type { Inspected } from "../engine/trace/inspected";
import { Trace } from "../engine/trace/trace";
import type { RunOutcome, RunStats } from "./outcome";
import { storyOf, printedBefore } from "./story";
import { tokenOf } from "../course/token";
import { verdictOfBreach } from "./verdict";

/** No scenario is longer, in virtual time: one that is doesn't end. */
const RUN_LIMIT_MS = 3_600_000;

/** How long the caller of a dead or cut-off server may wait for the news, ms: docs/students/interface.md. */
export function unreachableMaxMs(role: Role): number {
  return role === "raft" ? 6_999 : 99;
}

/** Told which server runs an event, and when: what a watchdog names when it never comes back. */
interface Watch {
  server: number;
  atUs: number;
}

/** Stands between host and realm, and sees each event go in; it changes nothing. */
export type MailboxWrapper = (realm: Mailbox, trace: Trace) => Mailbox;

/** What may go with a run, and changes nothing about it but where it says so. */
export interface RunOptions {
  watch?: Watch | undefined;
  /** A law or a demand that is switched off, to see what it is good for: such a run is nobody's verdict. */
  without?: string | undefined;
  /** For a debugger. */
  around?: MailboxWrapper | undefined;
  /** Collects what the servers' Rafts remember. */
  states?: Inspected[] | undefined;
}

/** What a trace says first: which run it is, and what laws and reports must know of it. */
export function firstEvent(
  {
    lab,
    name,
    shows,
    snapshotEvery,
    maxRaftState,
    role = "raft",
  }: Pick<Scenario, "lab" | "name" | "shows" | "snapshotEvery" | "maxRaftState" | "role">,
  { seed, edits, servers }: Pick<EventOf<"run">, "seed" | "edits" | "servers">,
  { protocol, isHunt }: Bootable["program"],
): Happening {
  // In the order in which the trace's hash takes them.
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
    facts: { snapshotEvery, maxRaftState, isHunt },
  };
}

/**
 * One run: a pure function of (submission, scenario, seed, edits), but for the CPU time it reports.
 * @throws Error when the kit itself or the scenario is at fault, never for what the submission does
 */
export async function runOnce(
  loaded: Bootable,
  scenario: Scenario,
  seed: number,
  edits: string,
  { watch, without, around = (realm) => realm, states }: RunOptions = {},
): Promise<{ outcome: RunOutcome; trace: Trace; edited: Edits }> {
  const before = cpuMs();
  const trace = new Trace();
  const { lab, name, role = "raft" } = scenario;
  const edited = new Edits(edits);
  const servers = edited.servers ?? scenario.servers;
  const { protocol, isHunt } = loaded.program;
  const told = firstEvent(scenario, { seed, edits, servers }, loaded.program);
  const run = trace.record(0, told) as EventOf<"run">;
  const judged = judge(lawsOf(protocolOf(protocol), scenario.laws), run, without);
  let violation: Breach | undefined;
  let isBroken = false;
  // A story that is still waiting goes on for a moment when the run has ended: nothing of that belongs to it.
  let isOver = false;
  const record = (happening: Happening): void => {
    if (isOver) return;
    violation = judged(trace.record(cluster.sim.nowUs, happening));
    isOver = violation !== undefined || happening.kind === "end";
    isBroken ||= violation !== undefined || happening.kind === "unmet";
    if (violation !== undefined) cluster.stop();
  };
  const realm = (): Mailbox => around(loaded.realm(), trace);
  const cluster: ClusterEngine = new ClusterEngine({
    ...scenario,
    seed,
    servers,
    edits: edited,
    record,
    realm,
    watch,
    role,
    unreachableMaxMs: unreachableMaxMs(role),
    differences: protocolOf(protocol).differences,
    inspected:
      states && ((server, fields, printedAt) => states.push({ n: trace.events.length - 1, server, fields, printedAt })),
  });
  await play(cluster, scenario, record, () => isBroken);
  const spentMs = cpuMs() - before;
  const outcome: RunOutcome = {
    token: tokenOf({ lab, scenario: name, seed, edits, protocol }),
    lab,
    scenario: name,
    seed,
    edits,
    ...endingOf(violation, trace, cluster, isHunt),
    stats: statsOf(cluster, trace),
    marks: cluster.marks.all,
    storm: verdictOfBreach(violation) === "fail" ? cluster.storm : undefined,
    traceHash: trace.hash(),
    cpuMs: spentMs,
  };
  return { outcome, trace, edited };
}

/** Returns the verdict of a run, and what a failure shows. */
function endingOf(
  violation: Breach | undefined,
  trace: Trace,
  cluster: ClusterEngine,
  isHunt: true | undefined,
): Pick<RunOutcome, "verdict" | "violation" | "reason" | "story" | "logs"> {
  return {
    verdict: verdictOfBreach(violation),
    violation: shownViolation(located(violation, trace, cluster), isHunt),
    reason: violation?.unknown,
    story: violation === undefined ? [] : storyOf(trace, violation, cluster.size),
    logs: violation === undefined ? [] : printedBefore(trace, cluster.size),
  };
}

/** Too many timers and calls have a line, too. */
function located(violation: Breach | undefined, { events }: Trace, cluster: ClusterEngine): Breach | undefined {
  const event = violation && events[violation.n];
  if (event?.kind !== "overrun" || !["timers", "calls", "events"].includes(event.budget)) return violation;
  return { ...violation!, frames: cluster.busyFrames(event.server) };
}

/** What is told of a breach: nothing where there is no verdict. What often breaks a law may be the very bug that a student hunts. */
function shownViolation(violation: Breach | undefined, isHunt: true | undefined): Breach | undefined {
  if (violation === undefined || violation.unknown !== undefined) return undefined;
  return isHunt ? { ...violation, often: "" } : violation;
}

/** Runs cluster and scenario side by side until the scenario ends, a law is broken or the scenario fails. */
export async function play(
  cluster: ClusterEngine,
  scenario: Scenario,
  record: (happening: Happening) => void,
  isBroken: () => boolean,
): Promise<void> {
  let failure: unknown;
  cluster.sim.at(RUN_LIMIT_MS * 1_000, () => {
    // Where edits have left nothing to wait for, no event comes before this one.
    if (cluster.edits.bendsStory) return end();
    // Each demand has a limit, and a program that nearly takes it every time comes to more than an hour in the end.
    if (cluster.sleptMs < RUN_LIMIT_MS / 2) return cluster.unmet("end", [], "an end within an hour", "none");
    failure = new Error(`scenario ${scenario.lab}/${scenario.name} doesn't end within an hour of virtual time`);
    cluster.stop();
  });
  const demands = new Demands(cluster);
  const stage = { cluster, demands, clients: new Clients(cluster, demands) };
  const story = cluster.bootAll().then(() => scenario.body(stage));
  const end = (): void => {
    record({ kind: "end" });
    cluster.stop();
  };
  story.then(end, (error: unknown) => {
    // A story of which edits have taken pieces out ends where it finds no sense in what is left.
    if (cluster.edits.bendsStory) return end();
    // After a demand that wasn't met, say for a leader, a story stumbles over what isn't there: that is no error.
    if (!isBroken()) failure = error;
    cluster.stop();
  });
  await cluster.sim.run();
  if (failure !== undefined) throw failure;
}

function statsOf(cluster: ClusterEngine, trace: Trace): RunStats {
  const { size, rpcs, bytes, sim } = cluster;
  const commits = Math.max(0, ...cluster.servers.map((id) => cluster.server(id).applied));
  return { virtualUs: sim.nowUs, servers: size, rpcs, bytes, commits, events: trace.events.length };
}

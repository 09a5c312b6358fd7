/**
 * The tester's side of one sandboxed child process. It sends the child run requests, validates its replies, and watches
 * its CPU time and memory.
 */
import type { Duplex } from "node:stream";
import type { Program } from "../../engine/runtime/program";
import { kitRoot } from "../../base/kit-root";
import { currentScope } from "../../course/registry";
import { ownTest } from "../../course/own-scenario";
import { languageOf } from "../../submission/languages";
import { EXTENSIONS_MAX, INSPECTED_CPU_FACTOR, RUN_CPU_LIMIT_MS, WATCH_INTERVAL_MS } from "../limits";
import { readLines } from "../../base/lines";
import { MESSAGE_FD, MESSAGE_MAX_BYTES, POSITION_FD, POSITION_MAX_BYTES } from "./child-messages";
import type { FromChild, Mode, RunRequest, PositionReport, ToChild } from "./child-messages";
import { Meter, HANG_REASON } from "../sandbox/meter";
import { runCommand } from "../sandbox/child-command";
import { buildChildLaunch } from "../sandbox/launch";
import { describeProcessEnd, isFromOutside, signalOf, type ProcessEnd } from "../sandbox/process-end";
import { ProcessGroup } from "../sandbox/process-group";
import { defaultConfinement, type Confinement } from "../sandbox/sandbox";
import { InvalidMessage, parseChildMessage, parsePositionReport } from "./validate-messages";
import type { BusyNode } from "../busy-node";
import type { Wait } from "./long-wait";

/**
 * A follow-up is an extra run, with injected faults, that the child plays after the requested run has passed. This is
 * the one that was running when the request ended. `edits` identifies it, and `number` starts at 1.
 */
export interface FollowUp {
  edits: string;
  number: number;
}

export type ChildEnding = RunEnding & { followUp?: FollowUp | undefined };

type RunEnding =
  | FromChild
  /** The run exceeded a limit, and the child has exited. `cpuMs` is the last CPU time measured. */
  | { kind: "cpu" | "memory"; location: PositionReport | undefined; cpuMs: number }
  /** The child crashed or sent an invalid message. Either the submission or the machine may be at fault. */
  | { kind: "died"; how: string }
  /** The child was killed from outside or couldn't start. A submission can't cause this. */
  | { kind: "killed"; how: string }
  /** We killed the child because its run was canceled. */
  | { kind: "stopped" };

/** Matches V8's output when it aborts for lack of memory. */
const OUT_OF_HEAP = /out of memory|Reached heap limit|invalid size error|bad_alloc/;
/** The number of characters to keep from the end of a child's standard error. */
const STDERR_MAX = 16_384;
/** A run counts as stuck if a single event has used this fraction of the run's CPU limit. */
const STUCK_SHARE = 0.5;

/**
 * If the kernel kills a child that is using at least this fraction of its memory limit, the run counts as out of
 * memory.
 */
const LARGE_SHARE = 0.5;

/** A run that uses this much CPU time without a `busy` message seems to be stuck in one event. */
const SILENT_MS_MAX = 3_000;

/** Each follow-up gets a fresh CPU limit, so their number must be capped too. A normal request has a few dozen. */
const FOLLOW_UPS_MAX = 10_000;

/** The position to report when no server or line can be blamed. `goesOn` means that the run isn't known to be stuck. */
const UNKNOWN_POSITION: PositionReport = { server: -1, atUs: 0, goesOn: true };

/**
 * Why we kill a child. `distrusted`: it sent an invalid message. `hung`: it has stopped using CPU time without
 * replying.
 */
type ChildKillReason = "cpu" | "memory" | "stopped" | "distrusted" | "hung";

export interface ChildRunnerOptions {
  /** The folder of a built kit. Defaults to this kit. */
  kit?: string;
  confinement?: Confinement;
  /** The CPU time limit of each run. */
  cpuLimitMs?: number;
}

/**
 * The parent's handle on one child process. It executes one run at a time, and kills the child if the run exceeds a
 * limit.
 */
export class ChildRunner {
  /** The child's resident memory at its last reply. */
  private residentAtReplyMb = 0;
  private readonly group: ProcessGroup;
  private readonly timer: NodeJS.Timeout;
  private readonly confinement: Confinement;
  private program: Program | undefined;
  private request: RunRequest | undefined;
  private followUp: FollowUp | undefined;
  private onFollowUp: ((edits: string) => void) | undefined;
  // Resolves the promise of the current request. Undefined while the child is idle.
  private settle: ((ending: ChildEnding) => void) | undefined;
  private readonly stderr: () => string;
  private location: PositionReport | undefined;
  /** The run's CPU time when the watchdog last saw a new position report. */
  private positionChangedAtMs = 0;
  private lastCheckedLocation: PositionReport | undefined;
  /** Why we are killing the child. */
  private killReason: ChildKillReason | undefined;
  private rejectionReason = "";
  private meter = new Meter();
  /** The current run's CPU time at the last watchdog check. */
  private runMs = 0;
  /**
   * How often the current run has reported progress. Each report raises its CPU limit, up to `EXTENSIONS_MAX` times.
   */
  private extensions = 0;
  /** The last nonzero measurement of resident memory. */
  private residentMb = 0;
  private readonly cpuLimitMs: number;
  private hasExited = false;
  private requestedAtMs = 0;
  /**
   * The child's latest `busy` message (its periodic sign of life) about the current run, and that run's CPU time when
   * it arrived.
   */
  private lastBusy: { busy?: BusyNode | undefined; runMs: number } = { runMs: 0 };

  constructor(
    program: Program | undefined,
    private readonly mode: Mode,
    { kit = kitRoot(), confinement = defaultConfinement(), cpuLimitMs = RUN_CPU_LIMIT_MS }: ChildRunnerOptions = {},
  ) {
    this.confinement = confinement;
    this.cpuLimitMs = cpuLimitMs;
    const launch = buildChildLaunch(runCommand(kit, [mode], confinement.limits), confinement.sandbox);
    this.group = new ProcessGroup(launch, ["ignore", "ignore", "pipe", "pipe", mode === "plain" ? "ignore" : "pipe"]);
    void this.group.ended.then((end) => this.onExit(end));
    // A process that failed to start has no pipes. `onExit` reports the failure.
    this.stderr = this.group.collect(2, STDERR_MAX);
    if (this.group.isStarted) this.listen();
    this.timer = setInterval(() => this.checkLimits(), WATCH_INTERVAL_MS);
    this.timer.unref();
    if (program !== undefined) this.load(program);
  }

  load(program: Program): void {
    if (program !== this.program) this.send({ kind: "load", program });
    this.program = program;
  }

  private get allowedMs(): number {
    const languageFactor = (this.program && languageOf(this.program)?.cpuFactor) ?? 1;
    const factor = languageFactor * (this.request?.inspects ? INSPECTED_CPU_FACTOR : 1);
    return this.cpuLimitMs * factor * (1 + Math.min(this.extensions, EXTENSIONS_MAX));
  }

  /**
   * Whether the child can accept another run. One that still uses half of its memory is replaced, so that leftovers
   * don't count against the next run.
   */
  get isReusable(): boolean {
    return !this.hasExited && this.residentAtReplyMb <= this.confinement.limits.heapMb && this.killReason === undefined;
  }

  /** The request that the child is working on, if any. */
  get wait(): Wait | undefined {
    const { request, followUp, lastBusy } = this;
    if (request === undefined) return undefined;
    // A run with edits is a changed version of the test's own run, such as a replayed follow-up.
    const isExtra = followUp !== undefined || request.edits !== "";
    return {
      lab: request.lab,
      scenario: request.scenario,
      stage: request.inspects ? "recording" : isExtra ? "extra run" : "ordinary run",
      waitedMs: performance.now() - this.requestedAtMs,
      busy: lastBusy.busy,
      isStuck: !request.inspects && this.runMs - lastBusy.runMs > SILENT_MS_MAX,
    };
  }

  /** @param onFollowUp called as each audit or walk begins */
  run(request: RunRequest, onFollowUp?: (edits: string) => void): Promise<ChildEnding> {
    return new Promise((resolve) => {
      if (this.hasExited) return resolve({ kind: "killed", how: this.stderr().trim() || "it had already exited" });
      this.settle = resolve;
      // Add the program's protocol, because the child's reply names it and is checked against this request.
      this.request = { protocol: this.program!.protocol, ...request };
      this.requestedAtMs = performance.now();
      this.followUp = undefined;
      this.onFollowUp = onFollowUp;
      this.resetMeter();
      const own = ownTest(request.lab, request.scenario)?.script;
      const scope = currentScope(languageOf(this.program!)?.course.scope);
      this.send({ kind: "run", request: this.request, scope, own });
    });
  }

  private resetMeter(): void {
    this.meter = new Meter();
    this.extensions = 0;
    this.runMs = 0;
    this.lastBusy = { runMs: 0 };
  }

  private beginFollowUp(edits: string): void {
    // A child that is being killed may still send messages.
    if (this.killReason !== undefined) return;
    this.followUp = { edits, number: (this.followUp?.number ?? 0) + 1 };
    if (this.followUp.number > FOLLOW_UPS_MAX) this.killAsInvalid("it started too many follow-up runs");
    this.onFollowUp?.(edits);
    this.resetMeter();
  }

  stop(): void {
    this.kill("stopped");
  }

  private kill(killReason: ChildKillReason): void {
    this.killReason ??= killReason;
    if (!this.hasExited) this.group.kill();
  }

  private killAsInvalid(rejectionReason: string): void {
    this.rejectionReason ||= rejectionReason;
    this.kill("distrusted");
  }

  private listen(): void {
    const { group } = this;
    const onTooLong = (): void => this.killAsInvalid("it sent a message that is too long");
    readLines(group.pipe(MESSAGE_FD), MESSAGE_MAX_BYTES, (line) => this.onMessage(line), onTooLong);
    if (this.mode === "plain") return;
    const onPosition = (line: string): void => void (this.location = parsePositionReport(line) ?? this.location);
    readLines(group.pipe(POSITION_FD), POSITION_MAX_BYTES, onPosition, onTooLong);
  }

  private send(message: ToChild): void {
    // A write error means that the child has exited, which `onExit` reports.
    if (this.group.isStarted)
      this.group.pipe<Duplex>(MESSAGE_FD).write(`${JSON.stringify(message)}\n`, () => undefined);
  }

  private onMessage(line: string): void {
    if (this.request === undefined) return this.killAsInvalid("it sent a reply without a request");
    try {
      const message = parseChildMessage(line, this.request);
      if (message.kind === "reply") this.residentAtReplyMb = message.residentMb;
      if (message.kind === "follow-up") this.beginFollowUp(message.edits);
      else if (message.kind === "progress") this.extensions++;
      else if (message.kind === "busy") this.lastBusy = { busy: message.busy, runMs: this.runMs };
      else this.finish(message);
    } catch (error) {
      if (!(error instanceof InvalidMessage)) throw error;
      this.killAsInvalid(error.message);
    }
  }

  private onExit(end: ProcessEnd): void {
    this.hasExited = true;
    clearInterval(this.timer);
    const { killReason, rejectionReason, runMs: cpuMs } = this;
    const location = this.choosePositionToReport();
    if (killReason === "stopped") this.finish({ kind: "stopped" });
    else if (killReason === "distrusted") this.finish({ kind: "died", how: rejectionReason });
    else if (killReason === "hung") this.finish({ kind: "killed", how: HANG_REASON });
    else if (killReason !== undefined) this.finish({ kind: killReason, location, cpuMs });
    else if (OUT_OF_HEAP.test(this.stderr()) || this.isTooLarge(end)) this.finish({ kind: "memory", location, cpuMs });
    else this.finish(this.describeCrash(end));
  }

  /**
   * Whether the kernel's out-of-memory killer ended the child. That happens if the machine has less memory than our
   * limit.
   */
  private isTooLarge(end: ProcessEnd): boolean {
    return signalOf(end) === "SIGKILL" && this.residentMb > this.confinement.limits.memoryMb * LARGE_SHARE;
  }

  private describeCrash(end: ProcessEnd): RunEnding {
    const output = this.stderr().trim();
    const how = `${describeProcessEnd(end)}${output === "" ? "" : `: ${output}`}`;
    return { kind: isFromOutside(end) ? "killed" : "died", how };
  }

  /** Returns the position to blame for an exceeded limit. Undefined if the child isn't monitored. */
  private choosePositionToReport(): PositionReport | undefined {
    if (this.mode === "announced") return this.findStuckPosition();
    // A run that has reported progress and isn't stuck is merely slow, so its last position is arbitrary. The exception
    // is a run out of memory with sampled frames, which show the code that allocates.
    const showsAllocation = this.killReason !== "cpu" && this.location?.frames !== undefined;
    return this.extensions > 0 && this.location?.goesOn && !showsAllocation ? UNKNOWN_POSITION : this.location;
  }

  /**
   * Returns the child's last position report if the child is stuck in that event. Otherwise no server is blamed: the
   * point at which a slow run is stopped depends on the machine, and any of the servers may have used up the memory.
   */
  private findStuckPosition(): PositionReport {
    const isStuck = this.killReason === "cpu" && this.positionChangedAtMs < this.allowedMs * STUCK_SHARE;
    return isStuck && this.location !== undefined ? this.location : UNKNOWN_POSITION;
  }

  private finish(ending: RunEnding): void {
    const { settle } = this;
    this.request = undefined;
    this.settle = undefined;
    settle?.({ ...ending, ...(this.followUp && { followUp: this.followUp }) });
  }

  /** The watchdog's periodic check. CPU time used before the first check (at most one interval) isn't counted. */
  private checkLimits(): void {
    if (this.settle === undefined) return;
    const { cpuMs, residentMb, isHung } = this.meter.sample(this.group.worker);
    // A process that has just exited reports no memory.
    this.residentMb = residentMb || this.residentMb;
    this.runMs = cpuMs;
    if (this.location !== this.lastCheckedLocation) {
      this.lastCheckedLocation = this.location;
      this.positionChangedAtMs = this.runMs;
    }
    if (this.runMs > this.allowedMs) this.kill("cpu");
    else if (residentMb > this.confinement.limits.memoryMb) this.kill("memory");
    else if (isHung) this.kill("hung");
  }
}

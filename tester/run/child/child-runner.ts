import type { Duplex, Readable } from "node:stream";
import type { Program } from "../../engine/realm/program";
import { kitRoot } from "../../base/kit-root";
import { currentScope } from "../../course/registry";
import { ownTest } from "../../course/own-scenario";
import { languageOf } from "../../submission/languages";
import { RUN_CPU_LIMIT_MS, WATCH_INTERVAL_MS } from "../limits";
import { readLines } from "../../base/lines";
import { MESSAGE_FD, MESSAGE_MAX_BYTES, SIGHTING_FD, SIGHTING_MAX_BYTES } from "./child-messages";
import type { Mode, RunReply, RunRequest, Sighting, ToChild } from "./child-messages";
import { Meter } from "../sandbox/meter";
import { runCommand } from "../sandbox/child-command";
import { launchOf } from "../sandbox/launch";
import { endInWords, isFromOutside, signalOf, type ProcessEnd } from "../sandbox/process-end";
import { ProcessGroup } from "../sandbox/process-group";
import { UNCONFINED, type Confinement } from "../sandbox/sandbox";
import { Distrusted, messageFrom, sightingFrom } from "./checked-answer";
import { Standstill, STOOD_STILL } from "../sandbox/standstill";

/** The audit or walk that was under way when a request ended. `number` counts from 1. */
export interface FollowUp {
  edits: string;
  number: number;
}

/** How a request ended in a child. */
export type Ending = RunEnding & { followUp?: FollowUp | undefined };

type RunEnding =
  | { kind: "reply"; reply: RunReply }
  /** It took too much, and the child is gone; `cpuMs` is the CPU time at the last look. */
  | { kind: "cpu" | "memory"; sighting: Sighting | undefined; cpuMs: number }
  /** V8 takes the submission's script for none, and says why. */
  | { kind: "unloadable"; text: string }
  /** The kit's own error. */
  | { kind: "fault"; text: string }
  /** The child broke down, or answered what no child of ours would: the submission's doing, or the machine's. */
  | { kind: "died"; how: string }
  /** The child was ended from outside, or couldn't be started: whatever a submission does, it can't do that. */
  | { kind: "killed"; how: string }
  /** We ended it, as its run was given up. */
  | { kind: "stopped" };

/** What V8 prints before it aborts. */
const OUT_OF_HEAP = /out of memory|Reached heap limit|invalid size error|bad_alloc/;
/** What is kept of what a child prints on standard error. */
const PRINTED_MAX = 16_384;
/** An event that has lasted for this share of a run's CPU time is what the run is stuck in. */
const STUCK_SHARE = 0.5;

/** A child that the kernel ended while it had this share of what it may have took too much for this machine. */
const LARGE_SHARE = 0.5;

/** Each follow-up gets the CPU time of a run, so their number needs a limit. A search has a few dozen. */
const FOLLOW_UPS_MAX = 10_000;

type Reason = "cpu" | "memory" | "stopped" | "distrusted" | "still";

/** Where and how a child is started. */
export interface ChildRunnerOptions {
  /** The folder of a built kit; this one if absent. */
  kit?: string;
  confinement?: Confinement;
  /** CPU time that one run may take, ms. */
  cpuLimitMs?: number;
}

/** One child process, seen from its parent: takes one run at a time, and is ended when that takes too much. */
export class ChildRunner {
  /** Resident memory when it last answered, MB. */
  keptMb = 0;
  private readonly group: ProcessGroup;
  private readonly timer: NodeJS.Timeout;
  private readonly confinement: Confinement;
  private program: Program | undefined;
  private request: RunRequest | undefined;
  private followUp: FollowUp | undefined;
  private settle: ((ending: Ending) => void) | undefined;
  private printed = "";
  private sighting: Sighting | undefined;
  /** CPU time of the run at the last look that found another sighting than before, ms. */
  private sightedAtMs = 0;
  private lastSeen: Sighting | undefined;
  /** Why we are ending it. */
  private verdict: Reason | undefined;
  private complaint = "";
  private meter = new Meter();
  /** CPU time of the run under way at the last look, ms. */
  private runMs = 0;
  /** Resident memory at the last look that found any, MB. */
  private residentMb = 0;
  private readonly cpuLimitMs: number;
  private standstill = new Standstill();
  private isGone = false;

  constructor(
    program: Program | undefined,
    private readonly mode: Mode,
    { kit = kitRoot(), confinement = UNCONFINED, cpuLimitMs = RUN_CPU_LIMIT_MS }: ChildRunnerOptions = {},
  ) {
    this.confinement = confinement;
    this.cpuLimitMs = cpuLimitMs;
    const launch = launchOf(runCommand(kit, [mode], confinement.limits), confinement.sandbox);
    this.group = new ProcessGroup(launch, ["ignore", "ignore", "pipe", "pipe", mode === "plain" ? "ignore" : "pipe"]);
    void this.group.ended.then((end) => this.onGone(end));
    // Where nothing could be started there are no pipes; its end tells.
    if (this.group.isStarted) this.listen();
    this.timer = setInterval(() => this.look(), WATCH_INTERVAL_MS);
    this.timer.unref();
    if (program !== undefined) this.load(program);
  }

  /** Further runs are of this program. */
  load(program: Program): void {
    if (program !== this.program) this.tell({ kind: "load", program });
    this.program = program;
  }

  private get allowedMs(): number {
    return this.cpuLimitMs * ((this.program && languageOf(this.program)?.cpuFactor) ?? 1);
  }

  /** Can take a further run. */
  get isFit(): boolean {
    return !this.isGone && this.keptMb <= this.confinement.limits.retireMb && this.verdict === undefined;
  }

  run(request: RunRequest): Promise<Ending> {
    return new Promise((resolve) => {
      if (this.isGone) return resolve({ kind: "killed", how: this.printed.trim() || "it was gone before" });
      this.settle = resolve;
      // The child's answer names what the program speaks.
      this.request = { protocol: this.program!.protocol, ...request };
      this.followUp = undefined;
      this.resetMeter();
      const own = ownTest(request.lab, request.scenario)?.script;
      this.tell({ kind: "run", request: this.request, scope: currentScope(), own });
    });
  }

  private resetMeter(): void {
    this.meter = new Meter();
    this.runMs = 0;
    this.standstill = new Standstill();
  }

  private beginFollowUp(edits: string): void {
    // A child that is being ended may still have got further.
    if (this.verdict !== undefined) return;
    this.followUp = { edits, number: (this.followUp?.number ?? 0) + 1 };
    if (this.followUp.number > FOLLOW_UPS_MAX) this.distrust("it began further runs without an end");
    this.resetMeter();
  }

  /** Ends the child, whatever it is doing. */
  stop(): void {
    this.end("stopped");
  }

  private end(verdict: Reason): void {
    this.verdict ??= verdict;
    if (!this.isGone) this.group.kill();
  }

  private distrust(complaint: string): void {
    this.complaint ||= complaint;
    this.end("distrusted");
  }

  private listen(): void {
    const { group } = this;
    group.pipe<Readable>(2).setEncoding("utf8");
    group.pipe<Readable>(2).on("data", (text: string) => {
      this.printed = (this.printed + text).slice(-PRINTED_MAX);
    });
    const tooLong = (): void => this.distrust("it sent a message without an end");
    readLines(group.pipe(MESSAGE_FD), MESSAGE_MAX_BYTES, (line) => this.onMessage(line), tooLong);
    if (this.mode === "plain") return;
    const sighted = (line: string): void => void (this.sighting = sightingFrom(line) ?? this.sighting);
    readLines(group.pipe(SIGHTING_FD), SIGHTING_MAX_BYTES, sighted, tooLong);
  }

  private tell(message: ToChild): void {
    // An error here means that the child is gone, which its end tells too.
    if (this.group.isStarted)
      this.group.pipe<Duplex>(MESSAGE_FD).write(`${JSON.stringify(message)}\n`, () => undefined);
  }

  private onMessage(line: string): void {
    if (this.request === undefined) return this.distrust("it answered what nobody had asked");
    try {
      const message = messageFrom(line, this.request);
      if (message.kind === "follow-up") return this.beginFollowUp(message.edits);
      if (message.kind === "reply") this.keptMb = message.residentMb;
      this.finish(message);
    } catch (error) {
      if (!(error instanceof Distrusted)) throw error;
      this.distrust(error.message);
    }
  }

  private onGone(end: ProcessEnd): void {
    this.isGone = true;
    clearInterval(this.timer);
    const { printed, verdict, complaint, runMs: cpuMs } = this;
    const sighting = this.mode === "announced" ? this.announced() : this.sighting;
    if (verdict === "stopped") this.finish({ kind: "stopped" });
    else if (verdict === "distrusted") this.finish({ kind: "died", how: complaint });
    else if (verdict === "still") this.finish({ kind: "killed", how: STOOD_STILL });
    else if (verdict !== undefined) this.finish({ kind: verdict, sighting, cpuMs });
    else if (OUT_OF_HEAP.test(printed) || this.isTooLarge(end)) this.finish({ kind: "memory", sighting, cpuMs });
    else this.finish(this.brokenDown(end));
  }

  /** The kernel ends whoever takes most of a memory that is less than what we allow. */
  private isTooLarge(end: ProcessEnd): boolean {
    return signalOf(end) === "SIGKILL" && this.residentMb > this.confinement.limits.memoryMb * LARGE_SHARE;
  }

  private brokenDown(end: ProcessEnd): RunEnding {
    const said = this.printed.trim();
    const how = `${endInWords(end)}${said === "" ? "" : `: ${said}`}`;
    return { kind: isFromOutside(end) ? "killed" : "died", how };
  }

  /**
   * What a child announced last, where it is stuck in that event. One that went on from event to event was stopped at
   * an event that depends on the machine, and of one that took too much memory nobody knows: then it names nobody.
   */
  private announced(): Sighting {
    const isStuck = this.verdict === "cpu" && this.sightedAtMs < this.allowedMs * STUCK_SHARE;
    return isStuck && this.sighting !== undefined ? this.sighting : { server: -1, atUs: 0, goesOn: true };
  }

  private finish(ending: RunEnding): void {
    const { settle } = this;
    this.settle = this.request = undefined;
    settle?.({ ...ending, ...(this.followUp && { followUp: this.followUp }) });
  }

  /** The watchdog. What the child used up to its first look isn't counted: at most one interval. */
  private look(): void {
    if (this.settle === undefined) return;
    const usage = this.meter.look(this.group.worker);
    // One that has just ended has no memory any more.
    this.residentMb = usage.residentMb || this.residentMb;
    this.runMs = usage.cpuMs;
    if (this.sighting !== this.lastSeen) [this.lastSeen, this.sightedAtMs] = [this.sighting, this.runMs];
    if (this.runMs > this.allowedMs) this.end("cpu");
    else if (usage.residentMb !== undefined && usage.residentMb > this.confinement.limits.memoryMb) this.end("memory");
    else if (this.standstill.isSeen(usage.cpuMs)) this.end("still");
  }
}

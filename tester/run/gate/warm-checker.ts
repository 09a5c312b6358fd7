/**
 * Keeps the type checker's process alive between a student's saves, or between a class's submissions. It runs the same
 * tool as a fresh check, and executes none of the code that it checks.
 *
 * Loading TypeScript and its declarations takes longer than checking a submission. A class's checker gets the files as
 * a message, so it can see no submission's folder. After an error, a crash or a quarter of the usual CPU limit, a fresh
 * process checks that submission alone. So a check that never ends delays the others by a few seconds, and changes none
 * of their results. With less than the default `--memory`, every check gets a fresh process.
 */
import type { Duplex, Readable } from "node:stream";
import pLimit from "p-limit";
import { kitRoot } from "../../base/kit-root";
import { readLines } from "../../base/lines";
import type { TypecheckReply, TypecheckRequest } from "../../submission/type-check/messages";
import type { TypeErrors } from "../../submission/type-check/typecheck";
import { WATCH_INTERVAL_MS } from "../limits";
import { GATE_MEMORY_MB, typecheckCommand } from "../sandbox/child-command";
import { buildChildLaunch } from "../sandbox/launch";
import { Meter } from "../sandbox/meter";
import { ProcessGroup } from "../sandbox/process-group";
import type { Sandbox } from "../sandbox/sandbox";
import { GATE_CPU_LIMIT_MS } from "./gate-child";

/** A warm process is faster than a fresh one, and must accept no code for which a fresh one would run out of time. */
const WARM_CPU_LIMIT_MS = GATE_CPU_LIMIT_MS / 4;
/**
 * Nor must a warm process accept code that would overflow a fresh one's stack. Its optimized code fits more calls into
 * a stack, so it gets a quarter of the usual size.
 */
const WARM_STACK_KB = 250;
const ANSWER_MAX_BYTES = 4 * 1_048_576;

/** One process, which answers one request at a time. */
class CheckerProcess {
  private readonly group: ProcessGroup;
  private onReply: ((reply: TypecheckReply | undefined) => void) | undefined;
  isOver = false;

  constructor(sandbox: Sandbox) {
    const launch = buildChildLaunch(
      { ...typecheckCommand(kitRoot(), ["serve"], undefined), stackKb: WARM_STACK_KB },
      sandbox,
    );
    this.group = new ProcessGroup(launch, ["pipe", "pipe", "ignore"]);
    void this.group.ended.then(this.end);
    if (!this.group.isStarted) return;
    this.group.pipe<Duplex>(0).on("error", this.end);
    const onLine = (text: string): void => this.onReply?.(JSON.parse(text) as TypecheckReply);
    readLines(this.group.pipe<Readable>(1), ANSWER_MAX_BYTES, onLine, this.end);
  }

  async check(request: TypecheckRequest): Promise<TypeErrors | undefined> {
    const meter = new Meter();
    const watchdog = setInterval(() => {
      const { cpuMs, residentMb, isHung } = meter.sample(this.group.worker);
      if (cpuMs > WARM_CPU_LIMIT_MS || residentMb > GATE_MEMORY_MB || isHung) this.end();
    }, WATCH_INTERVAL_MS);
    if (this.group.isStarted) this.group.pipe<Duplex>(0).write(`${JSON.stringify(request)}\n`);
    const reply = await new Promise<TypecheckReply | undefined>((resolve) => (this.onReply = resolve));
    clearInterval(watchdog);
    if (reply === undefined || !("broken" in reply)) return reply;
    // A compiler that has crashed may have left its cached declarations half processed.
    this.end();
    return undefined;
  }

  readonly end = (): void => {
    if (!this.isOver) this.group.kill();
    this.isOver = true;
    this.onReply?.(undefined);
  };
}

export class WarmChecker {
  /** Each check has the process to itself, so that one that exceeds a limit ends no other. */
  private readonly queue = pLimit(1);
  private process: CheckerProcess | undefined;
  private isClosed = false;

  /** Without a sandbox, use this only for the user's own code. */
  constructor(private readonly sandbox: Sandbox = { kind: "none" }) {}

  /** Starts the process ahead of the first check. */
  start(): this {
    this.process ??= new CheckerProcess(this.sandbox);
    return this;
  }

  /** Resolves to undefined if the process exceeds a limit, crashes or hangs, which says nothing about the code. */
  check(request: TypecheckRequest): Promise<TypeErrors | undefined> {
    return this.queue(() => {
      if (this.isClosed) return undefined;
      if (this.process?.isOver !== false) this.process = new CheckerProcess(this.sandbox);
      return this.process.check(request);
    });
  }

  close(): void {
    this.isClosed = true;
    this.process?.end();
  }
}

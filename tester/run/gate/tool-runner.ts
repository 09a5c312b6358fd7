/** Runs another language's compiler or linker on a submission, in the sandbox and with the usual compile limits. */
import { KitError } from "../../base/fault";
import { neededVariables } from "../../base/platform/system";
import type { Tool, ToolEnd, ToolRunner } from "../../submission/language";
import { GATE_MEMORY_MB } from "../sandbox/child-command";
import { prlimitOptions } from "../sandbox/kernel-limits";
import type { Launch } from "../sandbox/launch";
import { parentDeathSignal } from "../sandbox/parent-death-signal";
import { describeProcessEnd, isFromOutside } from "../sandbox/process-end";
import type { Sandbox } from "../sandbox/sandbox";
import { HANG_REASON } from "../sandbox/meter";
import { ToolExecution, GATE_CPU_LIMIT_MS } from "./gate-child";
import { describeExcess, type StageOptions } from "./gate-stage";

const PRINTED_MAX = 16_384;

/** Kernel limits on file size, data size and threads. They are a backstop, since the watchdog normally fires first. */
const KERNEL_LIMITS = { fsize: 256 * 1_048_576, data: 2 * GATE_MEMORY_MB * 1_048_576, nproc: 64, core: 0 };

function buildLaunch({ line, env: toolEnv, reads, scratch }: Tool, sandbox: Sandbox): Launch {
  const env = { ...toolEnv, TMPDIR: scratch, ...neededVariables() };
  if (sandbox.kind !== "strict") {
    const [command, ...args] = [...parentDeathSignal(), ...line];
    return { command, args, env, isWrapped: false };
  }
  const readOnlyMounts = ["/usr", "/lib", "/lib64", "/bin", ...reads].flatMap((path) => ["--ro-bind-try", path, path]);
  const isolationFlags = ["--unshare-all", "--unshare-user", "--die-with-parent", "--as-pid-1", "--cap-drop", "ALL"];
  const files = [...readOnlyMounts, "--bind", scratch, scratch, "--remount-ro", "/", "--chdir", "/"];
  const { bwrap, prlimit } = sandbox.tools;
  return {
    command: bwrap,
    args: [...isolationFlags, ...files, "--", prlimit, ...prlimitOptions(KERNEL_LIMITS), "--", ...line],
    env,
    isWrapped: true,
  };
}

/** Runs the tools of one build, which share its CPU limit. */
export class SandboxedToolRunner implements ToolRunner {
  /** Whether this is the user's own code: there is no sandbox, and the grader didn't copy the files. */
  readonly isOwn: boolean;
  private cpuLeftMs: number;

  /** @param buildName used as the subject of messages */
  constructor(
    private readonly buildName: string,
    private readonly sandbox: Sandbox,
    private readonly options: StageOptions,
  ) {
    this.isOwn = sandbox.kind === "none" && options.checksum === undefined;
    this.cpuLeftMs = options.cpuLimitMs ?? GATE_CPU_LIMIT_MS;
  }

  async run(tool: Tool): Promise<ToolEnd> {
    const { signal } = this.options;
    const attempt = new ToolExecution(buildLaunch(tool, this.sandbox), this.cpuLeftMs);
    const stop = (): void => attempt.end("stopped");
    signal?.addEventListener("abort", stop);
    if (signal?.aborted) stop();
    const end = await attempt.ended.finally(() => signal?.removeEventListener("abort", stop));
    const { killReason, cpuMs, stderr } = attempt;
    this.cpuLeftMs -= cpuMs;
    if (killReason === "stopped") throw new KitError(`${this.buildName} was canceled.`);
    if (killReason === "hung") throw new KitError(`${this.buildName} ended: ${HANG_REASON}.`);
    if (killReason !== undefined) return { kind: "excess", problem: describeExcess(this.buildName, killReason) };
    if (isFromOutside(end)) throw new KitError(`${this.buildName} ended: ${describeProcessEnd(end)}.`);
    if (end.code === 0) return { kind: "done" };
    return { kind: "refused", printed: (attempt.readOutput() + stderr()).slice(0, PRINTED_MAX) };
  }
}

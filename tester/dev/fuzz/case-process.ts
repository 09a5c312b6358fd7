/**
 * A child process that runs cases one at a time, so that the fuzzer survives an endless loop or an out-of-memory crash.
 */
import type { Duplex } from "node:stream";
import { readLines } from "../../base/lines";
import { describeProcessEnd } from "../../run/sandbox/process-end";
import { ProcessGroup } from "../../run/sandbox/process-group";
import { readUsage } from "../../run/sandbox/usage";

/** The pipe on which the child receives case numbers and sends results, one per line. */
export const CASES_FD = 3;
/** The child's heap limit in MB. No legitimate case needs even half of it. */
const HEAP_MB = 1_024;

const POLL_MS = 500;
/**
 * The wall-clock timeout, for a case that blocks without using CPU time. It is generous because the machine may be very
 * busy.
 */
const STUCK_MS = 900_000;

export interface CaseAnswer {
  /** The SHA-256, in hex, of the case's output. Empty if the case didn't finish. */
  hash: string;
  finding?: string;
  /** The case's output, included only with a finding. */
  output?: string;
}

export class CaseProcess {
  private group: ProcessGroup | undefined;
  private settle: (answer: CaseAnswer) => void = () => undefined;

  /** @param limitMs the CPU time limit for one case */
  constructor(
    private readonly args: readonly string[],
    private readonly limitMs: number,
  ) {}

  judge(number: number): Promise<CaseAnswer> {
    const group = (this.group ??= this.start());
    const usedMs = (): number => readUsage(group.worker ?? 0)?.cpuMs ?? 0;
    const beganAtMs = performance.now();
    const before = usedMs();
    return new Promise((resolve) => {
      const watchdog = setInterval(() => {
        if (usedMs() - before > this.limitMs)
          this.abortCase(`it takes more than ${this.limitMs / 1_000} s of CPU time`);
        else if (performance.now() - beganAtMs > STUCK_MS) this.abortCase("it hangs");
      }, POLL_MS);
      this.settle = (answer) => {
        clearInterval(watchdog);
        this.settle = () => undefined;
        resolve(answer);
      };
      group.pipe<Duplex>(CASES_FD).write(`${number}\n`);
    });
  }

  end(): void {
    this.abortCase("it was aborted");
  }

  private abortCase(finding: string): void {
    const { group } = this;
    this.group = undefined;
    group?.kill();
    this.settle({ hash: "", finding });
  }

  private start(): ProcessGroup {
    const args = [`--max-old-space-size=${HEAP_MB}`, ...this.args];
    const launch = { command: process.execPath, args, env: process.env, isWrapped: false };
    const group = new ProcessGroup(launch, ["ignore", "ignore", "ignore", "pipe"]);
    const pipe = group.pipe<Duplex>(CASES_FD);
    pipe.on("error", () => undefined);
    readLines(
      pipe,
      Infinity,
      (line) => this.settle(JSON.parse(line) as CaseAnswer),
      () => undefined,
    );
    void group.ended.then((end) => {
      if (this.group === group) this.abortCase(`its process exited: ${describeProcessEnd(end)}`);
    });
    return group;
  }
}

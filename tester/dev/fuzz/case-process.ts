/** A process that judges cases, one after the other, and can be ended: by an endless loop in the kit, or by want of memory. */
import type { Duplex } from "node:stream";
import { readLines } from "../../base/lines";
import { endInWords } from "../../run/sandbox/process-end";
import { ProcessGroup } from "../../run/sandbox/process-group";
import { usageOf } from "../../run/sandbox/usage";

/** The pipe on which it is asked for cases by their numbers, and answers, a line each. */
export const CASES_FD = 3;
/** Old space of a judging process, MB: no honest case needs half of that. */
const HEAP_MB = 1_024;

/** Between two looks at a judging process. */
const LOOK_EVERY_MS = 500;
/** A case that takes no CPU time, either, waits for something that never comes. The machine may be very busy. */
const STUCK_MS = 900_000;

/** What became of a case. */
export interface Answer {
  /** SHA-256 of all that was told, hex; empty where the process came to no end with it. */
  hash: string;
  finding?: string;
  /** With a finding, what was told. */
  told?: string;
}

/** Starts anew after each case that has ended it. */
export class CaseProcess {
  private group: ProcessGroup | undefined;
  private settle: (answer: Answer) => void = () => undefined;

  /**
   * @param args a script, and what it is told
   * @param limitMs CPU time that one case may take
   */
  constructor(
    private readonly args: readonly string[],
    private readonly limitMs: number,
  ) {}

  judge(number: number): Promise<Answer> {
    const group = (this.group ??= this.start());
    const usedMs = (): number => usageOf(group.worker ?? 0)?.cpuMs ?? 0;
    const [beganAtMs, before] = [performance.now(), usedMs()];
    return new Promise((resolve) => {
      const look = setInterval(() => {
        if (usedMs() - before > this.limitMs) this.giveUp(`it takes more than ${this.limitMs / 1_000} s of CPU time`);
        else if (performance.now() - beganAtMs > STUCK_MS) this.giveUp("it hangs");
      }, LOOK_EVERY_MS);
      this.settle = (answer) => {
        clearInterval(look);
        this.settle = () => undefined;
        resolve(answer);
      };
      group.pipe<Duplex>(CASES_FD).write(`${number}\n`);
    });
  }

  end(): void {
    this.giveUp("it was aborted");
  }

  private giveUp(finding: string): void {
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
      (line) => this.settle(JSON.parse(line) as Answer),
      () => undefined,
    );
    void group.ended.then((end) => {
      if (this.group === group) this.giveUp(`its process exited: ${endInWords(end)}`);
    });
    return group;
  }
}

import type { SingleBar } from "cli-progress";

const INTERVAL_MS = 100;

/**
 * How many redraws the speed is averaged over. Keep it small, so that results resumed from a journal don't skew it for
 * long.
 */
const SPEED_OVER = 50;

/** Formats the remaining time. cli-progress passes something other than a number while the time is unknown. */
function inWords(seconds: unknown): string {
  if (typeof seconds !== "number") return "";
  if (seconds < 60) return ", less than a minute left";
  const minutes = Math.ceil(seconds / 60);
  return minutes < 100 ? `, about ${minutes} min left` : `, about ${Math.round(minutes / 60)} h left`;
}

export interface Progress {
  update(done: number, total: number): void;
  clear(): void;
}

export const noProgress: Progress = { update: () => undefined, clear: () => undefined };

class ProgressBar implements Progress {
  private bar: SingleBar | undefined;
  private drawnAtMs = 0;

  constructor(
    private readonly stream: NodeJS.WritableStream,
    private readonly what: string,
  ) {}

  update(done: number, total: number): void {
    const nowMs = performance.now();
    if (nowMs - this.drawnAtMs < INTERVAL_MS) return;
    this.drawnAtMs = nowMs;
    if (this.bar === undefined) this.show(done, total);
    else {
      this.bar.setTotal(total);
      this.bar.update(done);
    }
  }

  private show(done: number, total: number): void {
    // Load the library lazily, because short commands never show a bar.
    // oxlint-disable-next-line typescript/no-require-imports
    const { SingleBar } = require("cli-progress") as typeof import("cli-progress");
    this.bar = new SingleBar({
      format: `{bar} {value} of {total} ${this.what}{eta_formatted}`,
      formatTime: inWords,
      etaBuffer: SPEED_OVER,
      barCompleteChar: "=",
      barIncompleteChar: " ",
      barsize: 30,
      stream: this.stream,
      clearOnComplete: true,
      hideCursor: true,
      linewrap: true,
    });
    this.bar.start(total, done);
  }

  clear(): void {
    this.bar?.stop();
    this.bar = undefined;
  }
}

/** Returns a progress bar if `stream` is a terminal. `what` names the unit being counted. */
export function progressOn(stream: NodeJS.WriteStream, what = "runs"): Progress {
  return stream.isTTY ? new ProgressBar(stream, what) : noProgress;
}

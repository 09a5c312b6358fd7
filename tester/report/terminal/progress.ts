/** The one-line progress bar that a long command shows on a terminal, with an estimate of the remaining time. */
import type { SingleBar } from "cli-progress";
import type { Shown } from "../../base/text/shown";

const INTERVAL_MS = 100;

const ERASE_ROW = "\r\x1b[2K";

/**
 * How many redraws the speed is averaged over. Keep it small, so that results resumed from a journal don't skew it for
 * long.
 */
const ETA_SAMPLES = 50;

/** Formats the remaining time. cli-progress passes something other than a number while the time is unknown. */
function formatTimeLeft(seconds: unknown): string {
  if (typeof seconds !== "number") return "";
  if (seconds < 60) return ", less than a minute left";
  const minutes = Math.ceil(seconds / 60);
  return minutes < 100 ? `, about ${minutes} min left` : `, about ${Math.round(minutes / 60)} h left`;
}

export interface Progress {
  update(done: number, total: number): void;
  /** Shows a text in place of the bar, until `clear`. It must fit in one row. */
  note(row: Shown): void;
  clear(): void;
}

export const noProgress: Progress = { update: () => undefined, note: () => undefined, clear: () => undefined };

class ProgressBar implements Progress {
  private bar: SingleBar | undefined;
  private drawnAtMs = 0;
  private hasNote = false;

  constructor(
    private readonly stream: NodeJS.WritableStream,
    private readonly unit: string,
  ) {}

  update(done: number, total: number): void {
    const nowMs = performance.now();
    if (this.hasNote || nowMs - this.drawnAtMs < INTERVAL_MS) return;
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
      format: `{bar} {value} of {total} ${this.unit}{eta_formatted}`,
      formatTime: formatTimeLeft,
      etaBuffer: ETA_SAMPLES,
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

  note(row: Shown): void {
    this.clear();
    this.stream.write(row);
    this.hasNote = true;
  }

  clear(): void {
    if (this.hasNote) this.stream.write(ERASE_ROW);
    this.hasNote = false;
    this.bar?.stop();
    this.bar = undefined;
  }
}

/** Returns a progress bar if `stream` is a terminal. `unit` names what is being counted. */
export function createProgress(stream: NodeJS.WriteStream, unit = "runs"): Progress {
  return stream.isTTY ? new ProgressBar(stream, unit) : noProgress;
}

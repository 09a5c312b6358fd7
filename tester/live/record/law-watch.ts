/**
 * Checks a running live cluster against the laws while its processes are still writing their records. guard.ts runs it
 * in a child process.
 */
import { getOrInsert } from "../../base/get-or-insert";
import type { LawResult } from "../../laws/violation";
import { createLawChecker } from "./judged-record";
import { RecordReader, type Recorded, type RunHead } from "./record";
import { TraceConverter } from "./trace-converter";

export interface WatchedRecord {
  file: string;
  /** The process has finished and recorded all events before this time. Undefined if the process isn't running. */
  doneUs?: number | undefined;
}

/** One record, and the lines that have been read from it but not yet checked. */
interface RecordTail {
  reader: RecordReader;
  lines: Recorded[];
}

export interface CheckRequest {
  records: WatchedRecord[];
  nowUs: number;
}

export interface CheckResult {
  events: number;
  breach: LawResult | undefined;
}

export class LawWatch {
  private readonly sources = new Map<string, RecordTail>();
  private readonly converter = new TraceConverter();
  private readonly checkLaws: ReturnType<typeof createLawChecker>;
  private events = 1;

  constructor(head: RunHead) {
    this.checkLaws = createLawChecker(head);
  }

  /** Checks new lines, up to the point in time at which all processes' records are complete. */
  checkNewLines(records: readonly WatchedRecord[], nowUs: number): CheckResult {
    let untilUs = nowUs;
    for (const { file, doneUs = Infinity } of records) {
      const { reader, lines } = this.sourceOf(file);
      for (const line of reader.read()) lines.push(line as Recorded);
      // A kill may still cut off the effects of a process's last event, so don't check that event until the process is
      // past it.
      const isDone = reader.last === undefined || reader.last.atUs < doneUs;
      untilUs = Math.min(untilUs, isDone ? doneUs : reader.last!.atUs);
      if (!isDone) continue;
      const last = reader.takeLast();
      if (last !== undefined) lines.push(last as Recorded);
    }
    for (const line of this.takeLinesBefore(untilUs)) {
      for (const event of this.converter.convert(line)) {
        const breach = this.checkLaws({ n: this.events++, atUs: line.atUs, ...event });
        if (breach !== undefined) return { events: this.events, breach };
      }
    }
    // Check the clients' history as if the run ended here. An undecided result is left for the final check to report.
    const breach = this.checkLaws({ n: this.events, atUs: untilUs, kind: "end" });
    return { events: this.events, breach: breach?.unknown === undefined ? breach : undefined };
  }

  private sourceOf(file: string): RecordTail {
    return getOrInsert(this.sources, file, () => ({ reader: new RecordReader(file), lines: [] }));
  }

  /** Removes the lines before `untilUs` from all sources, and returns them in time order. */
  private takeLinesBefore(untilUs: number): Recorded[] {
    const taken = [...this.sources.values()].flatMap(({ lines }) => {
      const end = lines.findIndex(({ atUs }) => atUs >= untilUs);
      return lines.splice(0, end < 0 ? lines.length : end);
    });
    return taken.sort((a, b) => a.atUs - b.atUs);
  }
}

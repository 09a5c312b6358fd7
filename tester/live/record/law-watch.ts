/** Holds a running cluster against the laws, while its processes write their records. */
import type { Breach } from "../../laws/violation";
import { lawsFor } from "./judged-record";
import { RecordReader, type Recorded, type RecordedHead } from "./record";
import { Retelling } from "./retelling";

/** The record of one process. */
export interface Watched {
  file: string;
  /** While its process runs: all that it does before this instant is done and recorded, µs. */
  doneUs?: number | undefined;
}

/** One record, and what was read of it and not yet judged. */
interface Source {
  reader: RecordReader;
  lines: Recorded[];
}

/** What the laws say of the run so far. */
export interface Looked {
  /** Events that were held against them. */
  events: number;
  breach: Breach | undefined;
}

export class LawWatch {
  private readonly sources = new Map<string, Source>();
  private readonly retelling = new Retelling();
  private readonly law: ReturnType<typeof lawsFor>;
  private events = 1;

  constructor(head: Pick<RecordedHead, "facts" | "program">) {
    this.law = lawsFor(head);
  }

  /** Reads on, as far as nobody can write anything earlier any more. */
  look(records: readonly Watched[], nowUs: number): Looked {
    const breach = this.firstBreach(records, nowUs);
    return { events: this.events, breach };
  }

  private firstBreach(records: readonly Watched[], nowUs: number): Breach | undefined {
    let untilUs = nowUs;
    for (const { file, doneUs = Infinity } of records) {
      const { reader, lines } = this.sourceOf(file);
      for (const line of reader.read()) lines.push(line as Recorded);
      // The last event of a process may still be cut.
      const isDone = reader.last === undefined || reader.last.atUs < doneUs;
      untilUs = Math.min(untilUs, isDone ? doneUs : reader.last!.atUs);
      if (!isDone) continue;
      const last = reader.takeLast();
      if (last !== undefined) lines.push(last as Recorded);
    }
    for (const line of this.before(untilUs)) {
      for (const happening of this.retelling.tell(line)) {
        const breach = this.law({ n: this.events++, atUs: line.atUs, ...happening });
        if (breach !== undefined) return breach;
      }
    }
    // What the clients saw is judged as if the run ended here. Whether that can't be told is for the end to say.
    const breach = this.law({ n: this.events, atUs: untilUs, kind: "end" });
    return breach?.unknown === undefined ? breach : undefined;
  }

  private sourceOf(file: string): Source {
    const known = this.sources.get(file) ?? { reader: new RecordReader(file), lines: [] };
    this.sources.set(file, known);
    return known;
  }

  /** Takes the lines before an instant out of all sources, in their order. */
  private before(untilUs: number): Recorded[] {
    const taken = [...this.sources.values()].flatMap(({ lines }) => {
      const end = lines.findIndex(({ atUs }) => atUs >= untilUs);
      return lines.splice(0, end < 0 ? lines.length : end);
    });
    return taken.sort((a, b) => a.atUs - b.atUs);
  }
}

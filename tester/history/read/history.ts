/**
 * Reads a history of client operations from a file, for `raftlab check-history`. It detects the file's format and its
 * model (key/value store or register), and pairs each invocation with its completion.
 */
import type { Model } from "../../laws/linearizability/model";
import type { SearchHints } from "../../laws/linearizability/search-hints";
import { AnyFormat } from "./any-format";
import type { HistoryEvent, LineProblem } from "./event";
import { keyValueWords } from "./key-value";
import { addThousandsSeparators, OPERATIONS_MOST, PROBLEMS_MOST } from "./limits";
import { Lines } from "./lines";
import { type Paired, Pairing } from "./pair";
import { registerWords } from "./register";
import { spell } from "./value";
import type { Vocabulary } from "./vocabulary";

export const MODELS = ["key-value", "register"] as const;
export type ModelName = (typeof MODELS)[number];

/** The operations of a history and their results, from a file in any format. */
export interface ParsedHistory extends Paired<unknown, unknown> {
  name: ModelName;
  // The types are `unknown` because the model is chosen at run time. This is safe, since the inputs were parsed for
  // that model.
  model: Model<unknown, unknown, string>;
  hints: SearchHints<unknown, unknown, string>;
  /** False if no model supports the history's operations. In that case `name` is meaningless. */
  hasModel: boolean;
  /** Whether event numbers refer to the file's lines or to the trace's events. */
  clock: "line" | "event";
}

const WORDS: Readonly<Record<ModelName, Vocabulary<unknown, unknown>>> = {
  "key-value": keyValueWords,
  register: registerWords,
};

/** A decoder writes this character in place of invalid bytes, so different values may have become equal. */
const LOST = "\uFFFD";
const HAS_LOST = "has a key or value with the character U+FFFD, which indicates an encoding error";
/** NUL bytes appear in UTF-16 text, and in files where a crash left a hole. */
const HAS_ZEROS = "contains NUL bytes, so the file is damaged, mixes encodings or isn't text: save it as UTF-8";

function modelWith(f = ""): ModelName | undefined {
  return MODELS.find((name) => WORDS[name].functions.includes(f));
}

/**
 * Reads a history in chunks, in any format listed in docs/reference/check-history.md. It keeps only the operations in
 * memory.
 */
export class HistoryReader {
  private readonly lines = new Lines((text, line) => this.take(text, line));
  private readonly problems: LineProblem[] = [];
  private readonly format = new AnyFormat({
    event: (event) => this.event(event),
    problem: (line, text) => this.problem(line, text),
  });
  private name: ModelName | undefined;
  private pairing: Pairing<unknown, unknown> | undefined;
  /** True if any line so far contained the {@link REPLACEMENT_CHARACTER}. */
  private hasLost = false;
  private hasZeros = false;
  private hasModel = true;

  constructor(choice: ModelName | "auto" = "auto") {
    if (choice !== "auto") this.name = choice;
  }

  feed(piece: string): void {
    this.lines.feed(piece);
  }

  /** True if reading more would be useless, because the file is too large or unreadable. */
  get isFull(): boolean {
    const problems = this.problems.length + (this.pairing?.problems.length ?? 0);
    const isUnreadable = this.lines.fault !== undefined || this.hasZeros || !this.hasModel;
    return isUnreadable || problems >= PROBLEMS_MOST || (this.pairing?.count ?? 0) > OPERATIONS_MOST;
  }

  /** Returns the history. Call it after the last chunk. */
  end(): ParsedHistory {
    this.lines.end();
    if (!this.hasZeros && this.hasModel) this.format.end();
    if (this.lines.fault !== undefined) this.problems.push(this.lines.fault);
    const name = this.name ?? MODELS[0];
    const { model, hintsOf } = WORDS[name];
    const paired = (this.pairing ?? new Pairing(WORDS[name])).end();
    const problems = [...this.problems, ...paired.problems].sort((a, b) => a.line - b.line);
    const clock = this.format.isTrace ? "event" : "line";
    return { name, hasModel: this.hasModel, model, hints: hintsOf(paired.operations), clock, ...paired, problems };
  }

  private take(text: string, line: number): void {
    if (this.isFull) return;
    this.hasZeros = text.includes("\0");
    if (this.hasZeros) return this.problem(line, HAS_ZEROS);
    this.hasLost ||= text.includes(LOST);
    // Concatenated files can each start with a byte order mark.
    this.format.take(text.startsWith("\uFEFF") ? text.slice(1) : text, line);
  }

  private event(event: HistoryEvent): void {
    if (!this.hasModel || this.refusesModel(event)) return;
    if (this.hasLost && [event.key, event.value].some((each) => each !== undefined && spell(each).includes(LOST)))
      this.problem(event.line, HAS_LOST);
    this.name ??= modelWith(event.f) ?? MODELS[0];
    this.pairing ??= new Pairing(WORDS[this.name]);
    this.pairing.take(event);
    if (this.pairing.count !== OPERATIONS_MOST + 1) return;
    this.problem(
      event.line,
      `starts operation ${addThousandsSeparators(OPERATIONS_MOST + 1)}, but the limit is ${addThousandsSeparators(OPERATIONS_MOST)} operations`,
    );
  }

  /**
   * Stops reading if no model fits: the first operation is unknown, or an operation is from an unsupported Jepsen
   * workload.
   */
  private refusesModel({ type, f, line }: HistoryEvent): boolean {
    if (type !== "invoke" || f === undefined || modelWith(f) !== undefined) return false;
    if (this.name !== undefined && otherSubjectOf(f) === undefined) return false;
    this.problem(line, noModelFor(f));
    this.hasModel = false;
    return true;
  }

  private problem(line: number, text: string): void {
    if (this.problems.length < PROBLEMS_MOST) this.problems.push({ line, text });
  }
}

export function readHistory(text: string, choice: ModelName | "auto" = "auto"): ParsedHistory {
  const reader = new HistoryReader(choice);
  reader.feed(text);
  return reader.end();
}

/** The operations of Jepsen's other workloads. */
const OTHER_SUBJECTS: Readonly<Record<string, readonly string[]>> = {
  locks: ["acquire", "release", "lock", "unlock"],
  queues: ["enqueue", "dequeue", "drain"],
  "sets or counters": ["add", "remove", "inc", "dec", "increment", "decrement"],
  transactions: ["txn", "transfer"],
};

/** Returns what an operation works on, such as `locks`, or undefined if it isn't known. */
function otherSubjectOf(f: string | undefined): string | undefined {
  return Object.keys(OTHER_SUBJECTS).find((subject) => OTHER_SUBJECTS[subject].some((name) => name === f));
}

/** Returns the error message, which completes a sentence that starts with "line 7". */
function noModelFor(f: string): string {
  const subject = otherSubjectOf(f);
  const lack = subject === undefined ? "no model has that operation" : `there is no model for ${subject}`;
  return `calls ${f}, but ${lack}. The models are key-value (get, put, append) and register (read, write, cas)`;
}

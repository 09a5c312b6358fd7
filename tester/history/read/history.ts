/**
 * Reads a history of client operations from a file, for `raftlab check-history`. It detects the file's format and its
 * model (key/value store or register), and pairs each invocation with its completion.
 */
import type { Model } from "../../laws/linearizability/model";
import type { SearchHints } from "../../laws/linearizability/search-hints";
import { AnyFormat } from "./any-format";
import type { HistoryEvent, LineProblem } from "./event";
import { keyValueVocabulary } from "./key-value";
import { addThousandsSeparators, OPERATIONS_MAX, PROBLEMS_MAX } from "./limits";
import { Lines } from "./lines";
import { type Paired, Pairing } from "./pair";
import { registerVocabulary } from "./register";
import { canonicalForm } from "./value";
import type { Vocabulary } from "./vocabulary";

export const MODELS = ["key-value", "register"] as const;
export type ModelName = (typeof MODELS)[number];

/** The operations of a history and their results, from a file in any format. */
export interface ParsedHistory extends Paired<unknown, unknown> {
  /** The name of the model. */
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

const VOCABULARIES: Readonly<Record<ModelName, Vocabulary<unknown, unknown>>> = {
  "key-value": keyValueVocabulary,
  register: registerVocabulary,
};

/** A decoder writes this character in place of invalid bytes, so different values may have become equal. */
const REPLACEMENT_CHARACTER = "\uFFFD";
const ENCODING_ERROR = "has a key or value with the character U+FFFD, which indicates an encoding error";
/** NUL bytes appear in UTF-16 text, and in files where a crash left a hole. */
const NUL_ERROR = "contains NUL bytes, so the file is damaged, mixes encodings or isn't text: save it as UTF-8";

function modelWith(f = ""): ModelName | undefined {
  return MODELS.find((name) => VOCABULARIES[name].functions.includes(f));
}

/**
 * Reads a history in chunks, in any format listed in docs/reference/check-history.md. It keeps only the operations in
 * memory.
 */
export class HistoryReader {
  private readonly lines = new Lines((text, line) => this.take(text, line));
  private readonly problems: LineProblem[] = [];
  /** It reports to this reader's `event` and `problem`. */
  private readonly format: AnyFormat = new AnyFormat(this);
  private name: ModelName | undefined;
  private pairing: Pairing<unknown, unknown> | undefined;
  /** True if any line so far contained the {@link REPLACEMENT_CHARACTER}. */
  private hasReplacementCharacter = false;
  private hasNul = false;
  private hasModel = true;

  constructor(choice: ModelName | "auto" = "auto") {
    if (choice !== "auto") this.name = choice;
  }

  feed(piece: string): void {
    this.lines.feed(piece);
  }

  /** True if reading more would be useless, because the file is too large or unreadable. */
  get shouldStop(): boolean {
    const problems = this.problems.length + (this.pairing?.problems.length ?? 0);
    const isUnreadable = this.lines.fault !== undefined || this.hasNul || !this.hasModel;
    return isUnreadable || problems >= PROBLEMS_MAX || (this.pairing?.count ?? 0) > OPERATIONS_MAX;
  }

  /** Returns the history. Call it after the last chunk. */
  end(): ParsedHistory {
    this.lines.end();
    if (!this.hasNul && this.hasModel) this.format.end();
    if (this.lines.fault !== undefined) this.problems.push(this.lines.fault);
    const name = this.name ?? MODELS[0];
    const { model, hintsOf } = VOCABULARIES[name];
    const paired = (this.pairing ?? new Pairing(VOCABULARIES[name])).end();
    const problems = [...this.problems, ...paired.problems].sort((a, b) => a.line - b.line);
    const clock = this.format.isTrace ? "event" : "line";
    return { name, hasModel: this.hasModel, model, hints: hintsOf(paired.operations), clock, ...paired, problems };
  }

  private take(text: string, line: number): void {
    if (this.shouldStop) return;
    this.hasNul = text.includes("\0");
    if (this.hasNul) return this.problem(line, NUL_ERROR);
    this.hasReplacementCharacter ||= text.includes(REPLACEMENT_CHARACTER);
    // Concatenated files can each start with a byte order mark.
    this.format.take(text.startsWith("\uFEFF") ? text.slice(1) : text, line);
  }

  event(event: HistoryEvent): void {
    if (!this.hasModel || this.refusesModel(event)) return;
    if (
      this.hasReplacementCharacter &&
      [event.key, event.value].some((each) => each !== undefined && canonicalForm(each).includes(REPLACEMENT_CHARACTER))
    )
      this.problem(event.line, ENCODING_ERROR);
    this.name ??= modelWith(event.f) ?? MODELS[0];
    this.pairing ??= new Pairing(VOCABULARIES[this.name]);
    this.pairing.take(event);
    if (this.pairing.count !== OPERATIONS_MAX + 1) return;
    this.problem(
      event.line,
      `starts operation ${addThousandsSeparators(OPERATIONS_MAX + 1)}, but the limit is ${addThousandsSeparators(OPERATIONS_MAX)} operations`,
    );
  }

  /**
   * Stops reading if no model fits: the first operation is unknown, or an operation is from an unsupported Jepsen
   * workload.
   */
  private refusesModel({ type, f, line }: HistoryEvent): boolean {
    if (type !== "invoke" || f === undefined || modelWith(f) !== undefined) return false;
    if (this.name !== undefined && otherWorkloadOf(f) === undefined) return false;
    this.problem(line, describeMissingModel(f));
    this.hasModel = false;
    return true;
  }

  problem(line: number, text: string): void {
    if (this.problems.length < PROBLEMS_MAX) this.problems.push({ line, text });
  }
}

export function readHistory(text: string, choice: ModelName | "auto" = "auto"): ParsedHistory {
  const reader = new HistoryReader(choice);
  reader.feed(text);
  return reader.end();
}

/** The operations of Jepsen's other workloads. */
const OTHER_WORKLOADS: Readonly<Record<string, readonly string[]>> = {
  locks: ["acquire", "release", "lock", "unlock"],
  queues: ["enqueue", "dequeue", "drain"],
  "sets or counters": ["add", "remove", "inc", "dec", "increment", "decrement"],
  transactions: ["txn", "transfer"],
};

/** Returns what an operation works on, such as `locks`, or undefined if it isn't known. */
function otherWorkloadOf(f: string | undefined): string | undefined {
  return Object.keys(OTHER_WORKLOADS).find((subject) => OTHER_WORKLOADS[subject].some((name) => name === f));
}

/** Returns the error message, which completes a sentence that starts with "line 7". */
function describeMissingModel(f: string): string {
  const subject = otherWorkloadOf(f);
  const lack = subject === undefined ? "no model has that operation" : `there is no model for ${subject}`;
  return `calls ${f}, but ${lack}. The models are key-value (get, put, append) and register (read, write, cas)`;
}

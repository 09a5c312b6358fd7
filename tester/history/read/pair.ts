/**
 * Pairs the invocations in a history with their completions.
 *
 * An operation that ends with `:fail` is left out. A failed compare-and-set might be informative, but Jepsen also
 * writes `:fail` for a refused connection.
 */
import type { Operation } from "../../laws/linearizability/operation";
import type { HistoryEvent, LineProblem } from "./event";
import { canonicalForm } from "./value";
import type { Vocabulary } from "./vocabulary";

interface OpenInvocation<Input> {
  event: HistoryEvent;
  invokedAt: number;
  input: Input;
}

/** A history's operations. Only the order of events matters, not their timestamps. */
export interface Paired<Input, Output> {
  /** Sorted by invocation. */
  operations: Operation<Input, Output>[];
  /** The number of failed operations. They aren't in `operations`. */
  failed: number;
  /** The errors, in file order. A history with errors must not be checked. */
  problems: LineProblem[];
  /** Maps each event number to the time since the start, if the file has timestamps. */
  timesUs: ReadonlyMap<number, number>;
}

export class Pairing<Input, Output> {
  readonly problems: LineProblem[] = [];
  private readonly timesUs = new Map<number, number>();
  private readonly done: Operation<Input, Output>[] = [];
  private readonly open = new Map<string, OpenInvocation<Input>>();
  /** Clients that had an error. Their later events are skipped to avoid follow-on errors. */
  private readonly skippedClients = new Set<string>();
  private lastEventNumber = -1;
  private failed = 0;

  constructor(private readonly vocabulary: Vocabulary<Input, Output>) {}

  get count(): number {
    return this.done.length + this.open.size;
  }

  take(event: HistoryEvent): void {
    // If events share a line or their numbers don't increase, use their order in the file.
    this.lastEventNumber = Math.max(event.number ?? event.line, this.lastEventNumber + 1);
    if (event.atUs !== undefined) this.timesUs.set(this.lastEventNumber, event.atUs);
    if (this.skippedClients.has(event.client)) return;
    const problem = event.type === "invoke" ? this.invoke(event) : this.settle(event);
    if (problem === undefined) return;
    this.problems.push({ line: event.line, text: problem });
    this.skippedClients.add(event.client);
  }

  /** Opens an operation. Returns an error message, if any. */
  private invoke(event: HistoryEvent): string | undefined {
    const { client, f } = event;
    const before = this.open.get(client);
    if (before !== undefined) {
      return `invokes ${f} for client ${client}, whose ${before.event.f} from line ${before.event.line} is still open`;
    }
    const { functions, name } = this.vocabulary;
    if (f === undefined || !functions.includes(f)) {
      return `calls ${f}, but a ${name} history has only ${functions.join(", ")}`;
    }
    const input = this.vocabulary.inputOf(event);
    if (typeof input === "string") return input;
    this.open.set(client, { event, invokedAt: this.lastEventNumber, input });
    return undefined;
  }

  /** Completes an operation with an `ok`, `fail` or `info` event. Returns an error message, if any. */
  private settle(event: HistoryEvent): string | undefined {
    const { client, type } = event;
    const open = this.open.get(client);
    if (open === undefined) return `reports ${type} for client ${client}, which has no open operation`;
    const mismatch = describeMismatch(open.event, event);
    if (mismatch !== undefined) return mismatch;
    this.open.delete(client);
    if (type === "fail") this.failed++;
    else if (type === "info") this.finish(open);
    else {
      const answer = this.vocabulary.outputOf(event, open.input);
      if (typeof answer === "string") return answer;
      this.finish(open, answer.output, this.lastEventNumber);
    }
    return undefined;
  }

  private finish({ event, input, invokedAt }: OpenInvocation<Input>, output?: Output, returnedAt?: number): void {
    this.done.push({ client: event.client, input, output, invokedAt, returnedAt });
  }

  /** Returns the operations. Those that are still open count as never having returned. */
  end(): Paired<Input, Output> {
    for (const open of this.open.values()) this.finish(open);
    const operations = this.done.sort((a, b) => a.invokedAt - b.invokedAt);
    return { operations, failed: this.failed, problems: this.problems, timesUs: this.timesUs };
  }
}

function describeMismatch(invoked: HistoryEvent, returned: HistoryEvent): string | undefined {
  const { client, type } = returned;
  const openOperation = `the open operation of client ${client} is the ${invoked.f} from line ${invoked.line}`;
  if (returned.f !== undefined && returned.f !== invoked.f)
    return `reports ${type} for ${returned.f}, but ${openOperation}`;
  if (returned.operation !== invoked.operation) {
    return `reports ${type} for operation ${returned.operation}, but ${openOperation} (operation ${invoked.operation})`;
  }
  if (returned.key === undefined) return undefined;
  const key = canonicalForm(returned.key);
  const invokedKey = invoked.key === undefined ? "none" : canonicalForm(invoked.key);
  return key === invokedKey ? undefined : `reports ${type} for key ${key}, but ${openOperation} (key ${invokedKey})`;
}

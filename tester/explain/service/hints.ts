/**
 * Finds the event that best shows why a clerk (a client of the key/value service) got a wrong result. The report quotes
 * only the event. The rule (Raft §8) is a guess, which decides only which code the report shows.
 */
import type { TraceEvent, EventOf } from "../../engine/trace/event";
import type { Violation } from "../../laws/violation";
import type { Finding } from "../finding";
import type { TraceIndex, NodeEvent } from "../trace-index";
import { ServiceRun, type AnsweredAttempt, type ServiceOperation } from "./service-run";

export const SERVICE_RULES = [
  "answered-when-applied",
  "clerk-tries-on",
  "operation-executed-once",
  "operations-mean-what-they-say",
  "reads-see-all-writes",
  "snapshot-holds-the-service",
] as const;

type ServiceRule = (typeof SERVICE_RULES)[number];
type ServiceHint = Finding<ServiceRule, ServiceMistake>;

/** wording/clerks/mistakes.ts has an example of each kind. */
export type ServiceMistake =
  | { kind: "refusal-taken-as-success"; answer: EventOf<"answer"> }
  | { kind: "returns-unapplied"; write: ServiceOperation }
  | { kind: "bypasses-log"; write: ServiceOperation; answer: EventOf<"answer"> }
  | { kind: "replies-unapplied"; write: ServiceOperation; answer: EventOf<"answer">; isLeader: boolean }
  | { kind: "replies-at-other-entry"; write: ServiceOperation; answer: EventOf<"answer">; indices: number[] }
  /** `between` is another write that lies between this one's entries. */
  | {
      kind: "write-repeated";
      write: ServiceOperation;
      indices: number[];
      between: ServiceOperation | undefined;
      read: string;
    }
  | { kind: "put-adds-to-old-value"; write: ServiceOperation; read: string }
  | { kind: "reads-while-cut-off"; get: ServiceOperation }
  | { kind: "reads-while-behind"; applied: number; missed: ServiceOperation }
  | { kind: "reads-after-restore"; restore: TraceEvent; answer: EventOf<"answer"> };

/** The laws about the results that clerks received. */
const HISTORY_LAWS: readonly string[] = ["linearizable", "no-answer-without-majority", "answered-by-the-service"];

/** Matches a reply that signals failure, either with a value such as `"err":"ErrTimeout"` or with a boolean flag. */
export const REFUSAL =
  /"(?:err(?:or)?.?)?(?:timed?.?out|(?:wrong|not|lost).?leader(?:ship)?|fail(?:ed|ure)?|retry|try.?again)"(?::true|(?!:))|"(?:ok|success)":false/i;

const SUCCESS = /"(?:ok|success)"(?::true|(?!:))/i;

/** Returns a guess only if the guessed rule is among the protocol's `rules`. */
export function guessServiceMistake<Rule extends string>(
  view: TraceIndex,
  violation: Violation,
  rules: Readonly<Record<Rule, unknown>>,
): Finding<Rule, ServiceMistake> | undefined {
  if (view.run.role !== "kv") return undefined;
  const hint = new Guesses(new ServiceRun(view.events, view.items), violation).first();
  return hint !== undefined && hint.rule in rules ? (hint as Finding<Rule, ServiceMistake>) : undefined;
}

function hint(
  rule: ServiceRule,
  at: NodeEvent,
  mistake: ServiceMistake,
  subcase?: ServiceHint["subcase"],
): ServiceHint {
  return { rule, n: at.n, atUs: at.atUs, servers: [at.server], mistake, isHint: true, subcase };
}

function firstOf<Item>(
  items: readonly Item[],
  guess: (item: Item) => ServiceHint | undefined,
): ServiceHint | undefined {
  for (const item of items) {
    const found = guess(item);
    if (found !== undefined) return found;
  }
  return undefined;
}

/**
 * Tries the guesses for one failure. An operation has its start (`invoke`), its result (`ok`), the RPC whose reply
 * ended it (`endedBy`), and, for a write, the log `entries` that hold its value. Those are known only if the write
 * `isTraceable`, which means that its value is unique in the run.
 */
class Guesses {
  constructor(
    private readonly run: ServiceRun,
    private readonly violation: Violation,
  ) {}

  /**
   * Returns the first guess that fits. A misread rejection comes first, because it makes every later symptom
   * meaningless. For a get, the writes to its key come next, starting with the one that the violation names, and the
   * read itself comes last.
   */
  first(): ServiceHint | undefined {
    const { law, writeAt } = this.violation;
    const failedOperation = this.run.failedOperation(this.violation);
    if (failedOperation === undefined || !HISTORY_LAWS.includes(law)) return undefined;
    if (failedOperation.invoke.op !== "get")
      return this.findMisreadRefusal(failedOperation) ?? this.findUnappliedWrite(failedOperation);
    const writes = this.run.operations.filter(
      ({ invoke }) => invoke.key === failedOperation.invoke.key && invoke.value,
    );
    const named = writes.filter(({ invoke }) => invoke.n === writeAt);
    const guessFromWrite = (write: ServiceOperation): ServiceHint | undefined =>
      this.findRepeatedWrite(write, failedOperation) ??
      this.findUnappliedWrite(write) ??
      this.findPutThatAppended(write, failedOperation);
    return (
      this.findMisreadRefusal(failedOperation) ??
      firstOf([...named, ...writes], guessFromWrite) ??
      this.findStaleRead(failedOperation)
    );
  }

  /**
   * Detects a clerk that treats a rejection as success. A reply counts as a rejection if it says so, or if it came from
   * a follower, doesn't claim success, and differs from the replies that leaders give to such operations.
   */
  private findMisreadRefusal(operation: ServiceOperation): ServiceHint | undefined {
    const { run } = this;
    const { endedBy, invoke, ok } = operation;
    if (endedBy === undefined) return undefined;
    const replyWithoutValue = (each: ServiceOperation): string =>
      each.endedBy!.answer.reply.replace(JSON.stringify(each.ok?.value ?? ""), "");
    const alike = run.operations.filter((each) => (each.invoke.op === "get") === (invoke.op === "get") && each.ok);
    const usual = alike.filter((each) => each !== operation && each.endedBy?.isAtLeader).map(replyWithoutValue);
    // Leaders have a usual reply only if some of their replies are equal, once the values are removed.
    const differsFromUsualReplies = new Set(usual).size < usual.length && !usual.includes(replyWithoutValue(operation));
    const isSuspect =
      differsFromUsualReplies && !SUCCESS.test(replyWithoutValue(operation)) && !run.leadsAfter(endedBy.answer);
    if (!REFUSAL.test(replyWithoutValue(operation)) && !isSuspect) return undefined;
    return hint("clerk-tries-on", ok!, { kind: "refusal-taken-as-success", answer: endedBy.answer });
  }

  /** Detects a write that returns before any server has applied an entry with its value. */
  private findUnappliedWrite(write: ServiceOperation): ServiceHint | undefined {
    const { run } = this;
    const { isTraceable, ok, entries, endedBy } = write;
    if (ok === undefined || !isTraceable || entries[0]?.n < ok.n) return undefined;
    // If the program encodes its commands, no entry shows a value, so a missing value proves nothing.
    if (this.violation.n !== ok.n && run.operations.every((each) => each.entries.length === 0)) return undefined;
    if (endedBy === undefined) return hint("clerk-tries-on", ok, { kind: "returns-unapplied", write });
    const { answer } = endedBy;
    const misread = this.findMisreadRefusal(write);
    if (misread !== undefined) return misread;
    const indices = appliedBefore(run, answer);
    if (indices.length > 0)
      return hint("answered-when-applied", answer, { kind: "replies-at-other-entry", write, answer, indices });
    if (this.bypassesLog(write, endedBy))
      return hint("operation-executed-once", answer, { kind: "bypasses-log", write, answer }, "bypasses-log");
    return hint("answered-when-applied", answer, {
      kind: "replies-unapplied",
      write,
      answer,
      isLeader: run.leadsAfter(answer),
    });
  }

  /**
   * Whether a server replies to a write at once and never saves or sends the value, although other writes' values do
   * appear.
   */
  private bypassesLog(write: ServiceOperation, { arrival, answer }: AnsweredAttempt): boolean {
    const own = this.run.between(answer.server, 0);
    const written = own.flatMap((event) =>
      event.kind === "save" ? event.state : event.kind === "send" ? event.args : [],
    );
    const isWritten = ({ invoke: { value } }: ServiceOperation): boolean =>
      !!value && written.some((text) => text.includes(value));
    const isPlain = JSON.stringify(write.invoke.value) === `"${write.invoke.value}"`;
    return arrival.atUs === answer.atUs && isPlain && !isWritten(write) && this.run.operations.some(isWritten);
  }

  /** Whether this write's value is unique: no other value and no key contains it. */
  private isDistinct({ invoke: { value = "" } }: ServiceOperation): boolean {
    const texts = this.run.operations.flatMap(({ invoke }) => [invoke.key, invoke.value ?? ""]);
    return texts.filter((text) => text.includes(value)).length === 1;
  }

  /**
   * Returns another write to the same key, if it lies between two entries of this write and the value `readValue`
   * suggests that both were executed. Either a repeated put erased the other write, or a repeated append reappeared
   * after a put.
   */
  private findWriteBetween(
    { invoke: { op, key } }: ServiceOperation,
    entries: ServiceOperation["entries"],
    readValue: string,
  ): ServiceOperation | undefined {
    if (entries.length < 2) return undefined;
    return this.run.operations.find(({ invoke, entries: [first] }) => {
      if (invoke.key !== key || !(first?.index > entries[0].index && first.index < entries.at(-1)!.index)) return false;
      return op === "put"
        ? !readValue.includes(invoke.value!)
        : invoke.op === "put" && readValue.startsWith(invoke.value!);
    });
  }

  /** Detects a get whose result suggests that a write took effect twice. Only two copies in the result prove it. */
  private findRepeatedWrite(write: ServiceOperation, { ok, endedBy }: ServiceOperation): ServiceHint | undefined {
    const { run } = this;
    const { op, value, n: begun } = write.invoke;
    const readValue = ok!.value ?? "";
    const entries = write.entries.filter(({ n }) => n < ok!.n);
    const times = readValue.split(value!).length - 1;
    const other = times === 1 ? this.findWriteBetween(write, entries, readValue) : undefined;
    const isTwice = other !== undefined || (times > 1 && op === "append");
    if (!isTwice || !this.isDistinct(write)) return undefined;
    const restore = endedBy && run.restoreBefore(endedBy.answer.server, ok!.n);
    const isRestored = restore !== undefined && restore.n > (entries[0]?.n ?? begun);
    const rule = isRestored ? "snapshot-holds-the-service" : "operation-executed-once";
    // The trace doesn't show which server executed which of the entries, so the event is the get's result.
    const indices = entries.map(({ index }) => index);
    return hint(rule, ok!, { kind: "write-repeated", write, indices, between: other, read: readValue }, "repeated");
  }

  private findPutThatAppended(put: ServiceOperation, { ok }: ServiceOperation): ServiceHint | undefined {
    if (put.invoke.op !== "put" || (ok?.value ?? "").indexOf(put.invoke.value!) <= 0 || !this.isDistinct(put))
      return undefined;
    return hint("operations-mean-what-they-say", ok!, { kind: "put-adds-to-old-value", write: put, read: ok!.value! });
  }

  /** Detects a get served by a server that is behind, or that restored its state from a snapshot. */
  private findStaleRead(get: ServiceOperation): ServiceHint | undefined {
    const { run } = this;
    const answer = get.endedBy?.answer;
    if (answer === undefined) return undefined;
    if (this.violation.law === "no-answer-without-majority")
      return hint("reads-see-all-writes", answer, { kind: "reads-while-cut-off", get });
    const missed = run.findMissedWrite(get);
    const applied = run.appliedBy(answer.server, answer.n);
    if (missed !== undefined && applied !== undefined && applied < missed.entries[0].index) {
      return hint("reads-see-all-writes", answer, { kind: "reads-while-behind", applied, missed });
    }
    const restore = run.restoreBefore(answer.server, answer.n);
    if (restore === undefined || restore.n < (missed?.entries[0].n ?? 0)) return undefined;
    return hint(
      "snapshot-holds-the-service",
      { ...restore, server: answer.server },
      { kind: "reads-after-restore", restore, answer },
    );
  }
}

/** Returns the indexes that a server applied earlier in the turn of its reply. */
function appliedBefore(run: ServiceRun, answer: AnsweredAttempt["answer"]): number[] {
  const effects = run.turnOf(answer)?.effects ?? [];
  return effects.flatMap((each) => (each.kind === "apply" && each.n < answer.n ? each.index : []));
}

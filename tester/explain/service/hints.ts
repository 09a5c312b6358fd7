/**
 * Finds the event that best shows why a clerk (a client of the key/value service) got a wrong result. The report quotes
 * only the event. The rule (Raft §8) is a guess, which decides only which code the report shows.
 */
import { listed } from "../../base/text/shown";
import { brief } from "../../engine/trace/brief";
import type { TraceEvent } from "../../engine/trace/event";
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
type ServiceHint = Finding<ServiceRule>;

/** The laws about the results that clerks received. */
const HISTORY_LAWS: readonly string[] = ["linearizable", "no-answer-without-majority", "answered-by-the-service"];

/** Matches a reply that signals failure, either with a value such as `"err":"ErrTimeout"` or with a boolean flag. */
export const REFUSAL =
  /"(?:err(?:or)?.?)?(?:timed?.?out|(?:wrong|not|lost).?leader(?:ship)?|fail(?:ed|ure)?|retry|try.?again)"(?::true|(?!:))|"(?:ok|success)":false/i;

const SUCCESS = /"(?:ok|success)"(?::true|(?!:))/i;

/** The most log indices to list for one operation. */
const INDICES_MAX = 4;

/** Returns a guess only if the guessed rule is among the protocol's `rules`. */
export function guessServiceMistake<Rule extends string>(
  view: TraceIndex,
  violation: Violation,
  rules: Readonly<Record<Rule, unknown>>,
): Finding<Rule> | undefined {
  if (view.run.role !== "kv") return undefined;
  const hint = new Guesses(new ServiceRun(view.events, view.items), violation).first();
  return hint !== undefined && hint.rule in rules ? (hint as Finding<Rule>) : undefined;
}

function hint(rule: ServiceRule, at: NodeEvent, what: string, subcase?: ServiceHint["subcase"]): ServiceHint {
  return { rule, n: at.n, atUs: at.atUs, servers: [at.server], what, isHint: true, subcase };
}

/** The trace shows that a service had a snapshot to load, but not whether it loaded it. */
export function describeRestore({ kind }: TraceEvent): string {
  return kind === "boot" ? "restarts with a saved snapshot" : "delivers a snapshot to its service";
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
    const { server, reply } = endedBy.answer;
    const what = `${run.name(invoke.server)} stops retrying after ${run.name(server)} replies with ${brief(reply)}`;
    return hint("clerk-tries-on", ok!, what);
  }

  /** Detects a write that returns before any server has applied an entry with its value. */
  private findUnappliedWrite(write: ServiceOperation): ServiceHint | undefined {
    const { run } = this;
    const { isTraceable, ok, entries, endedBy } = write;
    if (ok === undefined || !isTraceable || entries[0]?.n < ok.n) return undefined;
    // If the program encodes its commands, no entry shows a value, so a missing value proves nothing.
    if (this.violation.n !== ok.n && run.operations.every((each) => each.entries.length === 0)) return undefined;
    if (endedBy === undefined)
      return hint("clerk-tries-on", ok, `${run.describeOperation(write)} returns before any server has applied it`);
    const { answer } = endedBy;
    const replied = `${run.name(answer.server)} replies to ${run.describeOperation(write)} with ${brief(answer.reply)}`;
    const applied = appliedBefore(run, answer);
    if (applied.length === 0 && this.bypassesLog(write, endedBy))
      return (
        this.findMisreadRefusal(write) ??
        hint(
          "operation-executed-once",
          answer,
          `${replied} immediately, and never saves or replicates it`,
          "bypasses-log",
        )
      );
    const otherwise = run.leadsAfter(answer) ? "before any server has applied it" : "while it isn't the leader";
    const when = applied.length === 0 ? otherwise : describeApplyTime(applied);
    return this.findMisreadRefusal(write) ?? hint("answered-when-applied", answer, `${replied} ${when}`);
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
    const what = `${run.describeOperation(write)} ${this.describeRepetition(entries, other, readValue)}`;
    return hint(rule, ok!, what, "repeated");
  }

  private describeRepetition(
    entries: ServiceOperation["entries"],
    other: ServiceOperation | undefined,
    readValue: string,
  ): string {
    if (entries.length < 2) return "takes effect more than once";
    const indices = entries.map(({ index }) => String(index));
    const places =
      indices.length > INDICES_MAX
        ? `${indices.length} indices from ${indices[0]} to ${indices.at(-1)}`
        : `indices ${listed(indices)}`;
    if (other === undefined) return `is in the log at ${places} and takes effect more than once`;
    return `is in the log at ${places}, before and after ${this.run.describeOperation(other)}, and a get reads ${JSON.stringify(brief(readValue))}`;
  }

  private findPutThatAppended(put: ServiceOperation, { ok }: ServiceOperation): ServiceHint | undefined {
    if (put.invoke.op !== "put" || (ok?.value ?? "").indexOf(put.invoke.value!) <= 0 || !this.isDistinct(put))
      return undefined;
    const what = `a get reads ${JSON.stringify(brief(ok!.value!))}, which has other text before ${this.run.describeOperation(put)}`;
    return hint("operations-mean-what-they-say", ok!, what);
  }

  /** Detects a get served by a server that is behind, or that restored its state from a snapshot. */
  private findStaleRead(get: ServiceOperation): ServiceHint | undefined {
    const { run } = this;
    const answer = get.endedBy?.answer;
    if (answer === undefined) return undefined;
    const server = run.name(answer.server);
    if (this.violation.law === "no-answer-without-majority")
      return hint(
        "reads-see-all-writes",
        answer,
        `${server} replies to ${run.describeOperation(get)} while it is cut off`,
      );
    const missed = run.findMissedWrite(get);
    const applied = run.appliedBy(answer.server, answer.n);
    if (missed !== undefined && applied !== undefined && applied < missed.entries[0].index) {
      const behind = `has applied only up to index ${applied}, although ${run.describeOperation(missed)} is at index ${missed.entries[0].index}`;
      return hint("reads-see-all-writes", answer, `${server} replies to the get when it ${behind}`);
    }
    const restore = run.restoreBefore(answer.server, answer.n);
    if (restore === undefined || restore.n < (missed?.entries[0].n ?? 0)) return undefined;
    const what = `${server} ${describeRestore(restore)}, and later replies to the get with ${brief(answer.reply)}`;
    return hint("snapshot-holds-the-service", { ...restore, server: answer.server }, what);
  }
}

/** If one turn applies several entries, the trace doesn't show which of them caused a reply. */
function describeApplyTime(indexes: readonly number[]): string {
  return indexes.length === 1
    ? `when it applies index ${indexes[0]}, which doesn't contain that value`
    : `when it applies indices ${indexes[0]} to ${indexes.at(-1)}, none of which contains that value`;
}

/** Returns the indexes that a server applied earlier in the turn of its reply. */
function appliedBefore(run: ServiceRun, answer: AnsweredAttempt["answer"]): number[] {
  const effects = run.turnOf(answer)?.effects ?? [];
  return effects.flatMap((each) => (each.kind === "apply" && each.n < answer.n ? each.index : []));
}

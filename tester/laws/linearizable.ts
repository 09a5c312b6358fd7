/**
 * The linearizability law: clients must see a single copy of the service that executes one operation at a time.
 *
 * The check is a search, so it doesn't run at every event, but only when the run ends. A run also ends when the cluster
 * misses a demand (progress that the test requires in time). If the history is wrong by then, that is reported instead
 * of the demand, because it says more about the bug.
 */
import { nameOf, formatSeconds, type EventOf, type NodeId } from "../engine/trace/event";
import type { ViolationDetails, Law } from "./law";
import type { CheckBudget } from "./linearizability/budget";
import { check, type HistoryVerdict } from "./linearizability/check";
import type { SearchHints } from "./linearizability/search-hints";
import type { Model } from "./linearizability/model";
import type { Operation } from "./linearizability/operation";

type ClerkOperation<Input> = Operation<Input, string>;
type NotLinearizable<Input> = Extract<HistoryVerdict<Input, string>, { kind: "not" }>;
type ViolationText = Pick<ViolationDetails, "what" | "expected" | "got">;

/** A known kind of wrong result, such as a stale read. `n` is the number of the event that returned it. */
type DescribedAnomaly<Input> = ViolationText &
  Pick<ViolationDetails, "writeAt"> & { operations: readonly ClerkOperation<Input>[]; n: number | undefined };

/** Defines how one service's operations are read from a trace, checked and described. */
interface ServiceCheck<Input> {
  model: Model<Input, string, string>;
  hints?: SearchHints<Input, string, string>;
  budget: CheckBudget;
  inputOf(invoke: EventOf<"invoke">): Input;
  /** Returns undefined if the result doesn't say whether the operation took effect. */
  outputOf(ok: EventOf<"ok">, input: Input): string | undefined;
  /** Looks for a simple reason why the operations on one part of the service, such as a key, aren't linearizable. */
  anomalyOf?(
    operations: ClerkOperation<Input>[],
    instantOf: (event: number) => string,
  ): DescribedAnomaly<Input> | undefined;
  /**
   * Returns the operations to list in a failure, sorted by invocation. `earlier` labels those omitted for lack of
   * space.
   */
  evidenceOf(verdict: NotLinearizable<Input>): readonly ClerkOperation<Input>[];
  earlier: string;
  /** Describes a violation that isn't a known anomaly. */
  wordsOf(verdict: NotLinearizable<Input>, tell: (operation: ClerkOperation<Input>) => string): ViolationText;
}

/** The maximum number of operations that a failure lists. The latest ones are shown. */
const EVIDENCE_LINES = 12;
const TEXT_MAX = 100;

/**
 * Returns the law that requires the clerks' history to be linearizable: every operation takes effect once, at one
 * instant between its invocation and its return (Raft §8). The history is checked at the end of the run, or when a
 * demand isn't met.
 */
export function linearizabilityLaw<Input>(serviceCheck: ServiceCheck<Input>): Law & { often: string } {
  return {
    name: "linearizable",
    title: "Every operation takes effect once, at one instant",
    source: "Raft §8",
    often: "",
    kind: "wrong result",
    watches: ["invoke", "ok", "end", "unmet"],
    fold: ({ servers }) => {
      const history = new OperationLog(serviceCheck, servers);
      return (event) => {
        if (event.kind === "invoke") history.invoke(event);
        else if (event.kind === "ok") history.ok(event);
        else if (event.kind === "end") return history.judge();
        else if (event.kind === "unmet") return dropUnknown(history.judge());
        return undefined;
      };
    },
  };
}

/** Drops an unknown verdict, because an unmet demand fails the run even if the history can't be checked. */
function dropUnknown(finding: ViolationDetails | undefined): ViolationDetails | undefined {
  return finding?.unknown === undefined ? finding : undefined;
}

class OperationLog<Input> {
  private readonly operations = new Map<number, ClerkOperation<Input>>();
  private readonly nodes = new Map<ClerkOperation<Input>, NodeId>();
  /** The virtual time of each invocation and return, by event number. */
  private readonly instantsUs = new Map<number, number>();

  constructor(
    private readonly serviceCheck: ServiceCheck<Input>,
    private readonly servers: number,
  ) {}

  invoke(event: EventOf<"invoke">): void {
    const { n, atUs, server, operation } = event;
    const client = nameOf(server, this.servers);
    const record = {
      client,
      input: this.serviceCheck.inputOf(event),
      output: undefined,
      invokedAt: n,
      returnedAt: undefined,
    };
    this.operations.set(operation, record);
    this.nodes.set(record, server);
    this.instantsUs.set(n, atUs);
  }

  ok(event: EventOf<"ok">): void {
    const record = this.operations.get(event.operation)!;
    record.output = this.serviceCheck.outputOf(event, record.input);
    if (record.output !== undefined) record.returnedAt = event.n;
    this.instantsUs.set(event.n, event.atUs);
  }

  judge(): ViolationDetails | undefined {
    const { model, budget, hints } = this.serviceCheck;
    const verdict = check(model, [...this.operations.values()], budget, hints);
    if (verdict.kind === "linearizable") return undefined;
    if (verdict.kind === "not") return this.describeViolation(verdict);
    const unknown = `The tester can't tell whether the operations on ${verdict.part} are linearizable: ${verdict.why}.`;
    return { servers: [], what: unknown, expected: "", got: "", unknown };
  }

  private describeViolation(verdict: NotLinearizable<Input>): ViolationDetails {
    const { serviceCheck } = this;
    const partOperations = [...this.operations.values()].filter(
      ({ input }) => serviceCheck.model.partOf(input) === verdict.part,
    );
    const anomaly = serviceCheck.anomalyOf?.(partOperations, (event) => this.instantOf(event));
    const involved = anomaly?.operations ?? serviceCheck.evidenceOf(verdict);
    // Report the time of the wrong result, which may be long before the end of the run.
    const n = anomaly?.n ?? Math.max(...involved.map(({ invokedAt, returnedAt }) => returnedAt ?? invokedAt));
    const { what, expected, got } =
      anomaly ?? serviceCheck.wordsOf(verdict, (each) => `${each.client}'s ${this.formatOperation(each)}`);
    const servers = [...new Set(involved.map((each) => this.nodes.get(each)!))].sort((a, b) => a - b);
    return {
      servers,
      what,
      expected,
      got,
      evidence: this.evidenceOf(involved),
      writeAt: anomaly?.writeAt,
      n,
      atUs: this.instantsUs.get(n)!,
    };
  }

  private formatOperation({ input, output }: ClerkOperation<Input>): string {
    return brief(this.serviceCheck.model.tell(input, output));
  }

  private evidenceOf(involved: readonly ClerkOperation<Input>[]): string[] {
    const latest = involved.slice(-EVIDENCE_LINES);
    const lines = latest.map((each) => `${this.formatSpan(each)}  ${each.client}  ${this.formatOperation(each)}`);
    const earlier = involved.length - latest.length;
    return earlier === 0 ? lines : [`${earlier} ${this.serviceCheck.earlier}, then:`, ...lines];
  }

  private formatSpan({ invokedAt, returnedAt }: ClerkOperation<Input>): string {
    const end = returnedAt === undefined ? "no answer" : `to ${this.instantOf(returnedAt)}`;
    return `${this.instantOf(invokedAt)} ${end}`.padEnd("100.000 s to 100.000 s".length);
  }

  private instantOf(event: number): string {
    return formatSeconds(this.instantsUs.get(event)!);
  }
}

/** Shortens a text in the middle, because the end of a result is the most informative part. */
function brief(text: string): string {
  return text.length <= TEXT_MAX ? text : `${text.slice(0, 40)} … ${text.slice(-(TEXT_MAX - 43))}`;
}

/**
 * The linearizability law: clients must see a single copy of the service that executes one operation at a time.
 *
 * The check is a search, so it doesn't run at every event. At an unmet demand, a bad history is reported first, because
 * it says more.
 */
import { nameOf, secondsOf, type EventOf, type NodeId } from "../engine/trace/event";
import type { ViolationDetails, Law } from "./law";
import type { CheckBudget } from "./linearizability/budget";
import { check, type HistoryVerdict } from "./linearizability/check";
import type { SearchHints } from "./linearizability/search-hints";
import type { Model } from "./linearizability/model";
import type { Operation } from "./linearizability/operation";

type ClerkOperation<Input> = Operation<Input, string>;
type NotLinearizable<Input> = Extract<HistoryVerdict<Input, string>, { kind: "not" }>;
type ViolationWords = Pick<ViolationDetails, "what" | "expected" | "got">;

/** A known kind of wrong result, such as a stale read. `n` is the number of the event that returned it. */
type DescribedAnomaly<Input> = ViolationWords &
  Pick<ViolationDetails, "writeAt"> & { operations: readonly ClerkOperation<Input>[]; n: number | undefined };

/** Defines how one service's operations are read from a trace, checked and described. */
interface Judging<Input> {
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
  wordsOf(verdict: NotLinearizable<Input>, tell: (operation: ClerkOperation<Input>) => string): ViolationWords;
}

/** The maximum number of operations that a failure lists. The latest ones are shown. */
const EVIDENCE_LINES = 12;
const TEXT_MAX = 100;

/**
 * Returns the law that requires the clerks' history to be linearizable: every operation takes effect once, at one
 * instant between its invocation and its return (Raft §8). The history is checked at the end of the run, or when a
 * demand isn't met.
 */
export function linearizabilityLaw<Input>(judging: Judging<Input>): Law & { often: string } {
  return {
    name: "linearizable",
    title: "Every operation takes effect once, at one instant",
    source: "Raft §8",
    often: "",
    kind: "wrong result",
    watches: ["invoke", "ok", "end", "unmet"],
    fold: ({ servers }) => {
      const seen = new OperationLog(judging, servers);
      return (event) => {
        if (event.kind === "invoke") seen.invoke(event);
        else if (event.kind === "ok") seen.ok(event);
        else if (event.kind === "end") return seen.judge();
        else if (event.kind === "unmet") return dropUnknown(seen.judge());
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
    private readonly judging: Judging<Input>,
    private readonly servers: number,
  ) {}

  invoke(event: EventOf<"invoke">): void {
    const { n, atUs, server, operation } = event;
    const client = nameOf(server, this.servers);
    const asked = {
      client,
      input: this.judging.inputOf(event),
      output: undefined,
      invokedAt: n,
      returnedAt: undefined,
    };
    this.operations.set(operation, asked);
    this.nodes.set(asked, server);
    this.instantsUs.set(n, atUs);
  }

  ok(event: EventOf<"ok">): void {
    const asked = this.operations.get(event.operation)!;
    asked.output = this.judging.outputOf(event, asked.input);
    if (asked.output !== undefined) asked.returnedAt = event.n;
    this.instantsUs.set(event.n, event.atUs);
  }

  judge(): ViolationDetails | undefined {
    const { model, budget, hints } = this.judging;
    const verdict = check(model, [...this.operations.values()], budget, hints);
    if (verdict.kind === "linearizable") return undefined;
    if (verdict.kind === "not") return this.findingOf(verdict);
    const unknown = `The tester can't tell whether the operations on ${verdict.part} are linearizable: ${verdict.why}.`;
    return { servers: [], what: unknown, expected: "", got: "", unknown };
  }

  private findingOf(verdict: NotLinearizable<Input>): ViolationDetails {
    const { judging } = this;
    const ofPart = [...this.operations.values()].filter(({ input }) => judging.model.partOf(input) === verdict.part);
    const anomaly = judging.anomalyOf?.(ofPart, (event) => this.instantOf(event));
    const involved = anomaly?.operations ?? judging.evidenceOf(verdict);
    // Report the time of the wrong result, which may be long before the end of the run.
    const n = anomaly?.n ?? Math.max(...involved.map(({ invokedAt, returnedAt }) => returnedAt ?? invokedAt));
    const { what, expected, got } =
      anomaly ?? judging.wordsOf(verdict, (each) => `${each.client}'s ${this.tell(each)}`);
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

  private tell({ input, output }: ClerkOperation<Input>): string {
    return brief(this.judging.model.tell(input, output));
  }

  private evidenceOf(involved: readonly ClerkOperation<Input>[]): string[] {
    const shown = involved.slice(-EVIDENCE_LINES);
    const lines = shown.map((each) => `${this.spanOf(each)}  ${each.client}  ${this.tell(each)}`);
    const earlier = involved.length - shown.length;
    return earlier === 0 ? lines : [`${earlier} ${this.judging.earlier}, then:`, ...lines];
  }

  private spanOf({ invokedAt, returnedAt }: ClerkOperation<Input>): string {
    const end = returnedAt === undefined ? "no answer" : `to ${this.instantOf(returnedAt)}`;
    return `${this.instantOf(invokedAt)} ${end}`.padEnd("100.000 s to 100.000 s".length);
  }

  private instantOf(event: number): string {
    return secondsOf(this.instantsUs.get(event)!);
  }
}

/** Shortens a text in the middle, because the end of a result is the most informative part. */
function brief(text: string): string {
  return text.length <= TEXT_MAX ? text : `${text.slice(0, 40)} … ${text.slice(-(TEXT_MAX - 43))}`;
}

/**
 * The laws of controllers that have their own message formats. The tester can't see how they store a configuration, so
 * these laws rely on the results of queries. Each one is the counterpart of a law in laws-of-controllers.ts.
 */
import type { LawFinding, NodeId } from "raftlab/kit";
import { fieldsOf, show, type History, type Line, type Operation, type Watcher } from "../versioned/history";
import { canonicalConfig, type Config } from "./config";
import { highestOf, movesIn, type MoveRequest } from "./moves";

/** Whether a controller's operation can publish a configuration. */
export function isChange({ op }: Pick<Operation, "op">): boolean {
  return op === "initConfig" || op === "changeConfigTo" || op === "initController";
}

const numberOf = ({ args }: Operation): number => (args[0] as Config).num;
const resultOf = ({ result }: Operation): Config => result as Config;

/** Returns an evidence line such as `C0's changeConfigTo with configuration 2 returns`. */
function lineOf({ run }: History, operation: Operation): Line {
  const { client, op, args, began, ended } = operation;
  const given = args.length > 0 ? ` with configuration ${numberOf(operation)}` : "";
  const { num } = fieldsOf(operation.result);
  const found = op === "query" && ended ? (num === undefined ? " nothing" : ` configuration ${show(num)}`) : "";
  return { ...(ended ?? began), text: `${run.nameOf(client)}'s ${op}${given} ${ended ? "returns" : "starts"}${found}` };
}

/**
 * Returns evidence with the `kept` operations and the controllers' latest activity, including recent writes by
 * operations that started long ago.
 */
function evidenceOf(history: History, ...kept: Operation[]): Pick<LawFinding, "evidence" | "evidenceAt"> {
  const changes = history.operations.filter(isChange);
  const writes = changes.flatMap(({ calls }) => calls.filter(({ method }) => method === "Store.put"));
  const lines = [...changes.map((each) => lineOf(history, each)), ...history.linesOfCalls(writes)];
  return history.evidence(
    lines,
    kept.map((each) => lineOf(history, each)),
  );
}

/**
 * Checks that queries return only proposed configurations, never go backward, and agree on the configuration for each
 * number.
 */
export function queriesCountUp(history: History): Watcher {
  const earlier: Operation[] = [];
  return {
    ended(query) {
      if (query.op !== "query") return undefined;
      const returns = `${history.run.nameOf(query.client)}'s query returned`;
      const config = fieldsOf(query.result) as Config;
      if (!movesIn(history).isProposed(config)) {
        const what = `${returns} a configuration that the tester never gave to a controller.`;
        return { what, got: show(query.result, 200), ...evidenceOf(history, query) };
      }
      const newer = earlier.find((each) => resultOf(each).num > config.num && each.ended!.n < query.began.n);
      const rival = earlier.find(
        (each) => resultOf(each).num === config.num && canonicalConfig(each.result) !== canonicalConfig(config),
      );
      earlier.push(query);
      if (rival !== undefined)
        return {
          what: `${returns} configuration ${config.num}, but an earlier query returned a different one with that number.`,
          ...evidenceOf(history, rival, query),
        };
      if (newer === undefined) return undefined;
      const what = `${returns} configuration ${config.num}, but an earlier query returned ${resultOf(newer).num}.`;
      return { what, ...evidenceOf(history, newer, query) };
    },
  };
}

/** Determines which configuration must be published when a controller returns. */
class Duties {
  /** The number of the event at which each client booted. */
  readonly boots = new Map<NodeId, number>();

  constructor(private readonly history: History) {}

  /** Returns the configuration number that must be published when the operation returns, or 0 if there is none. */
  owedBy(operation: Operation): number {
    const others = this.history.operations.filter((each) => each !== operation && isChange(each));
    if (others.some((other) => this.mayInterfere(other, operation, others))) return 0;
    if (operation.op === "initController") return this.begunBefore(operation);
    return this.isSuperseded(operation, others) ? 0 : numberOf(operation);
  }

  /**
   * Whether `other` may still be running, or may have left an unfinished change that no later `initController` has
   * picked up.
   */
  private mayInterfere(other: Operation, operation: Operation, all: readonly Operation[]): boolean {
    if ((other.ended?.n ?? Infinity) < operation.began.n) return false;
    const arrivals = other.calls.flatMap(({ answers, delivered }) => [...answers, ...delivered]);
    const lastSeen = arrivals.reduce((last, { n }) => Math.max(last, n), other.began.n);
    const isRecovery = ({ op, began, ended }: Operation): boolean =>
      op === "initController" && began.n > lastSeen && ended !== undefined && ended.n < operation.began.n;
    return operation.op === "initController" ? lastSeen > operation.began.n : !all.some(isRecovery);
  }

  /** Whether a newer controller has started, which allows this operation's controller to give up for good. */
  private isSuperseded({ client }: Operation, others: readonly Operation[]): boolean {
    const starts = others.filter(({ op }) => op === "initController");
    const ownStart = starts.filter((each) => each.client === client).at(-1)?.began.n ?? this.boots.get(client)!;
    return starts.some((each) => each.client !== client && (each.ended?.n ?? Infinity) > ownStart);
  }

  /** Returns the number of the latest configuration whose proposer had begun moving shards before this operation. */
  private begunBefore({ began }: Operation): number {
    const isOwn = ({ num, call }: MoveRequest): boolean =>
      call.operation?.op === "changeConfigTo" && numberOf(call.operation) === num;
    return highestOf(movesIn(this.history).sentBefore(began).filter(isOwn));
  }
}

/**
 * Checks that queries reflect a change once its controller has returned, unless a rival controller may have interfered.
 */
export function queriesShowChanges(history: History): Watcher {
  const duties = new Duties(history);
  const owed: { operation: Operation; num: number }[] = [];
  return {
    boot: ({ server, n }) => void duties.boots.set(server, n),
    ended(operation) {
      if (isChange(operation)) owed.push({ operation, num: duties.owedBy(operation) });
      if (operation.op !== "query") return undefined;
      const { num } = fieldsOf(operation.result) as Config;
      const unmet = owed.find((each) => each.num > num && each.operation.ended!.n < operation.began.n);
      if (unmet === undefined) return undefined;
      const { client, op } = unmet.operation;
      return {
        what: `${history.run.nameOf(client)}'s ${op} returned, but configuration ${unmet.num} isn't published.`,
        servers: [client],
        expected: `a later query returns configuration ${unmet.num}`,
        got: `configuration ${num}`,
        ...evidenceOf(history, unmet.operation, operation),
      };
    },
  };
}

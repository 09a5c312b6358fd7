/**
 * The laws of controllers. They check which messages a controller sends and when its operations return.
 *
 * The labs prescribe the messages of clerks and controllers, and the configuration's key, so a law can name a wrong
 * step when it is sent. How a controller remembers its change is up to the student.
 */
import type { LawFinding, NodeId } from "raftlab/kit";
import {
  fieldsOf,
  lawOnMessages,
  show,
  type Call,
  type History,
  type Line,
  type Operation,
} from "../versioned/history";
import { ALL_SHARDS, canonicalConfig, type Config } from "./config";
import { differenceOf } from "./laws-of-groups";
import { isChange, queriesCountUp, queriesShowChanges } from "./laws-of-queries";
import { answerTo, highestOf, movesIn, type Moves, type Publication, type MoveRequest } from "./moves";

const configOf = ({ args }: Operation): Config => args[0] as Config;

/** Returns the shards whose owner differs between `config` and the previous published configuration. */
function movedBy(moves: Moves, config: Config): number[] {
  const old = moves.findPublished(config.num - 1);
  return old === undefined ? [] : ALL_SHARDS.filter((shard) => old.shards[shard] !== config.shards[shard]);
}

function tell(history: History, { verb, shard, num, group, call }: MoveRequest): string {
  return `${history.run.nameOf(call.client)} asked ${group} to ${verb} shard ${shard} for configuration ${num}`;
}

/** A publication shows only in the store's reply, but the controller is at fault. */
function byClient({ client }: Call, finding: LawFinding): LawFinding {
  return { ...finding, servers: [client] };
}

/** Returns evidence lines for the controllers' latest operations and their puts to the store. */
function storeLines(history: History): Line[] {
  const changes = history.operations.filter(isChange);
  return changes.slice(-4).flatMap(({ began, client, op, args, calls }) => [
    {
      ...began,
      text: `${history.run.nameOf(client)} starts ${op}${args.length > 0 ? ` with configuration ${(args[0] as Config).num}` : ""}`,
    },
    ...history.linesOfCalls(calls.filter(({ method }) => method === "Store.put")).slice(-4),
  ]);
}

export const oneConfigPerNumber = lawOnMessages(
  "For each configuration number, only one proposal may move shards",
  (history) => {
    const moves = movesIn(history);
    const fits = (config: Config, { verb, shard, num, group }: MoveRequest): boolean => {
      const from = moves.findPublished(num - 1)?.shards[shard];
      const to = config.shards[shard];
      return from !== undefined && from !== to && group === (verb === "install" ? to : from);
    };
    /** The distinct steps so far, by configuration number. */
    const acted = new Map<number, MoveRequest[]>();
    const clash = (what: string, earlier: MoveRequest): LawFinding => {
      const evidence = history.evidence(storeLines(history), [moves.lineOf(earlier)]);
      return {
        what: `${what}, but earlier ${tell(history, earlier)}, as part of a different proposal.`,
        ...evidence,
      };
    };
    return {
      sent(call) {
        const step = moves.stepOf(call);
        if (step === undefined) return undefined;
        const before = acted.get(step.num) ?? [];
        if (before.some(({ verb, shard, group }) => verb === step.verb && shard === step.shard && group === step.group))
          return undefined;
        acted.set(step.num, [...before, step]);
        const fitting = moves
          .proposals(step.num)
          .map(configOf)
          .filter((config) => fits(config, step));
        if (fitting.length === 0) return needless(history, step);
        const published = moves.findPublished(step.num);
        if (published !== undefined && !fits(published, step))
          return moves.about(
            step.shard,
            { what: `${tell(history, step)}, but a different proposal with that number has been published.` },
            storeLines(history),
          );
        if (fitting.some((config) => before.every((each) => fits(config, each)))) return undefined;
        return clash(
          tell(history, step),
          before.find((each) => !fits(fitting[0], each))!,
        );
      },
      answered(call) {
        const { config } = moves.publications.find((each) => each.call === call) ?? {};
        const other = config && acted.get(config.num!)?.find((step) => !fits(config as Config, step));
        if (other === undefined) return undefined;
        return byClient(
          call,
          clash(`${history.run.nameOf(call.client)} published configuration ${config!.num}`, other),
        );
      },
    };
  },
  { id: "shards-move-for-only-one-configuration-of-each-number", kind: "other" },
);

function needless(history: History, step: MoveRequest): LawFinding {
  const moves = movesIn(history);
  const owner = moves.findPublished(step.num - 1)?.shards[step.shard];
  const got =
    owner === undefined
      ? `configuration ${step.num - 1} isn't published`
      : `configuration ${step.num - 1} gives it to ${owner}`;
  const finding = {
    what: `${tell(history, step)}, but no proposed change requires that.`,
    expected: "requests only for shards whose owner changes",
    got,
  };
  return moves.about(step.shard, finding, [moves.lineOf(step)]);
}

export const stepsComeInOrder = lawOnMessages(
  "A shard is frozen, then installed, and only then deleted or published",
  (history) => {
    const moves = movesIn(history);
    const isInstalled = (shard: number, num: number): boolean =>
      moves.firstOk(shard, { verb: "install", num }) !== undefined;
    return {
      sent(call) {
        const step = moves.stepOf(call);
        if (step === undefined || step.verb === "freeze" || isInstalled(step.shard, step.num)) return undefined;
        const found = (why: string, more?: Partial<LawFinding>): LawFinding =>
          moves.about(step.shard, { what: `${tell(history, step)}, but ${why}.`, ...more }, [moves.lineOf(step)]);
        if (step.verb === "delete") return found("the new owner hadn't replied OK to an install");
        const frozen = moves.firstOk(step.shard, { verb: "freeze", num: step.num });
        if (frozen === undefined) return found("the old owner hadn't replied OK to a freeze");
        const difference = differenceOf(frozen.reply.data, call.args.data);
        return difference && found("the data differs from what the freeze returned", difference);
      },
      answered(call) {
        const publication =
          call.method === "Store.put" ? moves.publications.find((each) => each.call === call) : undefined;
        if (publication === undefined) return undefined;
        const config = publication.config as Config;
        const shard = movedBy(moves, config).find((each) => !isInstalled(each, config.num));
        if (shard === undefined) return undefined;
        const what =
          `${history.run.nameOf(call.client)} published configuration ${config.num} before ${config.shards[shard]} had ` +
          `installed shard ${shard}.`;
        return byClient(call, moves.about(shard, { what }));
      },
    };
  },
  { kind: "other" },
);

function onPublication(
  history: History,
  { config, call }: Publication,
  before: Publication | undefined,
): LawFinding | undefined {
  const who = history.run.nameOf(call.client);
  const evidence = history.evidence(storeLines(history));
  if (!movesIn(history).isProposed(config)) {
    return {
      what: `${who} published a configuration that the tester never gave to a controller.`,
      got: show(call.args.value, 200),
      ...evidence,
    };
  }
  const last = before?.config?.num ?? 0;
  if (config!.num === last + 1 || canonicalConfig(config) === canonicalConfig(before?.config)) return undefined;
  const what = `${who} published ${config!.num === last ? "a second " : ""}configuration ${config!.num} after configuration ${last}.`;
  return { what, expected: `number ${last + 1}`, got: `number ${config!.num}`, ...evidence };
}

export const numbersCountUp = lawOnMessages(
  "One configuration is published for each number, in order",
  (history) => ({
    answered(call) {
      const all = call.method === "Store.put" ? movesIn(history).publications : [];
      const finding = all.at(-1)?.call === call ? onPublication(history, all.at(-1)!, all.at(-2)) : undefined;
      return finding && byClient(call, finding);
    },
    ended({ op, client, began, result }) {
      if (op !== "query") return undefined;
      const moves = movesIn(history);
      const all = moves.publications;
      const current = all.filter((_, i) => (all[i + 1]?.call.answers[0].n ?? Infinity) > began.n);
      if (current.some(({ config }) => canonicalConfig(config) === canonicalConfig(result))) return undefined;
      return {
        what: `${history.run.nameOf(client)}'s query returned a configuration that wasn't current at any time during the query.`,
        expected: `configuration ${String(current.at(-1)?.config?.num)}`,
        got: show(fieldsOf(result), 200),
        ...history.evidence(all.map((each) => moves.lineOfPublication(each))),
      };
    },
  }),
  { otherwise: queriesCountUp, kind: "wrong result" },
);

/** Checks that a controller doesn't return too early. */
class Returns {
  /** The number of the event at which each client crashed. */
  readonly crashes = new Map<NodeId, number>();
  private readonly moves: Moves;

  constructor(private readonly history: History) {
    this.moves = movesIn(history);
  }

  judge(operation: Operation): LawFinding | undefined {
    const owed = operation.op === "initController" ? this.begunBefore(operation) : configOf(operation).num;
    const latest = this.moves.findPublished();
    const returns = `${this.history.run.nameOf(operation.client)}'s ${operation.op} returned`;
    if ((latest?.num ?? 0) < owed && !this.hasRival(operation))
      return this.reportUnpublished(`${returns}, but configuration ${owed} isn't published.`, operation);
    if (latest === undefined || !this.isAlone(operation)) return undefined;
    const shard = movedBy(this.moves, latest).find((each) => !this.isDeleted(each, latest.num));
    if (shard === undefined) return undefined;
    const owner = this.moves.findPublished(latest.num - 1)!.shards[shard];
    const what = `${returns}, but ${owner} hasn't deleted shard ${shard}, which it lost in configuration ${latest.num}.`;
    return this.moves.about(shard, { what });
  }

  private reportUnpublished(what: string, { calls }: Operation): LawFinding {
    const lastCalls = this.history.linesOfCalls(calls).slice(-3);
    const evidence = this.history.evidence([...lastCalls, ...storeLines(this.history)]);
    return { what, ...evidence };
  }

  /**
   * Returns the highest configuration number in any freeze, install or delete that was sent before the operation
   * started.
   */
  private begunBefore({ began }: Operation): number {
    return highestOf(this.moves.sentBefore(began));
  }

  /**
   * Whether a rival proposal may have claimed the same configuration number. That is possible if the rival's controller
   * is still running, or has crashed and hasn't been replaced.
   */
  private hasRival(operation: Operation): boolean {
    if (operation.op !== "changeConfigTo") return false;
    const recoveries = this.history.operations.filter(
      ({ op, ended }) => op === "initController" && ended !== undefined,
    );
    const isRecovered = ({ client }: Operation): boolean =>
      recoveries.some(({ began }) => began.n > (this.crashes.get(client) ?? Infinity));
    return this.moves
      .proposals(configOf(operation).num)
      .some((other) => other.ended === undefined && !isRecovered(other));
  }

  /** Whether no other change was in progress during this operation. */
  private isAlone(operation: Operation): boolean {
    const endOf = ({ ended, client }: Operation): number => ended?.n ?? this.crashes.get(client) ?? Infinity;
    return this.history.operations.every(
      (other) => other === operation || !isChange(other) || endOf(other) < operation.began.n,
    );
  }

  /**
   * Whether the old owner has deleted the shard. ErrStale counts too, because it can mean that an earlier delete took
   * effect even though its reply was ErrWrongLeader.
   */
  private isDeleted(shard: number, num: number): boolean {
    return this.moves
      .stepsOf(shard, { num })
      .some((step) => (step.verb === "delete" ? answerTo(step, "OK", "ErrStale") : answerTo(step, "ErrStale")));
  }
}

export const changesAreFinished = lawOnMessages(
  "A controller returns when its change is finished",
  (history) => {
    const returns = new Returns(history);
    return {
      crash: ({ server, n }) => void returns.crashes.set(server, n),
      ended: (operation) => (isChange(operation) ? returns.judge(operation) : undefined),
    };
  },
  { otherwise: queriesShowChanges, kind: "other" },
);

/** An index of the proposals, shard moves and published configurations in a run's history. */
import type { LawFinding, NodeId } from "raftlab/kit";
import { showResult, type Answer, type Call, type History, type Line, type Operation } from "../versioned/history";
import type { KeyLocator } from "../versioned/laws";
import { ALL_SHARDS, CONFIG_KEY, parseConfig, shardOf, canonicalConfig, type Config } from "./config";

export type Verb = "freeze" | "install" | "delete";

export const METHODS: Readonly<Record<Verb, string>> = {
  freeze: "ShardServer.freezeShard",
  install: "ShardServer.installShard",
  delete: "ShardServer.deleteShard",
};

/** The steps of a move, in order. */
export const VERBS: readonly Verb[] = ["freeze", "install", "delete"];

const VERB_OF_METHOD = new Map(VERBS.map((verb) => [METHODS[verb], verb]));

/** One step of a shard move: a freeze, install or delete request. */
export interface MoveRequest {
  verb: Verb;
  shard: number;
  num: number;
  group: string;
  call: Call;
}

/** A successful put of the published configuration. */
export interface Publication {
  config: Partial<Config> | undefined;
  call: Call;
}

/** Returns the first reply to a step that has one of the given statuses. */
export function answerTo({ call }: MoveRequest, ...statuses: string[]): Answer | undefined {
  return call.answers.find(({ reply }) => statuses.includes(reply.status as string));
}

/** Returns the highest configuration number among these steps, or 0. */
export function highestOf(steps: readonly MoveRequest[]): number {
  return steps.reduce((highest, { num }) => Math.max(highest, num), 0);
}

export class Moves {
  private readonly steps = new Map<Call, MoveRequest>();
  private readonly ofShard = new Map<number, MoveRequest[]>();
  private readonly puts = new Map<number, Call[]>();
  private readonly configPuts: Publication[] = [];
  private readonly groups = new Map<NodeId, string>();
  private read = 0;

  constructor(private readonly history: History) {
    for (const { name, servers } of history.run.groups) for (const id of servers) this.groups.set(id, name);
  }

  groupOf(server: NodeId): string {
    return this.groups.get(server)!;
  }

  stepOf(call: Call): MoveRequest | undefined {
    return this.current().steps.get(call);
  }

  /** Returns the steps for a shard that match the given fields, in the order in which they were sent. */
  stepsOf(shard: number, { verb, num, group }: Partial<MoveRequest> = {}): MoveRequest[] {
    const all = this.current().ofShard.get(shard) ?? [];
    return all.filter(
      (step) =>
        step.verb === (verb ?? step.verb) && step.num === (num ?? step.num) && step.group === (group ?? step.group),
    );
  }

  /** Returns the steps of all shards that were sent before an event. */
  sentBefore({ n }: { n: number }): MoveRequest[] {
    return ALL_SHARDS.flatMap((shard) => this.stepsOf(shard)).filter(({ call }) => call.sent.n < n);
  }

  /** Returns the highest configuration number among the matching steps, or 0. */
  highest(shard: number, fields: Partial<MoveRequest>): number {
    return highestOf(this.stepsOf(shard, fields));
  }

  /** Returns the first OK reply to any matching step. */
  firstOk(shard: number, fields: Partial<MoveRequest>): Answer | undefined {
    const answers = this.stepsOf(shard, fields).flatMap((step) => answerTo(step, "OK") ?? []);
    return answers.sort((a, b) => a.n - b.n).at(0);
  }

  /** Returns the clerks' puts to the keys of a shard. */
  putsOn(shard: number): readonly Call[] {
    return this.current().puts.get(shard) ?? [];
  }

  /** All published configurations, in order. */
  get publications(): Publication[] {
    const accepted = this.current().configPuts.filter(({ call }) => call.answers[0]?.reply.status === "OK");
    return accepted.sort((a, b) => a.call.answers[0].n - b.call.answers[0].n);
  }

  /**
   * Returns the published configuration with number `num`, or the latest one. The cast is safe, because a law has
   * checked it.
   */
  findPublished(num?: number): Config | undefined {
    const all = this.publications.map(({ config }) => config as Config | undefined);
    return num === undefined ? all.at(-1) : all.find((config) => config?.num === num);
  }

  /** Returns the operations that were given a configuration with number `num`. */
  proposals(num: unknown): Operation[] {
    return this.history.operations.filter(
      ({ op, args }) => (op === "changeConfigTo" || op === "initConfig") && (args[0] as Config).num === num,
    );
  }

  isProposed(config: Partial<Config> | undefined): boolean {
    return this.proposals(config?.num).some(({ args }) => canonicalConfig(args[0]) === canonicalConfig(config));
  }

  /**
   * Returns evidence lines for a shard's moves: each step that got a reply, and each publication that changed its
   * owner.
   */
  listMoves(shard: number): Line[] {
    const lines = this.stepsOf(shard).flatMap((step) =>
      step.call.answers
        .filter(({ reply }) => reply.status !== "ErrWrongLeader")
        .map((answer) => this.lineOf(step, answer)),
    );
    const moved = this.publications.filter(
      ({ config }, i, all) => config?.shards?.[shard] !== all[i - 1]?.config?.shards?.[shard],
    );
    return [...lines, ...moved.map((each) => this.lineOfPublication(each, shard))];
  }

  /** Returns an evidence line such as `C0: freeze shard 3 at G1 for configuration 2 → OK`. */
  lineOf({ verb, shard, num, group, call }: MoveRequest, answer?: Answer): Line {
    const end = answer === undefined ? "is sent" : `→ ${showResult(answer.reply)}`;
    const client = this.history.run.nameOf(call.client);
    const step = answer?.isToCopy ? `net: a copy of ${client}'s ${verb} of` : `${client}: ${verb}`;
    return { ...(answer ?? call.sent), text: `${step} shard ${shard} at ${group} for configuration ${num} ${end}` };
  }

  lineOfPublication({ config, call }: Publication, shard?: number): Line {
    const owner = shard === undefined ? "" : `: shard ${shard} is at ${String(config?.shards?.[shard])}`;
    return {
      ...call.answers[0],
      text: `${this.history.run.nameOf(call.client)} publishes configuration ${String(config?.num)}${owner}`,
    };
  }

  /** Adds a shard's moves to a finding as evidence. */
  about(shard: number, finding: LawFinding, kept: readonly Line[] = []): LawFinding {
    return { ...finding, ...this.history.evidence(this.listMoves(shard), kept) };
  }

  /**
   * Indexes any new requests. If the program has its own message formats, only steps that have the README's fields are
   * indexed.
   */
  private current(): this {
    for (; this.read < this.history.sent.length; this.read++) {
      const call = this.history.sent[this.read];
      const { method, args } = call;
      const verb = VERB_OF_METHOD.get(method);
      if (verb !== undefined && typeof args.shard === "number" && typeof args.num === "number") {
        const step = { verb, shard: args.shard, num: args.num, group: this.groupOf(call.to), call };
        this.steps.set(call, step);
        listAt(this.ofShard, step.shard).push(step);
      }
      if (this.history.run.hasOwnMessages) continue;
      if (method === "ShardServer.put") listAt(this.puts, shardOf(args.key as string)).push(call);
      if (method === "Store.put" && args.key === CONFIG_KEY)
        this.configPuts.push({ config: parseConfig(args.value), call });
    }
    return this;
  }
}

function listAt<Item>(lists: Map<number, Item[]>, shard: number): Item[] {
  if (!lists.has(shard)) lists.set(shard, []);
  return lists.get(shard)!;
}

const known = new WeakMap<History, Moves>();

/** Returns the index for a history. All laws of a run share it. */
export function movesIn(history: History): Moves {
  if (!known.has(history)) known.set(history, new Moves(history));
  return known.get(history)!;
}

function lastQueried({ operations }: History): Config | undefined {
  return operations.filter(({ op, ended }) => op === "query" && ended !== undefined).at(-1)?.result as
    | Config
    | undefined;
}

export const locateKey: KeyLocator = (history, key) => {
  const moves = movesIn(history);
  const shard = shardOf(key);
  const config = history.run.hasOwnMessages ? lastQueried(history) : moves.findPublished();
  const note = history.run.hasOwnMessages ? " (the last that any client queried)" : "";
  const owner =
    config === undefined ? "" : `, which configuration ${config.num}${note} gives to ${config.shards[shard]}`;
  return { sentence: ` The key is in shard ${shard}${owner}.`, lines: moves.listMoves(shard) };
};

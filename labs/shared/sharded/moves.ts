/** What the controllers of a run have proposed, sent and published, read from its history. */
import type { LawFinding, NodeId } from "raftlab/kit";
import { showResult, type Answer, type Call, type History, type Line, type Operation } from "../versioned/history";
import type { Whereabouts } from "../versioned/laws";
import { CONFIG_KEY, parsed, shardOf, textOf, type Config } from "./config";

export type Verb = "freeze" | "install" | "delete";

export const METHODS: Readonly<Record<Verb, string>> = {
  freeze: "ShardServer.freezeShard",
  install: "ShardServer.installShard",
  delete: "ShardServer.deleteShard",
};

const VERBS = new Map(Object.entries(METHODS).map(([verb, method]) => [method, verb as Verb]));

/** A call that is one step of a move. */
export interface Step {
  verb: Verb;
  shard: number;
  num: number;
  group: string;
  call: Call;
}

/** A write of the published configuration that the store has accepted. */
export interface Publication {
  config: Partial<Config> | undefined;
  call: Call;
}

/** Returns the first answer to a step that has one of these statuses. */
export function answerTo({ call }: Step, ...statuses: string[]): Answer | undefined {
  return call.answers.find(({ reply }) => statuses.includes(reply.status as string));
}

export class Moves {
  private readonly steps = new Map<Call, Step>();
  private readonly ofShard = new Map<number, Step[]>();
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

  stepOf(call: Call): Step | undefined {
    return this.current().steps.get(call);
  }

  /** Returns the steps for a shard that have these fields, in the order in which they were sent. */
  stepsOf(shard: number, { verb, num, group }: Partial<Step> = {}): Step[] {
    const all = this.current().ofShard.get(shard) ?? [];
    return all.filter(
      (step) =>
        step.verb === (verb ?? step.verb) && step.num === (num ?? step.num) && step.group === (group ?? step.group),
    );
  }

  /** Returns the highest number that a step has named. */
  highest(shard: number, fields: Partial<Step>): number {
    return this.stepsOf(shard, fields).reduce((highest, { num }) => Math.max(highest, num), 0);
  }

  /** Returns the first OK to any of the steps that have these fields. */
  firstOk(shard: number, fields: Partial<Step>): Answer | undefined {
    const answers = this.stepsOf(shard, fields).flatMap((step) => answerTo(step, "OK") ?? []);
    return answers.sort((a, b) => a.n - b.n).at(0);
  }

  /** Returns the puts of clerks on the keys of a shard. */
  putsOn(shard: number): readonly Call[] {
    return this.current().puts.get(shard) ?? [];
  }

  /** All that was published, in order. */
  get publications(): Publication[] {
    const accepted = this.current().configPuts.filter(({ call }) => call.answers[0]?.reply.status === "OK");
    return accepted.sort((a, b) => a.call.answers[0].n - b.call.answers[0].n);
  }

  /** Returns the published configuration of this number, or the latest one. A law has checked them. */
  published(num?: number): Config | undefined {
    const all = this.publications.map(({ config }) => config as Config | undefined);
    return num === undefined ? all.at(-1) : all.find((config) => config?.num === num);
  }

  /** Returns the operations that were given a configuration of this number. */
  proposals(num: unknown): Operation[] {
    return this.history.operations.filter(
      ({ op, args }) => (op === "changeConfigTo" || op === "initConfig") && (args[0] as Config).num === num,
    );
  }

  isProposed(config: Partial<Config> | undefined): boolean {
    return this.proposals(config?.num).some(({ args }) => textOf(args[0]) === textOf(config));
  }

  /** Tells how a shard has moved: each step that was answered, and each publication that gave it to another group. */
  story(shard: number): Line[] {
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

  /** `C0: freeze shard 3 at G1 for configuration 2 → OK` */
  lineOf({ verb, shard, num, group, call }: Step, answer?: Answer): Line {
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

  /** Adds the story of a shard to a finding. */
  about(shard: number, finding: LawFinding, kept: readonly Line[] = []): LawFinding {
    return { ...finding, ...this.history.evidence(this.story(shard), kept) };
  }

  /** Reads the calls that are new. If a program has messages of its own, it reads only the steps that have our fields. */
  private current(): this {
    for (; this.read < this.history.sent.length; this.read++) {
      const call = this.history.sent[this.read];
      const { method, args } = call;
      const verb = VERBS.get(method);
      if (verb !== undefined && typeof args.shard === "number" && typeof args.num === "number") {
        const step = { verb, shard: args.shard, num: args.num, group: this.groupOf(call.to), call };
        this.steps.set(call, step);
        listAt(this.ofShard, step.shard).push(step);
      }
      if (this.history.run.hasOwnMessages) continue;
      if (method === "ShardServer.put") listAt(this.puts, shardOf(args.key as string)).push(call);
      if (method === "Store.put" && args.key === CONFIG_KEY) this.configPuts.push({ config: parsed(args.value), call });
    }
    return this;
  }
}

function listAt<Item>(lists: Map<number, Item[]>, shard: number): Item[] {
  if (!lists.has(shard)) lists.set(shard, []);
  return lists.get(shard)!;
}

const known = new WeakMap<History, Moves>();

/** The laws of a run share one. */
export function movesIn(history: History): Moves {
  if (!known.has(history)) known.set(history, new Moves(history));
  return known.get(history)!;
}

function lastQueried({ operations }: History): Config | undefined {
  return operations.filter(({ op, ended }) => op === "query" && ended !== undefined).at(-1)?.result as
    Config | undefined;
}

export const whereabouts: Whereabouts = (history, key) => {
  const moves = movesIn(history);
  const [shard, config] = [shardOf(key), history.run.hasOwnMessages ? lastQueried(history) : moves.published()];
  const which = history.run.hasOwnMessages ? "the last queried configuration" : "configuration";
  const owner = config === undefined ? "" : `, which ${which} ${config.num} gives to ${config.shards[shard]}`;
  return { sentence: ` The key is in shard ${shard}${owner}.`, lines: moves.story(shard) };
};

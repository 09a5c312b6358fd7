/** A sharded store as a scenario drives it: a store for the configuration, groups of three, a controller and a clerk. */
import type { Clerk, GroupSetting, Json, Message, NodeId, ScenarioContext } from "raftlab/kit";
import { fieldsOf } from "../versioned/history";
import { versionIn, type GetResult, type PutResult } from "../versioned/operations";
import {
  ALL_SHARDS,
  balanced,
  CONFIG_KEY,
  FIRST_GROUP,
  keyIn,
  parsed,
  shardOf,
  shardsOf,
  tellOwners,
  type Config,
} from "./config";
import { isChange } from "./laws-of-queries";

const STORE_GROUP = "store";
const GROUP_SIZE = 3;

/** A controller may number its attempts. After so many different requests, a further one no longer counts as progress. */
const OWN_STEPS_MAX = 500;

/** Longer than any run. */
const FOREVER_MS = 4_000_000;

/** The settings of a scenario with the store on S0, and the groups G1, G2 and so on. */
export function withGroups(count: number): { servers: number; groups: GroupSetting[] } {
  const groups = Array.from({ length: count }, (_, i) => ({ name: `G${i + 1}`, size: GROUP_SIZE }));
  return { servers: 1 + count * GROUP_SIZE, groups: [{ name: STORE_GROUP, size: 1, runs: "store" }, ...groups] };
}

/** Returns the fields of a request or of a reply. */
export function bodyOf({ text }: Message): ReturnType<typeof fieldsOf> {
  return fieldsOf(JSON.parse(text));
}

export class Deployment {
  /** The published configuration. Before the first one it has number 0. */
  config: Config;
  /** The clerk that reads and writes unless a scenario names another. */
  clerk!: Clerk;
  /** The keys that have been written, or that somebody has tried to write. */
  readonly keys = new Set<string>();
  /** Groups of which no progress is demanded, because they are down. */
  private readonly off = new Set<string>();
  /** The steps of moves that were answered with OK. */
  private readonly steps = new Set<string>();
  /** The clients that were asked for a change. */
  private readonly changers = new Set<NodeId>();
  private operations = 0;
  /** Queries the configuration if the program has messages of its own, because the tester can't read it from these. */
  private observer: Clerk | undefined;
  /** A controller's operation has ended since the observer's last query. */
  private isOutdated = false;

  private constructor(
    readonly stage: ScenarioContext,
    /** The controller that changes go to. A scenario may replace it. */
    public controller: Clerk,
  ) {
    this.config = { num: 0, shards: ALL_SHARDS.map(() => FIRST_GROUP), groups: this.members([FIRST_GROUP]) };
    void this.follow();
  }

  /**
   * Publishes the first configuration, and writes a key into each of these shards.
   * @param off groups that are switched off first
   */
  static async start(stage: ScenarioContext, shards = ALL_SHARDS, off: readonly string[] = []): Promise<Deployment> {
    const store = new Deployment(stage, await stage.clients.other("controller"));
    if (stage.cluster.hasOwnMessages) store.observer = await stage.clients.other("controller");
    store.switchOff(...off);
    await store.ask(store.controller, "initConfig", store.moving({}));
    // A clerk may read the configuration as soon as it is made.
    store.clerk = await stage.clients.clerk();
    for (const shard of shards) await store.write(keyIn(shard));
    return store;
  }

  // ---- configurations ----

  /** The names of all groups of the run. */
  get names(): string[] {
    return this.stage.groups.all.map(({ name }) => name).filter((name) => name !== STORE_GROUP);
  }

  ownerOf(key: string): string {
    return this.config.shards[shardOf(key)];
  }

  /** Returns the next configuration, in which these shards have these owners. */
  moving(owners: Readonly<Record<number, string>>, { num, shards, groups } = this.config): Config {
    const members = this.members([...Object.keys(groups), ...Object.values(owners)]);
    return { num: num + 1, shards: shards.map((owner, shard) => owners[shard] ?? owner), groups: members };
  }

  /** Returns the next configuration, in which exactly these groups have equal shares. */
  among(...names: string[]): Config {
    return { num: this.config.num + 1, shards: balanced(this.config.shards, names), groups: this.members(names) };
  }

  /** Returns the next configuration, in which each of these shards goes to another group. */
  shuffling(shards: readonly number[], config = this.config): Config {
    const other = (shard: number): string =>
      this.stage.cluster.dice.pick(this.names.filter((name) => name !== config.shards[shard]));
    return this.moving(Object.fromEntries(shards.map((shard) => [shard, other(shard)])), config);
  }

  private members(names: readonly string[]): Config["groups"] {
    const { cluster, groups } = this.stage;
    return Object.fromEntries(names.map((name) => [name, groups.serversOf(name).map((id) => cluster.name(id))]));
  }

  // ---- operations ----

  /** Begins an operation, and demands nothing. */
  async begin<Result = Json>(client: Clerk, op: string, ...args: Json[]): Promise<Result> {
    if (isChange({ op })) this.changers.add(client.id);
    const result = await client.ask<Result>(op, ...args);
    this.operations++;
    this.isOutdated ||= isChange({ op });
    return result;
  }

  /** Demands that these clients get their answers. The time begins anew after each step of a move and each operation. */
  answered(...clients: Clerk[]): Promise<void> {
    const answered = this.demandAnswers(clients);
    return this.observer === undefined ? answered : answered.then(() => this.observe(this.observer!));
  }

  private async observe(observer: Clerk): Promise<void> {
    // The operations that have just ended note that only now.
    await this.stage.cluster.waitUpTo(1, () => false);
    if (!this.isOutdated || observer.open !== undefined) return;
    this.isOutdated = false;
    const queried = observer.ask<Config | null>("query");
    await this.demandAnswers([observer]);
    const config = await queried;
    if ((config?.num ?? 0) > this.config.num) this.config = config!;
  }

  private demandAnswers(clients: readonly Clerk[]): Promise<void> {
    const by = [STORE_GROUP, ...this.names].filter((name) => !this.off.has(name));
    return this.stage.groups.answer(clients, { by, steps: () => this.steps.size + this.operations });
  }

  /** Begins an operation, and demands its answer. */
  async ask<Result = Json>(client: Clerk, op: string, ...args: Json[]): Promise<Result> {
    const result = this.begin<Result>(client, op, ...args);
    await this.answered(client);
    return result;
  }

  /** Demands that a task ends, which consists of these clients' operations and of short pauses. */
  async finish(task: Promise<unknown>, clients: readonly Clerk[]): Promise<void> {
    let isDone = false;
    const end = (): boolean => (isDone = true);
    task.then(end, end);
    while (!isDone) {
      await this.answered(...clients);
      await this.stage.cluster.waitUpTo(10, () => isDone);
    }
    await task;
  }

  async change(config: Config): Promise<void> {
    await this.ask(this.controller, "changeConfigTo", config);
  }

  /** Starts a controller, and lets it finish what others have begun. Changes go to it from now on. */
  async newController(): Promise<Clerk> {
    this.controller = await this.stage.clients.other("controller");
    await this.ask(this.controller, "initController");
    return this.controller;
  }

  read(key: string, clerk = this.clerk): Promise<GetResult> {
    return this.ask<GetResult>(clerk, "get", key);
  }

  /** Reads a key's version, and puts a new value. */
  async write(key: string, sizeBytes = 0): Promise<void> {
    const version = this.keys.has(key) ? versionIn(await this.read(key)) : 0;
    const put = this.beginPut(this.clerk, key, version, sizeBytes);
    await this.answered(this.clerk);
    await put;
  }

  /** Begins a put with a value that no other put has. */
  beginPut(clerk: Clerk, key: string, version: number, sizeBytes = 0): Promise<PutResult> {
    this.keys.add(key);
    return this.begin<PutResult>(clerk, "put", key, this.stage.cluster.command("v", sizeBytes), version);
  }

  /** Reads every key. The laws judge the results. */
  async readAll(clerk = this.clerk): Promise<void> {
    for (const key of this.keys) await this.read(key, clerk);
  }

  /** Returns a new clerk that has read a key, so that it may remember the configuration and a leader. */
  async acquainted(key: string): Promise<Clerk> {
    const clerk = await this.stage.clients.clerk();
    await this.read(key, clerk);
    return clerk;
  }

  // ---- groups ----

  servers(...names: string[]): NodeId[] {
    return this.stage.groups.serversOf(...names);
  }

  /** The server that holds the configuration. */
  get storeServer(): NodeId {
    return this.servers(STORE_GROUP)[0];
  }

  leader(name: string): Promise<NodeId> {
    return this.stage.groups.demands(name).leader();
  }

  /** Crashes all servers of these groups. */
  switchOff(...names: string[]): void {
    for (const name of names) this.off.add(name);
    for (const id of this.servers(...names)) this.stage.cluster.crash(id);
  }

  async switchOn(...names: string[]): Promise<void> {
    await this.stage.cluster.restart(...this.servers(...names));
    for (const name of names) this.off.delete(name);
  }

  async restart(...names: string[]): Promise<void> {
    this.switchOff(...names);
    await this.switchOn(...names);
  }

  /** Reads the clients' messages as they are sent, and writes each new configuration into the trace. */
  private async follow(): Promise<void> {
    const { cluster } = this.stage;
    const { seen } = cluster.capture({ where: ({ from, to }) => from >= cluster.size || to >= cluster.size });
    const requests = new Map<number, Message>();
    let read = 0;
    const next = (): Config | undefined => {
      for (; read < seen.length; read++) {
        const message = seen[read];
        if (message.part === "request") requests.set(message.call, message);
        else if (requests.has(message.call)) this.note(requests.get(message.call)!, message);
      }
      return this.config;
    };
    for (let told = this.config; ; told = this.config) {
      await cluster.waitUpTo(FOREVER_MS, () => next() !== told);
      const owns = this.names.map((name) => [name, shardsOf(name, this.config).map(String)]);
      this.stage.groups.assign(
        `configuration ${this.config.num}: ${tellOwners(this.config)}`,
        Object.fromEntries(owns) as Record<string, string[]>,
      );
    }
  }

  /** The tester may not be able to read a step of such a program. So each new request of a controller to a group counts as one. */
  private noteOwn({ from, to, method, text }: Message): void {
    if (!this.changers.has(from) || to === this.storeServer || this.steps.size >= OWN_STEPS_MAX) return;
    this.steps.add(`${method} ${text}`);
  }

  /** Notes a request that was answered. The laws have seen it before. */
  private note(request: Message, reply: Message): void {
    if (this.stage.cluster.hasOwnMessages) return this.noteOwn(request);
    if (bodyOf(reply).status !== "OK") return;
    const { key, value, shard, num } = bodyOf(request);
    if (request.method.endsWith("Shard")) this.steps.add(JSON.stringify([request.method, shard, num]));
    const config = request.method === "Store.put" && key === CONFIG_KEY ? parsed(value) : undefined;
    if (config?.num === this.config.num + 1 && Array.isArray(config.shards))
      this.config = { num: config.num, shards: config.shards, groups: config.groups! };
  }
}

/** A test's handle on a sharded store: the configuration store, groups of three servers, a controller and a clerk. */
import {
  reliable,
  type Clerk,
  type Json,
  type Message,
  type NodeId,
  type ScenarioContext,
  type ScenarioData,
} from "raftlab/kit";
import { fieldsOf } from "../versioned/history";
import { versionIn, type GetResult, type PutResult } from "../versioned/store";
import {
  ALL_SHARDS,
  balanced,
  CONFIG_KEY,
  describeOwners,
  FIRST_GROUP,
  keyIn,
  parseConfig,
  shardOf,
  shardsOf,
  type Config,
} from "./config";
import { isChange } from "./laws-of-queries";

const STORE_GROUP = "store";
const GROUP_SIZE = 3;

/**
 * The maximum number of distinct requests that count as progress. Without a limit, a controller that puts a counter in
 * its retries would always seem to make progress.
 */
const OWN_STEPS_MAX = 500;

/** Longer than any run. */
const FOREVER_MS = 4_000_000;

/**
 * Returns the settings for a test with the configuration store on S0, and `count` groups named G1, G2 and so on. The
 * network is reliable, unless the test sets another one.
 */
export function withGroups(count: number): Pick<ScenarioData, "servers" | "groups" | "network"> {
  const groups = Array.from({ length: count }, (_, i) => ({ name: `G${i + 1}`, size: GROUP_SIZE }));
  return {
    servers: 1 + count * GROUP_SIZE,
    groups: [{ name: STORE_GROUP, size: 1, runs: "store" }, ...groups],
    network: reliable,
  };
}

/** Returns the fields of a request or of a reply. */
function bodyOf({ text }: Message): ReturnType<typeof fieldsOf> {
  return fieldsOf(JSON.parse(text));
}

/** Selects the replies with this status. */
export function hasStatus(status: string): (reply: Message) => boolean {
  return (reply) => bodyOf(reply).status === status;
}

export class Deployment {
  /** The published configuration. Its number is 0 until the first one is published. */
  config: Config;
  /** The default clerk for reads and writes. */
  clerk!: Clerk;
  /** The keys of all puts so far, whether they succeeded or not. */
  readonly keys = new Set<string>();
  /** The groups that are down, and so don't have to make progress. */
  private readonly off = new Set<string>();
  /** The freeze, install and delete requests that got OK. */
  private readonly steps = new Set<string>();
  /** The clients that have been asked to change the configuration. */
  private readonly changers = new Set<NodeId>();
  private operations = 0;
  /**
   * The client that queries the configuration when the program has its own message formats, which the tester can't
   * parse.
   */
  private observer: Clerk | undefined;
  /** Whether a controller's operation has finished since the observer's last query. */
  private isOutdated = false;

  private constructor(
    readonly context: ScenarioContext,
    /** The controller that makes the changes. A test may replace it. */
    public controller: Clerk,
  ) {
    this.config = { num: 0, shards: ALL_SHARDS.map(() => FIRST_GROUP), groups: this.members([FIRST_GROUP]) };
    void this.follow();
  }

  /**
   * Publishes the first configuration, and writes one key to each of `shards`.
   *
   * @param meanwhile injects faults into `initConfig`, which hasn't sent anything yet
   */
  static async start(
    context: ScenarioContext,
    shards = ALL_SHARDS,
    meanwhile?: (store: Deployment) => unknown,
  ): Promise<Deployment> {
    const store = new Deployment(context, await context.clients.other("controller"));
    if (context.cluster.hasOwnMessages) store.observer = await context.clients.other("controller");
    void store.begin(store.controller, "initConfig", store.moving({}));
    await meanwhile?.(store);
    await store.awaitAnswers(store.controller);
    // Create the clerk only now, because its constructor may read the configuration.
    store.clerk = await context.clients.clerk();
    for (const shard of shards) await store.write(keyIn(shard));
    return store;
  }

  // ---- configurations ----

  /** The names of all shard groups in the run. */
  get names(): string[] {
    return this.context.groups.all.map(({ name }) => name).filter((name) => name !== STORE_GROUP);
  }

  ownerOf(key: string): string {
    return this.config.shards[shardOf(key)];
  }

  /** Returns the next configuration, with the given shards assigned to the given owners. */
  moving(owners: Readonly<Record<number, string>>, { num, shards, groups } = this.config): Config {
    const members = this.members([...Object.keys(groups), ...Object.values(owners)]);
    return { num: num + 1, shards: shards.map((owner, shard) => owners[shard] ?? owner), groups: members };
  }

  /** Returns the next configuration, with the shards divided evenly among exactly the given groups. */
  among(...names: string[]): Config {
    return { num: this.config.num + 1, shards: balanced(this.config.shards, names), groups: this.members(names) };
  }

  /** Returns the next configuration, with each of the given shards moved to a random other group. */
  shuffling(shards: readonly number[], config = this.config): Config {
    const other = (shard: number): string =>
      this.context.cluster.rng.pick(this.names.filter((name) => name !== config.shards[shard]));
    return this.moving(Object.fromEntries(shards.map((shard) => [shard, other(shard)])), config);
  }

  /** Returns the next configuration, in which a group joins and takes over all shards of `group`, which leaves. */
  replacing(group: string): Config {
    const { num, shards, groups } = this.config;
    const successor = this.names.find((name) => !(name in groups))!;
    const replace = (name: string): string => (name === group ? successor : name);
    return { num: num + 1, shards: shards.map(replace), groups: this.members(Object.keys(groups).map(replace)) };
  }

  private members(names: readonly string[]): Config["groups"] {
    const { cluster, groups } = this.context;
    return Object.fromEntries(names.map((name) => [name, groups.serversOf(name).map((id) => cluster.name(id))]));
  }

  // ---- operations ----

  /** Starts an operation, with no time limit. */
  async begin<Result = Json>(client: Clerk, op: string, ...args: Json[]): Promise<Result> {
    if (isChange({ op })) this.changers.add(client.id);
    const result = await client.ask<Result>(op, ...args);
    this.operations++;
    this.isOutdated ||= isChange({ op });
    return result;
  }

  /**
   * Checks that the clients' operations complete in time. Each step of a move and each completed operation resets the
   * time limit.
   */
  awaitAnswers(...clients: Clerk[]): Promise<void> {
    const answered = this.demandAnswers(clients);
    return this.observer === undefined ? answered : answered.then(() => this.observe(this.observer!));
  }

  private async observe(observer: Clerk): Promise<void> {
    // Let `begin` finish its bookkeeping for the operations that have just completed.
    await this.context.cluster.waitUpTo(1, () => false);
    if (!this.isOutdated || observer.open !== undefined) return;
    this.isOutdated = false;
    const queried = observer.ask<Config | null>("query");
    await this.demandAnswers([observer]);
    const config = await queried;
    if ((config?.num ?? 0) > this.config.num) this.config = config!;
  }

  private demandAnswers(clients: readonly Clerk[]): Promise<void> {
    const by = [STORE_GROUP, ...this.names].filter((name) => !this.off.has(name));
    return this.context.groups.answer(clients, { by, steps: () => this.steps.size + this.operations });
  }

  /** Starts an operation, and checks that it completes in time. */
  async ask<Result = Json>(client: Clerk, op: string, ...args: Json[]): Promise<Result> {
    const result = this.begin<Result>(client, op, ...args);
    await this.awaitAnswers(client);
    return result;
  }

  /** Checks that a task completes. The task must consist of the given clients' operations and short sleeps. */
  async finish(task: Promise<unknown>, clients: readonly Clerk[]): Promise<void> {
    let isDone = false;
    const end = (): boolean => (isDone = true);
    task.then(end, end);
    while (!isDone) {
      await this.awaitAnswers(...clients);
      await this.context.cluster.waitUpTo(10, () => isDone);
    }
    await task;
  }

  async change(config: Config): Promise<void> {
    await this.ask(this.controller, "changeConfigTo", config);
  }

  /** Gives the change to the current controller, and doesn't wait for it. */
  beginChange(config: Config): void {
    void this.begin(this.controller, "changeConfigTo", config);
  }

  /**
   * Starts a new controller, and lets it finish any incomplete change. All later changes go through this controller.
   */
  async newController(): Promise<Clerk> {
    this.controller = await this.context.clients.other("controller");
    await this.ask(this.controller, "initController");
    return this.controller;
  }

  read(key: string, clerk = this.clerk): Promise<GetResult> {
    return this.ask<GetResult>(clerk, "get", key);
  }

  /** Reads a key, and returns its version, or 0 if it doesn't exist. */
  async readVersion(key: string, clerk = this.clerk): Promise<number> {
    return versionIn(await this.read(key, clerk));
  }

  /** Reads a key's version, and puts a new value. */
  async write(key: string, sizeBytes = 0): Promise<void> {
    const version = this.keys.has(key) ? await this.readVersion(key) : 0;
    const put = this.beginPut(this.clerk, key, version, sizeBytes);
    await this.awaitAnswers(this.clerk);
    await put;
  }

  /** Starts a put with a unique value. */
  beginPut(clerk: Clerk, key: string, version: number, sizeBytes = 0): Promise<PutResult> {
    this.keys.add(key);
    return this.begin<PutResult>(clerk, "put", key, this.context.cluster.command("v", sizeBytes), version);
  }

  /** Reads every key. The laws check the results. */
  async readAll(clerk = this.clerk): Promise<void> {
    for (const key of this.keys) await this.read(key, clerk);
  }

  /** Returns a new clerk that has read `key`, so it may have cached the configuration and a leader. */
  async warmClerk(key: string): Promise<Clerk> {
    const clerk = await this.context.clients.clerk();
    await this.read(key, clerk);
    return clerk;
  }

  // ---- groups ----

  servers(...names: string[]): NodeId[] {
    return this.context.groups.serversOf(...names);
  }

  /** The server that holds the configuration. */
  get storeServer(): NodeId {
    return this.servers(STORE_GROUP)[0];
  }

  leader(name: string): Promise<NodeId> {
    return this.context.groups.demands(name).leader();
  }

  /** Crashes all servers of the given groups. */
  switchOff(...names: string[]): void {
    for (const name of names) this.off.add(name);
    for (const id of this.servers(...names)) this.context.cluster.crash(id);
  }

  async switchOn(...names: string[]): Promise<void> {
    await this.context.cluster.restart(...this.servers(...names));
    for (const name of names) this.off.delete(name);
  }

  async restart(...names: string[]): Promise<void> {
    this.switchOff(...names);
    await this.switchOn(...names);
  }

  /** Watches the clients' messages, and records each new configuration in the trace. */
  private async follow(): Promise<void> {
    const { cluster } = this.context;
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
    for (let published = this.config; ; published = this.config) {
      await cluster.waitUpTo(FOREVER_MS, () => next() !== published);
      const owns = this.names.map((name) => [name, shardsOf(name, this.config).map(String)]);
      this.context.groups.assign(
        `configuration ${this.config.num}: ${describeOwners(this.config)}`,
        Object.fromEntries(owns) as Record<string, string[]>,
      );
    }
  }

  /**
   * Counts each distinct request from a controller to a group as progress, for programs whose messages the tester can't
   * parse.
   */
  private noteOwn({ from, to, method, text }: Message): void {
    if (!this.changers.has(from) || to === this.storeServer || this.steps.size >= OWN_STEPS_MAX) return;
    this.steps.add(`${method} ${text}`);
  }

  /**
   * Records a request and its reply. Their fields can be trusted, because the laws have already checked both messages.
   */
  private note(request: Message, reply: Message): void {
    if (this.context.cluster.hasOwnMessages) return this.noteOwn(request);
    if (bodyOf(reply).status !== "OK") return;
    const { key, value, shard, num } = bodyOf(request);
    if (request.method.endsWith("Shard")) this.steps.add(JSON.stringify([request.method, shard, num]));
    const config = request.method === "Store.put" && key === CONFIG_KEY ? parseConfig(value) : undefined;
    if (config?.num === this.config.num + 1 && Array.isArray(config.shards))
      this.config = { num: config.num, shards: config.shards, groups: config.groups! };
  }
}

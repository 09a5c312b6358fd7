/** Steps in which a party that a client waits for is away: a group, one of its servers, or the configuration store. */
import type { Clerk, Cluster, Message, Selector } from "raftlab/kit";
import { keyIn, type Config } from "./config";
import type { Deployment } from "./deployment";
import { GO_LABS_OUTAGE_MS } from "./giving-up";
import { METHODS, VERBS, type Verb } from "./moves";
import { STEER_MS, untilArrived } from "./steps";

/**
 * A change needs about four distinct requests to the store. The limit is for a controller that numbers its requests.
 */
const STORE_REQUESTS_MAX = 6;

/**
 * How long an absence lasts. It outlasts a hundred rounds of retries, or a deadline of 30 s. A program written for
 * MIT's labs may limit its retries, so it gets no more than that course's tests use.
 */
export function awayMs({ hasOwnMessages }: Pick<Cluster, "hasOwnMessages">): number {
  return hasOwnMessages ? GO_LABS_OUTAGE_MS : 32_000;
}

/** Returns the group that gets one step of a shard's move to `config`. */
export function groupAt(store: Deployment, verb: Verb, shard: number, config: Config): string {
  return (verb === "install" ? config : store.config).shards[shard];
}

/** Waits until a matching message is in flight, and returns it. Gives up when the controller's operation is over. */
async function nextMessage(
  { context: { cluster }, controller }: Deployment,
  selector: Selector,
): Promise<Message | undefined> {
  const messages = cluster.capture(selector);
  await cluster.waitUpTo(STEER_MS, () => messages.seen.length > 0 || controller.open === undefined);
  messages.close();
  return messages.seen.at(0);
}

/**
 * Starts a change, and waits until a matching message is in flight. Returns false if the change has no such message.
 */
export async function changeUntil(store: Deployment, config: Config, selector: Selector): Promise<boolean> {
  store.beginChange(config);
  const message = await nextMessage(store, selector);
  return store.context.cluster.mark("the change gets to the chosen step", message !== undefined);
}

/** Starts a change, and crashes its controller when it sends the request for a step. The successor is still idle. */
export async function abandonChange(store: Deployment, config: Config, verb: Verb): Promise<void> {
  await changeUntil(store, config, { method: METHODS[verb] });
  store.context.cluster.crash(store.controller.id);
  await untilArrived(store);
  store.controller = await store.context.clients.other("controller");
}

/**
 * Moves a shard. The group that is about to get the request for a step is down for a long time, and `clerks` wait too.
 */
export async function groupAwayAt(
  store: Deployment,
  verb: Verb,
  shard: number,
  clerks?: [Clerk, Clerk],
): Promise<void> {
  const key = keyIn(shard);
  const config = store.shuffling([shard]);
  const group = groupAt(store, verb, shard, config);
  const version = await store.readVersion(key);
  if (await changeUntil(store, config, { method: METHODS[verb] })) {
    if (clerks !== undefined) {
      void store.begin(clerks[0], "get", key);
      void store.beginPut(clerks[1], key, version);
    }
    await groupsAway(store, group);
  }
  await store.awaitAnswers(store.controller, ...(clerks ?? []));
}

/**
 * A new controller recovers a move. At each step, the group that is about to get the request is down for a long time.
 */
export async function recoveryWaitsAtEachStep(store: Deployment, shard: number): Promise<void> {
  const config = store.shuffling([shard]);
  const groups = VERBS.map((verb) => groupAt(store, verb, shard, config));
  await abandonChange(store, config, "freeze");
  void store.begin(store.controller, "initController");
  for (const [i, verb] of VERBS.entries()) {
    const request = await nextMessage(store, { from: store.controller.id, method: METHODS[verb] });
    if (store.context.cluster.mark("the recovery gets to the chosen step", request !== undefined))
      await groupsAway(store, groups[i]);
  }
  await store.awaitAnswers(store.controller);
}

/**
 * Shuts groups down for a long time. The others soon go down too. Otherwise their heartbeats, and the log entries of a
 * client that polls them, could exhaust a correct program's CPU time.
 */
async function groupsAway(store: Deployment, ...groups: string[]): Promise<void> {
  const { cluster } = store.context;
  store.switchOff(...groups);
  await cluster.sleep(GO_LABS_OUTAGE_MS);
  if (awayMs(cluster) > GO_LABS_OUTAGE_MS) {
    store.switchOff(...store.names);
    await cluster.sleep(awayMs(cluster) - GO_LABS_OUTAGE_MS);
  }
  await store.switchOn(...store.names);
}

/**
 * Makes the configuration store unreachable for a long time. The groups are down meanwhile, which keeps the trace
 * short.
 */
export async function storeAway(store: Deployment): Promise<void> {
  const { cluster } = store.context;
  cluster.disconnect(store.storeServer);
  await groupsAway(store, ...store.names);
  for (const group of store.names) await store.leader(group);
  cluster.reconnect(store.storeServer);
}

/** Starts an operation of the controller. The store is away for a long time at each distinct request that it gets. */
export async function storeAwayAtEachRequest(store: Deployment, op: string, ...args: Config[]): Promise<void> {
  const { controller } = store;
  const known = new Set<string>();
  const isNew = ({ text }: Message): boolean => !known.has(text);
  void store.begin(controller, op, ...args);
  while (known.size < STORE_REQUESTS_MAX) {
    const request = await nextMessage(store, { from: controller.id, to: store.storeServer, where: isNew });
    if (request === undefined) break;
    known.add(request.text);
    await storeAway(store);
  }
  await store.awaitAnswers(controller);
}

/**
 * Moves a shard. The leader that gets the request for a step is partitioned from its group.
 *
 * @param until when the partition heals
 */
export async function leaderAwayAt(
  store: Deployment,
  verb: Verb,
  shard: number,
  until: "deposed" | "moved",
): Promise<void> {
  const { cluster } = store.context;
  const config = store.shuffling([shard]);
  const group = groupAt(store, verb, shard, config);
  const leader = await store.leader(group);
  if (await changeUntil(store, config, { to: leader, method: METHODS[verb] })) {
    cluster.partition(
      [leader],
      store.servers(group).filter((id) => id !== leader),
    );
    await (until === "deposed" ? store.leader(group) : store.awaitAnswers(store.controller));
    cluster.heal();
  }
  await store.awaitAnswers(store.controller);
  await store.write(keyIn(shard));
}

/**
 * Moves a shard while each group's first server is down, then its second, and so on. Each time, a new clerk reads and
 * writes.
 */
export async function eachServerAway(store: Deployment, shard: number): Promise<void> {
  const { cluster, clients } = store.context;
  for (const position of store.servers(store.names[0]).keys()) {
    const away = store.names.map((group) => store.servers(group)[position]);
    for (const id of away) cluster.crash(id);
    await store.change(store.shuffling([shard]));
    const version = await store.readVersion(keyIn(shard), await clients.clerk());
    await store.ask(await clients.clerk(), "put", keyIn(shard), cluster.command("v"), version);
    await cluster.restart(...away);
  }
}

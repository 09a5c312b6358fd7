/**
 * Shared steps for the tests of the sharded store, which run them on different networks and with different numbers of
 * clerks.
 */
import type { Clerk, Hold, Message, ScenarioContext } from "raftlab/kit";
import { untilHeld, untilSeen } from "../cluster-steps";
import { watchSnapshots } from "../small-state";
import { ALL_SHARDS, FIRST_GROUP, keyIn, type Config } from "./config";
import { Deployment, hasStatus } from "./deployment";
import { METHODS, type Verb } from "./moves";
import { withTraffic } from "./traffic";

/** The maximum latency of a message, on every network that these tests use. */
export const IN_FLIGHT_MS = 50;

/** The time limit for a setup step. It allows for an election, and for a clerk to try every server of a group. */
export const STEER_MS = 10_000;

/** Four shards, chosen so that every group that joins gets some of them. */
export const SOME_SHARDS: readonly number[] = [2, 5, 7, 11];

/** Starts the service, with a key in one random shard. Returns it with that shard. */
export async function startWithShard(context: ScenarioContext): Promise<[Deployment, number]> {
  const shard = context.cluster.rng.pick(ALL_SHARDS);
  return [await Deployment.start(context, [shard]), shard];
}

/** Starts the service, with a key in each of `count` random shards. Returns it with those shards. */
export async function startWithShards(context: ScenarioContext, count: number): Promise<[Deployment, number[]]> {
  const shards = context.cluster.rng.sample(ALL_SHARDS, count);
  return [await Deployment.start(context, shards), shards];
}

/** Begins a change, and holds its install request. The shard is then frozen, and no group serves it. */
export async function holdInstall(store: Deployment, config: Config): Promise<Hold> {
  const { cluster } = store.context;
  const installs = cluster.hold({ from: store.controller.id, method: METHODS.install });
  store.beginChange(config);
  await untilHeld(cluster, "the install is held", installs, STEER_MS);
  return installs;
}

/**
 * Waits for an old controller's last message to arrive, since a new controller can't know about a message in flight.
 */
export function untilArrived({ context }: Deployment): Promise<void> {
  return context.cluster.waitUpTo(IN_FLIGHT_MS, () => false);
}

/**
 * Shuts a group down. The other groups' keys must stay readable, and a read of this group's key must wait until it
 * restarts.
 */
export async function outage(store: Deployment, group: string): Promise<void> {
  const { cluster, clients } = store.context;
  cluster.step(`${group} is shut down`);
  store.switchOff(group);
  const isTheirs = (key: string): boolean => store.ownerOf(key) === group;
  const waiting = await clients.clerk();
  void store.begin(waiting, "get", [...store.keys].find(isTheirs)!);
  for (const key of [...store.keys].filter((each) => !isTheirs(each))) await store.read(key);
  await clients.unanswered([waiting], 300);
  await store.switchOn(group);
  await store.awaitAnswers(waiting);
}

/** All groups join one by one. Then they leave one by one, and each is shut down as soon as it has left. */
export async function joinsAndLeaves(context: ScenarioContext, shards = ALL_SHARDS): Promise<void> {
  const store = await Deployment.start(context, shards);
  const { names } = store;
  for (let count = 2; count <= names.length; count++) await store.change(store.among(...names.slice(0, count)));
  await outage(store, store.config.shards[context.cluster.rng.pick(shards)]);
  for (let count = names.length - 1; count >= 1; count--) {
    await store.change(store.among(...names.slice(0, count)));
    store.switchOff(names[count]);
  }
  await store.readAll();
}

/** Clerks work on several keys while those keys' shards keep moving. */
export async function clerksDuringMoves(context: ScenarioContext, clerks: number, changes: number): Promise<void> {
  const { cluster } = context;
  const [store, shards] = await startWithShards(context, 3);
  await withTraffic(store, { clerks, shards, thinkMs: cluster.isLossy ? 100 * clerks : 12 * clerks }, async () => {
    for (let change = 0; change < changes; change++) {
      await store.change(store.shuffling(cluster.rng.sample(shards, 2)));
      await cluster.sleep(cluster.isLossy ? 300 : 80);
    }
  });
}

/** Writes a key until each of `servers` has saved a new snapshot, which covers all earlier operations. */
export async function untilSnapshots(
  store: Deployment,
  key: string,
  servers = store.servers(store.ownerOf(key)),
): Promise<void> {
  const { cluster, groups } = store.context;
  const group = store.ownerOf(key);
  await groups.demands(group).applied(Math.max(...servers.map((id) => cluster.server(id).applied)));
  // The write makes the next snapshot differ from the last one.
  await store.write(key);
  const isDone = watchSnapshots(cluster, servers);
  for (let writes = 0; writes < 40 && !isDone(); writes++) await store.write(key, 200);
  cluster.mark("every server of the group has a new snapshot", isDone());
}

/**
 * Moves a shard to G2, back to G1 and to G2 again, with a write after each move. After each move, all earlier requests
 * of the kinds in `verbs` are redelivered to every server of their group.
 *
 * @param before called with one key of each group before the old requests arrive
 * @param isOnlyOlder whether to leave out the requests of the latest move
 */
export async function lateSteps(
  store: Deployment,
  verbs: readonly Verb[],
  before?: (key: string) => Promise<void>,
  isOnlyOlder = false,
): Promise<void> {
  const { cluster } = store.context;
  const [shard, atFirst, atSecond] = cluster.rng.sample(ALL_SHARDS, 3);
  await store.change(store.moving({ [atSecond]: "G2" }));
  await store.write(keyIn(shard));
  // A program with its own message formats may use other names for these requests.
  const isUnknownStep = ({ from, to, method }: Message): boolean =>
    cluster.hasOwnMessages &&
    from === store.controller.id &&
    to !== store.storeServer &&
    !Object.values(METHODS).includes(method);
  const { seen } = cluster.capture({
    part: "request",
    where: (request) => verbs.some((verb) => METHODS[verb] === request.method) || isUnknownStep(request),
  });
  for (const owner of ["G2", FIRST_GROUP, "G2"]) {
    const older = [...seen];
    await store.change(store.moving({ [shard]: owner }));
    await store.write(keyIn(shard));
    for (const each of before === undefined ? [] : [atFirst, atSecond]) await before!(keyIn(each));
    for (const group of store.names) await store.leader(group);
    await cluster.deliverAgain(toAllServers(store, isOnlyOlder ? older : seen), { thenWaitMs: 200 });
    await store.write(keyIn(shard));
  }
  await store.readAll();
}

/**
 * Restarts the group that owns `key` from fresh snapshots, so that it can't recover its configuration numbers from its
 * log.
 */
export async function restartFromSnapshots(store: Deployment, key: string): Promise<void> {
  await untilSnapshots(store, key);
  await store.restart(store.ownerOf(key));
}

/** Copies each distinct request to all servers in the recipient's group, because the leader may have changed. */
export function toAllServers(store: Deployment, requests: readonly Message[]): Message[] {
  const groupOf = ({ to }: Message) => store.context.groups.all.find(({ servers }) => servers.includes(to))!;
  const different = new Map(requests.map((each) => [`${each.method} ${each.text} ${groupOf(each).name}`, each]));
  return [...different.values()].flatMap((request) => groupOf(request).servers.map((to) => ({ ...request, to })));
}

/** Starts a change that gets stuck, because it needs a group that is down. */
export async function hangingChange(store: Deployment, config: Config, down: string): Promise<void> {
  const { cluster } = store.context;
  store.switchOff(down);
  const calls = cluster.capture({ from: store.controller.id, to: store.servers(down) });
  store.beginChange(config);
  await untilSeen(cluster, "the controller sends a request to the group that is down", calls, STEER_MS);
  calls.close();
}

/**
 * G2's join gets stuck, and its controller is disconnected. A new controller finishes the join, and a clerk writes.
 * Returns the old controller.
 */
export async function overtakenJoin(store: Deployment): Promise<Clerk> {
  const old = store.controller;
  await hangingChange(store, store.among("G1", "G2"), "G2");
  store.context.cluster.disconnect(old.id);
  await store.switchOn("G2");
  await store.newController();
  for (const key of store.keys) await store.write(key);
  return old;
}

/** The options of {@link interruptedChanges}. */
interface Interruptions {
  rounds: number;
  clerks: number;
  /** Whether the old controller is reconnected after the next change. */
  comesBack: boolean;
}

/**
 * In each round, a change gets stuck and its controller is disconnected. A new controller finishes the change and makes
 * another.
 */
export async function interruptedChanges(
  context: ScenarioContext,
  { rounds, clerks, comesBack }: Interruptions,
): Promise<void> {
  const { cluster } = context;
  const [store, shards] = await startWithShards(context, 2);
  await withTraffic(store, { clerks, shards, thinkMs: cluster.isLossy ? 800 : 250 }, async () => {
    for (let round = 0; round < rounds; round++) {
      const old = store.controller;
      const config = store.shuffling(shards);
      // The old owner and the new owner take turns being down.
      await hangingChange(store, config, [store.config, config][round % 2].shards[Math.max(...shards)]);
      cluster.disconnect(old.id);
      await untilArrived(store);
      await store.switchOn(...store.names);
      await store.newController();
      await store.write(keyIn(shards[0]));
      await store.change(store.shuffling([cluster.rng.pick(shards)]));
      if (!comesBack) continue;
      cluster.reconnect(old.id);
      await store.awaitAnswers(old);
    }
  });
}

/**
 * Starts an operation, and crashes its client right after it has sent `count` messages. Returns whether the client
 * crashed.
 */
export async function crashAfterMessage(
  store: Deployment,
  client: Clerk,
  count: number,
  begin: () => unknown,
): Promise<boolean> {
  const { cluster } = store.context;
  let left = count;
  cluster.crashWithin(client.id, (effects) => {
    const last = effects.findIndex(([kind]) => kind === "send" && --left === 0);
    return last < 0 ? undefined : last + 1;
  });
  begin();
  await store.awaitAnswers(client);
  left = Infinity;
  await untilArrived(store);
  return !cluster.isUp(client.id);
}

/**
 * Some tests inject a fault at each message of a change, up to this many messages. Moving two shards takes about 16.
 */
export const MESSAGES_MAX = 40;

/**
 * Delays a controller at each of its messages in turn, by holding that message and all later ones. A new controller
 * finishes the change and moves the shard `moves` more times, a clerk writes, and then the held messages arrive.
 *
 * @param abandon leaves a change unfinished. If it is given, the delayed controller is one that recovers that change.
 */
export async function pausedAtEachMessage(
  store: Deployment,
  shard: number,
  moves: number,
  abandon?: () => Promise<void>,
): Promise<void> {
  const { cluster } = store.context;
  for (let passed = 0; passed < MESSAGES_MAX; passed++) {
    await abandon?.();
    const old = store.controller;
    const sent = cluster.capture({ from: old.id });
    const hold = cluster.hold({ from: old.id, where: ({ call }) => call >= (sent.seen[passed]?.call ?? Infinity) });
    if (abandon === undefined) void store.begin(old, "changeConfigTo", store.shuffling([shard]));
    else void store.begin(old, "initController");
    await cluster.waitUpTo(STEER_MS, () => hold.caught.length > 0 || old.open === undefined);
    const isPaused = hold.caught.length > 0;
    if (isPaused) {
      await untilArrived(store);
      await store.newController();
      for (let move = 0; move < moves; move++) await store.change(store.shuffling([shard]));
      await store.write(keyIn(shard));
    }
    cluster.release(hold);
    sent.close();
    await store.awaitAnswers(old);
    await store.write(keyIn(shard));
    if (!isPaused) break;
  }
  await store.readAll();
}

/** Several controllers repeatedly and concurrently start, read the configuration, and propose their own changes. */
export async function rivals(context: ScenarioContext, count: number, rounds: number): Promise<void> {
  const { cluster, clients } = context;
  const [store, shards] = await startWithShards(context, 3);
  const controllers: Clerk[] = [];
  while (controllers.length < count) controllers.push(await clients.other("controller"));
  const compete = async (controller: Clerk): Promise<void> => {
    for (let round = 0; round < rounds; round++) {
      await cluster.sleep(cluster.rng.pick([0, 0, 1, 5, 30]));
      await store.begin(controller, "initController");
      const config = await store.begin<Config>(controller, "query");
      await store.begin(controller, "changeConfigTo", store.shuffling([cluster.rng.pick(shards)], config));
    }
  };
  await withTraffic(store, { clerks: 2, shards, thinkMs: cluster.isLossy ? 300 : 30 }, () =>
    store.finish(Promise.all(controllers.map(compete)), controllers),
  );
  await changeOnceMore(store, shards);
  await store.readAll();
}

/**
 * Checks that a change still works after rivals have competed. If the program has its own message formats, only the
 * newest controller has to succeed.
 */
export async function changeOnceMore(store: Deployment, shards: readonly number[]): Promise<void> {
  if (store.context.cluster.hasOwnMessages) await store.newController();
  await store.change(store.shuffling(shards));
}

/**
 * A program written for MIT's labs may limit its retries, so the test drops at most this many of its replies in a row.
 */
const LOST_IN_A_ROW = 3;

/** Checks that the controllers return, even though the replies to their successful writes to the store are lost. */
export async function losingWrites(store: Deployment, controllers: readonly Clerk[]): Promise<void> {
  const { cluster } = store.context;
  const isOver = (): boolean => controllers.every(({ open }) => open === undefined);
  for (let writes = 0; writes < MESSAGES_MAX && !isOver(); writes++) {
    const hold = cluster.hold({ method: "Store.put", part: "reply", where: hasStatus("OK") });
    await cluster.waitUpTo(STEER_MS, () => hold.caught.length > 0 || isOver());
    const isStuck = hold.caught.length === 0;
    if (writes === 0) cluster.mark("the reply to a write is lost", !isStuck);
    const isSpared = cluster.hasOwnMessages && writes % (LOST_IN_A_ROW + 1) === LOST_IN_A_ROW;
    if (isSpared) cluster.release(hold);
    else hold.drop();
    if (isStuck) break;
    // Wait for the released reply to arrive, or the next hold would catch it again.
    if (isSpared) await cluster.sleep(IN_FLIGHT_MS);
  }
  await store.awaitAnswers(...controllers);
}

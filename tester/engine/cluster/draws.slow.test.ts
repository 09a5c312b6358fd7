/** Tests that removing one fault doesn't change any other random value in the run. */
import { unreliable } from "../net/profile";
import type { NodeId, TraceEvent } from "../trace/event";
import type { ClusterEngine } from "./cluster";
import { LoneCluster, type Behaviour, type EffectFields } from "./lone-cluster.fixture";

/** Two sets of servers that talk only among themselves. Faults in the first set must not affect the second. */
const INJURED: readonly NodeId[] = [0, 1];
const WATCHED: readonly NodeId[] = [2, 3, 4];
const ROUND_MS = 20;

/** In each round, every server calls all others in its set. Every third request gets no reply. */
const talking: Behaviour = ({ me }) => {
  const circle = INJURED.includes(me) ? INJURED : WATCHED;
  let calls = 0;
  let rounds = 0;
  let requests = 0;
  const arm = (): EffectFields => ["arm", ++rounds, ROUND_MS * 1_000];
  return ({ kind, fields }) => {
    if (kind === "boot") return [arm()];
    if (kind === "request") return ++requests % 3 === 0 ? [] : [["answer", fields[0], fields[2]]];
    if (kind !== "fire") return [];
    const others = circle.filter((id) => id !== me);
    return [
      arm(),
      ["save", `${rounds}`, undefined],
      ...others.map((to): EffectFields => ["send", ++calls, to, "Raft.x", "1"]),
    ];
  };
};

/** Applies each kind of fault to two servers for a while. */
const FAULTS: Record<string, (cluster: ClusterEngine, a: NodeId, b: NodeId) => Promise<unknown> | void> = {
  crash: async (cluster, a) => {
    cluster.crash(a);
    await cluster.sleep(100);
    await cluster.restart(a);
  },
  "crash within an event": async (cluster, a) => {
    cluster.crashWithin(a, () => 0);
    await cluster.sleep(100);
    await cluster.restart(a);
  },
  pause: async (cluster, a) => {
    cluster.pause(a);
    await cluster.sleep(100);
    cluster.resume(a);
  },
  disconnect: async (cluster, a) => {
    cluster.disconnect(a);
    await cluster.sleep(100);
    cluster.reconnect(a);
  },
  cut: async (cluster, a, b) => {
    cluster.cut(a, b);
    await cluster.sleep(100);
    cluster.mend(a, b);
  },
  partition: async (cluster, a, b) => {
    cluster.partition([a], cluster.except(a, b), [b]);
    await cluster.sleep(100);
    cluster.heal();
  },
  hold: async (cluster, from, to) => {
    const hold = cluster.hold({ from, to });
    await cluster.sleep(100);
    cluster.release(hold);
  },
  echo: async (cluster, from, to) => {
    const capture = cluster.capture({ from, to, part: "request" });
    await cluster.sleep(100);
    await cluster.echo(capture.seen.slice(0, 3), 10, 50, () => false);
  },
};

/** Returns the events of the second set, without their run-wide call and event numbers. */
function befell({ trace }: LoneCluster): unknown[] {
  const isWatched = (event: TraceEvent): boolean => {
    const node = "server" in event ? event.server : "from" in event ? event.from : undefined;
    return node !== undefined && WATCHED.includes(node);
  };
  return trace.events.filter(isWatched).map((event) => ({ ...event, n: 0, call: 0 }));
}

async function play(injure: (typeof FAULTS)[string], edits: string): Promise<LoneCluster> {
  const lone = new LoneCluster(talking, { servers: 5, network: unreliable, edits });
  await lone.play(async (cluster) => {
    await cluster.sleep(200);
    void injure(cluster, 0, 1);
    await cluster.sleep(300);
    void injure(cluster, 2, 3);
    // Wait until the callers have learned of every crash.
    await cluster.sleep(8_000);
  });
  return lone;
}

test.each(Object.entries(FAULTS))("removing one %s leaves all other random draws unchanged", async (_, injure) => {
  const whole = await play(injure, "");
  const without = await play(
    (cluster, first, second) => (first === 0 ? undefined : injure(cluster, first, second)),
    "",
  );
  expect(without.trace.hash()).not.toBe(whole.trace.hash());
  expect(befell(without)).toEqual(befell(whole));
});

test("losing a link's first messages leaves all other random draws unchanged", async () => {
  const nothing = (): void => undefined;
  const whole = await play(nothing, "");
  const without = await play(nothing, "l0-1.0,l0-1.1,l0-1.2");
  expect(without.trace.hash()).not.toBe(whole.trace.hash());
  expect(befell(without)).toEqual(befell(whole));
});

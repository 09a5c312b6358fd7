/** A drawn schedule of real faults: processes are killed and stopped, and links are cut. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Selector } from "../engine/net/message";
import type { Stream } from "../engine/sim/random";
import type { NodeId } from "../engine/trace/event";
import type { LiveCluster } from "./live-cluster";
import { loopback, NETWORKS } from "./networks";
import type { ServerView } from "./sight";

/** How long faults come one after another, and how long the cluster then has to itself, ms. */
const TROUBLE_MS = 4_000;
const CALM_MS = 1_500;
/** Long enough for the others to elect a leader, and to commit something, ms. */
const LATE_MS = 2_000;
/** How long it takes until followers have what their leader has, and until they have read all that it sent, ms. */
const QUIET_MS = 400;
const DRAINED_MS = 50;
/** Longer than any election timeout that students are told to use, ms. */
const OVERDUE_MS = 800;
/** So long it waits at most for what it wants to hit, ms. */
const PATIENCE_MS = 1_000;
/** How long a leader's requests gather, ms: shorter than election timeouts. */
const GATHERED_MS = 100;
/** How many of those who vote in a duel are killed then. */
const MORTAL_PPM = 700_000;
/** How long it takes until an answer has come, and its receiver has acted on it, ms. */
const ANSWERED_MS = 60;
/** How long a server that has lost its memory may take to get it back from the others, ms. */
const RECOVERY_MS = 10_000;

/** Which faults a right program of a lab part must bear. */
export interface Bearable {
  /** Servers keep what they have saved, and may crash. */
  crashes: boolean;
  /** A crashed server asks the others for all that it knew: only one may crash at a time. */
  forgets: boolean;
}

/** Waits for something, but not for ever. */
async function until(condition: () => boolean): Promise<void> {
  for (const endMs = performance.now() + PATIENCE_MS; !condition() && performance.now() < endMs;) await sleep(2);
}

export class Nemesis {
  kills = 0;
  /** Clients shall wait a moment. */
  wantsQuiet = false;
  private isOver = false;

  constructor(
    private readonly cluster: LiveCluster,
    private readonly dice: Stream,
    private readonly bearable: Bearable,
  ) {}

  /** Injures the cluster until {@link stop}, and leaves it healthy. */
  async run(): Promise<void> {
    while (!this.isOver) {
      const untilMs = performance.now() + TROUBLE_MS;
      while (!this.isOver && performance.now() < untilMs) {
        await this.dice.pick(this.faults)();
        await sleep(this.dice.int(0, 300));
      }
      await this.cure();
      await sleep(CALM_MS);
    }
  }

  stop(): void {
    this.isOver = true;
  }

  /** Every server is up, and all links are open. */
  private async cure(): Promise<void> {
    const { cluster } = this;
    for (const { id } of cluster.servers) cluster.resume(id);
    cluster.heal();
    cluster.become(loopback);
    await Promise.all(cluster.servers.map(({ id }) => cluster.restart(id)));
  }

  /** The faults to draw from; what hurts most comes up most. */
  private get faults(): readonly (() => Promise<void>)[] {
    const { crashes, forgets } = this.bearable;
    const network = [() => this.pause(), () => this.partition(), () => this.cut(), () => this.disturb()];
    if (!crashes) return network;
    if (forgets) return [...network, () => this.killAndWait()];
    const strong = [() => this.betray(), () => this.duel()];
    const kills = [() => this.kill(), () => this.killAsItAnswers(), () => this.blackout(), () => this.exile()];
    return [...network, ...kills, ...strong, ...strong, ...strong, ...strong];
  }

  /** The leader half of the time. */
  private victim(): NodeId {
    const { leader, servers } = this.cluster;
    return leader !== undefined && this.dice.chance(500_000) ? leader.id : this.dice.pick(servers).id;
  }

  private async kill(id = this.victim(), downMs = this.dice.int(0, 600)): Promise<void> {
    this.kills++;
    await this.cluster.kill(id);
    await sleep(downMs);
    await this.cluster.restart(id);
  }

  /** In the moment between an answer and whatever the server does after it. */
  private async killAsItAnswers(): Promise<void> {
    const id = this.victim();
    if (!this.cluster.servers[id].isUp) return;
    this.cluster.killOnAnswer(id, "answer and save");
    await sleep(this.dice.int(100, 500));
    await this.kill(id);
  }

  /** All servers at once. The leader comes back last, so that the others have only what they have saved themselves. */
  private async blackout(): Promise<void> {
    const { leader, servers } = this.cluster;
    await Promise.all(servers.map(({ id }) => this.kill(id, id === leader?.id ? LATE_MS : 0)));
  }

  /**
   * The leader commits with a bare majority, and all of that majority end before the others of it have heard so. Then either
   * the leader or they come back first, and meet those that know nothing: what a client was told must be on their disks.
   */
  private async betray(): Promise<void> {
    const { cluster, dice } = this;
    const { leader } = cluster;
    if (leader === undefined) return;
    const others = dice.shuffle(cluster.servers.filter(({ id }) => id !== leader.id).map(({ id }) => id));
    const witnesses = others.splice(0, cluster.majority - 1);
    cluster.partition([leader.id, ...witnesses], others);
    await sleep(dice.int(200, 500));
    await this.commitUnheard(leader, witnesses);
    const [leaderMs, witnessMs] = dice.shuffle([0, LATE_MS]);
    const back = [this.kill(leader.id, leaderMs), ...witnesses.map((id) => this.kill(id, witnessMs))];
    cluster.heal();
    await Promise.all(back);
  }

  /** The leader's requests wait until there are some. Then these come through, and nothing that it sends after them. */
  private async commitUnheard(leader: ServerView, witnesses: readonly NodeId[]): Promise<void> {
    const { clock, calls } = this.cluster;
    const theirs: Selector = { from: leader.id, to: witnesses, part: "request" };
    const first = calls.network.hold(theirs);
    await sleep(GATHERED_MS);
    const sinceUs = clock.nowUs;
    const later = calls.network.hold({ ...theirs, where: ({ sentAtUs }) => sentAtUs > sinceUs });
    // They may end between their answer and what they do after it.
    if (this.dice.chance(500_000)) for (const id of witnesses) this.cluster.killOnAnswer(id, "answer");
    const { applied } = leader;
    calls.network.release(first);
    await until(() => leader.applied > applied);
    await sleep(ANSWERED_MS);
    calls.network.release(later, () => []);
  }

  /**
   * All stand still until every election timer is overdue, and then go on at once. The followers stand for the same term, and
   * their requests to the old leader wait in the network. One comes through, and the old leader votes. It may be killed right
   * after that, and must remember its vote when the other request comes.
   */
  private async duel(): Promise<void> {
    const { cluster, dice } = this;
    const voter = cluster.leader?.id;
    if (voter === undefined) return;
    const ids = cluster.servers.map(({ id }) => id);
    // All logs become equal, and no heartbeat is on its way any more.
    this.wantsQuiet = true;
    await sleep(QUIET_MS);
    cluster.pause(voter);
    await sleep(DRAINED_MS);
    // Each half of the others hears the voter, and not the other half.
    const others = dice.shuffle(ids.filter((id) => id !== voter));
    const half = others.splice(0, others.length / 2);
    for (const [a, b] of half.flatMap((one) => others.map((other) => [one, other]))) {
      cluster.cut(a, b);
      cluster.cut(b, a);
    }
    for (const id of ids) cluster.pause(id);
    const isMortal = dice.chance(MORTAL_PPM);
    if (isMortal) cluster.killOnAnswer(voter, "answer");
    await sleep(OVERDUE_MS);
    const { network } = cluster.calls;
    // It learns of the new term from a candidate, and not from an answer to its heartbeats.
    const own = network.hold({ from: voter, part: "request" });
    const holds = [half, others].map((from) => network.hold({ from, to: voter, part: "request" }));
    for (const id of ids) cluster.resume(id);
    await until(() => holds.every(({ caught }) => caught.length > 0));
    for (const hold of holds) {
      network.release(hold, (caught) => caught.slice(0, 1));
      await sleep(ANSWERED_MS);
      if (isMortal && hold === holds[0]) await this.kill(voter, 0);
    }
    network.release(own, () => []);
    cluster.heal();
    this.wantsQuiet = false;
  }

  /** One that is cut off stands for election again and again, and must remember the term that it came to. */
  private async exile(): Promise<void> {
    const id = this.victim();
    this.cluster.disconnect(id);
    await sleep(this.dice.int(OVERDUE_MS, LATE_MS));
    await this.kill(id, 0);
    this.cluster.heal();
  }

  private async killAndWait(): Promise<void> {
    await this.cure();
    const id = this.victim();
    const { applied } = this.cluster.servers[id];
    await this.kill(id);
    const untilMs = performance.now() + RECOVERY_MS;
    while (this.cluster.servers[id].applied < applied && performance.now() < untilMs) await sleep(50);
  }

  private async pause(): Promise<void> {
    const id = this.victim();
    this.cluster.pause(id);
    await sleep(this.dice.int(50, 1_500));
    this.cluster.resume(id);
  }

  private async partition(): Promise<void> {
    const { cluster, dice } = this;
    const victim = this.victim();
    const others = dice.shuffle(cluster.servers.map(({ id }) => id).filter((id) => id !== victim));
    cluster.partition([victim, ...others.slice(cluster.majority)], others.slice(0, cluster.majority));
    await sleep(dice.int(100, 1_500));
    cluster.heal();
  }

  private async cut(): Promise<void> {
    const [from, to] = this.dice.sample(this.cluster.servers, 2);
    if (to !== undefined) this.cluster.cut(from.id, to.id);
    return Promise.resolve();
  }

  private async disturb(): Promise<void> {
    this.cluster.become(this.dice.pick(Object.values(NETWORKS)));
    return Promise.resolve();
  }
}

/**
 * Plays an explicit list of steps, such as a counterexample. Each step is one action, such as delivering a message,
 * firing a timer or crashing a server. A step that doesn't apply is skipped, so whatever the list says, the run is one
 * that the lab part allows.
 *
 * There is one clock, so a lease stays safe. A server whose timer comes due out of turn is paused, but clerks and
 * servers without a replica never are. A message takes at least 0.5 ms. A call fails at its deadline, or earlier if its
 * request or reply is lost. Restarts, commands, snapshots and duplicates happen only where the test, its audits or its
 * walks may cause them. A list has no verdict if the test or the scope forbids its number of servers.
 */
import type { ClusterEngine } from "../../engine/cluster/cluster";
import type { Host } from "../../engine/cluster/host";
import { afterVisibleEffects } from "../../engine/faults/crash-plans";
import { CALL_DEADLINE_MS } from "../../engine/net/calls";
import { reliable } from "../../engine/net/profile";
import type { NodeId } from "../../engine/trace/event";
import { FINAL_CHECK, type MessageStep, type Step, type StepOf, type TimerStep } from "../../engine/trace/steps";
import { ScriptContext } from "../scripting/script-context";
import { ListedClients } from "./clients";
import { makeFinalDemand, restoreMajority } from "./final-check";
import { InTransit } from "./in-transit";
import { ListedStalls } from "./listed-stalls";
import type { Playback } from "./playback";
import type { StepRules } from "./rules";
import { Timers } from "./timers";
import { SLOW_SERVICE_MS } from "../../engine/trace/dimensions";

const COMMAND_LABEL = "cmd";

/** After this time, only the final check is played. */
const LENGTH_MAX_US = 600_000_000;

/** The least time between two restarts of a server. Faster ones would exceed its budget of terms. */
const RESTARTS_APART_US = 25_000;

/** The least time for which a timer step runs if it is the last step of its list. */
const LAST_TIMER_MS = 3_000;

/** A step at a node that exists. */
type NodeStep = Exclude<Step, { kind: "wait" | "check" | "clerk" }>;

export class Player {
  private readonly host: Host;
  private readonly inTransit: InTransit;
  private readonly timers: Timers;
  private readonly clients: ListedClients;
  private readonly stalls: ListedStalls | undefined;
  /** The servers that run a replica. The others save nothing, so no fault strikes them. */
  private readonly replicas: readonly NodeId[];
  private readonly pausable: readonly NodeId[];
  private readonly restartsFromUs: number[] = [];
  /** The number of the current step. */
  private number = 0;

  constructor(
    private readonly cluster: ClusterEngine,
    private readonly rules: StepRules,
    private readonly playback: Playback,
  ) {
    this.host = cluster.simulatedHost;
    this.replicas = cluster.groups?.flatMap(({ isPlain, servers }) => (isPlain ? [] : servers)) ?? cluster.servers;
    this.pausable = rules.mayPause ? this.replicas : [];
    this.inTransit = new InTransit(this.host.calls);
    this.timers = new Timers(cluster, this.host, this.pausable);
    this.clients = new ListedClients(cluster, rules.service);
    if (playback.list.steps.some(({ kind }) => kind === "stall")) this.stalls = new ListedStalls(this.host.stalls);
  }

  async play(): Promise<void> {
    const { cluster, playback } = this;
    // From here on, the network delivers nothing by itself.
    cluster.takeOver((sent) => this.inTransit.keep(sent, this.number));
    for (const step of playback.list.steps) {
      this.number = playback.begin(step);
      if (!(await this.playStep(step))) playback.skip(this.number);
      if (step.kind === "check" || playback.isHopeless) break;
    }
    await this.timers.fireOverdueTimers();
    // A stall whose thread never came counts as skipped.
    for (const number of this.stalls?.awaited.keys() ?? []) playback.skip(number);
  }

  /** Returns false if the step doesn't apply. */
  private async playStep(step: Step): Promise<boolean> {
    const { cluster, timers } = this;
    if (step.kind === "check") return this.check(step);
    if (cluster.nowUs + (step.kind === "wait" ? step.us : 0) > LENGTH_MAX_US) return false;
    if (step.kind === "clerk") return this.clients.boot(step);
    if (step.kind === "wait") {
      await timers.run(step.nodes, step.us);
      return true;
    }
    const id = this.clients.idOf(step.node);
    if (id === undefined) return false;
    // Incarnation 0 means that the node has yet to boot for the first time.
    if (this.host.process(id).incarnation === 0) await this.untilBooted([id]);
    // A restart needs a node that is down, and every other step needs one that is up.
    if (cluster.isUp(id) === (step.kind === "restart") || !(await this.playAtNode(step, id))) return false;
    await timers.pass(0);
    return true;
  }

  private untilBooted(servers: readonly NodeId[]): Promise<void> {
    return this.timers.run([], LENGTH_MAX_US, () => servers.every((id) => this.cluster.server(id).incarnation > 0));
  }

  private playAtNode(step: NodeStep, id: NodeId): Promise<boolean> | boolean {
    switch (step.kind) {
      case "request":
      case "duplicate":
      case "reply":
      case "noreply":
        return this.playMessageStep(step, id);
      case "timer":
        return this.playTimerStep({
          ...step,
          node: id,
          peer: step.peer === undefined ? undefined : this.clients.idOf(step.peer),
        });
      case "ask":
        return this.clients.mayAsk(step) && this.giveInput(id, () => this.clients.ask(step, this.number));
      case "crash":
      case "crashWithin":
        return this.crash(step, id);
      default:
        return id < this.cluster.size && this.playAtServer(step);
    }
  }

  private playAtServer(step: NodeStep): Promise<boolean> | boolean {
    const { cluster, rules } = this;
    const { stalls } = this.host;
    const { node } = step;
    switch (step.kind) {
      case "commands":
        return this.start(node, step.count, () => cluster.command(COMMAND_LABEL, step.bytes));
      case "start":
        return cluster.votersOf().allows(step.command) && this.start(node, 1, () => step.command);
      case "snapshot":
        return this.snapshot(step);
      case "slow":
        // Once for each boot, because a longer lag could look like a deadlock.
        return (
          cluster.server(node).slowUntilUs === 0 && this.giveInput(node, () => cluster.slowDown(node, SLOW_SERVICE_MS))
        );
      case "hasty":
        if (!rules.scope.faults.includes("bad luck") || rules.subject !== "log") return false;
        cluster.hasten(node);
        return true;
      case "stall":
        this.stalls!.expect(step, this.number);
        return true;
      case "unstall":
        return stalls.serverOf(step.step) === node && this.giveInput(node, () => stalls.releaseOne(step.step));
      default:
        return this.restart(node);
    }
  }

  /**
   * Waits until a node can take an input, no earlier than `fromUs`, and then gives it. A paused node first handles what
   * it has missed. If a planned crash strikes meanwhile, it gets no input.
   */
  private async giveInput(id: NodeId, give: () => unknown, fromUs?: number): Promise<true> {
    await this.timers.waitUntilReadyForInput(id, fromUs);
    if (this.cluster.isUp(id)) await give();
    return true;
  }

  private async playMessageStep(step: MessageStep, node: NodeId): Promise<boolean> {
    const { inTransit } = this;
    const peer = this.clients.idOf(step.peer);
    if (peer === undefined) return false;
    if (this.host.process(peer).incarnation === 0) await this.untilBooted([peer]);
    // The peer's overdue timers may be about to send this very message, so let them fire first.
    if (this.timers.resumed === peer) await this.timers.fireOverdueTimers();
    const found = inTransit.find({ ...step, node, peer });
    if (found === undefined) return false;
    const { entry, ...reference } = found;
    const { call, sentAtUs } = entry.message;
    this.playback.correct({ ...step, ...reference });
    if (step.kind !== "noreply")
      return this.giveInput(node, () => inTransit.deliver(entry, this.number), sentAtUs + reliable.minUs);
    // A `noreply` step makes a call fail. If its handler is still at work, that has to wait until the call's deadline.
    const afterUs = inTransit.mayFail(call) ? reliable.minUs : CALL_DEADLINE_MS * 1_000;
    return this.giveInput(node, () => inTransit.fail(call), sentAtUs + afterUs);
  }

  private async playTimerStep(step: TimerStep): Promise<boolean> {
    const { cluster, timers } = this;
    const { node } = step;
    // The last step's effect is the mistake itself. A fix may remove it, but a longer timer mustn't hide it.
    const isLast = this.number === this.playback.list.steps.length;
    const withinMs = Math.max(step.withinMs, isLast ? LAST_TIMER_MS : 0);
    const isLeader = node < cluster.size && cluster.server(node).isLeader;
    if (isLeader !== step.isLeader && !timers.hasDone(step)) return false;
    await timers.run([node], withinMs * 1_000, () => timers.hasDone(step) || !cluster.isUp(node));
    if (!timers.hasDone(step) && cluster.isUp(node) && !isLast) this.playback.ineffectiveTimerSteps.push(step);
    // The timer may have fired during an earlier step. Later steps look for its requests under this step's number.
    for (const event of timers.claim(step))
      if (event.kind === "send") this.inTransit.reassignRequestToStep(event.call, this.number);
    return true;
  }

  /**
   * Submits `count` commands to a server. It doesn't wait for a `start` that blocks, because only later steps can free
   * it.
   */
  private start(id: NodeId, count: number, command: () => unknown): Promise<boolean> | boolean {
    const { cluster } = this;
    const isFree = (): boolean => cluster.server(id).starting === undefined;
    if (!this.rules.mayStart || !isFree()) return false;
    return this.giveInput(id, async () => {
      for (let i = 0; i < count && isFree(); i++) {
        void cluster.start(id, command());
        await this.timers.pass(0);
      }
    });
  }

  /** Gives a server a snapshot that lacks its last `behind` applied entries. */
  private snapshot({ node, behind }: StepOf<"snapshot">): Promise<boolean> | boolean {
    const { cluster, rules } = this;
    const index = [...cluster.server(node).commands.keys()].at(-1 - behind);
    if (rules.snapshotEvery === undefined || index === undefined) return false;
    return this.giveInput(node, () => cluster.snapshotAt(node, index));
  }

  private crash(step: NodeStep, id: NodeId): boolean {
    const { cluster, clients } = this;
    if (!this.replicas.includes(id) && !clients.of("other clients").some((client) => client.id === id)) return false;
    clients.recordCrash(id, this.number);
    if (step.kind === "crashWithin") cluster.crashWithin(id, afterVisibleEffects(step.effects));
    else cluster.crash(id);
    return true;
  }

  private async restart(id: NodeId): Promise<boolean> {
    if (!this.rules.survivesCrashes) return false;
    await this.timers.waitUntilReadyForInput(id, this.restartsFromUs[id]);
    this.restartsFromUs[id] = this.cluster.nowUs + RESTARTS_APART_US;
    await this.cluster.boot(id);
    return true;
  }

  /**
   * Plays the final check: ends the faults among the listed servers, lets the network and the timers run freely again,
   * and demands progress.
   */
  private async check(listed: StepOf<"check">): Promise<boolean> {
    const { cluster, rules, playback } = this;
    const nodes = cluster.servers.filter((id) => listed.nodes.includes(id));
    const step = { ...listed, nodes, apart: cluster.except(...nodes).filter((id) => listed.apart.includes(id)) };
    const context = new ScriptContext(cluster, cluster.servers, rules, {
      events: cluster.events!,
      requests: () => [],
      label: COMMAND_LABEL,
    });
    await this.untilBooted(cluster.servers);
    cluster.step(FINAL_CHECK);
    cluster.callOffCrashes();
    cluster.takeOver(undefined);
    this.timers.allowOnly(cluster.servers);
    this.inTransit.failAll(({ to }) => cluster.hasService || nodes.includes(to));
    await restoreMajority(context, step, this.pausable);
    this.stalls?.end();
    if (rules.survivesCrashes) await cluster.restart(...nodes);
    cluster.progress.begin();
    context.workload.adopt?.(this.clients.of("clerks"));
    return playback.untilStuck(cluster, makeFinalDemand(context, step, rules));
  }
}

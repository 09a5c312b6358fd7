/** A cluster for tests. Its realms are plain functions, so a test can script each server. */
import { parseEdits } from "../trace/edit";
import { Edits } from "../trace/edits";
import { even, reliable } from "../net/profile";
import type { Boot, Effect as RealEffect, EventIn, Mailbox } from "../runtime/mailbox";
import type { EventOf, EventData, NodeId, TraceEvent } from "../trace/event";
import { EffectChecker } from "../runtime/effects";
import { Trace } from "../trace/trace";
import { ProgressMonitor } from "../../laws/progress/monitor";
import { Majority } from "../trace/majority";
import { buildGroups } from "./layout";
import { ClusterEngine, type ClusterOptions } from "./cluster";
import { Host } from "./host";
import { Simulator } from "../sim/simulator";
import keyValue from "../../../labs/shared/key-value";

/** An effect as a list of fields. Invalid effects are rejected, as they would be from a real realm. */
export type EffectFields = readonly (string | number | boolean | undefined)[];

/** An event as a realm receives it. */
export interface Heard {
  nowUs: number;
  /** `boot`, `request`, … */
  kind: string;
  fields: string[];
}

/** A fake server's program. It returns a new handler for each boot, and the handler's first event is `boot`. */
export type Behaviour = (boot: Boot) => (event: Heard) => EffectFields[];

/** A realm that runs a handler. */
class FakeRealm implements Mailbox {
  private handler: ((event: Heard) => EffectFields[]) | undefined;
  private effects: EffectFields[] = [];

  constructor(
    private readonly behaviour: Behaviour,
    private readonly hear: (me: NodeId, event: Heard) => void,
  ) {}

  private me = -1;

  deliver(nowUs: number, [kind, ...rest]: EventIn): void {
    const fields = rest.map((field) => (field === undefined ? "" : `${field}`));
    if (kind === "boot") {
      const boot = JSON.parse(fields[0]) as Boot;
      this.me = boot.me;
      this.handler = this.behaviour(boot);
    }
    const heard = { nowUs, kind, fields };
    this.hear(this.me, heard);
    this.effects = this.handler!(heard);
  }

  collect(): RealEffect[] {
    const raw = this.effects.splice(0).map((effect) => (isNumbered(effect) ? withNumber(effect) : effect));
    const effects = new EffectChecker("Raft").check(raw, raw.length);
    const last = effects.at(-1);
    if (last?.[0] === "throw" && raw[effects.length - 1][0] !== "throw") throw new Error(`in a test, ${last[2]}`);
    return effects;
  }
}

/** Whether the effect's first field is a number. Tests may copy that field from an event, where it is a string. */
function isNumbered([kind]: EffectFields): boolean {
  return ["send", "answer", "arm", "disarm", "done"].includes(`${kind}`);
}

function withNumber([kind, number, ...rest]: EffectFields): EffectFields {
  return [kind, Number(number), ...rest];
}

export type LoneScript = (cluster: ClusterEngine) => unknown;

export interface LoneOptions extends Partial<Omit<ClusterOptions, "edits" | "record" | "realm">> {
  edits?: string;
  /** The optional members that each realm has. */
  mailbox?: Partial<Mailbox>;
}

/** Returns a monitor that judges only a script's waits. */
export function monitorOf(options: LoneOptions & Pick<ClusterOptions, "servers" | "network">): ProgressMonitor {
  const { servers, network, voting, differences = {}, real } = options;
  const majority = new Majority(servers, voting);
  return new ProgressMonitor({
    servers,
    network,
    majority,
    differences,
    groups: buildGroups(options),
    isReal: !!real,
    requires: [],
  });
}

/** A cluster of fake servers, with its trace and the events that each server received. An unmet demand ends the run. */
export class LoneCluster {
  readonly trace = new Trace();
  readonly heard: (Heard & { server: NodeId })[] = [];
  readonly cluster: ClusterEngine;
  private readonly monitor: ProgressMonitor;
  private isOver = false;

  constructor(behaviour: Behaviour, { edits = "", mailbox, ...options }: LoneOptions = {}) {
    const hear = (server: NodeId, event: Heard): void => void this.heard.push({ server, ...event });
    const setting = { servers: 3, network: reliable, ...options };
    this.monitor = monitorOf(setting);
    this.cluster = new ClusterEngine({
      seed: 1,
      progress: this.monitor,
      role: "raft",
      service: options.role === "kv" ? keyValue.interface : undefined,
      unreachableMaxMs: 6_999,
      ...setting,
      edits: new Edits(parseEdits(edits)),
      record: (event) => this.record(event),
      realm: () => Object.assign(new FakeRealm(behaviour, hear), mailbox),
    });
  }

  private record(event: EventData): void {
    this.monitor.see(this.trace.record(this.cluster.sim.nowUs, event));
    if (event.kind === "unmet" || event.kind === "overrun") this.end();
  }

  private end(): void {
    this.isOver = true;
    this.cluster.stop();
  }

  /** Boots all servers, and runs a scenario until it ends or a demand isn't met. */
  async play(script: LoneScript): Promise<void> {
    let failure: unknown;
    const { cluster } = this;
    void cluster
      .bootAll()
      .then(() => script(cluster))
      .catch((error: unknown) => (failure = error))
      .finally(() => this.end());
    await cluster.sim.run();
    if (failure !== undefined) throw failure;
    if (!this.isOver) throw new Error("the scenario waits forever");
  }

  /** Returns the events of one kind, optionally for one server only. */
  events<K extends EventData["kind"]>(kind: K, server?: NodeId): EventOf<K>[] {
    const isOf = (event: TraceEvent): boolean =>
      event.kind === kind && (server === undefined || ("server" in event && event.server === server));
    return this.trace.events.filter(isOf) as EventOf<K>[];
  }

  /** Returns the events of one kind that a server received. */
  heardBy(server: NodeId, kind: string): Heard[] {
    return this.heard.filter((event) => event.server === server && event.kind === kind);
  }
}

/** Runs a scenario without jitter: servers boot at time 0, timers fire on time, and messages take 2 ms. */
export async function playExactly(
  behaviour: Behaviour,
  script: LoneScript,
  options?: LoneOptions,
): Promise<LoneCluster> {
  const lone = new LoneCluster(behaviour, { bootWithinMs: 0, isPunctual: true, network: even, ...options });
  await lone.play(script);
  return lone;
}

/** Returns the options of a cluster that believes it runs real processes. */
export function asIfReal(): LoneOptions {
  return { real: { clock: new Simulator(), host: (options) => new Host(options) } };
}

/** A server that does nothing. */
export const silent: Behaviour = () => () => [];

/** A server that immediately replies to each request with its arguments. */
export const echoing: Behaviour =
  () =>
  ({ kind, fields }) =>
    kind === "request" ? [["answer", fields[0], fields[2]]] : [];

/** A server's scripted effects. Each step happens `afterMs` after the boot, or up to 1 ms later. */
export type ScriptedEffects = readonly (readonly [afterMs: number, ...effects: EffectFields[]])[];

export type Plans = { [server: NodeId]: ScriptedEffects };

/** Returns servers that follow their plans, and handle commands with `onStart`. */
export function followPlans(plans: Plans, onStart: (command: string) => EffectFields[] = () => []): Behaviour {
  return ({ me }) => {
    const plan = plans[me] ?? [];
    return ({ kind, fields }) => {
      if (kind === "boot") return plan.map(([afterMs], i) => ["arm", i + 1, afterMs * 1_000]);
      if (kind === "fire") return (plan[Number(fields[0]) - 1]?.slice(1) ?? []) as EffectFields[];
      return kind === "start" ? onStart(fields[0]) : [];
    };
  };
}

/** Returns the effect for a changed result of `getState`. */
export function state(term: number, isLeader: boolean): EffectFields {
  return ["state", term, isLeader];
}

export function apply(index: number, command: unknown): EffectFields {
  return ["apply", index, JSON.stringify(command)];
}

/** Returns the effect for a result of `start`. */
export function started(index: number, term: number, isLeader = true): EffectFields {
  return ["started", index, term, isLeader];
}

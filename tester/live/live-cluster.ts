/**
 * A live cluster: a student's servers as real processes on the wall clock, with methods that start, kill, pause and
 * partition them. All their messages pass through the switchboard in this process, which injects network faults.
 *
 * The clock, the disk and the network differ in every real run. So each process runs the student's code in the
 * simulator's sandbox (a realm), and records each event with all its effects before it performs any of them. A replay
 * must produce the same effects, and the invariant checks and the reports read the record as a trace.
 *
 * The simulator's budgets don't apply here, because they count work per virtual second.
 */
import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { buildOperationEvent } from "../engine/cluster/clerk";
import { Randomness } from "../engine/sim/random";
import type { Boot, Effect, EventIn } from "../engine/runtime/mailbox";
import type { Calls } from "../engine/net/calls";
import type { NetworkProfile } from "../engine/net/profile";
import type { Program } from "../engine/runtime/program";
import type { Started } from "../engine/cluster/host";
import { withFile } from "../base/machine-error";
import { unreachableMaxMs } from "../run/limits";
import { Majority } from "../engine/trace/majority";
import { nameOf, type EventData, type Fault, type JsonText, type NodeId } from "../engine/trace/event";
import { buildFaultEvent } from "../engine/trace/fault-text";
import type { ClerkRequest } from "../engine/trace/operations";
import { Boots } from "./boots";
import { restoreUndefined, type FromNode, type KillTrap } from "./node-messages";
import { EventFeed } from "./event-feed";
import { Launcher } from "./launcher";
import type { WatchedRecord } from "./record/law-watch";
import { copiedUntil, RemoteProcess, type RemoteServer } from "./remote/remote-process";
import type { DiskKind, ServerProcess } from "./live-process";
import { recordsIn } from "./record/merged-record";
import { completeRecord, readLastTime, RecordWriter, type LiveFacts } from "./record/record";
import { SavedFile } from "./node/saved-file";
import { DOWN, type ServerView } from "./cluster-status";
import { Switchboard } from "./switchboard";
import { steadyUs, WallClock } from "./node/wall-clock";
import { protocolOf } from "../protocols/protocols";

export interface LiveOptions {
  program: Program;
  // The settings that a replay of the records needs, such as the seed and the number of servers.
  facts: LiveFacts;
  /** The folder for the cluster's disks and records. */
  data: string;
  network: NetworkProfile;
  disk: DiskKind;
  /** Keeps a spare process ready for each server, so that a restart takes only milliseconds. */
  hasSpares?: true;
  /** The servers on other machines. */
  remote?: readonly RemoteServer[];
  /** Called for each effect of a node, except for messages. */
  onEffect: (node: NodeId, effect: Effect) => void;
  /** Called when the process of a server or clerk has exited. `how` describes the exit. */
  gone: (node: NodeId, how: string) => void;
}

/**
 * The folders of the two records that belong to no server: one for the tester, and one for the process that runs all
 * clerks.
 */
const TESTER = "tester";
const CLERKS = "clerks";

export class LiveCluster {
  readonly clock: WallClock;
  readonly servers: readonly ServerView[];
  readonly feed = new EventFeed(() => this.clock.nowUs);
  private readonly switchboard: Switchboard;
  private readonly processes = new Map<string, ServerProcess>();
  /** For each process, the time up to which it has finished all its events. */
  private readonly doneUs = new Map<string, number>();
  private readonly launcher: Launcher;
  private readonly boots: Boots;
  private readonly record: RecordWriter;
  private readonly randomness: Randomness;
  private clerkProcess: Promise<ServerProcess> | undefined;
  /** For each booting server, a callback for its first message, which reports its state or an error. */
  private readonly booting = new Map<NodeId, () => void>();
  /** For each server, the callers waiting for the result of `start`, oldest first. */
  private readonly starting = new Map<NodeId, ((started: Started | undefined) => void)[]>();
  private readonly operations = new Map<number, (value: string | undefined) => void>();
  private operationCount = 0;
  private isOver = false;
  private clerkCount = 0;
  private faultCount = 0;

  /** Prepares the data folder, and finalizes any records left by an earlier run. It starts no process. */
  constructor(private readonly options: LiveOptions) {
    const { data, facts, program, network, disk } = options;
    mkdirSync(join(data, TESTER), { recursive: true });
    withFile(data, () => {
      writeFileSync(join(data, "program.json"), JSON.stringify(program));
      writeFileSync(join(data, "facts.json"), JSON.stringify(facts));
    });
    const lastUs = Math.max(0, ...recordsIn(data).map((file) => this.completeRecord(dirname(file))));
    // The cluster's clock continues just after the last line of any earlier record.
    const originUs = steadyUs() - lastUs - 1;
    this.clock = new WallClock(originUs);
    const secret = randomBytes(16).toString("hex");
    this.launcher = new Launcher({ data, secret, originUs, disk }, (output) => this.handleOutput(output));
    this.record = new RecordWriter(join(data, TESTER, "record.jsonl"));
    this.boots = new Boots(join(data, "boots.json"));
    this.randomness = new Randomness(facts.seed);
    this.switchboard = new Switchboard({
      clock: this.clock,
      randomness: this.randomness,
      network,
      unreachableMaxUs: unreachableMaxMs(program.role) * 1_000,
      lost: (happening, call) => this.recordEvent(happening, call),
      seen: (happening) => this.feed.addEnveloped(happening),
    });
    this.servers = Array.from({ length: facts.servers }, (_, id) => ({ id, ...DOWN }));
    // Nodes that are still listed as up were killed together with an earlier cluster.
    for (const node of this.boots.up) this.markDown(node);
  }

  async open(): Promise<void> {
    await this.launcher.open();
  }

  /** Starts all servers, and resolves when they have booted. */
  async start(): Promise<void> {
    await this.open();
    await Promise.all(this.servers.map(({ id }) => this.restart(id)));
  }

  /** Kills all processes at once. Everything that they acknowledged is already on disk. */
  async stop(): Promise<void> {
    this.isOver = true;
    this.clock.stop();
    const all = [...this.processes.values()];
    for (const each of all) each.kill();
    await Promise.all([this.launcher.close(), ...all.map(({ gone }) => gone)]);
    this.record.close();
  }

  /**
   * Updates an exited process's record to show which saves reached its disk. Returns the time of the record's last
   * line.
   */
  private completeRecord(folder: string): number {
    const file = join(folder, "record.jsonl");
    // For a remote server we have only a copy of the record. `raftlab live host` finalizes the original on that
    // machine.
    if (this.remoteOf(basename(folder)) !== undefined) return existsSync(file) ? readLastTime(file) : 0;
    return completeRecord(file, new SavedFile(folder).number);
  }

  private remoteOf(name: string): RemoteServer | undefined {
    return this.options.remote?.find((remote) => remote.name === name);
  }

  folderOf(id: NodeId): string {
    return join(this.options.data, `S${id}`);
  }

  /**
   * Each process's record, and the time up to which it is complete. This also asks every process for a progress marker
   * (a message without effects), so that this time advances for idle processes too.
   */
  get records(): WatchedRecord[] {
    for (const process of this.processes.values()) process.write({ kind: "mark" });
    return recordsIn(this.options.data).map((file) => {
      const folder = dirname(file);
      const name = basename(folder);
      if (this.remoteOf(name) !== undefined) return { file, doneUs: copiedUntil(folder) };
      return { file, doneUs: this.processes.has(name) ? (this.doneUs.get(name) ?? 0) : undefined };
    });
  }

  get size(): number {
    return this.servers.length;
  }

  get majority(): number {
    return new Majority(this.size, protocolOf(this.options.program.protocol).voting).size;
  }

  get calls(): Calls {
    return this.switchboard.calls;
  }

  /** The server with the highest term among those that claim to be the leader. */
  get leader(): ServerView | undefined {
    const leaders = this.servers.filter(({ isUp, isLeader }) => isUp && isLeader);
    return leaders.sort((a, b) => b.term - a.term)[0];
  }

  /**
   * Starts a server's process with the state on its disk, and resolves when it has booted. Does nothing if the server
   * is up.
   */
  async restart(id: NodeId): Promise<void> {
    const server = this.servers[id];
    if (server.isUp || this.isOver) return;
    server.isUp = true;
    const started = await this.launch(`S${id}`, this.options.hasSpares).catch((error: unknown) => {
      server.isUp = false;
      throw error;
    });
    server.pid = started.pid;
    void started.gone.then((how) => {
      this.markDown(id);
      Object.assign(server, DOWN);
      this.clock.see(this.completeRecord(this.folderOf(id)));
      this.options.gone(id, how);
    });
    // The process has already exited.
    if (this.processes.get(`S${id}`) !== started) return;
    const { program, facts } = this.options;
    const booted = new Promise<void>((resolve) => this.booting.set(id, resolve));
    this.boot(id, started, { role: program.role, me: id, maxRaftState: facts.maxRaftState });
    await Promise.race([booted, started.gone]);
  }

  /** Sends SIGKILL to a server, and resolves when its process has exited. */
  async kill(id: NodeId): Promise<void> {
    const found = this.processes.get(`S${id}`);
    found?.kill();
    await found?.gone;
  }

  /** Makes a server kill itself right after the RPC reply that `trap` selects. */
  killOnAnswer(id: NodeId, trap: KillTrap): void {
    this.processes.get(`S${id}`)?.write({ kind: "trap", node: id, trap });
  }

  pause(id: NodeId): void {
    const server = this.servers[id];
    const found = this.processes.get(`S${id}`);
    if (found === undefined || server.isPaused) return;
    found.pause();
    server.isPaused = true;
    this.recordEvent({ kind: "pause", server: id });
  }

  resume(id: NodeId): void {
    const server = this.servers[id];
    if (!server.isPaused) return;
    server.isPaused = false;
    this.recordEvent({ kind: "resume", server: id });
    this.processes.get(`S${id}`)?.resume();
  }

  /** Starts a clerk in the process that all clerks share, and returns its node ID. */
  async bootClerk(): Promise<NodeId> {
    const node = this.size + this.clerkCount++;
    this.clerkProcess ??= this.launchClerks();
    this.boot(node, await this.clerkProcess, { role: "clerk", me: -1, maxRaftState: -1 });
    return node;
  }

  /** Sends an event, such as a call of `start`, to a node's process. */
  give(node: NodeId, event: EventIn): void {
    this.feed.addInput(node, event);
    this.switchboard.give(node, event);
  }

  /** Calls a server's `start`. Resolves with undefined if its process exits first. */
  startCommand(id: NodeId, command: JsonText): Promise<Started | undefined> {
    return new Promise((resolve) => {
      this.starting.set(id, [...(this.starting.get(id) ?? []), resolve]);
      this.give(id, ["start", command]);
    });
  }

  operate(clerk: NodeId, request: ClerkRequest, onAnswer: (value: string | undefined) => void): void {
    this.operations.set(++this.operationCount, onAnswer);
    this.give(clerk, buildOperationEvent(this.operationCount, request));
  }

  private async launchClerks(): Promise<ServerProcess> {
    const started = await this.launch(CLERKS);
    void started.gone.then((how) => {
      // Once the cluster has stopped, nobody may replace these clerks.
      if (this.isOver) return;
      this.clerkProcess = undefined;
      for (const node of this.boots.up.filter((each) => each >= this.size)) {
        this.markDown(node);
        this.options.gone(node, how);
      }
    });
    return started;
  }

  private async launch(name: string, hasSpare = false): Promise<ServerProcess> {
    const remote = this.remoteOf(name);
    const { program, disk } = this.options;
    const started =
      remote === undefined
        ? await this.launcher.start(name, hasSpare)
        : await RemoteProcess.start(remote, { program, disk, nowUs: () => this.clock.nowUs }, (output) =>
            this.handleOutput(output),
          );
    this.processes.set(name, started);
    void started.gone.then(() => this.processes.delete(name));
    return started;
  }

  private boot(node: NodeId, process: ServerProcess, setup: Pick<Boot, "role" | "me" | "maxRaftState">): void {
    const incarnation = this.boots.begin(node);
    if (node < this.size) this.feed.add({ kind: "boot", server: node, incarnation });
    this.switchboard.connect(node, incarnation, (message) => process.write(message));
    const dice = this.randomness.entropy(node, incarnation);
    process.write({ kind: "boot", node, incarnation, setup: { ...setup, servers: this.size, dice } });
  }

  private markDown(node: NodeId): void {
    this.switchboard.disconnect(node);
    for (const resolve of this.starting.get(node)?.splice(0) ?? []) resolve(undefined);
    const incarnation = this.boots.end(node);
    if (incarnation !== undefined && node < this.size)
      this.recordEvent({ kind: "crash", server: node, incarnation, kept: 0, cut: 0 });
  }

  private handleOutput(output: FromNode): void {
    this.clock.see(output.atUs);
    // A message without effects is a progress marker (see `records`).
    if (output.effects.length === 0) this.doneUs.set(output.node < this.size ? `S${output.node}` : CLERKS, output.atUs);
    this.booting.get(output.node)?.();
    this.booting.delete(output.node);
    const effects = this.switchboard.perform(output);
    this.feed.addOutput(output);
    for (const effect of effects.map(restoreUndefined)) {
      this.track(output.node, effect);
      this.options.onEffect(output.node, effect);
    }
  }

  /**
   * Updates a server's view from one of its effects, or answers the caller that waits for this result of `start` or of
   * a clerk's operation.
   */
  private track(node: NodeId, effect: Effect): void {
    const server = this.servers[node];
    if (effect[0] === "state") {
      server.term = effect[1];
      server.isLeader = effect[2];
    } else if (effect[0] === "apply" || effect[0] === "applySnapshot") server.applied = effect[1];
    else if (effect[0] === "started")
      this.starting.get(node)?.shift()?.({ index: effect[1], term: effect[2], isLeader: effect[3] });
    else if (effect[0] === "done") {
      this.operations.get(effect[1])?.(effect[2]);
      this.operations.delete(effect[1]);
    }
  }

  cut(from: NodeId, to: NodeId): void {
    this.fault({ verb: "cut", link: [from, to] }, ++this.faultCount);
  }

  disconnect(id: NodeId): void {
    this.fault({ verb: "disconnect", nodes: [id] }, ++this.faultCount);
  }

  partition(...sides: readonly (readonly NodeId[])[]): void {
    this.fault({ verb: "partition", sides }, ++this.faultCount);
  }

  heal(): void {
    this.fault({ verb: "heal" });
  }

  /** Switches to a network profile. It applies to messages sent from now on. */
  become(profile: NetworkProfile): void {
    this.calls.network.profile = profile;
    this.fault({ verb: "network", profile: profile.name });
  }

  isOpen(from: NodeId, to: NodeId): boolean {
    return this.calls.network.links.isOpen(from, to);
  }

  name(node: NodeId): string {
    return nameOf(node, this.size);
  }

  /** Applies a network fault and records it. `number` counts the faults that cut links, and is 0 for the others. */
  private fault(fault: Fault, number = 0): void {
    this.calls.network.links.apply(fault);
    this.recordEvent(buildFaultEvent(fault, number, this.size));
  }

  /**
   * Appends an event of the tester, such as a fault, to its record. `call` is given for a lost message, and identifies
   * its RPC.
   */
  recordEvent(event: EventData, call?: string): void {
    if (call === undefined) this.feed.add(event);
    this.record.append({ kind: "deed", atUs: this.clock.nowUs, happening: event, call });
  }
}

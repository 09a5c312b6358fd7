/**
 * The server that `bootServer` returns to a student's unit test. It runs alone in its realm (an isolated JavaScript
 * context), and the test controls its clock, its peers and its disk. testing.ts documents the public methods.
 *
 * This class and the realm exchange tuples. Events go in, such as `["request", number, method, args]`. Effects come
 * out, such as `["send", number, to, method, args]`. Both are defined in engine/runtime/mailbox.ts.
 */
import { join } from "node:path";
import type { ApplyMsg, Json, Peer, RaftState, StartResult } from "../../api";
import { Disk } from "../../engine/cluster/disk";
import { EFFECT_COUNT_MAX } from "../../engine/runtime/wire";
import { EventLoop } from "../../engine/runtime/event-loop";
import { Randomness } from "../../engine/sim/random";
import { toThrown } from "../../engine/runtime/thrown";
import type { Boot, Bootable, Effect, EventIn, Mailbox } from "../../engine/runtime/mailbox";
import { describeTodo, type Thrown } from "../../engine/trace/event";
import { SteppedClock } from "./stepped-clock";
import type { OneServer, Received, Saved, SentCall, ServerSurroundings } from "./testing";
import { runTurnInJest } from "./turn-in-jest";
import { withPath } from "../../engine/trace/stack-frame";

/** The timeout for a call that gets no reply, as documented in docs/students/interface.md. */
const NO_REPLY_US = 7_000_000;
const LATENCY_US = 1_000;

function jsonOf(value: unknown, what: string): string {
  const text = JSON.stringify(value) as string | undefined;
  if (text === undefined) throw new Error(`${what} must be serializable as JSON, but is ${String(value)}.`);
  return text;
}

export class SteppedServer implements OneServer {
  readonly sent: SentCall[] = [];
  readonly applied: ApplyMsg[] = [];
  readonly printed: string[] = [];
  private readonly saved = new Disk();
  private realm!: Mailbox;
  private incarnation = 0;
  private lastState: RaftState = { term: 0, isLeader: false };
  private lastStart!: StartResult;
  private readonly clock = new SteppedClock();
  private readonly loop = new EventLoop(this.clock, () => this.fireDueTimers());
  /** The reply callback of each request, indexed by request number minus 1. */
  private readonly replyCallbacks: ((reply: string) => void)[] = [];
  private isBusy = false;

  constructor(
    private readonly loaded: Bootable,
    private readonly role: string,
    private readonly folder: string,
    private readonly surroundings: ServerSurroundings,
  ) {
    Object.assign(this.saved, surroundings.disk);
  }

  get nowMs(): number {
    return this.clock.nowUs / 1_000;
  }

  get state(): RaftState {
    return this.lastState;
  }

  get disk(): Saved {
    return { state: this.saved.state, snapshot: this.saved.snapshot };
  }

  readonly call = (async (method: string, args: unknown) => {
    const request = await this.receive(method, args);
    await this.clock.runUntil(this.clock.nowUs + NO_REPLY_US, () => request.isAnswered);
    return request.reply as unknown;
  }) as Peer["call"];

  async receive(method: string, args: unknown): Promise<Received> {
    const request: Received = { isAnswered: false, reply: undefined };
    await this.sendRequest(method, jsonOf(args, `The argument of ${method}`), (reply) =>
      Object.assign(request, { isAnswered: true, reply: JSON.parse(reply) as unknown }),
    );
    return request;
  }

  async advance(ms: number, until = (): boolean => false): Promise<void> {
    if (!Number.isFinite(ms) || ms < 0) throw new Error(`advance needs a number of milliseconds, but got ${ms}.`);
    await this.clock.runUntil(this.clock.nowUs + Math.round(ms * 1_000), until);
  }

  async start(command: Json): Promise<StartResult> {
    this.checkIsReplica("start");
    await this.runTurn(["start", jsonOf(command, "A command")]);
    return this.lastStart;
  }

  async snapshot(index: number, snapshot: string): Promise<void> {
    this.checkIsReplica("snapshot");
    await this.runTurn(["snapshot", index, snapshot]);
  }

  async kill(): Promise<void> {
    await this.runTurn(["kill"]);
  }

  async restart(): Promise<void> {
    const { servers, me, seed, maxRaftState } = this.surroundings;
    this.loop.clearAll();
    this.clock.cancelAll();
    this.lastState = { term: 0, isLeader: false };
    this.realm = this.loaded.realm();
    // The seed of the server's `Math.random`. Each boot gets a different one.
    const dice = new Randomness(seed).entropy(me, ++this.incarnation);
    const group =
      this.surroundings.group === undefined ? undefined : { name: this.surroundings.group, first: 0, size: servers };
    const boot: Boot = { role: this.role, servers, me, dice, maxRaftState, group, ...this.disk };
    await this.runTurn(["boot", JSON.stringify(boot)]);
  }

  private checkIsReplica(method: string): void {
    if (this.role !== "raft")
      throw new Error(`In this lab part, a test can't call ${method} directly. Use call to send the server a request.`);
  }

  private sendRequest(method: string, args: string, onReply: (reply: string) => void): Promise<void> {
    return this.runTurn(["request", this.replyCallbacks.push(onReply), method, args]);
  }

  private schedule(delayUs: number, action: () => Promise<void>): void {
    this.clock.at(this.clock.nowUs + delayUs, action);
  }

  private async fireDueTimers(): Promise<void> {
    for (let timer = this.loop.next(); timer !== undefined; timer = this.loop.next())
      await this.deliver(["fire", timer]);
  }

  /** Delivers one event, and then runs the `setImmediate` callbacks that are due before the next event. */
  private async runTurn(event: EventIn): Promise<void> {
    this.loop.beforeInput();
    await this.deliver(event);
    while (this.loop.isAmidRound) await this.deliver(["fire", this.loop.next()!]);
  }

  private async deliver(event: EventIn): Promise<void> {
    if (Math.max(this.clock.size, this.loop.size) > EFFECT_COUNT_MAX)
      throw new Error("The server keeps setting timers or sending RPCs in an endless loop.");
    if (this.isBusy) throw new Error("The server is still busy with the previous step. Add await before that step.");
    this.isBusy = true;
    await runTurnInJest(() => this.realm.deliver(this.clock.nowUs, event));
    this.isBusy = false;
    for (const effect of this.realm.collect()) this.applyEffect(effect);
  }

  private applyEffect(effect: Effect): unknown {
    switch (effect[0]) {
      case "send":
        return this.send(effect);
      case "answer":
        return this.replyCallbacks[effect[1] - 1](effect[2]);
      // "arm" sets a timer, and "disarm" clears one.
      case "arm":
        return this.loop.set(effect[1], effect[2]);
      case "disarm":
        return this.loop.clear(effect[1]);
      case "save":
        return this.saved.save(effect[1], effect[2]);
      case "apply":
        return this.applied.push({ index: effect[1], command: JSON.parse(effect[2]) as Json });
      case "applySnapshot":
        return this.applied.push({ snapshot: effect[3], snapshotIndex: effect[1], snapshotTerm: effect[2] });
      case "started":
        this.lastStart = { index: effect[1], term: effect[2], isLeader: effect[3] };
        return this.lastStart;
      case "state":
        this.lastState = { term: effect[1], isLeader: effect[2] };
        return this.lastState;
      case "log":
        return this.printed.push(effect[2]);
      case "throw":
        throw errorOfServer(toThrown(effect), this.folder);
      default:
        return undefined;
    }
  }

  /**
   * Handles an RPC that the server has sent. It ends once: with a reply from `peers` or from the test, with `lose`, or
   * with the timeout.
   */
  private send([, number, to, method, args]: Extract<Effect, ["send", ...unknown[]]>): void {
    const { realm } = this;
    let isPending = true;
    const settle = async (reply?: string): Promise<void> => {
      // The call has already ended, or the server has restarted since it made the call.
      if (!isPending || realm !== this.realm) return;
      isPending = false;
      await this.runTurn(reply === undefined ? ["noreply", number] : ["reply", number, reply]);
    };
    const replySoon = (reply: string): void => this.schedule(LATENCY_US, () => settle(reply));
    this.schedule(NO_REPLY_US, settle);
    // A call to itself goes to the server's own handler, and the test doesn't see it.
    if (to === this.surroundings.me) return this.schedule(LATENCY_US, () => this.sendRequest(method, args, replySoon));
    const settleManually = async (reply?: string): Promise<void> => {
      if (!isPending) throw new Error(`This call to ${method} has already finished: it was answered or lost.`);
      await settle(reply);
    };
    const call: SentCall = {
      to,
      method,
      args: JSON.parse(args) as unknown,
      atMs: this.nowMs,
      reply: async (value) => settleManually(jsonOf(value, "A reply")),
      lose: () => settleManually(),
    };
    this.sent.push(call);
    const reply = this.surroundings.peers(call);
    if (reply instanceof Promise)
      throw new Error("The peers function must return the reply directly, so it can't be async.");
    if (reply !== undefined) replySoon(jsonOf(reply, "A reply"));
  }
}

function describeThrown({ how, code, text, todo }: Thrown): string {
  if (todo !== undefined) return `Not started: ${describeTodo(todo)}.`;
  if (how === "throw") return `The server threw ${text}`;
  if (how === "rejection") return `The server has an unhandled rejection: ${text}`;
  if (code === "no-handler") return `The test ${text}`;
  return `The server${code === "no-such-method" ? "" : ":"} ${text}`;
}

/** @param folder the absolute path of the submission */
function errorOfServer(thrown: Thrown, folder: string): Error {
  const error = new Error(describeThrown(thrown));
  const frames = thrown.frames.map((frame) => withPath(frame, (file) => join(folder, file)));
  const testFrames = (error.stack ?? "").split("\n").filter((text) => /^\s+at .*\.ts:\d/.test(text));
  error.stack = [String(error), ...frames.map((frame) => `    ${frame}`), ...testFrames].join("\n");
  return error;
}

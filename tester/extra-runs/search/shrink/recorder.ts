/**
 * Converts the events of a run into a list of steps that replays it, as the start of a counterexample. Each turn (a
 * server's handling of one event) becomes a step, such as delivering a message or letting a timer fire.
 *
 * A turn has a `trigger`, the input that began it, and `effects`, what the server did. Steps are numbered from 1. A
 * step names its message by `step`, the number of the step that sent it, and by `nth`, how many such messages came
 * before it from that step on.
 */
import { getOrInsert } from "../../../base/get-or-insert";
import { consecutive } from "../../../course/tiers";
import { CALL_DEADLINE_MS } from "../../../engine/net/calls";
import { methodName, type EventOf, type NodeId, type TraceEvent } from "../../../engine/trace/event";
import type { Json } from "../../../engine/trace/json-value";
import { argumentsOf } from "../../../engine/trace/operations";
import { segmentHash } from "../../../engine/trace/stalls";
import type { MessageStep, Step } from "../../../engine/trace/steps";
import { isSpontaneous } from "../../../engine/trace/timer-effects";
import { isTurn, splitIntoTurns, type Trigger, type Turn } from "../../../engine/trace/turns";
import { timerStepOf } from "./timer-step";

/**
 * By `effects`, a timer runs until it has done what it did in the run, which suits any seed and any timeouts. By the
 * `clock`, every step keeps its time, which repeats the run more exactly, but only on its own seed.
 */
export type Pacing = "effects" | "clock";

export interface Recording {
  steps: Step[];
  /** The steps that only repeated an earlier message, and changed nothing that the tester can see. */
  idle: ReadonlySet<Step>;
}

/** A command that the tester has made up, and its padding. */
const PLAIN_COMMAND = /^"[\w =-]+ \d+(\.*)"$/;

/** The effects that a `crashWithin` step counts, to place a crash in the middle of a turn. */
const VISIBLE: readonly TraceEvent["kind"][] = ["send", "save", "answer", "apply", "applySnapshot"];
/** A turn with only these effects changes nothing that the tester can see, so its steps may stay idle. */
const ROUTINE: readonly TraceEvent["kind"][] = ["send", "answer", "arm", "disarm", "log"];

/** The time after the last event in which a list that goes by the clock catches up with its run. */
const SLACK_US = 2_000;

interface RecordedCall extends Pick<MessageStep, "method" | "step" | "nth"> {
  send: EventOf<"send">;
  // The number of the step that last delivered the request.
  arrivedIn?: number;
  hasFailed?: boolean;
  /** The step of the request whose reply is on its way, and both texts. */
  answer?: { step: number; texts: string };
}

interface RecordedTurn {
  server: NodeId;
  atUs: number;
  /** The steps that the turn has added, and the number of the step that counts as the sender of its requests. */
  steps: Step[];
  number: number;
  /** False for a timer that needs no step. */
  hasStep: boolean;
}

export function recordSteps(events: readonly TraceEvent[], pacing: Pacing): Recording {
  const recorder = new Recorder(events, pacing);
  for (const item of splitIntoTurns(events)) {
    if (isTurn(item)) recorder.turn(item);
    else recorder.event(item);
  }
  recorder.waitUntil(events.at(-1)!.atUs + SLACK_US);
  return recorder;
}

class Recorder implements Recording {
  readonly steps: Step[] = [];
  readonly idle = new Set<Step>();
  private readonly run: EventOf<"run">;
  private readonly calls = new Map<number, RecordedCall>();
  /** The latest request on each link, and the text of the latest message that has arrived, for each method. */
  private readonly lastCalls = new Map<string, RecordedCall>();
  private readonly lastMessageTexts = new Map<string, string>();
  // The delay of each timer, keyed by its server and its number.
  private readonly delaysUs = new Map<string, number>();
  private readonly appliedIndexes = new Map<NodeId, number[]>();
  private readonly stepOfStall = new Map<number, number>();
  private readonly leaders = new Set<NodeId>();
  // The servers that aren't paused. Their timers run during a `wait` step.
  private readonly running: Set<NodeId>;
  /**
   * For each client that isn't an ordinary clerk, such as a shard controller: the step of its pending operation
   * (`open`), and the step of its latest finished operation or crash (`over`).
   */
  private readonly otherClients = new Map<NodeId, { open?: number; over?: number | undefined }>();
  private latestTurn: RecordedTurn | undefined;
  private nowUs = 0;

  constructor(
    private readonly events: readonly TraceEvent[],
    private readonly pacing: Pacing,
  ) {
    this.run = events[0] as EventOf<"run">;
    this.running = new Set(consecutive(0, this.run.servers));
  }

  /**
   * With the pacing `clock`, adds a `wait` step up to this time, or extends the last one. Otherwise it does nothing.
   */
  waitUntil(atUs: number): void {
    if (this.pacing !== "clock" || atUs <= this.nowUs) return;
    const nodes = [...this.running].sort((a, b) => a - b);
    const last = this.steps.at(-1);
    if (last?.kind === "wait" && last.nodes.join() === nodes.join()) last.us += atUs - this.nowUs;
    else this.steps.push({ kind: "wait", us: atUs - this.nowUs, nodes });
    this.nowUs = atUs;
  }

  /** Records an event that belongs to no turn, such as a fault. */
  event(event: TraceEvent): void {
    this.waitUntil(event.atUs);
    if (event.kind === "pause") this.running.delete(event.server);
    if (event.kind === "step" && event.slows !== undefined) this.steps.push({ kind: "slow", node: event.slows });
    if (event.kind === "step" && event.hastens !== undefined) this.steps.push({ kind: "hasty", node: event.hastens });
    if (event.kind === "crash") this.addCrash(event.server);
    if (event.kind !== "fault" || event.verb !== "disconnect") return;
    // A lab may promise that a controller which is cut off never comes back. Lists have no partitions, so that becomes
    // a crash.
    const comesBack = (node: NodeId): boolean =>
      this.events.some((each) => each.n > event.n && each.kind === "return" && each.server === node);
    for (const node of event.nodes) if (this.otherClients.has(node) && !comesBack(node)) this.addCrash(node);
  }

  private addCrash(node: NodeId): void {
    const number = this.steps.push({ kind: "crash", node });
    if (this.otherClients.has(node)) this.otherClients.set(node, { over: number });
  }

  /** Adds the steps of a turn, and notes its effects for later steps to refer to. */
  turn(turn: Turn): void {
    const { server, trigger, effects } = turn;
    const next = this.events.at((effects.at(-1) ?? trigger).n + 1);
    // The event right after the turn, if it is at the same server. It matters if it is a crash, an exception or an
    // exceeded budget.
    const interruption = next !== undefined && "server" in next && next.server === server ? next : undefined;
    if (!this.isImmediate(turn)) this.latestTurn = { server, atUs: trigger.atUs, ...this.addSteps(turn, interruption) };
    const { steps, number } = this.latestTurn!;
    // `isCut` means that a crash or the end of the run interrupted the turn, so it may have mattered.
    if (effects.some(({ kind }) => !ROUTINE.includes(kind)) || turn.isCut)
      for (const step of steps) this.idle.delete(step);
    for (const effect of effects) this.effect(effect, number);
  }

  /**
   * Whether this turn is a `setImmediate` callback that runs right after another turn. It is then part of that turn's
   * step.
   */
  private isImmediate({ server, trigger, isCut }: Turn): boolean {
    if (isCut || trigger.kind !== "fire" || this.delaysUs.get(`${server} ${trigger.timer}`) !== 0) return false;
    return this.latestTurn?.server === server && this.latestTurn.atUs === trigger.atUs && this.latestTurn.hasStep;
  }

  private addSteps(turn: Turn, interruption: TraceEvent | undefined): Omit<RecordedTurn, "server" | "atUs"> {
    const { server, trigger, waited } = turn;
    const isTimer = trigger.kind === "fire";
    // A stall or a crash is planned just before its turn.
    this.waitUntil(trigger.atUs - (isTimer ? SLACK_US : 0));
    this.addPlannedFaults(turn, interruption);
    // A wait that ended exactly at a timer might end before it.
    this.waitUntil(trigger.atUs + (isTimer ? 1 : 0));
    if (server < this.run.servers) this.running.add(server);

    const stepsBefore = this.steps.length;
    // `waited` holds the inputs that arrived during a pause. Timers and a node's messages to itself are spontaneous,
    // and are no inputs.
    const inputs = [trigger, ...waited].filter((input) => !isSpontaneous(input));
    for (const input of inputs) this.input(input);
    if (inputs.length === 0 && this.pacing === "effects") this.addTimer(turn, interruption);
    const steps = this.steps.slice(stepsBefore);
    return { steps, number: stepsBefore + Math.min(1, steps.length), hasStep: inputs.length + steps.length > 0 };
  }

  private addPlannedFaults({ server: node, effects }: Turn, interruption: TraceEvent | undefined): void {
    for (const stall of effects.filter((effect) => effect.kind === "stall"))
      this.stepOfStall.set(stall.stall, this.steps.push({ kind: "stall", node, segment: segmentHash(stall), nth: 0 }));
    // The crash struck in the middle of the turn, and cut off some of its effects.
    if (interruption?.kind === "crash" && interruption.cut > 0)
      this.steps.push({
        kind: "crashWithin",
        node,
        effects: effects.filter(({ kind }) => VISIBLE.includes(kind)).length,
      });
  }

  private addTimer(turn: Turn, interruption: TraceEvent | undefined): void {
    const { server, trigger, effects } = turn;
    const isError = interruption?.kind === "throw" || interruption?.kind === "overrun";
    const step = timerStepOf(isError ? [...effects, interruption] : effects, {
      node: server,
      isLeader: this.leaders.has(server),
      delayUs: trigger.kind === "fire" ? (this.delaysUs.get(`${server} ${trigger.timer}`) ?? 0) : 0,
    });
    if (step === undefined) return;
    this.steps.push(step);
    // A leader's timer that sends something is probably just a heartbeat.
    if (step.isLeader && step.until === "send") this.idle.add(step);
  }

  private input(input: Trigger): void {
    const { steps } = this;
    const node = input.server;
    if (input.kind === "deliver" || input.kind === "return" || input.kind === "noreply") this.addDelivery(input);
    else if (input.kind === "boot") this.addBoot(input);
    else if (input.kind === "start") this.addCommand(node, input.command);
    else if (input.kind === "invoke") this.addOperation(input);
    else if (input.kind === "unstall")
      steps.push({ kind: "unstall", node, step: this.stepOfStall.get(input.stall) ?? 0 });
    else if (input.kind === "snapshot")
      steps.push({
        kind: "snapshot",
        node,
        behind: this.appliedIndexes.get(node)!.filter((index) => index > input.index).length,
      });
  }

  private addBoot({ server: node, incarnation, runs: client }: EventOf<"boot">): void {
    this.appliedIndexes.set(node, []);
    this.leaders.delete(node);
    if (client !== undefined) this.otherClients.set(node, {});
    if (node >= this.run.servers) this.steps.push({ kind: "clerk", node, client });
    else if (incarnation > 1) this.steps.push({ kind: "restart", node });
  }

  private addCommand(node: NodeId, text: string): void {
    const padding = PLAIN_COMMAND.exec(text)?.[1];
    const bytes = padding === "" ? 0 : text.length - '""'.length;
    const last = this.steps.at(-1);
    if (padding === undefined) this.steps.push({ kind: "start", node, command: JSON.parse(text) as Json });
    else if (last?.kind === "commands" && last.node === node && last.bytes === bytes) last.count++;
    else this.steps.push({ kind: "commands", node, count: 1, bytes });
  }

  /** An operation may be valid only after those of the other clients, such as a lock's or a controller's. */
  private addOperation(invoke: EventOf<"invoke">): void {
    const { server: node, op } = invoke;
    const after = [...this.otherClients.values()].flatMap(({ over }) => over ?? []);
    const open = this.steps.push({ kind: "ask", node, op, args: argumentsOf(invoke), after });
    if (this.otherClients.has(node)) this.otherClients.get(node)!.open = open;
  }

  private addDelivery(input: EventOf<"deliver" | "return" | "noreply">): void {
    const call = this.calls.get(input.call)!;
    const { send, method, step, nth } = call;
    const atCaller = { node: send.server, peer: send.to, method };
    if (input.kind === "deliver") {
      const kind = call.arrivedIn === undefined && !call.hasFailed ? "request" : "duplicate";
      this.addMessage({ kind, node: send.to, peer: send.server, method, step, nth }, send.args);
      call.arrivedIn = this.steps.length;
    } else if (input.kind === "return") {
      this.addMessage({ kind: "reply", ...atCaller, step: call.answer!.step, nth: 0 }, call.answer!.texts);
      // A failed call. With exact times, one that reached its deadline fails by itself and needs no step.
    } else if (this.pacing === "effects" || input.atUs < send.atUs + CALL_DEADLINE_MS * 1_000) {
      this.addMessage({ kind: "noreply", ...atCaller, step, nth }, "");
      call.hasFailed = true;
    }
  }

  private addMessage(step: MessageStep, text: string): void {
    const { kind, node, peer, method } = step;
    const key = `${kind} ${node} ${peer} ${method}`;
    this.steps.push(step);
    // A message between two servers that repeats the previous one is idle.
    if (Math.max(node, peer) < this.run.servers && text === (this.lastMessageTexts.get(key) ?? "")) this.idle.add(step);
    this.lastMessageTexts.set(key, text);
  }

  private effect(effect: TraceEvent, step: number): void {
    switch (effect.kind) {
      case "send":
        // With exact times, the list is an exact copy of the run, so it can count its requests from the start (step 0).
        return this.send(effect, this.pacing === "clock" ? 0 : step);
      case "answer": {
        const call = this.calls.get(effect.call)!;
        call.answer ??= { step: call.arrivedIn ?? 0, texts: call.send.args + effect.reply };
        break;
      }
      case "arm":
        this.delaysUs.set(`${effect.server} ${effect.timer}`, effect.delayUs);
        break;
      case "apply":
        getOrInsert(this.appliedIndexes, effect.server, () => []).push(effect.index);
        break;
      case "state":
        if (effect.isLeader) this.leaders.add(effect.server);
        else this.leaders.delete(effect.server);
        break;
      case "ok":
        if (this.otherClients.has(effect.server))
          this.otherClients.set(effect.server, { over: this.otherClients.get(effect.server)!.open });
        break;
      default:
    }
  }

  private send(send: EventOf<"send">, step: number): void {
    const method = methodName(send.method);
    const key = `${send.server} ${send.to} ${method}`;
    const last = this.lastCalls.get(key);
    const call = { send, method, step, nth: last?.step === step ? last.nth + 1 : 0 };
    this.lastCalls.set(key, call);
    this.calls.set(send.call, call);
  }
}

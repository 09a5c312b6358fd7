/**
 * Reads a program's timers from a trace: its election timeouts, its heartbeat interval, and the votes that split. It
 * uses only turns and the results of `getState`, so it works for any protocol, language and format of messages.
 *
 * A timeout is measured only where the trace shows when the wait began. A program that sets a timer for each timeout
 * shows all its draws. One that polls a deadline shows only those that ran out.
 */
import { getOrInsert } from "../../base/get-or-insert";
import { medianOf } from "../../base/median";
import type { EventOf, NodeId, TraceEvent } from "./event";
import type { SeenTimers, TimeoutRange } from "./failover-sample";
import { isTurn, splitIntoTurns, type Trigger, type Turn } from "./turns";

/** A timer fires up to 1 ms late, and a heartbeat may take 1.5 ms longer than the one before. */
export const JITTER_US = 3_000;
/** A server that runs twice within this time has a short timeout, even if nothing restarts it. */
const HASTY_US = 200_000;
/** The heartbeat interval that the READMEs suggest. It stands in for one that a run doesn't show. */
const USUAL_HEARTBEAT_US = 100_000;

/** One election timeout of a server. */
export interface Timeout {
  server: NodeId;
  lengthUs: number;
  /** What began the wait. */
  after: "boot" | "heartbeat" | "vote" | "candidacy";
  /** The timer that was set for exactly this wait, unless the server polls. */
  arm?: EventOf<"arm"> | undefined;
}

/** A server enters a new term on its own, and asks the others to follow. */
export interface Candidacy {
  server: NodeId;
  term: number;
  /**
   * The timer that began it. With PreVote, that was a round trip earlier. With threads, it may be a message that woke
   * the server just when that timer was due.
   */
  fire: Trigger;
  timeout: Timeout | undefined;
  /** Whether no request of this term had reached the server before. */
  isUnaware: boolean;
  /**
   * Set if a server that polls ran before the next heartbeat was due. Its timeout may be that short, but it may just as
   * well ignore heartbeats, so `timeout` is unknown.
   */
  isUnexplained?: boolean;
}

export interface ElectionTiming {
  candidacies: Candidacy[];
  /** The candidacies of each term that nobody won, and in which several servers ran without knowing of each other. */
  splits: Candidacy[][];
  timeouts: Timeout[];
  heartbeatUs: number | undefined;
  /** The times from a candidate's request to its reply. */
  roundTrips: { sentAtUs: number; lengthUs: number }[];
}

interface Wait {
  after: Timeout["after"];
  since: TraceEvent;
}

interface Node {
  term: number;
  isLeader: boolean;
  /** The highest term of a request that it has received. */
  heardTerm: number;
  /** Undefined if the trace doesn't show when its current timeout began. */
  wait: Wait | undefined;
  /** Its timers, by number. */
  arms: Map<number, EventOf<"arm">>;
  /** While it leads: when a timer last made it send to each peer. */
  beatsAtUs: Map<NodeId, number>;
}

/** A timeout that has run out. */
type Expiry = Pick<Candidacy, "fire" | "timeout">;

/** A request, with the state of its sender. */
interface Request extends Pick<Node, "term" | "isLeader"> {
  atUs: number;
  expiry: Expiry | undefined;
}

class TimingReader {
  readonly candidacies: Candidacy[] = [];
  readonly wonTerms = new Set<number>();
  /** The timers that a request set, if it set only one. They are timeouts, unless the program polls. */
  readonly resets: (Timeout & { clearsOther: boolean })[] = [];
  readonly heartbeatGapsUs: number[] = [];
  /** The delays of the timers that servers set as they became leader, if they set only one. */
  readonly winnerDelaysUs: number[] = [];
  readonly roundTrips: ElectionTiming["roundTrips"] = [];
  private readonly nodes = new Map<NodeId, Node>();
  private readonly requests = new Map<number, Request>();

  /** @param isRaft in Raft, only a candidate sends requests as it enters a new term */
  constructor(private readonly isRaft: boolean) {}

  read(turn: Turn): void {
    const { server, trigger, effects } = turn;
    if (trigger.kind === "boot") this.nodes.delete(server);
    const node = getOrInsert(this.nodes, server, newNode);
    const { term, isLeader } = effects.filter((each) => each.kind === "state").at(-1) ?? node;
    const sends = effects.filter((each) => each.kind === "send");
    const expiry = node.isLeader || sends.length === 0 ? undefined : this.expiryBehind(turn, node, term);
    if (expiry !== undefined || term !== node.term || isLeader) node.wait = undefined;
    if (expiry !== undefined && term > node.term) {
      this.candidacies.push({ server, term, ...expiry, isUnaware: node.heardTerm < term });
      node.wait = { after: "candidacy", since: trigger };
    }
    if (!isLeader) this.readTrigger(turn, node);
    if (isLeader) this.readLeader(turn, node, term);
    // Requests in an unchanged term may be a pre-vote, whose replies begin the candidacy.
    const request = { term, isLeader, atUs: trigger.atUs, expiry: term === node.term ? expiry : undefined };
    for (const { call } of sends) this.requests.set(call, request);
    for (const arm of armsOf(turn)) node.arms.set(arm.timer, arm);
    Object.assign(node, { term, isLeader });
  }

  /** Returns the timeout that made a server send: its turn's own, or the one behind the pre-vote that it has won. */
  private expiryBehind({ server, trigger }: Turn, { wait, arms, term }: Node, newTerm: number): Expiry | undefined {
    if (trigger.kind === "fire")
      return { fire: trigger, timeout: wait && measureTimeout(server, wait, trigger, arms.get(trigger.timer)) };
    const ofPreVote = trigger.kind === "return" ? this.requests.get(trigger.call)?.expiry : undefined;
    if (ofPreVote !== undefined) return ofPreVote;
    // A program with threads runs its due timers in whichever turn wakes it.
    const isDue = ({ atUs, delayUs }: EventOf<"arm">): boolean => Math.abs(atUs + delayUs - trigger.atUs) <= JITTER_US;
    const hasRun = this.isRaft && newTerm > term && "call" in trigger && [...arms.values()].some(isDue);
    return hasRun ? { fire: trigger, timeout: undefined } : undefined;
  }

  private readTrigger(turn: Turn, node: Node): void {
    const { server, trigger } = turn;
    if (trigger.kind === "boot") node.wait = { after: "boot", since: trigger };
    // A server that sets a timer when a call fails may have been waiting for that call, and not for its timeout.
    if (trigger.kind === "resume" || (trigger.kind === "noreply" && armsOf(turn).length > 0)) node.wait = undefined;
    const request = "call" in trigger ? this.requests.get(trigger.call) : undefined;
    if (request === undefined) return;
    if (trigger.kind === "return")
      this.roundTrips.push({ sentAtUs: request.atUs, lengthUs: trigger.atUs - request.atUs });
    if (trigger.kind === "deliver" && trigger.from !== server && request.term >= node.term)
      this.readRequest(turn, node, request);
  }

  private readRequest(turn: Turn, node: Node, { term, isLeader: isHeartbeat }: Request): void {
    node.heardTerm = Math.max(node.heardTerm, term);
    if (isHeartbeat) node.wait = { after: "heartbeat", since: turn.trigger };
    // A follower may have granted a vote, which restarts its timeout.
    else if (node.wait?.after !== "candidacy") node.wait = undefined;
    const arms = armsOf(turn);
    const clearsOther = turn.effects.some(({ kind }) => kind === "disarm");
    if (arms.length !== 1 || !(isHeartbeat || clearsOther)) return;
    const after = isHeartbeat ? "heartbeat" : "vote";
    this.resets.push({ server: turn.server, lengthUs: arms[0].delayUs, after, arm: arms[0], clearsOther });
  }

  private readLeader(turn: Turn, { isLeader: hasLed, beatsAtUs }: Node, term: number): void {
    const { trigger, effects } = turn;
    const arms = armsOf(turn);
    this.wonTerms.add(term);
    if (!hasLed || trigger.kind === "resume") beatsAtUs.clear();
    if (!hasLed && arms.length === 1) this.winnerDelaysUs.push(arms[0].delayUs);
    if (trigger.kind !== "fire") return;
    for (const { to, atUs } of effects.filter((each) => each.kind === "send")) {
      const gapUs = atUs - (beatsAtUs.get(to) ?? atUs);
      if (gapUs > 0) this.heartbeatGapsUs.push(gapUs);
      beatsAtUs.set(to, atUs);
    }
  }
}

function armsOf({ effects }: Turn): EventOf<"arm">[] {
  return effects.filter((each) => each.kind === "arm");
}

/** A clerk never reports a term, so its requests count for nothing. */
function newNode(): Node {
  return { term: -1, isLeader: false, heardTerm: -1, wait: undefined, arms: new Map(), beatsAtUs: new Map() };
}

function measureTimeout(
  server: NodeId,
  { after, since }: Wait,
  fire: EventOf<"fire">,
  arm: EventOf<"arm"> | undefined,
): Timeout | undefined {
  const waitedUs = fire.atUs - since.atUs;
  const isOwnTimer = arm?.atUs === since.atUs && waitedUs - arm.delayUs <= JITTER_US;
  if (isOwnTimer) return { server, lengthUs: arm.delayUs, after, arm };
  // A program that polls may begin its first election at any time. And an older timer shows only that it wasn't reset.
  if (after === "boot" || (arm !== undefined && arm.delayUs > waitedUs)) return undefined;
  return { server, lengthUs: waitedUs, after };
}

/** If no leader lasts for two heartbeats, the timer that each new leader sets still shows the interval. */
function heartbeatOf({ heartbeatGapsUs, winnerDelaysUs, candidacies }: TimingReader): number | undefined {
  if (heartbeatGapsUs.length > 0) return medianOf(heartbeatGapsUs);
  const [delayUs] = winnerDelaysUs;
  const isSteady = winnerDelaysUs.length > 1 && winnerDelaysUs.every((each) => each === delayUs);
  return isSteady && candidacies.every(({ timeout }) => timeout?.lengthUs !== delayUs) ? delayUs : undefined;
}

/** Whether a timeout ran out before the next heartbeat was due. */
export function isEarly(timeout: Timeout | undefined, heartbeatUs = USUAL_HEARTBEAT_US): boolean {
  return timeout?.after === "heartbeat" && timeout.lengthUs <= heartbeatUs + JITTER_US;
}

/** Whether servers have repeatedly run again so soon that their timeouts are short, whatever restarts them. */
function hasHastyServers(candidacies: readonly Candidacy[]): boolean {
  const gapsUs = [...Map.groupBy(candidacies, ({ server }) => server).values()].flatMap((own) =>
    own.slice(1).map(({ fire }, i) => fire.atUs - own[i].fire.atUs),
  );
  return gapsUs.filter((us) => us < HASTY_US).length > 1;
}

export function isRunOfRaft([run]: readonly TraceEvent[]): boolean {
  return run?.kind === "run" && run.protocol === "raft";
}

export function readElectionTiming(events: readonly TraceEvent[]): ElectionTiming {
  const reader = new TimingReader(isRunOfRaft(events));
  for (const item of splitIntoTurns(events)) if (isTurn(item)) reader.read(item);
  const heartbeatUs = heartbeatOf(reader);
  const isHasty = hasHastyServers(reader.candidacies);
  const candidacies = reader.candidacies.map((each) =>
    !isHasty && isEarly(each.timeout, heartbeatUs) && each.timeout!.arm === undefined
      ? { ...each, timeout: undefined, isUnexplained: true }
      : each,
  );
  const expired = candidacies.flatMap(({ timeout }) => timeout ?? []);
  const timed = expired.filter(({ arm }) => arm !== undefined);
  const hasResetExpired = timed.some(({ after }) => after === "heartbeat");
  const resets = reader.resets.filter(({ clearsOther }) => hasResetExpired || (clearsOther && timed.length > 0));
  const lost = candidacies.filter(({ term, isUnaware }) => isUnaware && !reader.wonTerms.has(term));
  return {
    candidacies,
    splits: [...Map.groupBy(lost, ({ term }) => term).values()].filter(({ length }) => length > 1),
    timeouts: [...expired, ...resets],
    heartbeatUs,
    roundTrips: reader.roundTrips,
  };
}

/**
 * Returns how long candidates waited before they ran again. Only those waits decide whether the votes keep splitting,
 * and they may differ from a follower's, as when a candidate first waits for its votes.
 */
export function retriesAmong(candidacies: readonly Candidacy[]): Timeout[] {
  return candidacies.flatMap(({ timeout }) => (timeout?.after === "candidacy" ? timeout : []));
}

/** Needs at least one timeout. */
export function timeoutRangeOf(timeouts: readonly Timeout[]): TimeoutRange {
  const lengthsMs = timeouts.map(({ lengthUs }) => Math.round(lengthUs / 1_000)).sort((a, b) => a - b);
  return { shortestMs: lengthsMs[0], longestMs: lengthsMs.at(-1)! };
}

/** Returns the range of the timeouts and the heartbeat interval, if the run showed a timeout. */
export function summarizeTimers({
  timeouts,
  heartbeatUs,
}: Pick<ElectionTiming, "timeouts" | "heartbeatUs">): SeenTimers | undefined {
  if (timeouts.length === 0) return undefined;
  return {
    ...timeoutRangeOf(timeouts),
    ...(heartbeatUs !== undefined && { heartbeatMs: Math.floor(heartbeatUs / 1_000) }),
  };
}

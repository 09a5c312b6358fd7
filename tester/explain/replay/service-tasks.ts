/**
 * Attributes the recorded hits (reads, writes, calls, conditions and waits) of a service's replay to its tasks, so
 * that a report can list only the code that ran for one request.
 *
 * One turn, a server's handling of one event, may apply many entries and answer many requests. So it is split into
 * **stretches**, in which one task runs. A stretch begins where a wait ends, or where the apply loop begins its
 * **pass** over the next message. The ids of waits link the stretches of a task, which needs no call stacks.
 *
 * A probe is an instrumented place in the source. A turn's `probed` text has a line for each report: the probe's
 * number, then its result. A wait reports `+id` when it begins and `-id` when it ends. A text that starts with "?" has
 * lost reports, and a turn without `previous` is a boot.
 *
 * Counting the passes also shows that a service has stopped reading `applyCh`.
 */
import { getOrInsert } from "../../base/get-or-insert";
import type { Probe } from "../../engine/runtime/program";
import { PROBE_REPORTS_MAX } from "../../engine/runtime/wire";
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import { languageOfFile } from "../../submission/languages";
import { maxBy } from "../search-lists";
import type { LoggedTurn } from "./logged-turns";
import { pathOf, endOfPath } from "./names";
import type { RecordedHit } from "./probed";
import type { Recording } from "./recording";
import { findReplicaFiles } from "./replica-files";

/** A message from the replica to its service: a committed entry or a snapshot. */
export type Delivery = EventOf<"apply" | "applySnapshot">;

export interface Stretch {
  turn: LoggedTurn;
  /** They include the replica's hits, because a task may wait inside the replica. */
  hits: RecordedHit[];
  /** Set if the stretch begins a pass. `delivery` is its message, if that is known. */
  pass?: { delivery: Delivery | undefined };
}

/** A service reads its first message within this many turns. */
const POLLS_MAX = 200;

export function isDelivery(event: TraceEvent): event is Delivery {
  return event.kind === "apply" || event.kind === "applySnapshot";
}

/** Returns the id of the wait that a hit begins or ends. */
function waitId({ probe, result }: RecordedHit, sign: "+" | "-"): number | undefined {
  return probe.kind === "wait" && result.startsWith(sign) ? Math.abs(parseInt(result)) : undefined;
}

export class ServiceTasks {
  /** The first probe of each pass. It is undefined if no code of the service reacts to a delivery. */
  readonly head: Probe | undefined;
  private readonly replicaFiles: ReadonlySet<string>;
  private readonly stretches = new Map<LoggedTurn, Stretch[]>();
  /** After each turn, the range of its node's messages that are unread. */
  private readonly backlogs = new Map<LoggedTurn, { all: readonly Delivery[]; from: number; to: number }>();
  private readonly receiveWaits = new Set<Probe>();
  private readonly turns: ReadonlyMap<NodeId, LoggedTurn[]>;

  constructor(readonly run: Recording) {
    this.replicaFiles = findReplicaFiles(run);
    const turns = new Set(run.events.flatMap(({ n }) => run.lines.turnAt(n) ?? []));
    this.turns = Map.groupBy([...turns], ({ server }) => server);
    this.head = this.findPassStart();
  }

  isInService({ file }: Pick<Probe, "file">): boolean {
    return !this.replicaFiles.has(file) && this.run.structure.texts.has(file);
  }

  stretchesIn(turn: LoggedTurn): Stretch[] {
    return getOrInsert(this.stretches, turn, () => this.pairWithDeliveries(turn, this.splitIntoStretches(turn)));
  }

  passesIn(turn: LoggedTurn): Stretch[] {
    return this.hasPass(turn) ? this.stretchesIn(turn).filter(({ pass }) => pass !== undefined) : [];
  }

  /** Returns a turn, and the later ones of its node until it boots again. */
  turnsFrom(turn: LoggedTurn): LoggedTurn[] {
    const own = this.turns.get(turn.server)!;
    const first = own.indexOf(turn);
    const boot = own.findIndex((each, i) => i > first && each.previous === undefined);
    return own.slice(first, boot < 0 ? undefined : boot);
  }

  /** Whether the run ended in a turn, so that the trace lacks its last effects. */
  isCut({ effects }: LoggedTurn): boolean {
    return effects.at(-1) === this.run.events.at(-1);
  }

  hasPass(turn: LoggedTurn): boolean {
    return this.countPasses(turn) > 0;
  }

  /** Returns the messages that are unread after a turn. */
  unreadAfter(turn: LoggedTurn): readonly Delivery[] {
    if (!this.backlogs.has(turn)) this.countBacklogs(this.turns.get(turn.server)!);
    const { all = [], from = 0, to = 0 } = this.backlogs.get(turn) ?? {};
    return all.slice(from, to);
  }

  /** Whether a wait is the one at which the apply loop has received its messages. */
  isReceive(probe: Probe): boolean {
    return this.receiveWaits.has(probe);
  }

  /** Whether a pass has run to its end, so that a hit that it lacks was really left out. */
  hasEnded(pass: Stretch): boolean {
    const { stretches, waits } = this.follow(pass);
    return waits.every(({ probe }) => this.isReceive(probe)) && !stretches.some(({ turn }) => this.isCut(turn));
  }

  /** Returns the pass over a message, unless the service never read it or the recording doesn't show which it was. */
  passOver(delivery: Delivery): Stretch | undefined {
    const turn = this.run.lines.turnAt(delivery.n);
    if (turn === undefined) return undefined;
    const isLate = this.unreadAfter(turn).includes(delivery);
    const later = isLate ? this.turnsFrom(turn).filter((each) => this.hasPass(each)) : [];
    const reading = isLate ? later.find((each) => !this.unreadAfter(each).includes(delivery)) : turn;
    return reading && this.passesIn(reading).find(({ pass }) => pass!.delivery === delivery);
  }

  /** Returns the first stretch of a request's handler. */
  handlerOf({ n }: EventOf<"deliver">): Stretch | undefined {
    const turn = this.run.lines.turnAt(n);
    const first = turn?.trigger?.n === n ? this.stretchesIn(turn).at(0) : undefined;
    return first?.pass === undefined ? first : undefined;
  }

  /**
   * Returns the stretches of a task up to event `n`, and the waits that it then has open. They include those of the
   * tasks that it starts. A pass ends where the next one begins.
   */
  follow(first: Stretch, n = Infinity): { stretches: Stretch[]; waits: RecordedHit[] } {
    const stretches: Stretch[] = [];
    const open = new Map<number | undefined, RecordedHit>();
    const mayMatter = (turn: LoggedTurn) =>
      [...open.keys()].some((id) => turn.probed.includes(` -${id}\n`)) || (!!first.pass && this.hasPass(turn));
    for (const turn of this.turnsFrom(first.turn).filter((each) => each.n <= n)) {
      for (const stretch of turn === first.turn || mayMatter(turn) ? this.stretchesIn(turn) : []) {
        if (first.pass && stretch.pass && stretches.length > 0) return { stretches, waits: [] };
        if (stretch !== first && !open.delete(waitId(stretch.hits[0], "-"))) continue;
        stretches.push(stretch);
        for (const hit of stretch.hits.filter((each) => waitId(each, "+"))) open.set(waitId(hit, "+"), hit);
      }
      if (open.size === 0) break;
    }
    return { stretches, waits: [...open.values()] };
  }

  /** Returns the service's own hits in some stretches. */
  hitsIn(stretches: readonly Stretch[]): RecordedHit[] {
    return stretches.flatMap((each) => this.withoutCallbacks(each)).filter(({ probe }) => this.isInService(probe));
  }

  /**
   * Finds the probe at which the apply loop's pass starts. Most servers must agree, because a leader's handlers may
   * also take new hits at that time.
   */
  private findPassStart(): Probe | undefined {
    const delivering = [...this.turns.values()].filter((own) => own.some(({ effects }) => effects.some(isDelivery)));
    const firsts = delivering.flatMap((own) => this.findNewHit(own) ?? []);
    const most = maxBy(Map.groupBy(firsts, (probe) => probe).values(), ({ length }) => length);
    return most !== undefined && 2 * most.length > delivering.length ? most[0] : undefined;
  }

  /**
   * Returns the first hit that a service takes after its first message, and never took before. A service that polls
   * takes it some turns later. A lone server may deliver right after a handler has begun to wait.
   */
  private findNewHit(turns: readonly LoggedTurn[]): Probe | undefined {
    const { lines, servers } = this.run;
    const first = turns.findIndex(({ effects }) => effects.some(isDelivery));
    const hitsOf = (turn: LoggedTurn): RecordedHit[] =>
      lines.branchesOf(turn).some((branch) => this.isInService(branch))
        ? lines.hitsOf(turn).filter(({ probe }) => this.isInService(probe))
        : [];
    const earlier = new Set(turns.slice(0, first).flatMap((turn) => hitsOf(turn).map(({ probe }) => probe)));
    for (const turn of turns.slice(first, first + POLLS_MAX)) {
      const hits = hitsOf(turn);
      const isClientRequest = turn.trigger?.kind === "deliver" && turn.trigger.from >= servers;
      const from = isClientRequest ? hits.findIndex((hit) => waitId(hit, "+") !== undefined) : 0;
      const found = hits.slice(from).find(({ probe }) => from >= 0 && probe.kind !== "wait" && !earlier.has(probe));
      if (found !== undefined) return found.probe;
    }
    return undefined;
  }

  private splitIntoStretches(turn: LoggedTurn): Stretch[] {
    const stretches: Stretch[] = [];
    for (const hit of turn.probed.startsWith("?") ? [] : this.run.lines.hitsOf(turn)) {
      const before = stretches.at(-1)?.hits.at(-1);
      if (hit.probe === this.head && before !== undefined && waitId(before, "-")) this.receiveWaits.add(before.probe);
      if (hit.probe === this.head) stretches.push({ turn, hits: [], pass: { delivery: undefined } });
      else if (stretches.length === 0 || waitId(hit, "-") !== undefined) stretches.push({ turn, hits: [] });
      stretches.at(-1)!.hits.push(hit);
    }
    return stretches;
  }

  /**
   * Computes the unread messages after each turn. A turn whose reports are missing counts as having read all messages.
   */
  private countBacklogs(turns: readonly LoggedTurn[]): void {
    const all: Delivery[] = [];
    let from = 0;
    for (const turn of turns) {
      if (!this.mayCatchUp(turn)) from = all.length;
      for (const delivery of turn.effects.filter(isDelivery)) all.push(delivery);
      const read = from === all.length ? 0 : this.isPassCountUnknown(turn) ? Infinity : this.countPasses(turn);
      from = Math.min(all.length, from + read);
      this.backlogs.set(turn, { all, from, to: all.length });
    }
  }

  /**
   * Whether a turn's passes may be over older messages. A reader that was behind makes more passes than there are new
   * messages. If it doesn't, it wasn't behind, but takes several messages in one pass.
   */
  private mayCatchUp(turn: LoggedTurn): boolean {
    const deliveries = turn.effects.filter(isDelivery).length;
    if (deliveries === 0 || turn.previous === undefined) return turn.previous !== undefined;
    return !this.hasPass(turn) || this.countPasses(turn) > deliveries;
  }

  /**
   * A service reads its messages in order. It may also get messages that the trace doesn't show, or take several at
   * once, so the indices that a pass reads overrule the order. A turn that has used up a probe's reports mixes its last
   * passes.
   */
  private pairWithDeliveries(turn: LoggedTurn, stretches: Stretch[]): Stretch[] {
    const passes = stretches.filter(({ pass }) => pass !== undefined);
    if (passes.length === 0) return stretches;
    const older = this.mayCatchUp(turn) ? this.unreadAfter(turn.previous!) : [];
    const waiting = [...older, ...turn.effects.filter(isDelivery)];
    const isInOrder = passes.length <= waiting.length || this.isCut(turn);
    for (const [i, stretch] of passes
      .slice(0, this.hasMixedPasses(turn) ? PROBE_REPORTS_MAX - 1 : undefined)
      .entries()) {
      const named = passes.length === waiting.length ? [] : this.deliveriesReadIn(stretch, waiting);
      stretch.pass!.delivery = named.length > 1 ? undefined : (named.at(0) ?? (isInOrder ? waiting.at(i) : undefined));
    }
    return stretches;
  }

  private deliveriesReadIn({ hits }: Stretch, waiting: readonly Delivery[]): Delivery[] {
    const isIndex = (probe: Probe) => /^(command)?index$/i.test(endOfPath(probe));
    const reads = hits.filter(({ probe }) => probe.kind === "read" && this.isInService(probe) && isIndex(probe));
    return waiting.filter(({ index }) => reads.some(({ result }) => result === `${index}`));
  }

  private countPasses({ probed }: LoggedTurn): number {
    return this.head === undefined ? 0 : `\n${probed}`.split(`\n${this.run.structure.numberOf(this.head)} `).length - 1;
  }

  private isPassCountUnknown(turn: LoggedTurn): boolean {
    const [branch] = this.run.structure.around(this.head ?? {});
    const isDropped = turn.probed.startsWith("?") && this.run.lines.branchesOf(turn).includes(branch);
    return turn.isLost || isDropped || this.hasMixedPasses(turn);
  }

  /**
   * Whether a turn made more passes than a probe may report, so that its last reports may come from different passes.
   */
  private hasMixedPasses(turn: LoggedTurn): boolean {
    return this.countPasses(turn) === PROBE_REPORTS_MAX + 1 && !languageOfFile(this.head!.file)?.hasThreads;
  }

  /**
   * Returns a stretch's hits without those of unrelated callbacks. A promise's callback runs without a wait, so it
   * starts no stretch of its own. A pass therefore keeps only the functions that it has called.
   */
  private withoutCallbacks({ hits, pass }: Stretch): RecordedHit[] {
    const { structure } = this.run;
    if (pass === undefined || languageOfFile(hits[0].probe.file)?.hasThreads) return hits;
    const nameOf = ({ probe }: RecordedHit): string | undefined => structure.functionAround(probe)?.name;
    const called = new Set([nameOf(hits[0])]);
    let isAfterCall = false;
    return hits.filter((hit) => {
      const isOwn = isAfterCall || called.has(nameOf(hit));
      isAfterCall = isOwn && hit.probe.kind === "call";
      if (isOwn) called.add(nameOf(hit));
      if (isAfterCall) called.add(pathOf(hit.probe).at(-1));
      return isOwn;
    });
  }
}

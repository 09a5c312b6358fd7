/**
 * Collects the hits (the reads, writes, calls and conditions that a replay recorded) that a server took for one client
 * request, and for no other. They are those of the request's handler, and of the apply loop's pass over the entry that
 * led to the reply. A failure report lists their lines.
 *
 * A `Try` is one arrival of a request at a server. A `Delivery` is an entry or snapshot that the replica hands to the
 * service, and a pass is the apply loop's iteration over it. A `Stretch` is a part of a turn (a server's handling of
 * one event) in which one task runs.
 */
import { getOrInsert } from "../../base/get-or-insert";
import type { TraceEvent } from "../../engine/trace/event";
import type { LoggedTurn } from "../replay/logged-turns";
import { endOfPath } from "../replay/names";
import type { RecordedHit } from "../replay/probed";
import type { HitLine } from "../replay/ran-line";
import type { Recording } from "../replay/recording";
import { isDelivery, ServiceTasks, type Delivery, type Stretch } from "../replay/service-tasks";
import { listHitLines } from "../replay/hit-lines";
import { RequestEntries } from "./request-entries";
import { ServiceRun, type Try } from "./service-run";

export interface TryHits {
  handler: RecordedHit[];
  /** The message whose pass led to the reply, or else the request's last entry. */
  delivery: Delivery | undefined;
  /** Whether that message holds the request. */
  isOwn: boolean;
  /** The hits of that pass, or of a timer's task that ran before the reply. */
  others: RecordedHit[];
}

/** The number of ordinary replies from which the hits that wake a handler are learned. */
const SAMPLE = 8;

const cache = new WeakMap<Recording, RequestHits>();

function waitsForIndex(handler: readonly RecordedHit[], { index }: Delivery): boolean {
  return handler.some(({ probe, result }) => result === `${index}` && /index$/i.test(endOfPath(probe)));
}

export class RequestHits {
  readonly service: ServiceRun;
  readonly entries: RequestEntries;
  readonly tasks: ServiceTasks;
  private wakingReports: string[] | undefined;

  private constructor(readonly run: Recording) {
    this.service = new ServiceRun(run.events);
    this.entries = new RequestEntries(this.service);
    this.tasks = new ServiceTasks(run);
  }

  static of(run: Recording): RequestHits {
    return getOrInsert(cache, run, () => new RequestHits(run));
  }

  ofDelivery(delivery: Delivery): RecordedHit[] {
    const pass = this.tasks.passOver(delivery);
    return pass === undefined ? [] : this.ofPass(pass);
  }

  /** Like {@link ofDelivery}, but without the hits of a pass that hasn't ended. */
  ofWholePass(delivery: Delivery): RecordedHit[] {
    const pass = this.tasks.passOver(delivery);
    return pass !== undefined && this.tasks.hasEnded(pass) ? this.ofPass(pass) : [];
  }

  ofPass(pass: Stretch): RecordedHit[] {
    return this.tasks.hitsIn(this.tasks.follow(pass).stretches);
  }

  ofTry(attempt: Try): TryHits {
    const { tasks, entries } = this;
    const { arrival, answer } = attempt;
    const first = tasks.handlerOf(arrival);
    const stretches = first === undefined ? [] : tasks.follow(first, answer?.n).stretches;
    const handler = tasks.hitsIn(stretches);
    const turn = answer && this.run.lines.turnAt(answer.n);
    const wakingDelivery = turn && this.findWakingPass(attempt, turn, handler)?.pass!.delivery;
    const delivery =
      wakingDelivery ?? entries.appliedBy(arrival.server, attempt, answer?.n).findLast(({ n }) => n > arrival.n);
    if (delivery !== undefined) {
      const isOwn = this.isOwn(delivery, attempt, handler);
      return { handler, delivery, isOwn, others: this.ofDelivery(delivery) };
    }
    // No entry led to the reply. If it was sent in a later turn, another task such as a timeout prompted it, so include
    // that task's hits.
    const isPrompted = turn !== undefined && turn !== first?.turn && !tasks.hasPass(turn);
    const prompting = isPrompted ? tasks.stretchesIn(turn).filter((each) => !stretches.includes(each)) : [];
    return { handler, delivery, isOwn: false, others: tasks.hitsIn(prompting) };
  }

  /** Lists the lines of a try in the order in which they began. Another request's values are left out. */
  listTry({ handler, isOwn, others }: TryHits, turn?: LoggedTurn): HitLine[] {
    const hits = [...handler, ...others].filter((hit) => turn === undefined || hit.turn === turn);
    hits.sort((a, b) => a.turn.n - b.turn.n || a.position - b.position);
    return listHitLines(this.run, hits, (hit) => isOwn || handler.includes(hit));
  }

  /**
   * Lists the service's lines in the turn of a client's request, of a reply to one, or of a delivery. Returns undefined
   * for any other event.
   */
  listAt(event: TraceEvent): HitLine[] | undefined {
    if (isDelivery(event)) return listHitLines(this.run, this.ofDelivery(event));
    const attempt = this.service.tryAt(event.n);
    return attempt && this.listTry(this.ofTry(attempt), this.run.lines.turnAt(event.n));
  }

  /** Several clerks may send equal requests. Then only the index that the handler read tells its entry from theirs. */
  private isOwn(delivery: Delivery, attempt: Try, handler: readonly RecordedHit[]): boolean {
    const { entries } = this;
    if (delivery.kind !== "apply" || !entries.isIn(delivery.command, attempt)) return false;
    return (
      entries.holds(delivery, attempt) || (entries.tryIn(delivery) === undefined && waitsForIndex(handler, delivery))
    );
  }

  /**
   * Returns the pass that led to a reply, among those of its turn. If the turn applied several entries, the candidates
   * are the passes that ran the code that wakes a handler. It prefers the pass over the request's own entry, then the
   * one over the index that the handler waits for, and then pairs passes and replies in order.
   */
  private findWakingPass(own: Try, turn: LoggedTurn, handler: readonly RecordedHit[]): Stretch | undefined {
    const passes = this.tasks.passesIn(turn).filter(({ pass }) => (pass!.delivery?.n ?? Infinity) < own.answer!.n);
    if (turn.effects.filter(isDelivery).length <= 1) return passes.at(0);
    const wakingReports = (this.wakingReports ??= this.learnWakingReports());
    const scores = passes
      .map((pass) => this.reportsOf(pass))
      .map((own) => wakingReports.filter((each) => own.includes(each)).length);
    const best = scores.reduce((most, score) => Math.max(most, score), 1);
    const possibleWakers = passes.filter((_, i) => scores[i] > 0);
    const wakers = passes.filter((_, i) => scores[i] === best);
    const isOwn = ({ pass }: Stretch) => this.isOwn(pass!.delivery!, own, handler);
    const isAwaited = ({ pass }: Stretch) => waitsForIndex(handler, pass!.delivery!);
    const replies = this.repliesIn(turn);
    const inOrder =
      wakers.length === replies.length || this.tasks.isCut(turn) ? wakers[replies.indexOf(own.answer!)] : undefined;
    return possibleWakers.find(isOwn) ?? possibleWakers.find(isAwaited) ?? inOrder;
  }

  /**
   * Learns which code wakes a handler. Returns the probe reports (see `reportsOf`) that passes always make in a turn
   * with a reply, and that no turn without a reply has.
   */
  private learnWakingReports(): string[] {
    const { run, tasks } = this;
    const turns = new Set(run.events.flatMap((event) => (isDelivery(event) && run.lines.turnAt(event.n)) || []));
    const quiet = [...turns].filter((turn) => this.repliesIn(turn).length === 0 && !tasks.isCut(turn));
    const replying = [...turns].filter((turn) => this.repliesIn(turn).length > 0).slice(0, SAMPLE);
    const [first = [], ...others] = replying.map((turn) =>
      tasks.passesIn(turn).flatMap((pass) => this.reportsOf(pass)),
    );
    const common = [...new Set(first)].filter((report) => others.every((reports) => reports.includes(report)));
    return common.filter((report) => !quiet.some(({ probed }) => `\n${probed}`.includes(report)));
  }

  /**
   * Returns a pass's hits as they start in a turn's recorded text (`probed`): a newline and the probe's number,
   * followed by the outcome if it is a condition.
   */
  private reportsOf(pass: Stretch): string[] {
    const decisive = this.tasks.hitsIn([pass]).filter(({ probe }) => probe.kind !== "wait");
    return decisive.map(
      ({ probe, result }) => `\n${this.run.structure.numberOf(probe)} ${probe.kind === "test" ? result : ""}`,
    );
  }

  private repliesIn({ effects }: LoggedTurn): TraceEvent[] {
    return effects.filter((each) => each.kind === "answer" && each.to >= this.run.servers);
  }
}

/**
 * Writes the narrative steps that follow a client's failing request through a replicated service: each try at a leader,
 * whether that leader logged it, where it was applied, and how it was answered. A follower's refusal gets no step,
 * because every clerk meets many on its way to the leader.
 *
 * A `Try` is one arrival of an operation's request at a server, with the server's reply (`answer`) if it sent one. The
 * deciding try is the one that the steps are mainly about. A turn is a server's handling of one event (its `trigger`).
 */
import { listed } from "../../base/text/shown";
import type { EventOf, TraceEvent } from "../../engine/trace/event";
import { formatBriefValue } from "../../engine/trace/sentences";
import type { Turn } from "../../engine/trace/turns";
import { isKind, inTraceOrder } from "../../explain/search-lists";
import { findFailingRequest } from "../../explain/service/failing-request";
import { RequestEntries } from "../../explain/service/request-entries";
import { ServiceRun, type ServiceOperation, type Try } from "../../explain/service/service-run";
import { UNDER_WAY_US } from "../../explain/trace-index";
import { describeRequest } from "../../explain/wording/clerks/operations";
import type { Violation } from "../../laws/violation";
import type { NarratedRun } from "./narrated-run";

/** What happens to a request in one turn of a server. */
export interface RequestStep {
  events: TraceEvent[];
  turn: Turn;
  text: string;
}

/** A clerk may try hundreds of times. The narrative considers its first try, and this many of its last ones. */
const LAST_TRIES = 2;

export class RequestNarrative {
  /** The most important one comes first. */
  readonly steps: RequestStep[];
  private readonly service: ServiceRun;
  private readonly entries: RequestEntries;
  /** The operation, if it never found a leader. Its narrative then has only the followers' replies to show. */
  private readonly unserved: ServiceOperation | undefined;

  /** @param code the event in which the line in the report's code excerpt ran */
  constructor(
    private readonly run: NarratedRun,
    violation: Violation,
    private readonly code: TraceEvent | undefined,
  ) {
    this.service = new ServiceRun(run.events, run.items);
    this.entries = new RequestEntries(this.service);
    // `last` is the try that got the wrong reply, or else the last one at a leader. For a get, `write` is the write
    // that it missed, or saw twice or too early.
    const { operation, last, write } = findFailingRequest(this.service, violation) ?? {};
    const requestSteps = last === undefined ? [] : this.buildSteps(last);
    const lastOfWrite = write && (this.service.decidingTry(write) ?? write.tries.findLast((each) => each.isAtLeader));
    this.steps = [
      ...requestSteps.slice(0, 1),
      ...(lastOfWrite ? this.buildSteps(lastOfWrite) : []),
      ...requestSteps.slice(1),
    ];
    // An operation is unserved if it never returned, and the later half of its tries reached no leader.
    const recent = operation?.tries.slice(Math.floor(operation.tries.length / 2));
    this.unserved = operation?.ok || recent?.some(({ isAtLeader }) => isAtLeader) ? undefined : operation;
  }

  /**
   * Whether an event is part of a clerk's search and isn't worth a step: it belongs to a request that reached no
   * leader, or is a reply that doesn't end the clerk's operation.
   */
  isDetour(event: TraceEvent): boolean {
    if (!("call" in event)) return false;
    const operation = this.service.operationOf(event);
    if (operation === undefined) return false;
    if (event.kind === "return") return !this.run.turnOf(event)?.effects.some(isKind("ok"));
    const send = this.run.sendOf(event);
    if (operation === this.unserved || !this.service.hasLog(send.to)) return false;
    return !this.service.triesOf(send).some(({ isAtLeader }) => isAtLeader);
  }

  /** Returns the steps of a request, those of its deciding try first. */
  private buildSteps(deciding: Try): RequestStep[] {
    const { operation } = deciding;
    // In the later labs, an operation may send many different requests.
    const isSame = ({ send }: Try): boolean => operation.invoke.args === undefined || send.args === deciding.send.args;
    const relevantTries = operation.tries.filter((each) => each === deciding || (each.isAtLeader && isSame(each)));
    const others = [relevantTries[0], ...relevantTries.slice(-LAST_TRIES).reverse()].filter(
      (each) => each !== deciding,
    );
    const eventsOfTry = ({ answer, arrival }: Try): TraceEvent[] => [answer ?? [], arrival].flat();
    const { code } = this;
    const codeEvents = code?.kind === "apply" && this.entries.holds(code, deciding) ? [code] : [];
    const applies = this.chooseApplies(deciding).slice(-LAST_TRIES - 1);
    const events = new Set([
      ...eventsOfTry(deciding),
      ...codeEvents,
      ...applies.reverse(),
      ...others.flatMap(eventsOfTry),
    ]);
    const turns = [...Map.groupBy([...events], (event) => this.run.turnOf(event))];
    return turns.flatMap(([turn, turnEvents]) =>
      turn ? { turn, events: turnEvents, text: this.describeTurn(turn, deciding, relevantTries) } : [],
    );
  }

  /** Returns one apply for each entry of a request: the first at a server that had the request, or else the first. */
  private chooseApplies(attempt: Try): EventOf<"apply">[] {
    const applies = this.service.ids.flatMap((server) => this.entries.appliedBy(server, attempt)).sort(inTraceOrder);
    const hadRequest = ({ server, n }: EventOf<"apply">): boolean =>
      attempt.operation.tries.some(
        ({ isAtLeader, arrival }) => isAtLeader && arrival.server === server && arrival.n < n,
      );
    return [...Map.groupBy(applies, ({ index }) => index).values()].map((same) => same.find(hadRequest) ?? same[0]);
  }

  /**
   * Describes what one turn does with the request, in order: gets it, applies entries, replies, applies more. A
   * sentence about a missing or lost reply may follow.
   */
  private describeTurn(turn: Turn, deciding: Try, tries: readonly Try[]): string {
    const request = describeRequest(deciding, this.service);
    const arrived = tries.find(({ arrival }) => arrival === turn.trigger || turn.waited.includes(arrival));
    const answered = tries.findLast(({ answer }) => answer !== undefined && turn.effects.includes(answer));
    const applies = turn.effects.filter(isKind("apply"));
    const holdsRequest = (entry: EventOf<"apply">): boolean => this.entries.holds(entry, deciding);
    const appliedBeforeReply = applies.filter(({ n }) => n < (answered?.answer!.n ?? Infinity));
    const matching = appliedBeforeReply.filter(holdsRequest);
    const ownAppliedAfterReply = applies.slice(appliedBeforeReply.length).filter(holdsRequest);
    const isNamed = arrived !== undefined || (matching.length > 0 && matching.length === appliedBeforeReply.length);
    const clauses = [
      ...(arrived === undefined ? [] : this.describeArrival(turn, arrived, tries)),
      ...(appliedBeforeReply.length === 0
        ? []
        : [`applies ${this.describeEntries(appliedBeforeReply, matching, arrived ? "it" : request)}`]),
      ...(answered === undefined ? [] : [this.describeReply(turn, answered, isNamed, matching.length > 0)]),
      ...(ownAppliedAfterReply.length === 0
        ? []
        : [`then applies ${this.describeEntries(ownAppliedAfterReply, ownAppliedAfterReply, "that request")}`]),
    ];
    const endings = [arrived && this.describeMissingReply(arrived), answered && this.describeLostReply(answered)];
    return [`${this.run.name(turn.server)} ${listed(clauses)}.`, ...endings.filter(Boolean)].join(" ");
  }

  /**
   * Describes a request's arrival. It infers that the request was logged from a save or a send in the same turn,
   * because a replica saves or forwards an entry as soon as it has logged it.
   */
  private describeArrival({ trigger, effects }: Turn, attempt: Try, tries: readonly Try[]): string[] {
    const number = tries.indexOf(attempt) + 1;
    const what = `${attempt.arrival.copy > 0 ? "a duplicate of " : ""}${describeRequest(attempt, this.service)}`;
    const savedBytes = this.run.eventsOf("save", trigger.server, -1, trigger.n).at(-1)?.sizeBytes ?? 0;
    const save = effects.filter(isKind("save")).findLast(({ sizeBytes }) => sizeBytes > savedBytes);
    const sent = effects.flatMap((each) => (each.kind === "send" ? each.args : []));
    const isLogged = [...sent, save?.state ?? ""].some((text) => this.entries.isIn(text, attempt));
    const loggingClauses = isLogged ? ["logs it"] : save ? ["logs an entry"] : [];
    const logs = trigger === attempt.arrival && this.service.hasLog(trigger.server) ? loggingClauses : [];
    return [`gets ${what}${number > 1 ? ` (try ${number})` : ""}`, ...logs];
  }

  /**
   * Names the entries that a turn applied. The trace doesn't show which of several entries led to a reply, so this
   * mentions them all.
   *
   * @param matching those of `applied` that hold the request
   * @param request the words for the request, such as "it"
   */
  private describeEntries(
    applied: readonly EventOf<"apply">[],
    matching: readonly EventOf<"apply">[],
    request: string,
  ): string {
    const { index } = this.run.numbers;
    const plural = index === "index" ? "indices" : `${index}s`;
    const places = `at ${matching.length > 1 ? plural : index} ${listed(matching.slice(-LAST_TRIES - 1).map((entry) => `${entry.index}`))}`;
    if (matching.length === applied.length) return `${request} ${places}`;
    const [first] = applied;
    const last = applied.at(-1)!;
    const other = first === last ? this.entries.tryIn(first) : undefined;
    if (other !== undefined) return `${describeRequest(other, this.service)} at ${index} ${first.index}`;
    const range = first === last ? `${index} ${first.index}` : `${plural} ${first.index} to ${last.index}`;
    return matching.length === 0 ? range : `${range} (${request} is ${places})`;
  }

  /**
   * @param isNamed whether the sentence so far is only about this request
   * @param isMentioned whether the sentence so far mentions this request
   */
  private describeReply({ trigger, effects }: Turn, attempt: Try, isNamed: boolean, isMentioned: boolean): string {
    const { arrival, answer } = attempt;
    const replies = `replies ${formatBriefValue(answer!.reply)}`;
    const isQuiet = !effects.some(isKind("save", "send", "apply"));
    if (trigger === arrival && isQuiet && this.service.hasLog(arrival.server))
      return `${replies} at once, without a new entry`;
    if (isNamed) return replies;
    if (isMentioned) return `${replies} to ${this.run.name(arrival.from)}`;
    return `${replies} to ${describeRequest(attempt, this.service)} after ${Math.round((answer!.atUs - arrival.atUs) / 1_000)} ms`;
  }

  private describeMissingReply({ arrival, answer }: Try): string | undefined {
    if (answer !== undefined) return undefined;
    const end = this.run.between(arrival.server, arrival.n).find(isKind("crash", "kill"));
    if (end !== undefined) return `It ${end.kind === "crash" ? "crashes" : "is killed"} before it replies.`;
    const isOverdue = this.run.events.at(-1)!.atUs - arrival.atUs > UNDER_WAY_US;
    return isOverdue && !this.run.isPausedAtEnd(arrival.server) ? "It never replies." : undefined;
  }

  private describeLostReply({ send }: Try): string | undefined {
    const isLost = this.run.eventsOfCall("lose", send).some(({ part }) => part === "reply");
    return isLost && this.run.eventsOfCall("return", send).length === 0 ? "The reply is lost." : undefined;
  }
}

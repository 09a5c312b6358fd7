/**
 * Writes the sentences of a run's narrative, such as "S1 gets S0's request and grants it." Each call turns one passage
 * (a group of related actions) into the text of one numbered step.
 *
 * An action is one input at a node (its `cause`) and what the node did then (its `effects`). Most methods return
 * clauses without a subject, such as "gets the reply"; an empty array means that there is nothing to say.
 *
 * An RPC is four events: `send` and `deliver` for the request, and `answer` and `return` for the reply. A request's
 * `election` is "ask" for a vote request and "probe" for a pre-vote. `run.numbers` has the protocol's words for a term
 * and an index.
 */
import { listed } from "../../base/text/shown";
import { brief, truncateToDifference } from "../../engine/trace/brief";
import type { EventOf, TraceEvent } from "../../engine/trace/event";
import { clauseOf, formatBriefValue, VALUE_MAX } from "../../engine/trace/sentences";
import { formatConfiguration } from "../../engine/trace/configurations";
import { parseVoterChange } from "../../engine/trace/voters";
import { isKind } from "../../explain/search-lists";
import { leadersAtEnd } from "../../explain/trace-index";
import { groupNote } from "../cluster-view/captions";
import { delayedRequestsOf, isUnprompted, type Action, type Passage } from "./actions";
import type { Arrival, NarratedRun } from "./narrated-run";
import { findVoters, findElectionWin } from "./elections";

/** A reply that takes longer than this is described as coming "later". */
const PROMPT_REPLY_US = 50_000;
/** The most clauses about the effects of one action. */
const CLAUSES_MAX = 4;

/** Merges consecutive repeats of a clause. If too many clauses remain, keeps the last ones and counts the others. */
export function condenseClauses(clauses: readonly string[]): string[] {
  const starts = [...clauses.keys()].filter((i) => clauses[i] !== clauses[i - 1]);
  const all = starts.map((start, i) => {
    const times = (starts[i + 1] ?? clauses.length) - start;
    return times === 1 ? clauses[start] : `${clauses[start]} (${times} times)`;
  });
  if (all.length <= CLAUSES_MAX) return all;
  const lastClauses = all.slice(1 - CLAUSES_MAX);
  return [`does ${starts[all.length - lastClauses.length]} other things`, ...lastClauses];
}

export class Narrator {
  /** The number of the step that mentions each event. */
  private readonly stepNumbers = new Map<TraceEvent | undefined, number>();

  /**
   * @param keyEvents the events to describe in full, even if they are routine
   * @param skipped the number of first steps that the reader won't see
   */
  constructor(
    private readonly run: NarratedRun,
    passages: readonly Passage[],
    private readonly keyEvents: ReadonlySet<TraceEvent>,
    private readonly skipped: number,
  ) {
    for (const [i, { actions }] of passages.entries())
      for (const event of actions.flatMap(({ cause, effects }) => [cause, ...effects]))
        this.stepNumbers.set(event, i + 1);
  }

  /** Returns a passage's sentences. Each kind of passage is handled by the method with its name. */
  narrate({ kind, actions }: Passage): string {
    return [...this[kind](actions), ...this.describeDelays(actions)].map((sentence) => `${sentence}.`).join(" ");
  }

  /** Writes one sentence for each action. It says "It" if the previous sentence was about the same node. */
  private plain(actions: readonly Action[]): string[] {
    const sentences = actions
      .map((action) => ({
        node: action.node,
        clauses: [...this.describeCause(action), ...this.describeEffects(action)],
      }))
      .filter(({ clauses }) => clauses.length > 0);
    return sentences.map(
      ({ node, clauses }, i) => `${sentences[i - 1]?.node === node ? "It" : this.run.name(node)} ${listed(clauses)}`,
    );
  }

  /** Sums up a whole election in a sentence that names the winner, the term and the voters. */
  private election(actions: readonly Action[]): string[] {
    const { run } = this;
    const { wins, vote } = run.phrases.words;
    const last = actions.at(-1)!;
    const win = findElectionWin(last)!;
    const voters = findVoters(run, win);
    const votes = `the ${vote}${voters.length > 1 ? "s" : ""} of ${run.names(voters)}`;
    return [
      `${run.name(win.server)}${groupNote(run.run.facts.groups ?? [], win.server)} ${wins} ${win.term} with ${votes}${this.rivalSuffix(win)}`,
      ...[...this.describeChoice(win), ...this.describeApplies(last)].map((clause) => `It ${clause}`),
    ];
  }

  /** Returns the clause that says which log a new leader takes, in a protocol where it has a choice. */
  private describeChoice(win: EventOf<"state">): string[] {
    return [this.run.phrases.choice?.(win, this.run) ?? []].flat();
  }

  private describeDelays(actions: readonly Action[]): string[] {
    const { run } = this;
    const sends = actions.flatMap((action) => delayedRequestsOf(run, action));
    return [...Map.groupBy(sends, ({ server }) => server)].map(([server, all]) => {
      const to = run.names(all.map((send) => send.to));
      const [what, verb] = all.length > 1 ? ["Requests", "are"] : ["A request", "is"];
      return `${what} from ${run.name(server)} to ${to} ${verb} delayed`;
    });
  }

  private describeCause(action: Action): string[] {
    const { cause } = action;
    if (isUnprompted(action)) return [];
    switch (cause.kind) {
      case "deliver":
        return [`gets ${this.describeRequestArrival(cause)}`];
      case "return":
        return [`gets ${this.describeReplyArrival(cause)}`];
      case "noreply":
        return [this.describeLoss(cause)];
      case "start":
        return [this.describeCommands(action)];
      case "step":
        return [
          cause.hastens === undefined ? "has a slow service for a while" : "draws only low random numbers for a while",
        ];
      default:
        return [clauseOf(cause, this.run) + this.causeSuffix(cause)];
    }
  }

  /** Returns what the rest of the run adds to an event's own clause, or "". */
  private causeSuffix(cause: TraceEvent): string {
    const { run } = this;
    if (cause.kind === "unstall")
      return this.stepReference(run.eventsOf("stall").find(({ stall }) => stall === cause.stall));
    // The tester may cut the links before it kills the servers.
    const isCut = cause.kind === "kill" && run.events.some((event) => event.kind === "fault" && event.verb === "cut");
    return isCut ? ", and what it sends is lost" : "";
  }

  /** Returns a phrase such as " from step 4", or "" if no visible step mentions the event. */
  private stepReference(origin: TraceEvent | undefined): string {
    const step = this.stepNumbers.get(origin) ?? 0;
    return step > this.skipped ? ` from step ${step}` : "";
  }

  /**
   * Returns a phrase such as " of term 3" for a call from another term than the receiver's, or "". An election request
   * needs none, because its text names the term.
   */
  private termSuffix(arrival: Arrival): string {
    const { term, election } = this.run.request(arrival);
    const isNamed = election !== undefined && arrival.kind === "deliver";
    const isCurrent = term === this.run.stateBefore(arrival.server, arrival)?.term;
    return term === undefined || isNamed || isCurrent ? "" : ` of ${this.run.numbers.term} ${term}`;
  }

  /** Names an arriving request, and says whether it is a duplicate or late. */
  private describeRequestArrival(arrival: EventOf<"deliver">): string {
    const { run } = this;
    const whose = `${run.name(arrival.from)}'s`;
    const { text } = run.request(arrival);
    const [first] = run.eventsOfCall("deliver", arrival);
    if (first !== arrival) return `a duplicate of ${whose} ${text}${this.stepReference(first)}`;
    const term = this.termSuffix(arrival);
    const what = run.isLate(arrival) ? `late ${text}${this.stepReference(run.sendOf(arrival))}` : text;
    return `${whose} ${what}${term && ` (a request${term})`}`;
  }

  /** Names an arriving reply. It is just "the reply" if the same step shows it being sent. */
  private describeReplyArrival(arrival: EventOf<"return">): string {
    const { run, stepNumbers } = this;
    const answer = run.answerOf(arrival);
    if (stepNumbers.get(answer) === stepNumbers.get(arrival)) return "the reply";
    const { isSuccess } = run.reply(answer);
    const isVote = isSuccess === true && run.request(arrival).election === "ask";
    const noun = isVote ? run.phrases.words.vote : isSuccess === false ? "refusal" : "reply";
    const what = `${noun}${this.stepReference(answer)}`;
    if (!run.isLate(arrival)) return `${run.name(arrival.from)}'s ${what}`;
    const term = this.termSuffix(arrival);
    return `${run.name(arrival.from)}'s late ${what}${term && ` (to its request${term})`}`;
  }

  private describeLoss(noreply: EventOf<"noreply">): string {
    const { run, stepNumbers } = this;
    const lost = run.eventsOfCall("lose", noreply).find(({ why }) => why === "lost");
    const isRequestInSameStep = run
      .eventsOfCall("deliver", noreply)
      .some((each) => stepNumbers.get(each) === stepNumbers.get(noreply));
    const which = isRequestInSameStep ? "" : ` from ${run.name(noreply.to)} to its ${run.request(noreply).text}`;
    return `gets no reply${which}${lost === undefined ? "" : ` (the ${lost.part} is lost)`}`;
  }

  private describeCommands({ cause, effects }: Action): string {
    const starts = [cause, ...effects].filter(isKind("start"));
    const results = effects.filter(isKind("started"));
    const large = starts.every(({ command }) => command.length > 1_000) ? "large " : "";
    const isKey = [cause, ...effects].some((event) => this.keyEvents.has(event));
    const one = isKey && !large ? `the command ${formatBriefValue(starts[0].command)}` : `a ${large}command`;
    const what = this.describeVoterChange(cause) ?? (starts.length === 1 ? one : `${starts.length} ${large}commands`);
    // A call to `start` has no result in the trace, so it is unknown whether the server accepted the command.
    if (results.length < starts.length) return `gets ${what}`;
    const indices = results.filter(({ isLeader }) => isLeader).map(({ index }) => index);
    return indices.length === 0 ? `refuses ${what}` : `gets ${what} (${this.formatIndices(indices)})`;
  }

  private describeVoterChange(event: TraceEvent): string | undefined {
    const voters = event.kind === "start" ? parseVoterChange(event.command) : undefined;
    return voters && `a change of voters to ${formatConfiguration(this.run.run, voters)}`;
  }

  private formatIndices(indices: readonly number[]): string {
    const isRange = indices.length > 1 && indices.every((index, i) => index === indices[0] + i);
    return `${this.run.numbers.index} ${isRange ? `${indices[0]} to ${indices.at(-1)}` : brief(indices.join(", "), 30)}`;
  }

  /** In the trace, a `stall` event comes before the effects that happened before the stall. So its clause goes last. */
  private describeEffects(action: Action): string[] {
    const firstApply = action.effects.find(isKind("apply"));
    const clauses = action.effects.flatMap((effect) => {
      if (effect === firstApply) return this.describeApplies(action);
      if (effect.kind === "state") return this.state(effect, action);
      if (effect.kind === "answer" && effect.to !== effect.server) return this.answer(effect, action);
      if (effect.kind === "applySnapshot" || effect.kind === "ok") return clauseOf(effect, this.run);
      return this.isKeyOutput(effect) ? this.describeSendOrSave(effect) : [];
    });
    const stalls = action.effects.filter(isKind("stall"));
    return condenseClauses([...clauses, ...stalls.map((stall) => clauseOf(stall, this.run))]);
  }

  /**
   * Whether an effect is a save or a send that was chosen as a key event. A request for votes is left out, because the
   * start of its election already has a clause, unless the run ends with it.
   */
  private isKeyOutput(effect: TraceEvent): boolean {
    if (!this.keyEvents.has(effect)) return false;
    if (effect.kind !== "send") return effect.kind === "save";
    return this.run.request(effect).election !== "ask" || effect === this.run.events.at(-1);
  }

  private describeSendOrSave(effect: TraceEvent): string {
    const { run } = this;
    if (effect.kind !== "send") return clauseOf(effect, run);
    const isLost = run.eventsOfCall("lose", effect).length > 0 && run.eventsOfCall("deliver", effect).length === 0;
    return `sends its ${run.request(effect).text} to ${run.name(effect.to)}${isLost ? " (it is lost)" : ""}`;
  }

  /**
   * Returns one clause for all of an action's applies, or none. It usually gives only their indices. It names the
   * command if the apply is a key event, or if the run ends because another server applied a different command at that
   * index.
   */
  private describeApplies({ node, effects }: Action): string[] {
    const { run } = this;
    const ownApplies = effects.filter(isKind("apply"));
    const last = ownApplies.at(-1);
    if (last === undefined) return [];
    const others = last === run.events.at(-1) ? run.eventsOf("apply") : [];
    const other = others.find(
      ({ server, index, command }) =>
        index === last.index && command !== last.command && run.groupOf(node).includes(server),
    );
    const key = ownApplies.find((apply) => this.keyEvents.has(apply));
    if (other === undefined && key !== undefined) return [clauseOf(key, run)];
    if (other === undefined) return [`applies ${this.formatIndices(ownApplies.map(({ index }) => index))}`];
    const [mine, theirs] = truncateToDifference(last.command, other.command, VALUE_MAX);
    return [
      `applies ${mine} at ${this.formatIndices([last.index])}, where ${run.name(other.server)} applied ${theirs}`,
    ];
  }

  /**
   * Returns the clause for sending a reply: "grants it", "accepts", "refuses", or else its contents. It names the
   * request unless that arrived in the same action.
   */
  private answer(answer: EventOf<"answer">, { cause }: Action): string | [] {
    const { run } = this;
    const request = run.request(answer);
    const { isSuccess, term, text } = run.reply(answer);
    const isAtOnce = cause.kind === "deliver" && cause.call === answer.call;
    const which = isAtOnce ? "" : ` ${run.name(answer.to)}'s ${request.text}`;
    if (isSuccess === true) return request.election ? `grants${which || " it"}` : `accepts${which}`;
    if (isSuccess === false)
      return `refuses${which}${term === undefined || term === request.term ? "" : ` with ${run.numbers.term} ${term}`}`;
    return this.describeReplyContent(answer, text, isAtOnce ? cause : undefined);
  }

  /** @param cause the request's delivery, if the reply belongs to the same action */
  private describeReplyContent(
    answer: EventOf<"answer">,
    text: string | undefined,
    cause: TraceEvent | undefined,
  ): string | [] {
    const whom = `to ${this.run.name(answer.to)}`;
    if (answer.reply === "null" || answer.reply === "{}") return cause ? [] : `replies ${whom}`;
    const replies = `replies ${text ?? formatBriefValue(answer.reply)}`;
    if (cause === undefined) return text === undefined ? `${replies} ${whom}` : `replies ${whom} ${text}`;
    return answer.atUs - cause.atUs > PROMPT_REPLY_US ? `later ${replies}` : replies;
  }

  /**
   * Returns the clauses for a change of term or role. There is none if the server merely adopts the term of the request
   * that it is handling.
   */
  private state(state: EventOf<"state">, { cause }: Action): string | string[] {
    const { run } = this;
    const term = `${run.numbers.term} ${state.term}`;
    if (state.isLeader)
      return [`now says that it ${clauseOf(state, run)}${this.rivalSuffix(state)}`, ...this.describeChoice(state)];
    if (cause.kind === "boot") return clauseOf(state, run);
    const before = run.stateBefore(state.server, state);
    const requests = run.turnOf(state)?.effects.flatMap((each) => (each.kind === "send" ? run.request(each) : []));
    if (requests?.some((each) => each.election === "ask" && each.term === state.term))
      return `${run.phrases.words.starts} ${state.term}`;
    if (before?.isLeader) return `steps down in ${term}`;
    return cause.kind === "deliver" && run.request(cause).term === state.term ? [] : `moves to ${term}`;
  }

  /**
   * Returns a phrase such as ", but S2 leads that term too" if another server of the group has claimed the same term,
   * or "".
   */
  private rivalSuffix({ server, term, n }: EventOf<"state">): string {
    const { run } = this;
    const peers = run.groupOf(server).filter((id) => id !== server);
    const rival = run.states.find(
      (each) => each.n < n && each.isLeader && each.term === term && peers.includes(each.server),
    );
    if (rival === undefined) return "";
    const verb = leadersAtEnd(run.events.slice(0, n)).includes(rival) ? "leads" : "has led";
    return `, but ${run.name(rival.server)} ${verb} that ${run.numbers.term} too`;
  }
}

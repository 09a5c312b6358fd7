/**
 * A cursor for searching the replay of a failed run for suspect code. It stands at one node and one event, given by a
 * finding, a fact or a violation. From there it finds hits (the reads, writes, calls and conditions that the replay
 * recorded) in that event's turn, which is the node's handling of one event, or in earlier turns. For example,
 * `cursor.back("boot")` moves to the node's last boot.
 */
import type { Probe } from "../../engine/runtime/program";
import { PROBE_REPORTS_MAX } from "../../engine/runtime/wire";
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import type { AnnotatedHit } from "../annotated-hit";
import type { Subcase } from "../finding";
import { findChoosingHit, conditionsOf, findDecidingHit, inputsOf, useOf } from "../replay/flow";
import type { LoggedTurn } from "../replay/logged-turns";
import { isDecisive } from "../replay/names";
import type { RecordedHit } from "../replay/probed";
import { endOf, type Recording } from "../replay/recording";
import { maxBy } from "../search-lists";
import { builds, changes, reads, type Action } from "./actions";
import { Vocabulary, type Part, type StatePart } from "./vocabulary";

/** What the cursor is about: the relevant fields of a finding, a fact or a violation. */
interface Subject {
  subcase?: Subcase | undefined;
  /** The first node is the one that acted. */
  nodes: readonly NodeId[];
  /** The events, most relevant first. */
  at: readonly number[];
  index?: number | undefined;

  /** The event of the violation. Some laws are judged only after the run has gone on. */
  until?: number | undefined;
  /** Whether the fact is about an exchange that keeps repeating, rather than about one event. */
  repeats?: boolean | undefined;
}

/** The hit that holds the mistake or its direct effect, if the run has evidence for one. */
export type Suspect = AnnotatedHit | undefined;

/** Picks the suspect for one kind of broken rule, fact or law. */
export type Locator = (cursor: RunCursor) => Suspect;

export class RunCursor {
  private located: LoggedTurn | undefined;

  constructor(
    readonly run: Recording,
    readonly subject: Subject,
    readonly names = new Vocabulary(run),
  ) {}

  get n(): number {
    return this.subject.at[0];
  }

  get event(): TraceEvent | undefined {
    return this.run.events[this.n];
  }

  /**
   * The turn of the cursor's event. If the recording of a flood of messages ends early, an earlier turn of the same
   * exchange stands in.
   */
  get turn(): LoggedTurn | undefined {
    return (this.located ??= this.run.lines.turnAt(this.subject.repeats ? this.run.recordedLike(this.n) : this.n));
  }

  /**
   * The cursor at its subject's second event, which is the earlier event that the finding refers to, such as a first
   * vote.
   */
  get earlier(): RunCursor {
    return this.at(this.subject.at[1]);
  }

  /** The cursor at the violation, or else at the end of the run. */
  get atEnd(): RunCursor {
    return this.at(Math.min(this.subject.until ?? Infinity, this.run.events.length - 1));
  }

  /** The condition or change that is most specific to the turn. Any program has one, whatever its names. */
  get mostSpecificHit(): RecordedHit | undefined {
    const hits = this.hits([isDecisive]).reverse();
    return this.matchingPass(maxBy(hits, (hit) => this.run.rarityOf(hit)));
  }

  /** Whether the finding or fact has one of these subcases. */
  is(...subcases: Subcase[]): boolean {
    return subcases.some((subcase) => subcase === this.subject.subcase);
  }

  /** Moves to an event. Without one, the cursor finds nothing. */
  at(n = -1): RunCursor {
    return new RunCursor(this.run, { ...this.subject, at: [n] }, this.names);
  }

  /** Moves to another node. Without one, the cursor searches all of them. */
  on(node?: NodeId): RunCursor {
    return new RunCursor(this.run, { ...this.subject, nodes: node === undefined ? [] : [node] }, this.names);
  }

  /** Moves to a hit's node and turn. */
  to(hit: RecordedHit | undefined): RunCursor {
    return this.on(hit?.turn.server).at(hit?.turn.n);
  }

  /** Moves back to the node's last event of a kind that passes a test, and to that event's node. */
  back<Kind extends TraceEvent["kind"]>(kind: Kind, fits = (_event: EventOf<Kind>): boolean => true): RunCursor {
    const [node] = this.subject.nodes;
    const isMatch = (event: TraceEvent): event is TraceEvent & { server: NodeId } =>
      event.kind === kind &&
      "server" in event &&
      event.server === (node ?? event.server) &&
      fits(event as EventOf<Kind>);
    const located = this.run.events.slice(0, this.n + 1).findLast(isMatch);
    return this.on(located?.server ?? node).at(located?.n);
  }

  /** Returns the places in the program that take an action, whether or not they ran. */
  probesOf(action: Action): Probe[] {
    return this.run.structure.find(...action.map((filter) => (probe: Probe) => filter(probe, this.names)));
  }

  /**
   * Returns the hits of the event's turn that take an action. An action is a filter over probes, the instrumented
   * places of the source. Routine code, such as `getState`, runs whatever happens, so it counts only if nothing else
   * does.
   */
  hits(action: Action): RecordedHit[] {
    const probes = new Set(this.probesOf(action));
    const all = (this.turn && this.run.lines.hitsOf(this.turn))?.filter(({ probe }) => probes.has(probe)) ?? [];
    const specific = all.filter(({ probe }) => !this.run.isRoutine(probe));
    return specific.length > 0 ? specific : all;
  }

  /** Returns the first hit of the event's turn that takes an action. */
  first(action: Action): RecordedHit | undefined {
    return this.matchingPass(this.hits(action).at(0));
  }

  lastInTurn(action: Action): RecordedHit | undefined {
    return this.matchingPass(this.hits(action).at(-1));
  }

  /** Returns the node's last hit since its boot that takes an action, up to the end of the event's turn. */
  last(action: Action, fits?: (hit: RecordedHit) => boolean): RecordedHit | undefined {
    const { run, subject } = this;
    const probes = this.probesOf(action);
    const nodes = subject.nodes.length > 0 ? [subject.nodes[0]] : run.ids;
    const turns = nodes.flatMap((node) => run.lastTurn(node, this.n) ?? []);
    const hits = turns.flatMap((turn) => run.lastBefore(endOf(turn), probes, fits) ?? []);
    const hit = maxBy(hits, ({ turn }) => turn.n);
    return fits === undefined ? this.matchingPass(hit) : hit;
  }

  /**
   * A statement may run many times in one turn, for example once for each entry applied or each peer. Each execution is
   * a pass. Returns the pass through a hit's statement whose values are those of the cursor's event. If that pass
   * wasn't recorded, the hit has no values.
   */
  matchingPass<Found extends RecordedHit>(hit: Found | undefined): Found | undefined {
    const { event, run } = this;
    if (hit === undefined || hit.turn !== this.turn || event === undefined) return hit;
    const isPass = ({ probe, result }: RecordedHit) =>
      probe === hit.probe && (probe.kind !== "test" || result === hit.result);
    const passes = run.lines.hitsOf(hit.turn).filter(isPass);
    if (passes.length < 2) return hit;
    const values = valuesIn(event);
    // Score each pass by how many of its values occur in the event. The pass's own result counts twice, and each input
    // once.
    const fits = passes.map((pass) => [pass, pass, ...inputsOf(run, pass)].filter((each) => values.has(each.result)));
    const best = Math.max(...fits.map(({ length }) => length));
    // A probe reports only a limited number of passes, so the right one may be missing. Position -1 makes a hit
    // without values.
    if (best === 0) return passes.length > PROBE_REPORTS_MAX && values.size > 0 ? { ...hit, position: -1 } : hit;
    return { ...hit, ...passes[fits.findLastIndex(({ length }) => length === best)] };
  }

  /** Returns the first hit of the turn that examines a part of a message or of the state. */
  check(part: Part): RecordedHit | undefined {
    const read = this.first(reads(part));
    return read && useOf(this.run, read);
  }

  /** Returns the hit that chose the last value of a part of the state. */
  lastChange(part: StatePart): RecordedHit | undefined {
    return findChoosingHit(this.run, this.last(changes(part)));
  }

  /** Returns the hit that chose the last value of a part of a message. */
  lastBuilt(part: Part): RecordedHit | undefined {
    const built = this.last(builds(part));
    const chooser = findChoosingHit(this.run, built);
    return chooser === built ? built : this.matchingPass(chooser);
  }

  /** Returns the nearest condition that let a hit run. */
  guardOf(hit: RecordedHit | undefined): RecordedHit | undefined {
    return conditionsOf(this.run, hit).at(0);
  }

  /** Returns the hit that decided that a hit would run, such as the call of the helper function that holds it. */
  deciderOf(hit: RecordedHit | undefined): RecordedHit | undefined {
    return findDecidingHit(this.run, hit);
  }
}

/** Returns the values that tell an event from the others of its turn, as a probe would report them. */
function valuesIn(event: TraceEvent): Set<string> {
  const command = "command" in event ? (event.command.match(/"[^"]*"(?!:)|\d+/g) ?? []) : [];
  return new Set([...("index" in event ? [`${event.index}`] : "to" in event ? [`${event.to}`] : []), ...command]);
}

/** Audits a passing run: continues it from a few of its events with extra faults, until one such run fails. */
import { tokenIn, type Scenario } from "../../course/scenario";
import type { Bootable } from "../../engine/realm/mailbox";
import { Randomness, type Stream } from "../../engine/sim/random";
import { hasStalls, printEdits, type Audit, type Edit, type Sequel } from "../../engine/trace/edit";
import type { TraceEvent } from "../../engine/trace/event";
import { stallsIn } from "../../engine/trace/stalls";
import { protocolOf } from "../../protocols/protocols";
import { languageOf } from "../../submission/languages";
import { sequelOf } from "../continuation/choose";
import { begunIn, CONTINUATIONS } from "../continuation/continuations";
import { raceAfter } from "../continuation/stalls/lone-server";
import { Playthrough, type RunOptions } from "../playthrough";
import { confirmFailure, type Run } from "../run";
import { auditsOf, type AuditOptions } from "./choose";
import { withFewestStalls } from "./fewest-stalls";
import { auditsOfGroups } from "./group-audit";

/** The fraction of runs that are audited at a random event. If `powerFails` is "anywhere", every run is. */
const SAMPLED_RUNS_PPM = 500_000;

/** The fraction of runs with groups that are audited, with or without a crash. It is lower because an audit replays the run. */
const SAMPLED_RUNS_OF_GROUPS_PPM = 250_000;

/** The fraction of runs that get a sequel (an audit that plays random continuations), by kind of run. */
const SEQUELS_PPM = {
  small: 500_000,
  large: 900_000,
  withCrash: 400_000,
  groups: 100_000,
  groupsWithSnapshots: 500_000,
};

/** The fraction of runs that get an audit with stalls. In a small cluster, it is cheaper and one thread can do more harm. */
const STALLS_PPM = { small: 900_000, large: 120_000, withSnapshots: 300_000, groups: 400_000 };

function stallsPpm({ groups, servers, maxRaftState = -1 }: Scenario): number {
  if (groups !== undefined) return STALLS_PPM.groups;
  if (servers <= 3) return STALLS_PPM.small;
  return maxRaftState >= 0 ? STALLS_PPM.withSnapshots : STALLS_PPM.large;
}

/** The audits of one seed of one test. They are a pure function of the submission, the test and the seed. */
export class Auditor {
  count = 0;
  /** The token of an audit with stalls that ended early. */
  unfinished: string | undefined;
  private readonly dice: Stream;

  /** @param sample the minimum number of events to audit per run; overrides the default sampling rate */
  constructor(
    private readonly loaded: Bootable,
    private readonly scenario: Scenario,
    private readonly seed: number,
    private readonly options: RunOptions,
    private readonly sample?: number,
  ) {
    this.dice = new Randomness(seed).stream("audits");
  }

  /**
   * Returns the first audit that doesn't pass, if any.
   * @param edits the edits of the passing run, none of which is an audit
   */
  async audit(events: readonly TraceEvent[], edits: readonly Edit[]): Promise<Run | undefined> {
    // All tests use the same seeds, so mix in the run's length to get different random choices.
    this.dice.restart(events.length);
    const powerFails = this.powerFails(events);
    for (const audit of this.choose(events, powerFails)) {
      const failed = await this.make(audit, events, edits, powerFails);
      if (failed !== undefined) return failed;
    }
    if (this.sample !== undefined || !this.scenario.abilities?.sequels) return undefined;
    for (const sequel of this.sequels(events, powerFails)) {
      const failed = await this.make(sequel, events, edits, powerFails);
      if (failed !== undefined) return failed;
    }
    return undefined;
  }

  /**
   * Repeats a sequel's continuations on a run whose edits have changed. The edits have shifted the sequel's starting event, so
   * this tries `sample` random starting events.
   */
  async continueLike(
    { draw, names, only }: Sequel,
    events: readonly TraceEvent[],
    edits: readonly Edit[],
  ): Promise<Run | undefined> {
    for (let i = 0; i < (this.sample ?? 1); i++) {
      const drawn = sequelOf(events, this.scenario, this.dice, names);
      const failed =
        drawn &&
        (await this.make(i % 2 === 0 ? { ...drawn, draw, only } : drawn, events, edits, this.powerFails(events)));
      if (failed !== undefined) return failed;
    }
    return undefined;
  }

  /** Audits a run with stalls, if the program has threads. Returns that audit if it doesn't pass. */
  async stall(events: readonly TraceEvent[], edits: readonly Edit[]): Promise<Run | undefined> {
    const { scenario, loaded, seed } = this;
    if (!languageOf(loaded.program)?.hasThreads) return undefined;
    if (scenario.abilities?.race !== undefined) return this.makeWithStalls(raceAfter(events), edits);
    const dice = new Randomness(seed).stream("sequels").restart(events.length, 1);
    if (!dice.chance(stallsPpm(scenario))) return undefined;
    const sequel = sequelOf(events, scenario, dice, ["stalls", dice.pick(CONTINUATIONS.stalls.next)]);
    return sequel && this.makeWithStalls(sequel, edits);
  }

  /** Plays a sequel with stalls. If it fails, returns a run with as few of them as possible. */
  private async makeWithStalls(sequel: Sequel, before: readonly Edit[]): Promise<Run | undefined> {
    const { loaded, scenario, seed, options } = this;
    const failing = await withFewestStalls(sequel, async (tried) => {
      const edits = printEdits([...before, tried]);
      const played = new Playthrough(loaded, scenario, seed, edits, options);
      this.count++;
      await played.fromTheStart();
      if (played.isCutShort) this.unfinished = tokenIn(scenario, { protocol: loaded.program.protocol, seed, edits });
      const { events } = played.trace;
      return played.violation && { ...begunIn(events, tried), only: stallsIn(events).map(({ stall }) => stall.stall) };
    });
    return failing && confirmFailure(loaded, scenario, seed, printEdits([...before, failing]), options);
  }

  private sequels(events: readonly TraceEvent[], powerFails: AuditOptions["powerFails"]): Sequel[] {
    const { scenario, loaded, seed } = this;
    const dice = new Randomness(seed).stream("sequels").restart(events.length);
    const chances = scenario.abilities?.sequels ?? 0;
    const draw = (): Sequel | undefined =>
      dice.chance(this.sequelsPpm(powerFails))
        ? sequelOf(events, scenario, dice, undefined, languageOf(loaded.program)?.waitsForService)
        : undefined;
    return Array.from({ length: chances }, draw).filter((sequel) => sequel !== undefined);
  }

  private sequelsPpm(powerFails: AuditOptions["powerFails"]): number {
    const { groups, servers, service, maxRaftState = -1 } = this.scenario;
    if (groups !== undefined) return maxRaftState >= 0 ? SEQUELS_PPM.groupsWithSnapshots : SEQUELS_PPM.groups;
    if (powerFails === "anywhere") return SEQUELS_PPM.withCrash;
    return servers > 3 && service === undefined ? SEQUELS_PPM.large : SEQUELS_PPM.small;
  }

  private choose(events: readonly TraceEvent[], powerFails: AuditOptions["powerFails"]): Audit[] {
    const { dice } = this;
    if (this.scenario.groups !== undefined)
      return auditsOfGroups(events, this.sample ?? Number(dice.chance(SAMPLED_RUNS_OF_GROUPS_PPM)), dice);
    const sample = this.sample ?? Number(powerFails === "anywhere" || dice.chance(SAMPLED_RUNS_PPM));
    return auditsOf(events, { powerFails, sample, after: 0 }, dice);
  }

  /** Decides where audits may cut the power. If a test has no crashes, audits must not fail a program that saves nothing. */
  private powerFails(events: readonly TraceEvent[]): AuditOptions["powerFails"] {
    const { abilities, groups } = this.scenario;
    // A group's audit crashes that group's servers itself, while the other groups keep running.
    if (groups !== undefined) return "nowhere";
    if (protocolOf(this.loaded.program.protocol).differences?.forgets !== undefined) return "nowhere";
    if (events.some(({ kind }) => kind === "crash")) return "anywhere";
    return abilities?.mayCrash ? "when few servers have saved an entry" : "nowhere";
  }

  private async make(
    audit: Audit | Sequel,
    events: readonly TraceEvent[],
    before: readonly Edit[],
    powerFails: AuditOptions["powerFails"],
  ): Promise<Run | undefined> {
    if (audit.kind === "sequel" && hasStalls(audit)) return this.makeWithStalls(audit, before);
    const { loaded, scenario, seed, options } = this;
    const played = new Playthrough(loaded, scenario, seed, printEdits([...before, audit]), options);
    this.count++;
    await (audit.kind === "powerCut" ? played.afterPowerCut(events) : played.fromTheStart());
    // The token and the failure must name only the continuations that actually started.
    const editsUpTo = (n: number): Edit[] => [
      ...before,
      audit.kind === "sequel" ? begunIn(played.trace.events.slice(0, n + 1), audit) : audit,
    ];
    if (played.violation !== undefined)
      return confirmFailure(loaded, scenario, seed, printEdits(editsUpTo(Infinity)), options);
    if (audit.kind === "powerCut" || powerFails === "nowhere") return undefined;
    // If a leader counted an unsaved acknowledgment during this audit, too few disks now hold a committed entry. Look for a point
    // at which a power cut would expose that.
    const later = auditsOf(played.trace.events, { powerFails, sample: 0, after: audit.n }, this.dice);
    const powerCut = later.find(({ kind }) => kind === "powerCut");
    return powerCut && this.make(powerCut, played.trace.events, editsUpTo(powerCut.n), powerFails);
  }
}

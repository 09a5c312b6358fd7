/**
 * Steers a search toward rarely seen behavior. Each run, usually a walk with random faults, reaches abstract states
 * (coarse summaries of the cluster), executes branches of the submission, and may break a diagnosis rule. The search
 * replays a run up to a rare abstract state, branch or broken rule, and then continues with new faults.
 */
import { walkEventsOf } from "../../course/scenario";
import { isWalkable } from "../walks/plan";
import { scenariosOf, scopeIn } from "../../course/registry";
import { traitsOf } from "../../course/test-traits";
import type { RunName } from "../../course/run-name";
import { drawWalk } from "../walks/walker";
import { thoroughnessOf, type Thoroughness } from "../../run/thoroughness";
import type { Stream } from "../../engine/sim/random";
import { parseEdits, printEdits } from "../../engine/trace/edit";

/** One out of every `FRESH_RUN_EVERY` runs starts from scratch, with a new seed. */
const FRESH_RUN_EVERY = 2;
/**
 * For each kind of discovery, the search samples this many and continues from the rarest. `met` stands for abstract
 * states. Most branches are common, so their sample is large.
 */
const DRAWS = { met: 4, branches: 40, rules: 2 };
type DiscoveryKind = keyof typeof DRAWS;
const KINDS = Object.keys(DRAWS) as DiscoveryKind[];
/** A run with this many edits isn't extended again, because its token would get too long. */
const EDITS_MAX = 6;

/** A branch number or rule name, and the random fault during which a run first reached it. */
export interface Reached {
  id: number | string;
  fault: number;
}

/** An abstract state, branch or broken rule that the search has seen. */
interface Discovery {
  id: Reached["id"];
  /** The number of runs that reached it. */
  runs: number;
  /** The number of times that the search has continued from it. */
  chosen: number;
  /** A run that reached it, and the number of the random fault during which that happened. */
  run: RunName;
  fault: number;
}

/** The state of a search, which is saved between commands. */
export interface Knowledge {
  runs: number;
  /** The abstract states that the search has reached. */
  met: Discovery[];
  branches: Discovery[];
  rules: Discovery[];
}

/** A test, or the walks with its settings. */
export interface GuidedTest extends Pick<RunName, "lab" | "scenario"> {
  /** Returns the edits of a new run. */
  edits?: (rng: Stream) => string;
}

/**
 * Returns the walks of a lab part, with the settings of the test that is followed by walks, or else of a test with
 * snapshots, or else of its first.
 */
export function walksOf(lab: string): GuidedTest[] {
  const tests = scenariosOf(lab).filter(isWalkable);
  const others = scopeIn(lab).walksGoBeyond ? [] : [...tests.filter((each) => traitsOf(each).compacts), ...tests];
  const test = tests.find((each) => walkEventsOf(each) > 0) ?? others.at(0);
  if (test === undefined) return [];
  return [{ lab, scenario: test.name, edits: (rng) => printEdits([drawWalk(test, rng)]) }];
}

export class Guide {
  private readonly lists: Record<DiscoveryKind, Discovery[]> = { met: [], branches: [], rules: [] };
  private readonly byName = new Map<string, Discovery>();
  private runs: number;

  /** @param groups nonempty lists of scenarios. A new run picks a list at random, and then a scenario from it. */
  constructor(
    private readonly groups: readonly (readonly GuidedTest[])[],
    private readonly rng: Stream,
    known?: Knowledge,
  ) {
    this.runs = known?.runs ?? 0;
    for (const kind of KINDS) for (const each of known?.[kind] ?? []) this.add(kind, each);
  }

  next(): RunName {
    const discovery = this.rng.int(1, FRESH_RUN_EVERY) === 1 ? undefined : this.pickRareDiscovery();
    return discovery === undefined ? this.newRun() : forkRun(discovery, this.draw());
  }

  learn(run: RunName, reached: Partial<Record<DiscoveryKind, readonly Reached[]>>): void {
    this.runs++;
    for (const kind of KINDS) for (const each of reached[kind] ?? []) this.recordDiscovery(kind, each, run);
  }

  private recordDiscovery(kind: DiscoveryKind, { id, fault }: Reached, run: RunName): void {
    const known = this.byName.get(`${kind} ${id}`);
    if (known === undefined) return this.add(kind, { id, runs: 1, chosen: 0, run, fault });
    // A run can be forked only at a random fault, and `fault` is 0 before the first one. So prefer a run that had one.
    // For a branch or a rule, also prefer the run that gets there sooner, because it is cheaper to replay.
    const isBetter = known.fault === 0 || (kind !== "met" && fault > 0 && fault < known.fault);
    known.runs++;
    if (isBetter) {
      known.run = run;
      known.fault = fault;
    }
  }

  get thoroughness(): Thoroughness {
    return thoroughnessOf(
      this.runs,
      this.lists.met.map(({ runs }) => runs),
    );
  }

  get knowledge(): Knowledge {
    return { runs: this.runs, ...this.lists };
  }

  private add(kind: DiscoveryKind, discovery: Discovery): void {
    this.byName.set(`${kind} ${discovery.id}`, discovery);
    this.lists[kind].push(discovery);
  }

  private newRun(): RunName {
    const { lab, scenario, edits } = this.rng.pick(this.rng.pick(this.groups));
    return { lab, scenario, seed: this.draw(), edits: edits?.(this.rng) ?? "" };
  }

  private pickRareDiscovery(): Discovery | undefined {
    const kinds = KINDS.filter((kind) => this.lists[kind].length > 0);
    if (kinds.length === 0) return undefined;
    const kind = this.rng.pick(kinds);
    const drawn = Array.from({ length: DRAWS[kind] }, () => this.rng.pick(this.lists[kind]));
    const discovery = drawn.reduce((best, each) => (each.runs + each.chosen < best.runs + best.chosen ? each : best));
    discovery.chosen++;
    return discovery.fault > 0 && parseEdits(discovery.run.edits).length < EDITS_MAX ? discovery : undefined;
  }

  private draw(): number {
    return this.rng.int(1, 999_999);
  }
}

/**
 * Returns a run that is identical up to the given discovery, and has different faults after it. A `redraw` edit reseeds
 * the random faults from a given one on, and `draw` is its seed.
 */
function forkRun({ run, fault }: Discovery, draw: number): RunName {
  const retained = parseEdits(run.edits).filter((edit) => edit.kind !== "redraw" || edit.fault <= fault);
  return { ...run, edits: printEdits([...retained, { kind: "redraw", fault: fault + 1, draw }]) };
}

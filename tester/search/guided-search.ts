/**
 * A search that goes on from what it has rarely seen. Each run of a scenario with random faults meets situations. To meet more of
 * them, the search repeats a run up to a rare situation, and from there draws other faults.
 */
import { findScenario } from "../course/registry";
import type { Situation } from "../run/situations";
import { thoroughnessOf, type Thoroughness } from "../run/thoroughness";
import type { RunName } from "../course/token";
import { WALKS } from "../course/walks";
import type { Stream } from "../engine/sim/random";

/** Of so many runs one begins anew, on a seed of its own. */
const ANEW_IN = 2;
/** The rarest of so many drawn situations is gone on from. */
const CANDIDATES = 4;
/** A run that was branched off so often isn't branched off again: its token would grow long. */
const BRANCHES_MAX = 6;

/** A situation that was met. */
interface Met {
  id: number;
  /** In how many runs. */
  runs: number;
  /** How often the search has gone on from there. */
  chosen: number;
  /** The first run that met it, and during which of its random faults. */
  run: RunName;
  fault: number;
}

/** What a search knows, to be kept between commands. */
export interface Knowledge {
  runs: number;
  met: Met[];
}

/** A test or a walk. */
export type Story = Pick<RunName, "lab" | "scenario">;

/** The random walks of a lab part, each as often as a search should draw it. */
export function walksOf(lab: string): Story[] {
  return WALKS.filter((scenario) => findScenario(lab, scenario) !== undefined).map((scenario) => ({ lab, scenario }));
}

export class GuidedSearch {
  private readonly met = new Map<number, Met>();
  private readonly list: Met[] = [];
  private runs = 0;

  /** @param groups a new run draws one of them, and then one of its stories; none is empty */
  constructor(
    private readonly groups: readonly (readonly Story[])[],
    private readonly dice: Stream,
    known?: Knowledge,
  ) {
    this.runs = known?.runs ?? 0;
    for (const each of known?.met ?? []) this.add(each);
  }

  /** The next run to make. */
  next(): RunName {
    const place = this.dice.int(1, ANEW_IN) === 1 ? undefined : this.rarePlace();
    return place === undefined ? this.newRun() : branchedOff(place, this.draw());
  }

  /** A run that {@link next} named has met these. */
  learn(run: RunName, situations: readonly Situation[]): void {
    this.runs++;
    for (const { id, fault } of situations) {
      const known = this.met.get(id);
      if (known === undefined) this.add({ id, runs: 1, chosen: 0, run, fault });
      // A run can branch off only at a random fault, so one that had any takes the place of one that had none.
      else Object.assign(known, { runs: known.runs + 1 }, known.fault === 0 && { run, fault });
    }
  }

  get thoroughness(): Thoroughness {
    return thoroughnessOf(
      this.runs,
      this.list.map(({ runs }) => runs),
    );
  }

  get knowledge(): Knowledge {
    return { runs: this.runs, met: this.list };
  }

  private add(met: Met): void {
    this.met.set(met.id, met);
    this.list.push(met);
  }

  private newRun(): RunName {
    const { lab, scenario } = this.dice.pick(this.dice.pick(this.groups));
    return { lab, scenario, seed: this.draw(), edits: "" };
  }

  private rarePlace(): Met | undefined {
    if (this.list.length === 0) return undefined;
    const drawn = Array.from({ length: CANDIDATES }, () => this.dice.pick(this.list));
    const place = drawn.reduce((best, each) => (each.runs + each.chosen < best.runs + best.chosen ? each : best));
    place.chosen++;
    return place.fault > 0 && place.run.edits.split(",").length < BRANCHES_MAX ? place : undefined;
  }

  private draw(): number {
    return this.dice.int(1, 999_999);
  }
}

/** The same run up to the situation, and then other faults. */
function branchedOff({ run, fault }: Met, draw: number): RunName {
  const kept = run.edits.split(",").filter((edit) => edit !== "" && Number(/^r(\d+)/.exec(edit)![1]) <= fault);
  return { ...run, edits: [...kept, `r${fault + 1}.${draw}`].join(",") };
}

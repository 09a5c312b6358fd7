/**
 * The strategy of `raftlab explore`, which runs every schedule within given bounds. A schedule is the fault-free run
 * plus a few deviations, such as a lost message or a crash. A journal lets the search resume.
 *
 * Servers are black boxes whose states can't be saved, so each schedule runs from the start.
 */
import { join } from "node:path";
import { addIfNew } from "../../base/add-if-new";
import type { Journal } from "../../base/journal";
import { BUILT } from "../../base/outputs";
import { projectRoot } from "../../base/kit-root";
import { sumBy } from "../../base/sum";
import { labPart } from "../../course/registry";
import { consecutive } from "../../course/tiers";
import type { Program } from "../../engine/runtime/program";
import { isSameEdit, printEdits } from "../../engine/trace/edit";
import { splitIntoBatches, search, type Strategy } from "./search";
import { kitHashes } from "../../run/kit-identity";
import { withPool, type PoolOptions } from "../../run/child/with-pool";
import type { Choice } from "../../run/choices";
import type { RunOutcome } from "../../run/outcome";
import type { RunReply, RunRequest } from "../../run/child/child-messages";
import { openSearchJournal } from "./journal";

const BATCH = 100;

/** The search space: all schedules with a limited number of early deviations from the fault-free schedule. */
export interface SearchSpace {
  lab: string;
  servers: number;
  seed: number;
  /** The maximum number of deviations in one schedule. */
  deviations: number;
  /** Deviations occur only within this many events from the start. */
  within: number;
  /**
   * The number of random priority schedules (engine/net/priorities.ts) to run afterward. `depth` is their bug depth.
   */
  random: number;
  depth: number;
}

export interface ExploredRuns {
  runs: number;
  /** The number of schedules that weren't extended because they only reorder independent events of an earlier one. */
  alike: number;
  /** The runs that violated a law, in the order in which they were found. */
  found: RunOutcome[];
  unknown: number;
}

interface ExploreOptions extends PoolOptions {
  /** Ignore the journal of an earlier search. */
  isFresh: boolean;
  stopsAtFirst: boolean;
  /** Called at the start if an earlier search already finished some groups of schedules. */
  resumes(groups: number): void;
  progress(runs: number, total: number): void;
}

export async function exploreProgram(
  program: Program,
  bounds: SearchSpace,
  options: ExploreOptions,
): Promise<{ coverage: ExploredRuns; isComplete: boolean; wallMs: number }> {
  const name = `${bounds.lab}-${bounds.servers}-${bounds.deviations}-${bounds.within}-${bounds.seed}-${program.hash.slice(0, 12)}`;
  const file = join(projectRoot(), BUILT, "explore", `${name}.jsonl`);
  const { kit, ungraded } = kitHashes();
  const journal = openSearchJournal(
    file,
    { ...bounds, kit: `${kit} ${ungraded}`, submission: program.hash, protocol: program.protocol },
    options.isFresh,
  );
  if (journal.size > 0) options.resumes(journal.size);
  const explorer = new Explorer(bounds, options.stopsAtFirst, journal);
  const progress = (runs: number): void => options.progress(runs, explorer.total);
  const beganAtMs = performance.now();
  const { isComplete } = await withPool(program, options, (run) => search(explorer.strategy(), { run, progress }));
  return { coverage: explorer.coverage, isComplete, wallMs: performance.now() - beganAtMs };
}

/**
 * A schedule that has been run. `edits` are its deviations, and `choices` are the further deviations that can extend
 * it. A `Choice` is a deviation and the number of the event at which it happens.
 */
interface ExploredSchedule {
  edits: readonly Choice[];
  choices: readonly Choice[];
}

/**
 * Runs the fault-free schedule, then all schedules with one deviation, then all with two, and so on. A new deviation
 * always comes after the existing ones, so no set of deviations runs twice. A schedule in which the servers see nothing
 * new isn't extended.
 */
export class Explorer {
  readonly coverage: ExploredRuns = { runs: 0, alike: 0, found: [], unknown: 0 };
  /** The number of known schedules. It grows as the search finds more to extend. */
  total = 1;
  // The fingerprints of the runs so far. Two runs with the same one differ only in the order of independent events.
  private readonly shapes = new Set<string>();
  private passed = 0;

  /** @param finished the schedules whose extensions have all been run and have all passed, also in earlier searches */
  constructor(
    private readonly bounds: SearchSpace,
    private readonly stopsAtFirst: boolean,
    private readonly finished: Pick<Journal<{ edits: string }>, "get" | "add">,
  ) {}

  *strategy(): Strategy {
    let level = yield* this.tryAll([[]]);
    for (let depth = 1; depth <= this.bounds.deviations; depth++) {
      const isLast = depth === this.bounds.deviations;
      // The journal covers only the last level. Earlier levels run again, because their runs supply the choices.
      const toExtend = level.filter(({ edits }) => !isLast || !this.finished.get(printChoices(edits)));
      this.total += sumBy(toExtend, ({ choices }) => choices.length);
      level = [];
      for (const { edits, choices } of toExtend) {
        if (this.isOver) return;
        const passedBefore = this.passed;
        const next = yield* this.tryAll(choices.map((choice) => [...edits, choice]));
        if (!isLast) level.push(...next);
        // If any run didn't pass, a resumed search must repeat the whole group.
        else if (this.passed - passedBefore === choices.length) this.finished.add({ edits: printChoices(edits) });
      }
    }
    yield* this.tryRandom();
  }

  /** Runs schedules with random priorities, which can contain more deviations than the bound allows. */
  private *tryRandom(): Strategy {
    const { random, depth, within } = this.bounds;
    this.total += random;
    const draws = consecutive(1, random);
    for (const batch of splitIntoBatches(draws, BATCH)) {
      if (this.isOver) return;
      yield* this.tryAll(batch.map((draw) => [{ n: 0, edit: { kind: "priorities", draw, depth, within } }]));
    }
  }

  private get isOver(): boolean {
    return this.stopsAtFirst && this.coverage.found.length > 0;
  }

  /** Runs the schedules, and returns the ones worth extending, in the given order. */
  private *tryAll(schedules: readonly (readonly Choice[])[]): Strategy<ExploredSchedule[]> {
    const replies = yield schedules.map((edits) => this.buildRequest(edits));
    return replies.flatMap((reply, i) => (reply && this.recordResult(schedules[i], reply)) ?? []);
  }

  private buildRequest(edits: readonly Choice[]): RunRequest {
    const { lab, servers, seed, within } = this.bounds;
    const choices = { within, mayCrash: labPart(lab).search?.mayCrash === true };
    return { lab, scenario: `explored-${servers}`, seed, edits: printChoices(edits), trace: "never", choices };
  }

  /** Records a run's result. Returns its possible extensions, if it is worth extending. */
  private recordResult(edits: readonly Choice[], reply: RunReply): ExploredSchedule | undefined {
    this.coverage.runs++;
    const { outcome } = reply;
    if (outcome.verdict === "unknown") this.coverage.unknown++;
    else if (outcome.verdict === "pass") this.passed++;
    else this.coverage.found.push(outcome);
    if (outcome.verdict !== "pass" || reply.choices === undefined) return undefined;
    if (!addIfNew(this.shapes, reply.choices.shape)) {
      this.coverage.alike++;
      return undefined;
    }
    const lastDeviationAt = edits.at(-1)?.n ?? -1;
    const isNew = ({ n, edit }: Choice): boolean =>
      n > lastDeviationAt || (n === lastDeviationAt && !edits.some((other) => isSameEdit(other.edit, edit)));
    return { edits, choices: reply.choices.choices.filter(isNew) };
  }
}

function printChoices(edits: readonly Choice[]): string {
  return printEdits(edits.map(({ edit }) => edit));
}

/**
 * The search that counts toward a grade: short walks (runs with random faults) after a test's run has passed. Its
 * budget is counted in events, so it is a pure function of submission, test, seed and scope.
 */
import type { Scenario } from "../../course/scenario";
import type { Bootable } from "../../engine/realm/mailbox";
import { randomnessOf } from "../../engine/sim/random";
import { printEdits, type Edit } from "../../engine/trace/edit";
import type { TraceEvent } from "../../engine/trace/event";
import { languageOf } from "../../submission/languages";
import { Auditor } from "../audit/auditor";
import { Playthrough, type RunOptions } from "../playthrough";
import { confirmFailure, type Run } from "../run";
import { SearchBudget } from "./budget";
import { search, type Strategy } from "./search";
import { WALK_LENGTH } from "./walked-test";
import { settingOf } from "../../course/setting";
import { withoutTimers } from "../../engine/trace/timers";

/**
 * The cluster sizes to pick from. Three servers find the most bugs per event, but some election bugs need more servers.
 */
const SIZES = { withCommands: [3, 3, 3, 3, 3, 4, 5, 5], without: [3, 4, 5, 5] };

/**
 * An event costs 1 unless it is listed here. Timers and logs are free, so that polling or printing doesn't mean fewer
 * walks.
 */
const COSTS: Readonly<Partial<Record<TraceEvent["kind"], number>>> = { boot: 60, log: 0 };

/** The ends of the range of cluster sizes. They are walked last, outside the budget. */
const ENDS = [1, 2, 7];

const DRAW_MAX = 999_999;

export function walkEventsOf({ abilities }: Pick<Scenario, "abilities">): number {
  return abilities?.walkEvents ?? 0;
}

/** The result of a walk and its audits: their cost, and the first run that didn't pass. */
interface Walked {
  cost: number;
  failed: Run | undefined;
}

/**
 * Runs walks and audits their suspicious events. Returns the first run that doesn't pass, if any, and the number of
 * runs.
 */
export async function searchByWalks(
  loaded: Bootable,
  test: Scenario,
  seed: number,
  options: RunOptions,
): Promise<{ failed: Run | undefined; runs: number }> {
  const auditor = new Auditor(loaded, test, seed, options, 0);
  const weight = languageOf(loaded.program)?.eventWeight ?? 1;
  let failed: Run | undefined;
  const run = async (edit: Edit): Promise<Walked> => {
    // Bypass `runOnce`, since a passing walk needs no outcome or trace hash.
    const walk = new Playthrough(loaded, test, seed, printEdits([edit]), options);
    await walk.fromTheStart();
    const { events } = walk.trace;
    const audits = auditor.count;
    if (walk.violation !== undefined) failed = await confirmFailure(loaded, test, seed, printEdits([edit]), options);
    else if (test.abilities?.isAudited) failed = await auditor.audit(events, [edit]);
    const cost = withoutTimers(events).reduce((sum, { kind }) => sum + (COSTS[kind] ?? 1), 0) * weight;
    // An audit costs about half a walk.
    return { cost: cost * (1 + (auditor.count - audits) / 2), failed };
  };
  const budget = new SearchBudget<Walked>(walkEventsOf(test), { costOf: ({ cost }) => cost });
  let { runs } = await search(walksOf(test, seed), { run, budgets: [budget] });
  for (const servers of allowedIn(test, test.abilities?.hasRanges ? ENDS : []))
    if (failed === undefined) await run({ kind: "walk", servers, draw: (seed % DRAW_MAX) + ++runs });
  return { failed, runs: runs + auditor.count };
}

function allowedIn({ abilities }: Scenario, sizes: readonly number[]): number[] {
  return sizes.filter((size) => abilities?.servers?.includes(size) ?? true);
}

function* walksOf(test: Scenario, seed: number): Strategy<void, Edit, Walked> {
  const sizes = allowedIn(test, settingOf(test).subject === "elections" ? SIZES.without : SIZES.withCommands);
  const dice = randomnessOf(seed).stream("search");
  // Each walk starts at the story where the previous walk stopped, so that a few walks cover every story.
  for (let draw = dice.int(1, DRAW_MAX) + WALK_LENGTH; ; draw += WALK_LENGTH) {
    const [walked] = yield [{ kind: "walk", servers: dice.pick(sizes), draw }];
    if (walked?.failed !== undefined) return;
  }
}

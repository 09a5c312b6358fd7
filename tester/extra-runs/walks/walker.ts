/**
 * Searches for bugs with walks: short extra runs with random faults from the start, played after a test's own run has
 * passed. This search counts toward a grade. Its budget is counted in events, so it is a pure function of submission,
 * test, seed and scope.
 *
 * Most walks are small. A few are large in one dimension, such as the delay of messages, up to the end of that
 * dimension's allowed range.
 *
 * A larger budget keeps catching more bugs, so the limit is the cost: 100,000 events take 1.5 to 3 s of CPU time. On so
 * small a budget, guidance by coverage finds no more, and random lists of steps find fewer.
 */
import { walkEventsOf, type Scenario } from "../../course/scenario";
import { traitsOf } from "../../course/test-traits";
import type { Bootable } from "../../engine/runtime/mailbox";
import { percent, randomnessOf, type Stream } from "../../engine/sim/random";
import { printEdits, type EditOf } from "../../engine/trace/edit";
import type { TraceEvent } from "../../engine/trace/event";
import { withoutTimers } from "../../engine/trace/timers";
import { SITUATION_VERSION, walkVersionOf } from "../versions";
import { languageOf } from "../../submission/languages";
import { Auditor, type AuditorOptions } from "../audits/auditor";
import { zeroOrOne, type Phase } from "../phase";
import { simulate, type Played } from "../kinds";
import type { FollowUpPlan } from "../../run/child/child-messages";
import type { Run } from "../../run/run-once";
import { walkDimensionsOf, dimensionsWalkedToEnd, hasSituations, walkTraitsOf } from "./plan";
import { planSituations } from "../situations/planner";
import { SERVERS_MIN } from "../audits/stories/story";
import { DIMENSIONS, type DimensionName, type Extent } from "../../engine/trace/dimensions";
import { STORIES } from "../audits/stories/library";

/**
 * The cluster sizes to pick from. Three servers find the most bugs per event, but some election bugs need more servers.
 */
const SIZES = { withCommands: [3, 3, 3, 3, 3, 4, 5, 5], without: [3, 4, 5, 5] };

/** The smallest and largest cluster sizes. They are walked last, outside the budget. */
const EXTREME_SIZES = [1, 2, 7];

/**
 * An event costs 1 unless it is listed here. Timers and logs are free, so that polling or printing doesn't mean fewer
 * walks.
 */
const COSTS: Readonly<Partial<Record<TraceEvent["kind"], number>>> = { boot: 30, log: 0 };

/** Saving or sending this many bytes costs as much as an event. */
const BYTES_PER_COST_UNIT = 2_000;

/** The grade tier multiplies a test's budget by this number. The quick tier, a student's usual command, doesn't. */
const GRADE_BUDGET_FACTOR = 10;

/** The part of that factor that is set aside for `largestWalks`, which run outside the budget. */
const FACTOR_RESERVED_FOR_ENDS = 2;

/**
 * The share of the random walks that are large in one dimension. Such a walk's size is near the dimension's maximum,
 * halved up to `HALVINGS_MAX` times.
 */
const LARGE_PPM = percent(10);
const HALVINGS_MAX = 4;

/** How many of a grade's situations the quick tier plays. */
const QUICK_SITUATIONS = 1;

/** The largest `draw`, which is the seed of a walk's random choices. */
const DRAW_MAX = 999_999;

export type WalkOptions = AuditorOptions & Pick<FollowUpPlan, "walks" | "checksWarnings">;

/** Returns a random walk that the course and the test's scope allow. */
export function drawWalk(test: Scenario, rng: Stream): EditOf<"walk"> {
  const walk = drawSmallWalk(test, rng, usualSizes(test));
  const dimensions = walkDimensionsOf(test);
  if (dimensions.length === 0 || !rng.chance(LARGE_PPM)) return walk;
  return { ...walk, extent: drawExtent(rng.pick(dimensions), rng) };
}

function drawSmallWalk({ abilities }: Scenario, rng: Stream, sizes: readonly number[]): EditOf<"walk"> {
  const version = walkVersionOf(abilities ?? {});
  return { kind: "walk", servers: rng.pick(sizes), draw: rng.int(1, DRAW_MAX), version };
}

/** Draws a size on a logarithmic scale, with integers only, so that every engine gets the same. */
function drawExtent(dimension: DimensionName, rng: Stream): Extent {
  const sizeMax = Math.max(2, DIMENSIONS[dimension].end >> rng.int(0, HALVINGS_MAX));
  return { dimension, size: rng.int((sizeMax >> 1) + 1, sizeMax) };
}

/**
 * Returns one walk at the maximum of each dimension, on the cheapest cluster, since random sizes rarely get there. The
 * quick tier has only the walks that take the place of a story, and the one with the slowest links, which costs little.
 */
function largestWalks(test: Scenario, rng: Stream, tier: WalkOptions["walks"]): EditOf<"walk">[] {
  const quickDimensions = ["delay", ...STORIES.flatMap(({ replacedBy = [] }) => replacedBy)];
  const all = dimensionsWalkedToEnd(test).map((dimension) => ({
    ...drawSmallWalk(test, rng, usualSizes(test).slice(0, 1)),
    extent: { dimension, size: DIMENSIONS[dimension].end },
  }));
  return all.filter(({ extent }) => tier === "grade" || quickDimensions.includes(extent.dimension));
}

/** Returns a grade's situations, or the first few of them. */
export function situationsOf(test: Scenario, seed: number, tier: WalkOptions["walks"]): EditOf<"walk">[] {
  if (!test.abilities?.hasWideWalks || !hasSituations(test)) return [];
  const rng = randomnessOf(seed).stream("search").restart(0, 2);
  const edits: EditOf<"walk">[] = [];
  for (const planned of planSituations(walkTraitsOf(test, SERVERS_MIN), rng, test.abilities.servers)) {
    edits.push({ kind: "walk", ...planned, draw: rng.int(1, DRAW_MAX), version: SITUATION_VERSION });
    if (tier === "quick" && edits.length === QUICK_SITUATIONS) break;
  }
  return edits;
}

function budgetOf(test: Scenario, tier: WalkOptions["walks"]): number {
  if (tier !== "grade") return walkEventsOf(test);
  return (
    walkEventsOf(test) * (GRADE_BUDGET_FACTOR - (dimensionsWalkedToEnd(test).length > 0 ? FACTOR_RESERVED_FOR_ENDS : 0))
  );
}

function usualSizes(test: Scenario): number[] {
  const { subject, servers, isSubstitute } = traitsOf(test);
  if (subject === "groups" || isSubstitute) return [servers];
  return allowedIn(test, subject === "elections" ? SIZES.without : SIZES.withCommands);
}

function extremeSizes(test: Scenario): number[] {
  return allowedIn(test, test.groups === undefined ? EXTREME_SIZES : []);
}

function allowedIn({ abilities }: Scenario, sizes: readonly number[]): number[] {
  return sizes.filter((size) => abilities?.servers?.includes(size) ?? true);
}

/** Returns what a walk costs of the budget, without its audits. */
function costOf({ trace, cluster }: Played): number {
  return withoutTimers(trace.events).reduce(
    (sum, { kind }) => sum + (COSTS[kind] ?? 1),
    cluster.volume / BYTES_PER_COST_UNIT,
  );
}

export const walks: Phase = {
  // Walks follow only the test's own run, not one with edits.
  applies: ({ scenario, passed }) => passed.edited.all.length === 0 && walkEventsOf(scenario) > 0,
  followsFailures: true,
  async play({ loaded, scenario, passed, options }) {
    const test = options.goesBeyond
      ? { ...scenario, abilities: { ...scenario.abilities!, hasWideWalks: true } }
      : scenario;
    const walked = await searchByWalks(loaded, test, passed.outcome.seed, options);
    return { ...walked, failed: zeroOrOne(walked.failed) };
  },
};

/**
 * Plays walks until one fails or the budget is spent. A passing walk is audited: replayed up to each suspicious event,
 * with new faults from there. Returns the first run that costs points, if any, the number of runs, and the token of a
 * walk that ended early.
 */
export async function searchByWalks(
  loaded: Bootable,
  test: Scenario,
  seed: number,
  options: WalkOptions,
): Promise<{ failed: Run | undefined; runs: number; unfinished: string | undefined }> {
  const { suspicions, checksWarnings } = options;
  // The 0 means that only suspicious events are audited, and no random ones.
  const auditor = new Auditor(loaded, test, seed, options, 0);
  const weight = languageOf(loaded.program)?.eventWeight ?? 1;
  /** The cost of each walk so far, by its edits. */
  const costs = new Map<string, number>();
  let failed: Run | undefined;
  const tryWalk = async (edit: EditOf<"walk">): Promise<number> => {
    // Bypass `runOnce`, since a passing walk needs no outcome or trace hash.
    const edits = printEdits([edit]);
    if (costs.has(edits)) return costs.get(edits)!;
    // A situation is neither audited nor charged to the budget, so nothing reads its trace.
    const walk = await simulate(loaded, test, seed, edits, { ...options, isOutlined: edit.situation !== undefined });
    const cost = costOf(walk) * weight;
    const auditsBefore = auditor.count;
    auditor.recordIfCutShort(walk, edits);
    if (walk.failure !== undefined) failed = await suspicions.suspect(edits, walk);
    else if (test.abilities?.isAudited && !edit.situation)
      failed = await auditor.findFirstFailure(walk.trace.events, [edit]);
    // An audit costs about half a walk.
    costs.set(edits, cost * (1 + (auditor.count - auditsBefore) / 2));
    return costs.get(edits)!;
  };
  const search = async (tier: WalkOptions["walks"]): Promise<void> => {
    const rng = randomnessOf(seed).stream("search");
    for (let budgetLeft = budgetOf(test, tier); budgetLeft > 0 && failed === undefined;)
      budgetLeft -= await tryWalk(drawWalk(test, rng));
    for (const size of extremeSizes(test))
      if (failed === undefined) await tryWalk(drawSmallWalk(test, rng.restart(size), [size]));
    for (const edit of largestWalks(test, rng.restart(0, 1), tier)) if (failed === undefined) await tryWalk(edit);
    for (const edit of failed === undefined ? situationsOf(test, seed, tier) : [])
      if (failed === undefined) await tryWalk(edit);
  };
  await search(options.walks);
  // A walk or an audit broke a law without harm. Play the grade's larger budget, to see whether that would cost points.
  if (failed === undefined && checksWarnings && suspicions.count > 0) await search("grade");
  return { failed, runs: costs.size + auditor.count, unfinished: auditor.unfinished };
}

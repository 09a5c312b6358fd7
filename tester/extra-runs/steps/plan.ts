/**
 * Turns a test into one that plays an explicit list of steps, such as a counterexample, instead of its own script. The
 * list comes from the edit `y` in the run's token. The test still supplies its settings and its laws.
 */
import { counted } from "../../base/text/counted";
import { engineOf } from "../../engine/cluster/cluster";
import { buildGroups } from "../../engine/cluster/layout";
import { reliable } from "../../engine/net/profile";
import { RUN_BUDGETS } from "../../engine/cluster/budget";
import { withBursts, withExcuse, withLongOutages, type ExtraPlan, type Kind } from "../kind";
import { Playback } from "./playback";
import { Player } from "./player";
import type { StepRules } from "./rules";
import { faultsOf, type Scenario } from "../../course/scenario";
import { traitsOf } from "../../course/test-traits";
import { isWalkable, walkDimensionsOf, WITH_CLERKS, withPlannedWalk } from "../walks/plan";
import type { Situation } from "../../engine/trace/situations";
import { situationOf } from "../../engine/trace/steps";
import type { RunOptions } from "../../run/run-options";
import { GENERATOR_VERSION } from "../versions";
import { SERVERS_MAX } from "../../engine/trace/edit";

/**
 * Returns which kinds of steps a list may take. A counterexample must not demand more than the test does, so it may do
 * only what the test does, or one of the test's extra runs.
 */
function rulesOf(test: Scenario): StepRules {
  // `walkable` has the lab part's values, even in a student's own test, which has no `abilities`.
  const { abilities, service, hasWalks } = { ...test, ...test.walkable };
  const faults = faultsOf(test);
  return {
    ...traitsOf({ ...test, abilities }),
    ...(service && isWalkable(test) && WITH_CLERKS),
    // `script` marks a student's own test. A student may move an exported test to an earlier lab part, whose servers
    // save nothing, so that part decides about crashes.
    ...(test.script && !service && hasWalks && { survivesCrashes: abilities!.mayCrash }),
    // A test that replaces the service's server can't answer the service's clerk.
    ...(test.groups && !service?.hasGroups && { walk: undefined, outlastsFaults: false }),
    mayStart: service === undefined && (abilities?.mayStart === true || !hasWalks),
    mayPause: hasWalks === true || abilities?.isAudited === true || faults.includes("pause"),
    mayKill: faults.includes("kill"),
    hasSlowLinks: walkDimensionsOf({ ...test, abilities }).includes("delay"),
  };
}

/** Whether the list may deliver a request twice. It may if the test, its walks or its audits ever do. */
function repeatsRequests(test: Scenario, rules: StepRules): boolean {
  if (test.asksOnce) return false;
  const isInWalks =
    (test.abilities?.walkEvents ?? 0) > 0 && test.groups === undefined && test.service?.neverTwice === undefined;
  return (
    isInWalks || rules.repeatsRequests || faultsOf(test).some((fault) => fault === "echo" || fault === "duplicate")
  );
}

/** Returns the test with the list as its script. The network is reliable, because the list names every fault itself. */
function withStepList(test: Scenario, playback: Playback): Scenario {
  const { servers, snapshotBytes } = playback.list;
  const rules = rulesOf(test);
  const isAllowed = test.abilities?.servers?.includes(servers) ?? servers <= SERVERS_MAX;
  return {
    ...test,
    list: playback.list,
    servers: buildGroups(test) === undefined && isAllowed ? servers : test.servers,
    snapshotBytes,
    asksOnce: repeatsRequests(test, rules) ? undefined : true,
    network: reliable,
    startsBeforeBoot: true,
    shows: [],
    body: ({ cluster }) => new Player(engineOf(cluster), rules, playback).play(),
  };
}

/** A failure that needs a lasting fault has too many steps to list. Its counterexample is the mildest situation. */
function planListedSituation(
  plan: ExtraPlan,
  playback: Playback,
  situation: Situation,
  options: RunOptions,
): ExtraPlan {
  const { list } = playback;
  const walk = { kind: "walk", servers: list.servers, draw: 1, version: GENERATOR_VERSION, situation } as const;
  const planned = withPlannedWalk(plan, walk, options);
  playback.begin(list.steps[0]);
  return { ...planned, scenario: { ...planned.scenario, list }, playback };
}

export const planSteps: Kind = (plan, options) => {
  const list = plan.edited.last("list")?.list ?? plan.scenario.list;
  if (list === undefined) return plan;
  const playback = new Playback(list, options.guess);
  const situation = situationOf(list);
  if (situation !== undefined) return planListedSituation(plan, playback, situation, options);
  const scenario = withStepList(plan.scenario, playback);
  const steps = withLongOutages(withBursts({ ...plan, scenario, playback, onEarlyEnd: () => playback.cutShort() }));
  // With another cluster size, the steps prove nothing.
  if (list.servers !== scenario.servers)
    steps.refusal ??= `This counterexample has ${counted(list.servers, "server")}, which this course doesn't allow in this test.`;
  // A list may be longer than any test, so the budgets of a whole run prove nothing. It also holds messages back, and
  // can then deliver the terms or the large commands of many seconds at once.
  return withExcuse(steps, (runaway, { cluster }) => {
    const budgets = cluster.network.keeper === undefined ? RUN_BUDGETS : [...RUN_BUDGETS, "terms", "bytes"];
    return runaway.kind === "overrun" && budgets.includes(runaway.budget);
  });
};

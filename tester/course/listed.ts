/**
 * Turns a test into one that plays an explicit list of steps, such as a counterexample, instead of its own script. The
 * list comes from the edit `y` in the run's token. The test still supplies its settings and its laws.
 */
import { counted } from "../base/text/counted";
import { engineOf } from "../engine/cluster/cluster";
import { buildGroups } from "../engine/cluster/layout";
import { reliable } from "../engine/net/profile";
import type { Playback } from "../stories/steps/playback";
import { Player } from "../stories/steps/player";
import type { StepRules } from "../stories/steps/rules";
import { faultsOf, type Scenario } from "./scenario";
import { traitsOf } from "./test-traits";
import { isWalkable, walkDimensionsOf, WITH_CLERKS } from "./walks";
import { SERVERS_MAX } from "../engine/trace/edit";

/** Returns the steps that a list may take: whatever the test does, or a walk or an audit of it. */
function rulesOf(test: Scenario): StepRules {
  const { abilities, service, hasWalks } = { ...test, ...test.walkable };
  const faults = faultsOf(test);
  return {
    ...traitsOf({ ...test, abilities }),
    ...(service && isWalkable(test) && WITH_CLERKS),
    // A student may keep an exported test in an earlier lab part, which saves nothing.
    ...(test.script && !service && hasWalks && { survivesCrashes: abilities!.mayCrash }),
    // A test that replaces the service's server can't answer the service's clerk.
    ...(test.groups && !service?.hasGroups && { walk: undefined, outlastsFaults: false }),
    mayStart: service === undefined && (abilities?.mayStart === true || !hasWalks),
    mayPause: hasWalks === true || abilities?.isAudited === true || faults.includes("pause"),
    mayKill: faults.includes("kill"),
    isWide: walkDimensionsOf({ ...test, abilities }).length > 0,
  };
}

function repeatsRequests(test: Scenario, rules: StepRules): boolean {
  if (test.asksOnce) return false;
  const isInWalks =
    (test.abilities?.walkEvents ?? 0) > 0 && test.groups === undefined && test.service?.neverTwice === undefined;
  return (
    isInWalks || rules.repeatsRequests || faultsOf(test).some((fault) => fault === "echo" || fault === "duplicate")
  );
}

export function withStepList(test: Scenario, playback: Playback): Scenario {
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

/**
 * Returns a sentence if {@link withStepList} has refused the list's cluster size. With another size, its steps prove
 * nothing.
 */
export function whyUnplayable({ list, servers }: Scenario): string | undefined {
  if (list === undefined || list.servers === servers) return undefined;
  return `This counterexample has ${counted(list.servers, "server")}, which this course doesn't allow in this test.`;
}

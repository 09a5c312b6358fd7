/**
 * Derives a test's traits from its settings. They tell a story what it may do there, such as crash servers or repeat
 * requests.
 */
import { baseProtocolOf } from "../protocols/base-protocol";
import { protocolOf } from "../protocols/protocols";
import type { Subject, TestTraits } from "./traits";
import { faultsOf, type Scenario } from "./scenario";
import { EVERYTHING } from "./scope";

function forgetsLog(protocol: string): boolean {
  return protocolOf(protocol).differences?.forgets !== undefined;
}

function subjectOf({ service, abilities }: Pick<Scenario, "service" | "abilities">): Subject {
  if (service !== undefined) return service.hasGroups ? "groups" : "service";
  return abilities?.mayStart ? "log" : "elections";
}

export function traitsOf(test: Omit<Scenario, "lab" | "name" | "title" | "body">): TestTraits {
  const { service, groups, snapshotEvery, maxRaftState = -1 } = test;
  const { mayStart, mayCrash, repeatsRequests, outlastsFaults, walk, race } = test.abilities ?? {};
  const { scope = EVERYTHING, requires = [] } = test.abilities ?? {};
  const { labProtocol = "raft" } = test;
  const compacts = snapshotEvery !== undefined || maxRaftState >= 0;
  const restarts = faultsOf(test).includes("restart");
  return {
    subject: subjectOf(test),
    servers: groups === undefined ? test.servers : Math.max(...groups.map(({ size }) => size)),
    isSubstitute: walk?.client !== undefined,
    compacts,
    sendsBareSnapshots: compacts && baseProtocolOf(labProtocol) === "raft",
    forgets: forgetsLog(labProtocol),
    restarts,
    survivesCrashes: restarts || mayCrash === true,
    repeatsRequests: repeatsRequests === true && !test.asksOnce,
    outlastsFaults: outlastsFaults === true,
    writes: mayStart === true || walk !== undefined,
    hasRanges: scope.hasRanges,
    snapshotEvery,
    maxRaftState,
    requires: requires.filter((name) => scope.requirements.includes(name)),
    scope,
    service,
    walk,
    race,
  };
}

import type { Scenario } from "../course/scenario";
import { traitsOf } from "../course/test-traits";
import type { Walk } from "../course/traits";
import { buildGroups } from "../engine/cluster/layout";
import { Majority } from "../engine/trace/majority";
import { situationOf } from "../engine/trace/steps";
import { ProgressMonitor } from "../laws/progress/monitor";
import type { ProgressSetting } from "../laws/progress/requirement";
import type { Protocol } from "../protocols/protocol";

/** A service's `walk` lists operations that never wait for another client. */
function operationsOf(walk: Walk | undefined): string[] {
  return walk === undefined ? [] : [walk.read, walk.write(""), ...(walk.others?.("", 0) ?? [])].map(([op]) => op);
}

/** Returns the monitor of progress for one run of a test. @param ofRun what the test and its protocol don't decide */
export function createMonitor(test: Scenario, protocol: Protocol, ofRun: Partial<ProgressSetting>): ProgressMonitor {
  const { differences = {}, voting } = protocol;
  const { servers, network, snapshotEvery, maxRaftState = -1, service } = test;
  const { requires, walk } = traitsOf({ ...test, abilities: test.walkable?.abilities ?? test.abilities });
  return new ProgressMonitor({
    servers,
    groups: buildGroups(test),
    majority: new Majority(servers, voting),
    differences,
    network,
    requires,
    waitsForBegin: test.list !== undefined && situationOf(test.list) === undefined,
    plainOperations: service && operationsOf(walk),
    snapshotEvery,
    maxRaftState: maxRaftState < 0 ? undefined : maxRaftState,
    ...ofRun,
  });
}

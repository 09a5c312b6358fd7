import type { Scenario } from "../course/scenario";
import { traitsOf } from "../course/test-traits";
import type { Walk } from "../course/traits";
import { Majority } from "../engine/trace/majority";
import { situationOf } from "../engine/trace/steps";
import type { ProgressSetting } from "../laws/progress/setting";
import type { Protocol } from "../protocols/protocol";

/** A service's `walk` lists operations that never wait for another client. */
function operationsOf(walk: Walk | undefined): string[] {
  return walk === undefined ? [] : [walk.read, walk.write(""), ...(walk.others?.("", 0) ?? [])].map(([op]) => op);
}

/** Returns what a test and its protocol tell the monitor of progress. */
export function progressSettingOf(
  test: Scenario,
  { differences = {}, voting }: Protocol,
): Omit<ProgressSetting, "sizeOf"> {
  const { servers, network, snapshotEvery, maxRaftState = -1, service } = test;
  const { requires, walk } = traitsOf({ ...test, abilities: test.walkable?.abilities ?? test.abilities });
  return {
    servers,
    majority: new Majority(servers, voting),
    differences,
    network,
    requires,
    waitsForBegin: test.list !== undefined && situationOf(test.list) === undefined,
    plainOperations: service && operationsOf(walk),
    snapshotEvery,
    maxRaftState: maxRaftState < 0 ? undefined : maxRaftState,
  };
}

/** What a test's settings allow a continuation to do. */
import { faultsOf, type Scenario } from "../../course/scenario";
import { familyOf } from "../../protocols/family";

export function hasLog({ service, abilities }: Scenario): boolean {
  return service !== undefined || abilities?.mayStart === true;
}

export function compacts({ snapshotEvery, maxRaftState = -1 }: Scenario): boolean {
  return snapshotEvery !== undefined || maxRaftState >= 0;
}

/** Whether a snapshot travels alone, as in Raft. Other protocols may send the rest of the log with it. */
export function sendsBareSnapshots(test: Scenario): boolean {
  return compacts(test) && familyOf(test.labProtocol ?? "raft") === "raft";
}

/** Whether the test itself restarts servers. */
export function restarts(test: Scenario): boolean {
  return faultsOf(test).includes("restart");
}

/** Whether the test or its lab part requires a program to survive crashes. */
export function survivesCrashes(test: Scenario): boolean {
  return restarts(test) || test.abilities?.mayCrash === true;
}

export function repeatsRequests({ abilities, asksOnce }: Scenario): boolean {
  return abilities?.repeatsRequests === true && !asksOnce;
}

/** The behaviors that runs must show, in Viewstamped Replication terms. */
import { BEHAVIORS, type Behavior, type BehaviorCheck } from "../../laws/behaviors";

export const behaviors: Readonly<Record<Behavior, BehaviorCheck>> = {
  election: {
    ...BEHAVIORS.election,
    source: "VR §4",
    what: "No replica became primary in this run.",
    expected: "a primary",
  },
  "re-election": {
    ...BEHAVIORS["re-election"],
    source: "VR §4.2",
    what: "There was no view change in this run.",
    expected: "two replicas that are primary, one after the other",
  },
  agreement: {
    ...BEHAVIORS.agreement,
    source: "VR §4.1",
    expected: "an operation that a majority of the replicas executes",
  },
  succession: {
    ...BEHAVIORS.succession,
    source: "VR §4.2",
    what: "The replicas agreed only on operations from a single view in this run.",
    expected: "operations from two views, each executed by a majority of the replicas",
  },
  recovery: {
    ...BEHAVIORS.recovery,
    source: "VR §4.3",
    expected: "a replica that executes an operation, crashes, recovers, and executes an operation afterward",
  },
  // Check only that a checkpoint is saved. The log isn't on disk, so a checkpoint doesn't shrink the saved state.
  compaction: {
    source: "VR §5.1",
    what: "No replica saved a checkpoint in this run.",
    expected: "a replica that saves the service's snapshot",
    fold: () => (event) => event.kind === "save" && event.snapshot !== undefined,
  },
  service: { ...BEHAVIORS.service, source: "VR §4.1" },
  failover: {
    ...BEHAVIORS.failover,
    source: "VR §4.2",
    what: "Clients got answers in only one view in this run.",
    expected: "writes that are answered in one view, and then in another",
  },
};

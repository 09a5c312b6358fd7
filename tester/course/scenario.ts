import type { Point } from "../laws/points";
import type { Clients } from "../engine/cluster/clients";
import type { ClusterEngine, ClusterSetting } from "../engine/cluster/cluster";
import type { Demands } from "../engine/cluster/demands";
import type { FaultKind } from "../engine/faults/fault-kind";
import type { Role } from "../engine/trace/event";

/** What a scenario is, apart from its story: lists, score sheets and tables come from here. */
export interface ScenarioData extends ClusterSetting {
  /** Of its lab part's 100. */
  points: number;
  /**
   * What it is about: a run that doesn't show all of it isn't passed, whatever else it demands. Empty for a story that is
   * no test, a bench's for example.
   */
  shows: readonly Point[];
  /** One of the classic suite's tests. */
  classic?: true;
  /** Seeds of the quick tier, where the kit's default doesn't fit. Those of a grade follow from evidence: run/grade-seeds.json. */
  quick?: number;
  /** Faults that happen in its runs, or in some of them: run/promises.long.test.ts holds it to that. */
  promises?: readonly FaultKind[];
  /** It measures how fast operations are: on a real machine it would measure the disk. */
  measuresSpeed?: true;
}

/** What the story is told with. */
export interface ScenarioContext {
  cluster: ClusterEngine;
  demands: Demands;
  /** Of a key/value service. */
  clients: Clients;
}

/** What a scenario's file tells. Any lab part may list it. */
export interface ScenarioDefinition extends ScenarioData {
  /** As students read it: `initial election`. */
  title: string;
  body: (stage: ScenarioContext) => Promise<void>;
}

/** A scenario as one lab part's test. */
export interface Scenario extends ScenarioDefinition {
  /** The lab part whose test it is: `2a`. */
  lab: string;
  /** Its name in that lab part's list: the middle of a replay token. */
  name: string;
  /** The role of the program, in a run that belongs to no lab part. */
  role?: Role;
  /** Seeds of the grade tier, where they aren't the kit's default. */
  grade?: number;
}

/** Faults that catch a single message, or a server in the middle of an event: only a simulator can do that. */
const STEERED: readonly FaultKind[] = ["hold", "echo", "crash within"];

/** Whether the story can be told to real processes, too. */
export function canBeReal({ promises = [], measuresSpeed }: ScenarioData): boolean {
  return !measuresSpeed && !promises.some((fault) => STEERED.includes(fault));
}

/** Defines a scenario; lab part and name come from the lab part that lists it. */
export function scenario(title: string, data: ScenarioData, body: ScenarioDefinition["body"]): ScenarioDefinition {
  return { ...data, title, body };
}

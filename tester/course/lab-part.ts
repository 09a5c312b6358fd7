/** What the kit knows of one lab part: the record in its folder, `labs/2a/lab.ts`. */
import type { Role } from "../engine/trace/event";
import type { ScenarioDefinition } from "./scenario";

/** A scenario of another lab part, with the points that it has in this one. */
export function worth(points: number, story: ScenarioDefinition): ScenarioDefinition {
  return { ...story, points };
}

/** A passage of a handout: its section "What to build", or one of its hints, by number. */
type Passage = "build" | number;

/** What a search for failures may do, beside bending the network. */
export interface Search {
  /** Servers are given commands. */
  mayStart: boolean;
  /** Servers crash. */
  mayCrash: boolean;
}

export interface LabPart {
  /** In a few words: `leader election`. */
  title: string;
  /** Which files a submission is loaded from; `kv` also means that clerks ask a key/value service. */
  role: Role;
  /** The protocol that servers speak, by its name. */
  protocol: string;
  /** The lab parts without which this one can't work. A grader that sees one of them fail doesn't run this one. */
  standsOn: readonly string[];
  /** For `raftlab explore`, which doesn't search lab parts without it. */
  search?: Search;
  /** Files of the starter in which a student finds a gap of this lab part. */
  gaps: readonly string[];
  /** CPU time that one classic scenario-run may take at the median, ms. */
  targetCpuMs: number;
  /** Where this lab part's handout comes nearest to a rule of the protocol, by the rule's name. */
  teaches: Readonly<Record<string, Passage>>;
  /**
   * Its tests in order, by name: the middle of a replay token. They come from `tester/scenarios/`, or from the lab part's
   * own folder.
   */
  scenarios: Readonly<Record<string, ScenarioDefinition>>;
}

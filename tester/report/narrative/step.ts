/**
 * The types of a run's narrative: the numbered steps that explain the run in the terminal, on the timeline page and in
 * the animation. Each step has a sentence, and the arrows and signs of its row in a sequence diagram. They are plain
 * JSON.
 */
import type { NodeId } from "../../engine/trace/event";
import type { PlayerStep } from "../cluster-view/player";

export interface Arrow {
  from: NodeId;
  to: NodeId;
  /** A `vote` is drawn beside the other votes, and a `cut` is a blocked link or an unanswered request. */
  look: "request" | "reply" | "vote" | "cut";
  /** For a late, held or duplicated message, the number of the event that sent it. */
  sent?: number | undefined;
  /** Set if the row doesn't show whether the message arrives. */
  isOpen?: true | undefined;
}

/** A symbol on a node's lane. */
export interface Sign {
  node: NodeId;
  look: "leader" | "accepted" | "applied" | "plain";
  text: string;
  /** The term that gives it its color. */
  term?: number | undefined;
  /** The number of the row's arrows that come before it. */
  after: number;
}

export interface Drawing {
  arrows: Arrow[];
  signs: Sign[];
}

export interface NarrativeRow extends Drawing {
  /** The number and the time of the event that the row is about. */
  n: number;
  atUs: number;
  /** Set if the row sums up earlier events too. */
  isSpread?: boolean | undefined;
  /** One or more whole sentences. The text is untrusted. */
  text: string;
}

export interface NarrativeStep extends NarrativeRow, Pick<PlayerStep, "kind" | "disk"> {
  /** The nodes that the step blames, or else the one that acts last. */
  nodes: NodeId[];
  /** What the tester has changed since the step before. */
  faults?: NarrativeRow | undefined;
  /** What is wrong with the step, for a view that has no headline. */
  finding?: string | undefined;
  /** Set if the line in the code frame ran in this step. */
  hasCode?: true | undefined;
  /** Set on the last step if the servers failed to make some progress. */
  isUnmet?: true | undefined;
}

/** A clerk's operation, as a bar. Its ends are the numbers and the times of its events. */
export interface OperationBar {
  clerk: NodeId;
  label: string;
  from: { n: number; atUs: number };
  /** Absent if the operation hasn't returned. */
  until?: { n: number; atUs: number } | undefined;
  /** `wrong` is the operation that fails the run, and `cited` is one that it contradicts. */
  look: "wrong" | "cited" | "plain";
}

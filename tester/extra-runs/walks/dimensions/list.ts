/**
 * A walk may be large in one dimension, such as the length of the log or the number of restarts. This file says how a
 * walk grows in each dimension, and which tests allow that.
 *
 * The longest delay makes a round trip longer than the suggested heartbeat interval, but shorter than the paper's
 * shortest election timeout.
 */
import type { DimensionName } from "../../../engine/trace/dimensions";
import type { NodeId } from "../../scripting/kit";
import { SERVERS_MIN } from "../../audits/stories/story";
import type { TestTraits } from "../../../course/traits";
import { checkAll } from "../check";
import type { WalkState } from "../moves";
import { playLargeCommands, playLongBacklog, playLongLog, playWaitingClerks } from "./loads";
import { playLongAbsence, playLongOutage } from "./outages";
import { repeatElections, repeatLosses, repeatRestarts } from "./repetitions";

interface Growth {
  fits(traits: TestTraits): boolean;
  /** It starts with healthy servers, and ends with a check. */
  play(walk: WalkState, leader: NodeId, size: number): Promise<void>;
}

const always = (): boolean => true;

export const GROWTHS: Readonly<Record<DimensionName, Growth>> = {
  log: { fits: ({ writes }) => writes, play: playLongLog },
  backlog: { fits: ({ writes }) => writes, play: playLongBacklog },
  kilobytes: { fits: ({ subject }) => subject === "log", play: playLargeCommands },
  clerks: { fits: ({ subject }) => subject === "service", play: playWaitingClerks },
  absence: { fits: always, play: playLongAbsence },
  outage: { fits: always, play: playLongOutage },
  losses: { fits: always, play: repeatLosses },
  elections: { fits: always, play: repeatElections },
  restarts: { fits: ({ survivesCrashes }) => survivesCrashes, play: repeatRestarts },
  // The links are slow throughout the walk.
  delay: { fits: always, play: (walk, leader) => checkAll(walk, walk.context.majorityWith([], leader)) },
};

/**
 * Returns the dimensions in which a test's walks may be large. A lab with groups states no ranges. A test that
 * substitutes another service for the student's keeps its walks small, because the lab part's other walks test the
 * ranges.
 */
export function dimensionsOf(traits: TestTraits): DimensionName[] {
  if (traits.subject === "groups" || traits.isSubstitute || traits.servers < SERVERS_MIN) return [];
  return (Object.keys(GROWTHS) as DimensionName[]).filter((name) => GROWTHS[name].fits(traits));
}

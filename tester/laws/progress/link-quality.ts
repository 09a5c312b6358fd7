/** Says which of the networks in docs/students/limits.md a profile amounts to. */
import { slow, unreliable, type NetworkProfile } from "../../engine/net/profile";
import { ALL_PPM } from "../../engine/sim/random";
import { DIMENSIONS } from "../../engine/trace/dimensions";
import type { NodeId } from "../../engine/trace/event";

export interface LinkQuality {
  /** Whether the limits are watched on it. A script may still wait for progress on any other. */
  isInRange: boolean;
  isLossy: boolean;
  isSlow: boolean;
  /** Whether messages are neither lost nor slow, so that nothing is a reason for an election. */
  isOrdinary: boolean;
  /** Whether requests may arrive twice. */
  duplicates: boolean;
  /** The longest delay of a message. */
  delayMs: number;
  /** The nodes to which some link loses every message. The other figures leave these links out. */
  deadEnds: readonly NodeId[];
}

function profilesIn(profile: NetworkProfile): NetworkProfile[] {
  const overrides = [...Object.values(profile.links ?? {}), ...(profile.answers ? [profile.answers] : [])];
  return [profile, ...overrides.flatMap(profilesIn)];
}

/** Judges a network by its worst link. */
export function qualityOf(profile: NetworkProfile): LinkQuality {
  const { live = [], dead = [] } = Object.groupBy(Object.entries(profile.links ?? {}), ([, { losePpm }]) =>
    losePpm === ALL_PPM ? "dead" : "live",
  );
  const profiles = profilesIn({ ...profile, links: Object.fromEntries(live) });
  const worst = (field: "maxUs" | "losePpm" | "longPpm" | "duplicatePpm"): number =>
    Math.max(...profiles.map((each) => each[field]));
  const isLossy = worst("losePpm") > 0;
  const delayMaxUs = isLossy ? unreliable.maxUs : DIMENSIONS.delay.end * 1_000;
  const isSlow = profile.isSlow === true || (!isLossy && worst("maxUs") > slow.maxUs);
  return {
    isInRange: worst("longPpm") === 0 && worst("losePpm") <= unreliable.losePpm && worst("maxUs") <= delayMaxUs,
    isLossy,
    isSlow,
    isOrdinary: !isLossy && !isSlow,
    duplicates: worst("duplicatePpm") > 0,
    delayMs: Math.ceil(worst("maxUs") / 1_000),
    deadEnds: dead.map(([link]) => Number(link.split(">")[1])),
  };
}

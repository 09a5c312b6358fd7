/** Parses time zones such as `Z`, `-05:00`, `GMT+1`, `PST` and `Europe/Berlin`. */
import { DateTime, FixedOffsetZone, IANAZone, SystemZone, type Zone } from "luxon";

/** The unambiguous abbreviations, with their UTC offsets in hours. */
const OFFSET_HOURS: ReadonlyMap<string, number> = new Map(
  Object.entries({
    "Z UT UTC GMT WET": 0,
    "WEST WAT CET MEZ": 1,
    "CEST MESZ EET SAST": 2,
    "EEST MSK EAT": 3,
    "HKT SGT AWST": 8,
    "JST KST": 9,
    ACST: 9.5,
    AEST: 10,
    ACDT: 10.5,
    AEDT: 11,
    NZST: 12,
    NZDT: 13,
    BRT: -3,
    EDT: -4,
    "EST CDT": -5,
    MDT: -6,
    "MST PDT": -7,
    "PST AKDT": -8,
    AKST: -9,
    HST: -10,
    AOE: -12,
  }).flatMap(([names, hours]) => names.split(" ").map((name): [string, number] => [name, hours])),
);

/** The abbreviations that follow daylight saving time. */
const REGIONS: ReadonlyMap<string, string> = new Map([
  ["ET", "America/New_York"],
  ["CT", "America/Chicago"],
  ["MT", "America/Denver"],
  ["PT", "America/Los_Angeles"],
]);

/**
 * Ambiguous abbreviations, with their possible offsets in hours. The class's time zone must determine which offset is
 * meant.
 */
const AMBIGUOUS: ReadonlyMap<string, readonly number[]> = new Map([
  ["CST", [-6, 8]],
  ["IST", [5.5, 1, 2]],
  ["BST", [1, 6]],
  ["AST", [-4, 3]],
]);

const OFFSET = /^(?:UTC|GMT)? ?([+-])(\d\d?)(?::?([0-5]\d))?$/;

export function isAmbiguousZone(text: string): boolean {
  return AMBIGUOUS.has(text.toUpperCase());
}

export function isZone(text: string): boolean {
  return isAmbiguousZone(text) || parseZone(text) !== undefined;
}

/** Asking the system is slow, and each date needs the answer. */
let systemZoneName: string | undefined;

/**
 * Returns the machine's zone. TZ is used if it is a name or a POSIX rule, but not if it is the path of a local file.
 */
export function machineZoneName(): string {
  const { TZ = "" } = process.env;
  return /^[a-z<]/i.test(TZ) ? TZ : (systemZoneName ??= SystemZone.instance.name);
}

/** Returns the named zone, interpreted as Node interprets TZ. In that notation, `CST-8` is 8 hours ahead of UTC. */
export function zoneNamed(name = machineZoneName()): Zone {
  if (name === machineZoneName()) return SystemZone.instance;
  const region = name.replace(/^(posix|right)\//, "");
  if (IANAZone.isValidZone(region)) return IANAZone.create(region);
  const [, hoursWest] = /^[a-z]{3,}([+-]?\d{1,2})$/i.exec(name) ?? [];
  return hoursWest === undefined ? SystemZone.instance : FixedOffsetZone.instance(-60 * Number(hoursWest));
}

/** Returns the offset in hours that an ambiguous abbreviation means in the class's zone, if any fits. */
function resolveAmbiguousOffset(abbreviation: string, zone: Zone): number | undefined {
  const meanings = AMBIGUOUS.get(abbreviation);
  if (meanings === undefined) return undefined;
  // The zone's offsets in January and July, in hours.
  const offsets = [1, 7].map((month) => DateTime.local({ zone }).set({ month }).offset / 60);
  // BST and IST mean +1 only in summer. Comparing with the winter offset would wrongly match most of Europe.
  const isOwn = (hours: number): boolean => hours === (hours === 1 ? Math.max(...offsets) : Math.min(...offsets));
  const isAmerican = abbreviation === "CST" && offsets.every((hours) => hours <= -4);
  return isAmerican ? -6 : meanings.find(isOwn);
}

/**
 * Returns undefined if the text isn't a zone or is ambiguous.
 *
 * @param classZone the class's time zone
 */
export function parseZone(text: string, classZone: Zone = SystemZone.instance): Zone | undefined {
  const upper = text.toUpperCase();
  const [, sign, hours, minutes = "0"] = OFFSET.exec(upper) ?? [];
  if (sign !== undefined) {
    const offset = Number(hours) * 60 + Number(minutes);
    return offset > 14 * 60 ? undefined : FixedOffsetZone.instance(sign === "-" ? -offset : offset);
  }
  const known = OFFSET_HOURS.get(upper) ?? resolveAmbiguousOffset(upper, classZone);
  if (known !== undefined) return FixedOffsetZone.instance(known * 60);
  const name = REGIONS.get(upper) ?? text;
  return /^[a-z]+\/[\w/+-]+$/i.test(name) && IANAZone.create(name).isValid ? IANAZone.create(name) : undefined;
}

/** Returns today's date in words, such as `7 December 2026`. */
export function todayIn(zone: string | undefined): string {
  // oxlint-disable-next-line raftlab/deterministic -- only the heading of the class report shows it
  return DateTime.fromMillis(Date.now(), { zone: zoneNamed(zone), locale: "en" }).toFormat("d MMMM yyyy");
}

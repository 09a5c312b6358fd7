/**
 * Plans the situations of a grade, so that no pair of values depends on luck. The seed chooses which rows cover the
 * pairs, and each row's timing.
 *
 * Most requirements hold only on the ordinary network. So there, each fate of the minority also meets each load and
 * each size.
 */
import type { TestTraits } from "../../course/traits";
import type { Stream } from "../../engine/sim/random";
import { ASPECT_NAMES, ASPECTS, type Aspect, type Situation } from "../../engine/trace/situations";
import { SERVERS_MIN } from "../audits/stories/story";
import { combinationsOf, cover, pairsOf, type Row } from "./covering";

/** The ends of the range, the usual sizes and an even one. Three servers find the most for their cost. */
const SIZES = [3, 5, 4, 7, 2, 1];

export interface PlannedSituation {
  servers: number;
  situation: Situation;
}

/** Whether a lab part allows these values. The mildest value of an aspect is always allowed. */
export function allowsSituation(
  traits: TestTraits,
  { past, minority, load, commands, snapshot, end }: Partial<Situation>,
): boolean {
  const { survivesCrashes, subject, compacts, requires } = traits;
  const hasWork = subject !== "elections";
  if (!survivesCrashes && (past === "restarts" || minority === "down" || end === "power cut")) return false;
  if (!hasWork && (past === "backlog" || past === "conflict" || isSet(load, "load") || isSet(commands, "commands")))
    return false;
  if (load === "reads" && subject !== "service") return false;
  return (snapshot !== "large" || compacts) && (end !== "kill" || requires.includes("kill"));
}

function isSet(value: string | undefined, aspect: Aspect): boolean {
  return value !== undefined && value !== ASPECTS[aspect][0];
}

/** A cluster of one or two has no minority, and no server to spare for an election or under loss. */
export function allowsSize(servers: number | undefined, { past, minority, network, end }: Partial<Situation>): boolean {
  if (servers === undefined || servers >= SERVERS_MIN) return true;
  const needsSpare = (isSet(past, "past") && past !== "restarts") || end === "needed" || end === "succession";
  return !needsSpare && !isSet(minority, "minority") && network !== "lossy";
}

/** Column 0 of a row is the cluster's size. */
function columnOf(aspect: Aspect): number {
  return 1 + ASPECT_NAMES.indexOf(aspect);
}

function situationIn(row: Row): Partial<Situation> {
  return Object.fromEntries(
    ASPECT_NAMES.map((name, i) => [name, row[i + 1] === undefined ? undefined : ASPECTS[name][row[i + 1]!]]),
  );
}

/**
 * Yields a grade's situations. The first ones are the same however many are taken.
 *
 * @param allowedSizes the cluster sizes that the scope allows, if not all
 */
export function* planSituations(
  traits: TestTraits,
  rng: Stream,
  allowedSizes?: readonly number[],
): Generator<PlannedSituation> {
  const clusters = SIZES.filter((size) => allowedSizes?.includes(size) ?? true);
  const sizes = [clusters.length, ...ASPECT_NAMES.map((name) => ASPECTS[name].length)];
  const serversIn = ([size]: Row): number | undefined => (size === undefined ? undefined : clusters[size]);
  const allows = (row: Row): boolean => {
    const situation = situationIn(row);
    return allowsSituation(traits, situation) && allowsSize(serversIn(row), situation);
  };
  const lasting = [0, columnOf("load")]
    .flatMap((column) => combinationsOf(sizes, [columnOf("minority"), column]))
    .map((row) => row.with(columnOf("network"), 0));
  // A snapshot's size matters only if a server needs one, as a minority that is alone always does.
  const transfers = combinationsOf(sizes, [columnOf("network")]).map((row) =>
    row.with(columnOf("minority"), 0).with(columnOf("snapshot"), 1),
  );
  const wanted = [...rng.shuffle(lasting), ...transfers, ...rng.shuffle(pairsOf(sizes))];
  // Much of a situation is skipped in a small cluster, so such a row counts only for the pairs of its size.
  const isSmall = (row: Row): boolean => (serversIn(row) ?? SERVERS_MIN) < SERVERS_MIN;
  const costly = [0, columnOf("commands"), columnOf("snapshot")];
  const passes = [
    cover({ sizes, costly, allows: (row) => !isSmall(row) && allows(row) }, wanted, rng),
    cover({ sizes, costly, allows }, wanted.filter(isSmall), rng),
  ];
  for (const pass of passes)
    for (const row of pass) yield { servers: serversIn(row)!, situation: situationIn(row) as Situation };
}

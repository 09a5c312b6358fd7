/**
 * Plans the situations of a grade. Each row covers as many combinations of values as it can, the most telling first.
 * The seed chooses the rest of a row, and its timing.
 *
 * Most requirements hold only on the ordinary network. So there, each fate of the minority meets each load and each
 * size, before the remaining pairs of values.
 */
import type { GradePlan, TestTraits } from "../../course/traits";
import type { Stream } from "../../engine/sim/random";
import { ASPECT_NAMES, ASPECTS, type Aspect, type Situation } from "../../engine/trace/situations";
import { SERVERS_MIN } from "../audits/stories/story";
import { combinationsOf, cover, pairsOf, type Row } from "./covering";

/** The ends of the range, the usual sizes and an even one. Three servers find the most for their cost. */
const SIZES = [3, 5, 4, 7, 2, 1];

/** Later rows cover few pairs each. */
const SITUATIONS_MAX = 48;

/** A plan has one situation on one or two servers for this many others. */
const SMALL_EVERY = 4;

export interface PlannedSituation {
  servers: number;
  situation: Situation;
}

type Combination = Partial<Situation> & { servers?: number };

/** Large messages would thin the load out. */
const ORDINARY = { network: "ordinary", commands: "small", snapshot: "small" } as const;

/** The combinations that come first, so that even a short plan leaves none of them to luck. */
const FIRST: readonly Combination[] = [
  ...ASPECTS.load.slice(1).map((load) => ({ ...ORDINARY, load })),
  // After a restart, the servers apply a long log again. A lone one needs no round trip to answer meanwhile.
  ...[3, 1].map((servers): Combination => ({ ...ORDINARY, servers, past: "backlog", end: "power cut" })),
  // A wrong tail lasts until its repair only if the minority is alone, and outlasts it only if little is committed.
  ...ASPECTS.repair
    .slice(1)
    .map((repair): Combination => ({ ...ORDINARY, past: "conflict", minority: "alone", load: "idle", repair })),
  // Each fault strikes more than one server while work goes on.
  ...ASPECTS.minority.map((minority): Combination => ({ ...ORDINARY, servers: 5, minority, load: "steady" })),
  // A service has no walk with large values.
  { network: "ordinary", commands: "large", load: "reads" },
  // A snapshot's size matters only if a server needs one, as a minority that is alone always does. One transfer under
  // loss may be lucky, so two servers need it.
  { network: "lossy", minority: "alone", snapshot: "large", servers: 7 },
  ...ASPECTS.network.map((network): Combination => ({ network, minority: "alone", snapshot: "large" })),
];

/** Whether a lab part allows these values. The mildest value of an aspect is always allowed. */
export function allowsSituation(traits: TestTraits, values: Partial<Situation>): boolean {
  const { survivesCrashes, subject, compacts, forgets, requires } = traits;
  const { load, snapshot, end, repair } = values;
  if (!survivesCrashes && hasCrashes(values)) return false;
  if (subject === "elections" && hasWork(values)) return false;
  if (repair === "crashes at saves" && forgets) return false;
  if (load === "reads" && subject !== "service") return false;
  return (snapshot !== "large" || compacts) && (end !== "kill" || requires.includes("kill"));
}

function hasCrashes({ past, minority, end, repair }: Partial<Situation>): boolean {
  return past === "restarts" || minority === "down" || end === "power cut" || repair === "crashes at saves";
}

function hasWork({ past, load, commands }: Partial<Situation>): boolean {
  return past === "backlog" || past === "conflict" || isSet(load, "load") || isSet(commands, "commands");
}

function isSet(value: string | undefined, aspect: Aspect): boolean {
  return value !== undefined && value !== ASPECTS[aspect][0];
}

/** A cluster of one or two has no minority, and no server to spare for an election or under loss. */
export function allowsSize(
  servers: number | undefined,
  { past, minority, network, end, repair }: Partial<Situation>,
): boolean {
  if (servers === undefined || servers >= SERVERS_MIN) return true;
  const needsSpare =
    (isSet(past, "past") && past !== "restarts" && past !== "backlog") || end === "needed" || end === "succession";
  return !needsSpare && !isSet(minority, "minority") && !isSet(repair, "repair") && network !== "lossy";
}

/** Whether a situation has one of these values, or can still get one. */
function mayHave(situation: Partial<Situation>, values: Partial<Situation> | undefined): boolean {
  if (values === undefined) return true;
  return ASPECT_NAMES.some((name) => name in values && (situation[name] ?? values[name]) === values[name]);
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
  { situations = SITUATIONS_MAX, news }: Partial<GradePlan> = {},
): Generator<PlannedSituation> {
  const clusters = SIZES.filter((size) => allowedSizes?.includes(size) ?? true);
  const sizes = [clusters.length, ...ASPECT_NAMES.map((name) => ASPECTS[name].length)];
  const serversIn = ([size]: Row): number | undefined => (size === undefined ? undefined : clusters[size]);
  const allows = (row: Row): boolean => {
    const situation = situationIn(row);
    return allowsSituation(traits, situation) && allowsSize(serversIn(row), situation) && mayHave(situation, news);
  };
  const rowOf = ({ servers, ...situation }: Combination): Row => [
    servers && Math.max(0, clusters.indexOf(servers)),
    ...ASPECT_NAMES.map((name) => situation[name] && (ASPECTS[name] as readonly string[]).indexOf(situation[name])),
  ];
  const lasting = [0, columnOf("load")]
    .flatMap((column) => combinationsOf(sizes, [columnOf("minority"), column]))
    .map((row) => row.with(columnOf("network"), 0));
  const wanted = [...FIRST.map(rowOf), ...rng.shuffle(lasting), ...rng.shuffle(pairsOf(sizes))];
  // Much of a situation is skipped in a small cluster, so such a row counts only for the pairs of its size.
  const isSmall = (row: Row): boolean => (serversIn(row) ?? SERVERS_MIN) < SERVERS_MIN;
  const costly = [0, columnOf("commands"), columnOf("snapshot")];
  const passes = [
    cover({ sizes, costly, allows: (row) => !isSmall(row) && allows(row) }, wanted, rng).take(situations),
    cover({ sizes, costly, allows }, wanted.filter(isSmall), rng).take(situations / SMALL_EVERY),
  ];
  for (const pass of passes)
    for (const row of pass) yield { servers: serversIn(row)!, situation: situationIn(row) as Situation };
}

/**
 * Turns a random walk into a scenario. A walk isn't a listed test, and may inject any fault that the lab part's tests
 * may.
 */
import { engineOf, type ClusterSetting } from "../engine/cluster/cluster";
import { reliable } from "../engine/net/profile";
import { walk, type Route } from "../stories/walk";
import { fieldsFromPart, type LabPart } from "./lab-part";
import { scenario, type ScenarioDefinition, type Walkable } from "./scenario";
import { settingOf } from "./setting";
import { counted } from "../base/text/counted";

/**
 * The walks' names, which end in the number of servers. `walk-3` finds the most bugs per run, so it is listed most
 * often.
 */
export const WALKS: readonly string[] = ["walk-3", "walk-3", "walk-3", "walk-3", "walk-4", "walk-5"];

/** The number of stories in a walk from `WALKS`. A walk with clerks has half as many. */
const LENGTH = 12;

/** What a walk with clerks may do. The network itself refuses to repeat a request where the test forbids it. */
const WITH_CLERKS = { subject: "service", survivesCrashes: true, outlastsFaults: true, repeatsRequests: true } as const;

/** The settings that a walk copies from a test. */
type Snapshots = Pick<ClusterSetting, "snapshotEvery" | "snapshotBytes" | "maxRaftState">;

export function walkIn(part: LabPart, name: string): ScenarioDefinition | undefined {
  if (!WALKS.includes(name)) return undefined;
  const setting = (field: keyof Snapshots): number | undefined =>
    Object.values(part.scenarios).find((test) => test[field] !== undefined)?.[field];
  const snapshots = {
    maxRaftState: setting("maxRaftState"),
    snapshotEvery: setting("snapshotEvery"),
    snapshotBytes: setting("snapshotBytes"),
  };
  const length = part.service === undefined ? LENGTH : LENGTH / 2;
  return walkOf(fieldsFromPart(part).walkable!, snapshots, Number(name.at(-1)), { length });
}

/** Returns a walk for a lab part, or undefined if the part doesn't allow walks. */
export function walkOf(
  { service, abilities, hasWalks }: Walkable,
  { maxRaftState, snapshotEvery, snapshotBytes }: Snapshots,
  servers: number,
  route: Route,
): ScenarioDefinition | undefined {
  if (!hasWalks) return undefined;
  const data = { points: 0, servers, network: reliable, maxRaftState, snapshotEvery, snapshotBytes, shows: [] };
  const setting = { ...settingOf({ ...data, service, abilities }), ...(service && WITH_CLERKS) };
  const title = `a random walk of ${counted(servers, "server")}`;
  return scenario(title, { ...data, shows: ["election"] }, ({ cluster }) => walk(engineOf(cluster), setting, route));
}

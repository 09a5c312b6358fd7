/**
 * Applies the token edit `g`, which replaces a test's steps with a walk: a run from the generator, with the test's
 * settings.
 */
import { counted } from "../base/text/counted";
import { engineOf } from "../engine/cluster/cluster";
import { reliable } from "../engine/net/profile";
import type { EditOf } from "../engine/trace/edit";
import { generate } from "../stories/generator/generator";
import { StoryContext } from "../stories/story-context";
import type { AroundWalk, Scenario } from "./scenario";
import { traitsOf } from "./test-traits";

/** What a walk with clerks may do. The network itself refuses to repeat a request where the test forbids it. */
export const WITH_CLERKS = { survivesCrashes: true, outlastsFaults: true } as const;

/** The size of the tester's snapshots in every other walk. Some programs send them in pieces. */
const LARGE_SNAPSHOT_BYTES = 2_500;

const walkAlone: AroundWalk = ({ cluster }, walk) => walk(cluster.servers);

/** Whether a walk can replace this test's steps. Only the lab knows how to start a service with groups. */
export function isWalkable({ walkable, groups, aroundWalk }: Scenario): boolean {
  return groups === undefined ? walkable?.hasWalks === true : aroundWalk !== undefined;
}

/** Returns the test as a walk. It is unchanged if there is no edit, or if it allows no walks. */
export function walkedTest(test: Scenario, edit: EditOf<"walk"> | undefined): Scenario {
  if (edit === undefined || !isWalkable(test)) return test;
  const { aroundWalk = walkAlone } = test;
  const servers = test.groups === undefined ? edit.servers : test.servers;
  const traits = {
    ...traitsOf({ ...test, ...test.walkable, servers, faults: [] }),
    ...(test.service && WITH_CLERKS),
  };
  const body: Scenario["body"] = (context) => {
    const cluster = engineOf(context.cluster);
    const past = { events: cluster.events!, requests: () => [], label: "set id" };
    cluster.rng.restart(0, edit.draw);
    return aroundWalk(context, (group) => generate(new StoryContext(cluster, group, traits, past)));
  };
  // A service whose writes are never duplicated has nothing to fear from other duplicates.
  const asksOnce = test.asksOnce ?? (test.service?.neverTwice && true);
  const snapshotBytes = edit.draw % 2 === 0 ? LARGE_SNAPSHOT_BYTES : test.snapshotBytes;
  return {
    ...test,
    asksOnce,
    snapshotBytes,
    title: `a random walk of ${counted(servers, "server")}`,
    servers,
    network: reliable,
    shows: ["election"],
    body,
  };
}

/**
 * The versions of walks, and the stories that were retired. These generated runs may change from one version of the kit
 * to the next (docs/reference/stability.md), so this file tells which version can replay a token that this one can't.
 */
import { OLD_WALKS } from "../course/scenario";
import { filterEdits, type Edit, type EditOf } from "../engine/trace/edit";
import type { TestTraits } from "../course/traits";

/** The minor version that last changed what any walk does. */
export const WALK_VERSION = 13;

/** The walks of this version demand only progress, in one shape of network, and are all small. */
const NARROW_VERSION = 7;

/** The minor version that last changed what any situation does. Its token is that of a walk, with an ending. */
export const SITUATION_VERSION = 14;

/** The monitor of progress judges the walks of this version and later ones. */
export const MONITORED_VERSION = 13;

/** The versions whose walks this one can repeat. */
const WALK_VERSIONS = [NARROW_VERSION, 8, 9, 11, WALK_VERSION];

/** What a walk may do. One that lacks a feature makes none of its random draws, so its token keeps its run. */
export interface WalkFeatures {
  /** It draws among all requirements, shapes of the network, and sizes. */
  isWide: boolean;
  /** It may keep commands from a server. */
  starves: boolean;
  /** It may demand that a change of voters is accepted. */
  demandsChanges: boolean;
  /** It may look at servers that get no further work. */
  rests: boolean;
  /** It may make a server's random draws unlucky. */
  hastens: boolean;
}

/** Returns the features of a walk, from the version in its token. */
export function featuresOf({ version = 0 }: EditOf<"walk">, { requires }: TestTraits): WalkFeatures {
  return {
    isWide: version !== NARROW_VERSION,
    starves: version >= 9,
    demandsChanges: version === 11 || (version > 11 && requires.includes("change")),
    rests: version >= 13,
    hastens: version >= 13,
  };
}

/** Returns the version of a test's new walks. Each walk's token ends in it: `g3.17v13`. */
export function walkVersionOf({ hasWideWalks }: { hasWideWalks?: boolean | undefined }): number {
  return hasWideWalks ? WALK_VERSION : NARROW_VERSION;
}

/** The stories that are gone, and the last version that played each. */
export const RETIRED: ReadonlyMap<string, string> = new Map(
  Object.entries({
    "0.5": "old-messages returning-leader lost-growth lost-compaction lost-overtaking lost-reelection",
    "0.6": `absent-follower absent-leader bad-link deposed-reader doubled-messages late-answers
      lost-campaign lost-deposal lost-installation lost-messages lost-requests lost-restart partial-leaders random-faults
      stale-campaign stale-compaction stale-deposal stale-growth stale-installation stale-overtaking stale-reelection
      stale-restart snapshot-boundary`,
  }).flatMap(([version, names]) => names.split(/\s+/).map((name) => [name, version])),
);

/** For a passing replay of an audit, whose token doesn't say which version made it. */
export const OLD_AUDIT_TOKEN_NOTE =
  "If this token comes from raftlab 0.5 or earlier, it named a different run. Replay it with the version that made it.";

/** The commits of the releases that still play those runs. */
const COMMITS: Readonly<Partial<Record<string, string>>> = { "0.5": "22279ba5", "0.6": "80e2fd33" };

/** Says which version can repeat this run, or returns undefined if this one can. */
export function whyUnrepeatable(test: string, edits: readonly Edit[], token: string): string | undefined {
  const [retired] = filterEdits(edits, "retired");
  if (retired !== undefined)
    return `This version of raftlab can't repeat this run, because an earlier shrinker wrote its edit "${retired.text}". Replay the token of the original failure, or use version 0.12.`;
  const unsupportedWalks = filterEdits(edits, "walk").filter(({ version = 0, situation }) =>
    situation ? version !== SITUATION_VERSION : !WALK_VERSIONS.includes(version),
  );
  const retiredStoryVersions = filterEdits(edits, "continuation").flatMap(({ names }) =>
    names.flatMap((name) => RETIRED.get(name) ?? []),
  );
  const version = unsupportedWalks.at(0)?.version;
  // A walk without a version in its token comes from 0.6 or earlier.
  const lastAbleVersion =
    retiredStoryVersions.sort().at(0) ?? (unsupportedWalks.length > 0 || OLD_WALKS.test(test) ? "0.6" : undefined);
  if (lastAbleVersion === undefined) return undefined;
  const origin = version === undefined ? `${lastAbleVersion} or earlier` : `0.${version}`;
  const commit = version === undefined ? COMMITS[lastAbleVersion] : undefined;
  const advice =
    commit === undefined
      ? "Replay it with that version."
      : `In a new clone of raftlab, run: git checkout ${commit} && make replay TOKEN=${token} IMPL=FOLDER`;
  return `This version of raftlab can't repeat this run, because its token comes from version ${origin}. ${advice}`;
}

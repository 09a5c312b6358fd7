/**
 * Generated runs may change from one release to the next (docs/reference/stability.md). The kit plays only its own, so
 * this file tells which release can replay an older token.
 */
import { OLD_WALKS } from "../course/scenario";
import { filterEdits, type Edit } from "../engine/trace/edit";

/** The minor version that last changed what any walk or situation does. Their tokens end in it: `g3.17v15`. */
export const GENERATOR_VERSION = 15;

/** The last releases that play some older runs, oldest first, with their commits and the stories that ended there. */
const RELEASES = [
  {
    version: "0.5",
    commit: "22279ba5",
    stories: "old-messages returning-leader lost-growth lost-compaction lost-overtaking lost-reelection",
  },
  {
    version: "0.6",
    commit: "80e2fd33",
    stories: `absent-follower absent-leader bad-link deposed-reader doubled-messages late-answers
      lost-campaign lost-deposal lost-installation lost-messages lost-requests lost-restart partial-leaders random-faults
      stale-campaign stale-compaction stale-deposal stale-growth stale-installation stale-overtaking stale-reelection
      stale-restart snapshot-boundary`,
  },
  { version: "0.12", commit: "891ec89bb", stories: "" },
  {
    version: "0.14",
    commit: "a5f4ff35c",
    stories: "backlog echoed-requests flapping large-commands late-replies late-rival long-outage slow-reads",
  },
];

/** The stories that are gone, and the last version that played each. */
export const RETIRED: ReadonlyMap<string, string> = new Map(
  RELEASES.flatMap(({ version, stories }) => (stories.match(/\S+/g) ?? []).map((name) => [name, version])),
);

/** For a passing replay of an audit, whose token doesn't say which version made it. */
export const OLD_AUDIT_TOKEN_NOTE =
  "If this token comes from raftlab 0.5 or earlier, it named a different run. Replay it with the version that made it.";

/** Returns the last version that plays this edit, unless this one does. */
function findLastVersionFor(edit: Edit): string[] {
  if (edit.kind === "retired") return ["0.12"];
  if (edit.kind === "continuation") return edit.names.flatMap((name) => RETIRED.get(name) ?? []);
  if (edit.kind !== "walk" || edit.version === GENERATOR_VERSION) return [];
  return [edit.version === undefined ? "0.6" : "0.14"];
}

/** Says how to repeat a run that this version can't, and returns undefined for any other. */
export function whyUnrepeatable(test: string, edits: readonly Edit[], token: string): string | undefined {
  if (filterEdits(edits, "walk").some(({ version = 0 }) => version > GENERATOR_VERSION))
    return "This token comes from a newer version of raftlab. Update yours to repeat its run.";
  const versions = [...edits.flatMap(findLastVersionFor), ...(OLD_WALKS.test(test) ? ["0.6"] : [])];
  const release = RELEASES.find(({ version }) => versions.includes(version));
  if (release === undefined) return undefined;
  const command = `git checkout ${release.commit} && make replay TOKEN=${token} IMPL=FOLDER`;
  return `This version of raftlab can't repeat this run, but version ${release.version} can. An instructor can run this in a new clone of raftlab, with the submission as FOLDER: ${command}`;
}

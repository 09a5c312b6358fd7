/**
 * Detects which skeleton a Go submission was written for, and which lab parts the kit can test with it. A skeleton is
 * the starter code of one edition of a course. A gap is a reason why the kit can't grade the submission, which then
 * gets no grade instead of a zero.
 *
 * In MIT's edition of 2020, students invented their own snapshot messages. So in Lab 3 the kit recognizes only
 * commands, and in a test with snapshots any other message excuses a gap. A snapshot without a named index thus shows
 * only at the next command, and a skipped entry shows as a wrong answer. Lab 2 still finds the gap itself. Explanations
 * say nothing about a log whose indices differ from those that the service saw.
 */
import { posix } from "node:path";
import type { RoleInterface } from "../engine/runtime/entries";
import type { GoProgram, GoFeature } from "./wasm/program";
import type { CourseEdition, TestNeeds } from "../submission/language";
import type { GoService } from "../submission/language-list";
import type { SubmittedFile } from "../submission/file-selection";
import { gapOfExtension } from "./gaps";
import { stripComments } from "./header";
import { isCourseFile, KV_FOLDER, RAFT_FOLDERS, SERVICE_FOLDERS } from "./packages";
import { asksToInstall, takesSnapshots, type SkeletonClues, type Skeleton } from "./skeletons/skeleton";
import { SKELETONS } from "./skeletons/skeletons";
import { hasRaft, findMissingNames, describeUnknownSkeleton } from "./unknown-skeleton";

/** What to build: Raft alone, the key/value store of Lab 3, or a service whose Go packages a lab lists. */
export type GoTarget = "raft" | "kv" | GoService;

type TargetOrGap = { target: GoTarget } | { gap: string };

/** A submission's files, and the skeleton that they were written for. */
interface Edition {
  files: readonly SubmittedFile[];
  clues: SkeletonClues;
  skeleton: Skeleton;
}

/** Each completes the sentence "The skeleton has no …". */
const FEATURE_NAMES: Readonly<Record<GoFeature, string>> = {
  persistence: "persister",
  snapshots: "Snapshot method",
  store: "package kvraft",
  "store-snapshots": "snapshots in its store",
  services: "package for this lab",
};

/** Returns the folder of the Raft package. If the submission has none, returns where it would be. */
export function findRaftFolder(files: readonly SubmittedFile[]): string {
  const folders = files.map(({ name }) => posix.dirname(name));
  const rafts = folders.filter((_, i) => files[i].name.endsWith("/raft.go"));
  const service = folders.find((folder) => SERVICE_FOLDERS.includes(posix.basename(folder)));
  // Without a raft.go, the other packages show the edition. RAFT_FOLDERS[0] is raft1, as in the editions with
  // SERVICE_FOLDERS, and RAFT_FOLDERS[1] is raft, as in the older ones with KV_FOLDER.
  const olderStore = service === undefined ? folders.find((folder) => posix.basename(folder) === KV_FOLDER) : undefined;
  const usuallyNamed = rafts.find((folder) => RAFT_FOLDERS.includes(posix.basename(folder)));
  return (
    usuallyNamed ?? rafts[0] ?? posix.join(posix.dirname(service ?? olderStore ?? ""), RAFT_FOLDERS[olderStore ? 1 : 0])
  );
}

/** Gathers the source text in which each skeleton looks for its characteristic names. */
export function collectClues(files: readonly SubmittedFile[]): SkeletonClues {
  const folder = findRaftFolder(files);
  const studentFiles = files.filter((file) => file.name.endsWith(".go") && !isCourseFile(file));
  const raft = studentFiles.filter(({ name }) => posix.dirname(name) === folder);
  const code = (among: readonly SubmittedFile[]): string => among.map(({ text }) => stripComments(text)).join("\n");
  return {
    folder: posix.basename(folder),
    raft: code(raft),
    all: code(studentFiles),
    commented: raft.map(({ text }) => text).join("\n"),
    tester: code(files.filter(isCourseFile)),
  };
}

function detectEdition(files: readonly SubmittedFile[]): Edition {
  const clues = collectClues(files);
  return { files, clues, skeleton: closestSkeleton(clues) };
}

export function detectSkeleton(files: readonly SubmittedFile[]): Skeleton {
  return detectEdition(files).skeleton;
}

/**
 * Returns the first skeleton that fits the clues, adjusted to the student's code. A Raft that has the interface for
 * snapshots can be tested with them, even if its skeleton had none.
 */
function closestSkeleton(clues: SkeletonClues): Skeleton {
  const closest = SKELETONS.find((each) => each.fits(clues))!;
  // `installsAtOnce` means that the course's tester never calls CondInstallSnapshot. Some students add that call to
  // their copy of the tester, and then the kit makes it too.
  const skeleton = asksToInstall(clues) ? { ...closest, installsAtOnce: false } : closest;
  const supportsSnapshots = takesSnapshots(clues) && skeleton.persister !== undefined;
  return supportsSnapshots ? { ...skeleton, parts: [...skeleton.parts, "snapshots", "store-snapshots"] } : skeleton;
}

/** Returns the name that a skeleton shares with the other editions of its course, or else its own title. */
export function seriesOf({ title, series = title }: Skeleton): string {
  return series;
}

const NOT_IN_GO = "This lab part doesn't exist in Go, so there is no grade.";

/**
 * Returns why these tests can't run on a skeleton, if they need a feature that it lacks. `role` is what the program
 * acts as: "raft", "kv", or the name of a service.
 */
function gapInParts(
  skeleton: GoProgram["go"]["skeleton"],
  role: string,
  tests: readonly TestNeeds[],
): string | undefined {
  const needs: [GoFeature, boolean][] = [
    ["services", role !== "raft" && role !== "kv"],
    ["store", role === "kv"],
    ["store-snapshots", role === "kv" && tests.some(({ maxRaftState = -1 }) => maxRaftState >= 0)],
    ["snapshots", role === "raft" && tests.some(({ snapshotEvery }) => snapshotEvery !== undefined)],
    ["persistence", tests.some(({ faults }) => faults?.includes("restart"))],
  ];
  const [part] = needs.find(([each, isNeeded]) => isNeeded && !skeleton.parts.includes(each)) ?? [];
  return part && `The skeleton of ${skeleton.title} has no ${FEATURE_NAMES[part]}, so this lab part gets no grade.`;
}

/** Returns why a program that builds can't be graded with these tests, if it can't. */
export function gapInProgram({ go, role, hasOwnMessages }: GoProgram, tests: readonly TestNeeds[]): string | undefined {
  if (tests.some(({ changesVoters }) => changesVoters)) return NOT_IN_GO;
  return hasOwnMessages ? undefined : gapInParts(go.skeleton, role, tests);
}

/** Returns the build target for a role, or a message that explains why the submission can't be graded in that role. */
export function chooseTarget(role: RoleInterface, files: readonly SubmittedFile[]): TargetOrGap {
  return chooseTargetForEdition(detectEdition(files), role, []);
}

function chooseTargetForEdition(
  { files, clues, skeleton }: Edition,
  role: RoleInterface,
  tests: readonly TestNeeds[],
): TargetOrGap {
  const name = role === "raft" ? role : role.name;
  // Set if the role is a service whose lab lists its Go packages. If the skeleton has services, those packages are the
  // target.
  const goService = role === "raft" ? undefined : (role.languages?.go as GoService | undefined);
  if (goService !== undefined && skeleton.parts.includes("services")) {
    const gap = gapOfExtension(files, goService);
    return gap === undefined ? { target: goService } : { gap };
  }
  // Code that lacks names which the closest skeleton requires was written for a skeleton that the kit doesn't know.
  const missing = findMissingNames(skeleton, clues);
  if (missing.length > 0)
    return { gap: describeUnknownSkeleton(skeleton, clues, `this code lacks ${missing.join(", ")}`) };
  if (goService === undefined && name !== "raft" && name !== "kv")
    return { gap: "raftlab doesn't support this lab in Go, so there is no grade." };
  const gap = gapInParts(skeleton, name, tests);
  // `untaken` is a message about the course's labs that raftlab doesn't test.
  if (gap !== undefined) return { gap: `${gap} ${skeleton.untaken}` };
  return name === "raft" ? { target: name } : chooseStoreTarget(skeleton, clues);
}

function chooseStoreTarget({ allows }: Skeleton, clues: SkeletonClues): TargetOrGap {
  const gap = "This store has no Raft, which its course allows, so there is no grade. Supply one with --replica.";
  return allows.includes("store-without-raft") && !hasRaft(clues) ? { gap } : { target: "kv" };
}

/**
 * Describes a submission's edition to the rest of the kit, which can then ask without a build whether a lab part gets a
 * grade.
 */
export function courseEditionOf(files: readonly SubmittedFile[]): CourseEdition {
  const edition = detectEdition(files);
  const { clues, skeleton } = edition;
  const isKnown = findMissingNames(skeleton, clues).length === 0;
  return {
    title: isKnown ? skeleton.title : "an unknown skeleton",
    numbering: skeleton.numbering,
    untaken: skeleton.untaken,
    gapIn(role, tests) {
      if (tests.some(({ changesVoters }) => changesVoters)) return NOT_IN_GO;
      const found = chooseTargetForEdition(edition, role, tests);
      return "gap" in found ? found.gap : undefined;
    },
  };
}

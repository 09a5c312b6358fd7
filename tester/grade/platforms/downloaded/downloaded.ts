/**
 * The adapter for a folder of submissions that `raftlab download` wrote. Its manifest, raftlab-download.json, has the
 * students, their teams, attempts, times and deadlines.
 */
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { groupsBy } from "../../../base/lists";
import { isFolder, listFolder } from "../../../base/disk";
import { isDocument } from "../../../submission/file-name";
import { VERSION_SUFFIX } from "../canvas/names";
import type { Assignment, ListedSubmission, Manifest, Platform, Submitter } from "../platform";
import {
  CLASS_FILE,
  CLASS_FILE_BYTES_MAX,
  deadlineAt,
  originSchema,
  parseClassFile,
  type ClassFile,
  type StoredAttempt,
  type StoredSubmission,
} from "./class-file";
import { withTeamsKept } from "./kept-teams";

const DAY_MS = 86_400_000;

export const UNREACHABLE_ADVICE =
  "Run raftlab download again. If that fails, correct the address or your access. If the repository is gone for good, first empty its cell in the roster: the attempts so far then count.";

type Student = ClassFile["students"][number];

export const DOWNLOADED: Platform = {
  name: "raftlab download",
  manifest: {
    isFile: (name) => name === CLASS_FILE,
    bytesMax: CLASS_FILE_BYTES_MAX,
    read: readClassFile,
    versionSuffix: VERSION_SUFFIX,
  },
  publishingSteps: ({ out, pages, assignment }) =>
    assignment?.roster === undefined
      ? [`Run npx raftlab upload ${out === "." ? "on this folder" : out}`]
      : [`Send each folder in ${pages} to the students whom its index.html names.`],
};

function readClassFile(text: string, file: string, last?: Assignment): Manifest {
  const contents = withTeamsKept(parseClassFile(text, file), originSchema.safeParse(last).data);
  const { students, title } = contents;
  const authors = Map.groupBy(students, ({ folder }) => folder);
  const submissions = new Map(
    contents.submissions.flatMap((each) => listAttempts(each, authors.get(each.folder) ?? [], dirname(file))),
  );
  if (contents.git) return readRepositories(contents, submissions, dirname(file));
  const people = students.map(({ user, name, id, login, section, team, due, isWaived, folder = "" }) => {
    const times = {
      dueMs: due === undefined ? undefined : deadlineAt(due),
      isWaived,
      submittedAtMs: submissions.get(folder)?.submittedAtMs,
    };
    return { user, name, id, login, section, team: folder && team, folder, ...times };
  });
  const deadlines =
    contents.due === undefined
      ? { commonestDueMs: commonest(people.flatMap(({ dueMs }) => dueMs ?? [])) }
      : { dueMs: deadlineAt(contents.due) };
  return { submissions, people, assignment: { ...originSchema.parse(contents), title, ...deadlines } };
}

/** The roster that `download` has read lists the class, so that a later extension needs no new download. */
function readRepositories(contents: ClassFile, submissions: Map<string, ListedSubmission>, root: string): Manifest {
  const { url, title, students, git } = contents;
  const authors = Map.groupBy(students, ({ folder }) => folder);
  for (const { folder, fetched, failure, problem } of git!.repositories) {
    const listed = submissions.get(folder);
    const fetchedAtMs = failure ? 0 : Date.parse(fetched ?? "") || undefined;
    if (listed) submissions.set(folder, { ...listed, problem: problem ?? listed.problem, fetchedAtMs });
    else if (problem ?? failure) {
      const why = problem ?? `Its repository can't be fetched: ${failure}. ${UNREACHABLE_ADVICE}`;
      submissions.set(folder, { owner: folder, submitters: submittersOf(authors.get(folder)!), problem: why });
    }
  }
  return { submissions, assignment: { url, title, roster: join(root, git!.roster) } };
}

function submittersOf(authors: readonly Student[]): Submitter[] {
  return authors.map(({ name, id, login }) => ({ name, id, login }));
}

/** Of equally common times, it returns the earliest. */
function commonest(timesMs: readonly number[]): number | undefined {
  const groups = groupsBy(timesMs, (ms) => ms);
  return groups.sort((a, b) => b.length - a.length || a[0] - b[0]).at(0)?.[0];
}

/** Returns a submission's attempts by their folders, without the earlier ones that the instructor has removed. */
function listAttempts(
  submission: StoredSubmission,
  authors: readonly Student[],
  root: string,
): [string, ListedSubmission][] {
  const { folder: owner, earlier } = submission;
  const submitters = submittersOf(authors);
  const attempts: StoredAttempt[] = [...earlier, submission];
  const problem = attempts.flatMap((each) => whyIncomplete(root, each) ?? []).at(-1) ?? whyEmpty(join(root, owner));
  const typedMs = typedTimeOf(authors);
  return attempts.flatMap(({ folder, submitted, changed = {}, commit, after }, i): [string, ListedSubmission][] => {
    if (folder !== owner && !isFolder(join(root, folder))) return [];
    const ownMs = submitted === undefined ? undefined : Date.parse(submitted);
    const changedAtMs = new Map(Object.entries(changed).map(([path, time]) => [path, Date.parse(time)]));
    const uploaded = typedMs === undefined ? { submittedAtMs: ownMs, changedAtMs } : { submittedAtMs: typedMs };
    const pushed = { commit, submittedAtMs: after === undefined ? undefined : Date.parse(after), seenAtMs: ownMs };
    const times = commit === undefined ? uploaded : pushed;
    // The attempts without a time are the oldest.
    const listed = { owner, alias: `${owner}@${i + 1}`, submitters, order: ownMs ?? i - attempts.length, ...times };
    return [[folder, folder === owner ? { ...listed, problem } : listed]];
  });
}

/**
 * Returns a time in the middle of the late day that a grader has typed, so that no grace or clock change moves it. The
 * days count from the team's deadline. From a member's own, her extension would make the work later.
 */
function typedTimeOf(authors: readonly Student[]): number | undefined {
  const days = authors.flatMap(({ due, daysLate }) => (due === undefined ? [] : (daysLate ?? [])));
  if (days.length === 0) return undefined;
  const dueMs = Math.max(...authors.flatMap(({ due }) => (due === undefined ? [] : deadlineAt(due))));
  return dueMs + Math.max(0, Math.min(...days) - 0.5) * DAY_MS;
}

/** A missing report or video changes no grade. */
function whyIncomplete(root: string, { folder, missing }: StoredAttempt): string | undefined {
  const path = missing.find((each) => !isDocument(each) && !existsSync(join(root, folder, each)));
  return (
    path &&
    `The download lacks its file "${path}". Run raftlab download again, or put that file into ${folder} yourself.`
  );
}

function whyEmpty(folder: string): string | undefined {
  if (!isFolder(folder)) return "Its folder is gone. Run raftlab download again.";
  return listFolder(folder).length === 0
    ? "It has no file, so it may be typed text or a link. Look on the platform, and put its code into its folder."
    : undefined;
}

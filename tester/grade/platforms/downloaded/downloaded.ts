/**
 * The adapter for a folder of submissions that `raftlab download` wrote. Its manifest, raftlab-download.json, has the
 * students, their teams, times and deadlines.
 */
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { isFolder, listFolder } from "../../../base/disk";
import { groupBy } from "../../../base/group-by";
import { isDocument } from "../../../submission/file-name";
import type { ListedSubmission, Manifest, Platform } from "../platform";
import { CLASS_FILE, CLASS_FILE_BYTES_MAX, originSchema, parseClassFile } from "./class-file";

export const DOWNLOADED: Platform = {
  name: "raftlab download",
  manifest: { isFile: (name) => name === CLASS_FILE, bytesMax: CLASS_FILE_BYTES_MAX, read: readClassFile },
  publishingSteps: ({ out }) => [`Run npx raftlab upload ${out === "." ? "on this folder" : out}`],
};

/** The platforms show a deadline without seconds, so it includes its whole minute, as one that is typed does. */
function deadlineAt(time: string | undefined): number | undefined {
  return time === undefined ? undefined : new Date(time).setUTCSeconds(59, 0);
}

function readClassFile(text: string, file: string): Manifest {
  const contents = parseClassFile(text, file);
  const authors = groupBy(contents.students, ({ folder }) => folder);
  const submissions = new Map(
    contents.submissions.map(({ folder, submitted, missing }): [string, ListedSubmission] => [
      folder,
      {
        owner: folder,
        submitters: (authors.get(folder) ?? []).map(({ name, id, login }) => ({ name, id, login })),
        submittedAtMs: Date.parse(submitted),
        problem: whyIncomplete(join(dirname(file), folder), missing),
      },
    ]),
  );
  // An extension never makes a deadline earlier, so the class's deadline is the earliest of the students'.
  const deadlines = contents.students.flatMap(({ due }) => deadlineAt(due) ?? []);
  const dueMs = deadlines.length === 0 ? undefined : Math.min(...deadlines);
  const people = contents.students.map(({ user, name, id, login, section, team, due, folder = "" }) => {
    // A student without a deadline is on time.
    const ownMs = deadlineAt(due) ?? submissions.get(folder)?.submittedAtMs ?? 0;
    return { user, name, id, login, section, team, dueMs: dueMs !== undefined && ownMs > dueMs ? ownMs : undefined };
  });
  return {
    submissions,
    people,
    assignment: { ...originSchema.parse(contents), title: contents.title, dueMs, maximum: contents.maximum },
  };
}

/** A missing report or video changes no grade. */
function whyIncomplete(folder: string, missing: readonly string[]): string | undefined {
  const path = missing.find((each) => !isDocument(each) && !existsSync(join(folder, each)));
  if (path !== undefined)
    return `The download lacks its file "${path}". Run raftlab download again, or put that file there yourself.`;
  const isEmpty = isFolder(folder) && listFolder(folder).length === 0;
  return isEmpty
    ? "It has no file, so it may be typed text or a link. Look on the platform, and put its code into its folder."
    : undefined;
}

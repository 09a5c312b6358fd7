/** Keeps the teams of an earlier download, for the work that was submitted then. */
import { indexBy } from "../../../base/index-by";
import { withFolders } from "../../folder/upgrade/older-origin";
import type { ClassFile, Origin } from "./class-file";

/**
 * A team is the people who submitted together. So work that hasn't changed since an earlier download keeps the students
 * that it had then, whichever groups they are in now.
 */
export function withTeamsKept(now: ClassFile, saved: Omit<Origin, "maximum"> | undefined): ClassFile {
  if (saved === undefined) return now;
  const before = withFolders(saved, now);
  const students = indexBy(before.students, "user");
  const submissions = indexBy(before.submissions, "folder");
  const unchanged = new Set<string | undefined>(
    now.submissions
      .filter(
        ({ folder, version, hasKnownAuthors }) => !hasKnownAuthors && submissions.get(folder)?.version === version,
      )
      .map(({ folder }) => folder),
  );
  const keep = (student: ClassFile["students"][number]): typeof student => {
    const { folder, team = "" } = students.get(student.user) ?? {};
    if (student.folder === folder || (student.folder !== undefined && !unchanged.has(student.folder))) return student;
    const hasMoved = team !== student.team && team !== "" && unchanged.has(folder);
    return hasMoved ? { ...student, folder, team } : { ...student, folder: undefined };
  };
  return { ...now, students: now.students.map(keep) };
}

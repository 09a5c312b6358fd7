/** Describes how each edition of the course numbers its labs, and which lab parts support it. */
import { posix } from "node:path";
import type { CourseEdition } from "../language";
import type { SubmittedFile } from "../taken";
import { editionOf, OLDER_LABS, raftFolderIn, targetOf, YEARS } from "./edition";
import { gapWithoutSnapshots, lacksSnapshots } from "./gaps";
import { isCourseFile } from "./packages";

/** Detects the 2024 edition. Its code is identical to that of 2023 except for comments such as "Your code here (3A)". */
function callsRaftLab3(raft: readonly SubmittedFile[]): boolean {
  const count = (pattern: RegExp): number => raft.flatMap(({ text }) => text.match(pattern) ?? []).length;
  return count(/\b3[A-D]\b/g) > count(/\b2[A-D]\b/g) && raft.some(({ text }) => text.includes('"6.5840/'));
}

export function courseEditionOf(files: readonly SubmittedFile[]): CourseEdition {
  const [edition, folder] = [editionOf(files), raftFolderIn(files)];
  const raft = files.filter((file) => posix.dirname(file.name) === folder && !isCourseFile(file));
  return {
    years: YEARS[edition],
    numbering: edition === 2021 && callsRaftLab3(raft) ? 2024 : edition,
    untaken: edition === 2025 ? "raftlab doesn't support MapReduce, your Lab 1." : OLDER_LABS,
    gapIn(lab, role, tests) {
      const found = targetOf(role, edition, files);
      if ("gap" in found) return found.gap;
      return role === "raft" && edition === 2020 && lacksSnapshots(raft) ? gapWithoutSnapshots(lab, tests) : undefined;
    },
  };
}

/** Registers this build's course with the kit. Only entry points import this file, and they import it first. */
import * as builtInSettings from "../raftlab.config";
import { linkedCourse } from "./base/linked-course";
import { useCourse } from "./course/course";
import "./load-languages";

export const settings = (linkedCourse?.settings ?? builtInSettings) as typeof builtInSettings;

/* oxlint-disable typescript/no-require-imports -- the labs load only when a command needs them */
useCourse(() => {
  const kit = (): object => require("./kit") as object;
  const linkedParts = linkedCourse?.loadLabs(kit(), require("./course/added") as object);
  const parts = (linkedParts ?? require("../labs/labs")) as typeof import("../labs/labs");
  const { grading, playground, raft, scope, tests } = settings;
  return { parts, raft, scope, tests, grading, playground, kit };
});
/* oxlint-enable typescript/no-require-imports */

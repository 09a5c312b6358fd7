/** Registers this build's course with the kit. Only entry points import this file, and they import it first. */
import * as settings from "../raftlab.config";
import { useCourse } from "./course/course";
import "./load-languages";

useCourse(() => {
  // oxlint-disable-next-line typescript/no-require-imports -- the labs load only when a command needs them
  const parts = require("../labs/labs") as typeof import("../labs/labs");
  // oxlint-disable-next-line typescript/no-require-imports -- as above
  const kit = (): object => require("./kit") as object;
  // A settings file from an earlier version may have no release, scope or continuations.
  const { continuations, defaults, grading, playground, raft, scope, tests } = { ...settings };
  return { parts, defaults, raft, scope, continuations, tests, grading, playground, kit };
});

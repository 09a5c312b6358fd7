/** Registers this build's course with the kit. Only entry points import this file, and they import it first. */
import * as settings from "../raftlab.config";
import { useCourse } from "./course/course";
import "./load-languages";

useCourse(() => {
  // oxlint-disable-next-line typescript/no-require-imports -- the labs load only when a command needs them
  const parts = require("../labs/labs") as typeof import("../labs/labs");
  // oxlint-disable-next-line typescript/no-require-imports -- as above
  const kit = (): object => require("./kit") as object;
  const { continuations, grading, playground, raft, scope, tests } = settings;
  return { parts, raft, scope, continuations, tests, grading, playground, kit };
});

/** The value of the setting `defaults`, if the course still has that line. */
export const defaultsLine: unknown = Reflect.get(settings, "defaults");

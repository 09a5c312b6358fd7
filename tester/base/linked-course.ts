/**
 * A course's kit reuses the package's built programs, and wraps each in the course's own labs and settings
 * (build/installed/link-course.ts). Those then take the place of the labs and settings that the program was built with.
 */
import type { Bounds } from "../settings";

interface LinkedCourse {
  /** All exports of raftlab.config.ts. */
  settings: { bounds: Bounds };
  /** Returns the exports of labs/labs.ts. `kit` and `added` are the program's own kit.ts and course/added.ts. */
  loadLabs(kit: object, added: object): unknown;
}

/** The wrapper's parameter. */
declare const raftlabLinkedCourse: LinkedCourse | undefined;

/** Undefined in a checkout and in a handout. */
export const linkedCourse: LinkedCourse | undefined =
  typeof raftlabLinkedCourse === "undefined" ? undefined : raftlabLinkedCourse;

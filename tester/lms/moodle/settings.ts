/** Reads a Moodle assignment's settings, and says which of them stand in the way of an upload. */
import * as z from "zod";
import { Refusal } from "../connection";
import type { Assignment } from "../service";
import type { MoodleApi } from "./api";

const moduleSchema = z.object({
  cm: z.object({
    course: z.number(),
    instance: z.number(),
    visible: z.number().optional(),
    advancedgrading: z.array(z.object({ method: z.string().nullish() })).default([]),
  }),
});

const settingsSchema = z.object({
  id: z.number(),
  course: z.number(),
  name: z.string(),
  /** The maximum, or else 0 for no grade, or the negated id of a scale. */
  grade: z.number(),
  duedate: z.number(),
  teamsubmission: z.number(),
  blindmarking: z.number(),
  revealidentities: z.number(),
  markingworkflow: z.number(),
  attemptreopenmethod: z.string(),
  /** It is -1 if there is no limit. */
  maxattempts: z.number(),
  configs: z.array(z.object({ plugin: z.string(), subtype: z.string() })),
});

const coursesSchema = z.object({ courses: z.array(z.object({ assignments: z.array(settingsSchema) })) });

export type Settings = z.infer<typeof settingsSchema> & z.infer<typeof moduleSchema>["cm"];

/** @param cmid the number in the assignment's address */
export async function readSettings(api: MoodleApi, cmid: string): Promise<Settings> {
  const { cm } = await api.read("core_course_get_course_module", { cmid }, moduleSchema);
  const course = { "courseids[0]": cm.course, includenotenrolledcourses: 1 };
  const { courses } = await api.read("mod_assign_get_assignments", course, coursesSchema);
  const settings = courses.flatMap(({ assignments }) => assignments).find(({ id }) => id === cm.instance);
  if (settings === undefined) throw new Refusal("Moodle shows no such assignment to the token's owner");
  return { ...cm, ...settings };
}

/** Whether Moodle may open a new attempt whenever a grade is saved. */
export function reopensAttempts({ maxattempts, attemptreopenmethod }: Settings): boolean {
  return maxattempts !== 1 && ["automatic", "untilpass"].includes(attemptreopenmethod);
}

export function isBlind({ blindmarking, revealidentities }: Settings): boolean {
  return blindmarking === 1 && revealidentities === 0;
}

export const GRANT_MANUALLY = 'set "Grant attempts" to "Manually"';

export function describeAssignment(settings: Settings): Assignment {
  const { grade, duedate, configs, advancedgrading } = settings;
  const obstacles = [
    grade <= 0 && 'raftlab gives points, and supports no scale: set the grade\'s "Type" to "Point".',
    advancedgrading.some(({ method }) => method) &&
      'Moodle takes no points beside a rubric or a marking guide: choose "Simple direct grading".',
    settings.markingworkflow === 1 && 'raftlab doesn\'t support a marking workflow: turn off "Use marking workflow".',
    !configs.some(({ plugin, subtype }) => plugin === "file" && subtype === "assignfeedback") &&
      'Moodle would drop the pages: in the assignment\'s settings, turn on "Feedback files" under "Feedback types".',
    settings.teamsubmission === 1 &&
      reopensAttempts(settings) &&
      `Each member's grade would use up an attempt of her team: ${GRANT_MANUALLY}.`,
  ];
  const cautions = [
    reopensAttempts(settings) &&
      `Saving a grade can open the student's next attempt, which moves her page to "Previous attempts" and blocks a later correction. To avoid that, ${GRANT_MANUALLY}.`,
    isBlind(settings) &&
      'Submissions are anonymous, so the gradebook stays empty until you choose "Reveal student identities".',
    settings.visible === 0 && "The assignment is hidden, so students see no page until you show it.",
  ];
  return {
    title: withoutEntities(settings.name),
    maximum: grade,
    dueMs: duedate === 0 ? undefined : duedate * 1_000,
    takesBonus: false,
    deductsForLateness: false,
    obstacles: obstacles.filter((each) => typeof each === "string"),
    cautions: cautions.filter((each) => typeof each === "string"),
  };
}

const ENTITIES: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', "#039": "'" };

/** Moodle escapes the names of assignments and groups. */
export function withoutEntities(name: string): string {
  return name.replace(/&(amp|lt|gt|quot|#039);/g, (_, entity: string) => ENTITIES[entity]);
}

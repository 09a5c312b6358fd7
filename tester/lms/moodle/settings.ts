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
  submissiondrafts: z.number(),
  blindmarking: z.number(),
  revealidentities: z.number(),
  markingworkflow: z.number(),
  /** It is 1 if a released grade reaches the gradebook before the names are revealed. */
  markinganonymous: z.number().optional(),
  /** Moodle has "Grade penalties" since version 5. */
  gradepenalty: z.number().optional(),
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
    !configs.some(({ plugin, subtype }) => plugin === "file" && subtype === "assignfeedback") &&
      'Moodle would drop the pages: in the assignment\'s settings, turn on "Feedback files" under "Feedback types".',
    settings.teamsubmission === 1 &&
      reopensAttempts(settings) &&
      `Each member's grade would use up an attempt of her team: ${GRANT_MANUALLY}.`,
  ];
  const cautions = [
    reopensAttempts(settings) &&
      `Saving a grade can open the student's next attempt, which moves her page to "Previous attempts" and blocks a later correction. To avoid that, ${GRANT_MANUALLY}.`,
  ];
  return {
    title: plainName(settings.name),
    maximum: grade,
    dueMs: duedate === 0 ? undefined : duedate * 1_000,
    howToEndPenalty: 'set the assignment\'s "Grade penalties" to "No"',
    obstacles: obstacles.filter((each) => typeof each === "string"),
    cautions: cautions.filter((each) => typeof each === "string"),
  };
}

const ENTITIES: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', "#039": "'" };

/** The two ways to write a text in several languages, one after the other. Each captures the first. */
const TRANSLATIONS = [
  /<span\b[^>]*\blang=[^>]*>(.*?)<\/span>(?:\s*<span\b[^>]*\blang=[^>]*>.*?<\/span>)*/gis,
  /\{mlang [^}]*\}(.*?)\{mlang\}(?:\s*\{mlang [^}]*\}.*?\{mlang\})*/gis,
];

/** Returns the name of an assignment or a group as text, in its first language. Moodle stores it as HTML. */
export function plainName(name: string): string {
  const first = TRANSLATIONS.reduce((text, pattern) => text.replace(pattern, "$1"), name);
  return first.replace(/&(amp|lt|gt|quot|#039);/g, (_, entity: string) => ENTITIES[entity]);
}

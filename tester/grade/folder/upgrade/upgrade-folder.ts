/**
 * Converts the grades that any release has stored into today's form, in memory. `readGradesFile` does that for every
 * reader, so no code outside this folder converts an older form. A conversion only adds what the stored files imply: it
 * changes no total, and no points in a gradebook.
 */
import * as z from "zod";
import type { GradesFile } from "../../result";
import { upgradeFields } from "./older-fields";
import { readOlderRecords } from "./older-records";
import { convertOlderGrades } from "./student-table";

export function upgradeFolder(folder: string, stored: GradesFile): GradesFile {
  const upgraded = upgradeFields(stored);
  const file = stored.students ? upgraded : convertOlderGrades(upgraded, readOlderRecords(folder, stored));
  return {
    ...file,
    ...(isFromBeforeScaling(stored) && { unscaled: true }),
    ...((stored.students ? wasConverted(stored) : file.students) && { hasInferredStudents: true }),
  };
}

/** Gradebooks got unscaled points up to version 0.5, and later in a course that kept the defaults of those versions. */
function isFromBeforeScaling({ provenance }: GradesFile): boolean {
  if (provenance === undefined) return true;
  const { settings, kit } = provenance;
  const hadDefaults = /^0\.(\d|1[0-2])\b/.test(kit.version);
  const defaults = hadDefaults ? z.object({ defaults: z.string() }).safeParse(settings).data?.defaults : undefined;
  return /^0\.[1-5](\.|$)/.test(defaults ?? kit.version);
}

/** Versions 0.9 to 0.12 stored a table that they had inferred, and only its matches show that. */
function wasConverted({ students = [] }: GradesFile): boolean {
  return students.some(({ submissions }) => submissions.some(({ matchedBy }) => matchedBy === "earlier"));
}

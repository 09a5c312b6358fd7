/**
 * Adds the fields that today's schemas require, but that earlier versions didn't store. It works on the JSON before it
 * is validated, and leaves whatever it can't understand for the schemas to refuse.
 */
import * as z from "zod";

const names = z.array(z.string());

/** A JSON object whose `fields` are converted. Anything that doesn't fit is returned as it is. */
function converting<Shape extends z.ZodRawShape>(
  fields: Shape,
  add = (_: z.infer<z.ZodObject<Shape>>): object => ({}),
) {
  const converted = z.looseObject(fields).transform((stored) => ({ ...add(stored as never), ...stored }));
  return z.union([converted, z.unknown()]).optional();
}

/** Version 0.1 had no `outline`, and versions up to 0.8 no `clarity`. */
const failure = converting(
  { cause: z.string(), violation: z.looseObject({ title: z.string(), frames: z.array(z.unknown()) }) },
  ({ cause, violation: { title, frames } }) => ({
    outline: "",
    clarity: frames.length > 0 || cause !== title ? "cause" : "clue",
  }),
);

const lab = converting({ tests: z.array(converting({ failure })) });

/** Version 0.2 had one hash for all lab parts, and none for its explanations. */
const provenance = z
  .looseObject({ kit: z.looseObject({ hash: z.string() }), labs: z.array(z.looseObject({ lab: z.string() })) })
  .transform((stored) => {
    const labs = Object.fromEntries(stored.labs.map((each) => [each.lab, stored.kit.hash]));
    return { ...stored, kit: { labs, explanations: "", ...stored.kit } };
  });

const grade = converting({ labs: z.array(lab), preview: z.array(lab).optional() });
const gradesFile = converting({ grades: z.array(grade), provenance: z.union([provenance, z.unknown()]).optional() });
const journalLine = converting({ result: lab });

/** In format 1, up to version 0.14, grading.json said in four ways where an option came from. */
const memoryFile = z
  .looseObject({
    choices: z.looseObject({ due: z.string().optional(), gradebookMatch: names.optional(), match: names.optional() }),
    fromSettings: names,
    followsLateRule: z.boolean().optional(),
    writtenDue: z.string().optional(),
    zoneSource: z.string().optional(),
    assignment: z.looseObject({}).optional(),
  })
  .transform((stored) => {
    const { gradebookMatch, match, due, ...choices } = stored.choices;
    const { isDueTyped, dueMs } = stored.assignment ?? {};
    const sourceOf = (name: string): string => (stored.followsLateRule && name !== "labs" ? "" : "first ") + "settings";
    const sources = Object.fromEntries(stored.fromSettings.map((name) => [name, sourceOf(name)]));
    if (stored.zoneSource !== undefined) sources.timeZone = stored.zoneSource;
    if (!isDueTyped && Date.parse(due ?? "") === dueMs) sources.due ??= "download";
    // Versions up to 0.8 kept a second list of matches for the gradebook.
    const matches = gradebookMatch ? [...gradebookMatch, ...(match ?? [])] : match;
    return { ...stored, sources, choices: { ...choices, due: due && (stored.writtenDue ?? due), match: matches } };
  });

export function completeMemoryFile(stored: unknown): unknown {
  return memoryFile.safeParse(stored).data ?? stored;
}

export function completeGradesFile(stored: unknown): unknown {
  return gradesFile.parse(stored);
}

export function completeJournalLine(stored: unknown): unknown {
  return journalLine.parse(stored);
}

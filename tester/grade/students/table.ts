/** The table of students, as grades.json stores it. It alone says whose a submission, a page or a cell is. */
import * as z from "zod";
import { aliasesOf } from "../roster/match/directory";
import { fullLabelOf } from "../roster/match/match";
import { NO_PERSON, type Person } from "../roster/table/person";
import { studentKey, type Student } from "../student";

const texts = z.array(z.string()).readonly();

const personSchema = z.object({
  name: z.string(),
  id: z.string(),
  login: z.string(),
  section: z.string(),
  team: z.string(),
  handles: texts,
  ids: texts,
  logins: texts,
  canvasId: z.string(),
  participant: z.string(),
  submissionNames: texts,
}) satisfies z.ZodType<Person>;

const attemptSchema = z.object({
  /** The submission's name. */
  name: z.string(),
  hash: z.string(),
  /** The time that counts, in ISO 8601. Absent if it is unknown, or if there is no deadline. */
  time: z.string().optional(),
  /** `id` also covers a login and a team's name. `earlier` means that an older version made the match. */
  matchedBy: z.enum(["id", "guess", "match", "teammate", "earlier"]),
  /** Her team's other submissions, which have the same files. */
  copies: texts.optional(),
});

const publishedSchema = z.object({
  /** The last submission that gave her a grade. */
  submission: z.string().optional(),
  /** Set once the instructor has taken that submission from her. */
  isWithdrawn: z.literal(true).optional(),
  /** The last text written into each of her cells, by column. */
  cells: z.record(z.string(), z.string()),
  /** All points ever written into her cells. Any file may have been imported, so any export may have them. */
  points: z.array(z.object({ value: z.number(), state: z.enum(["tested", "by hand", "withdrawn"]) })),
});

export const studentRowSchema = z.object({
  /** Assigned once, and unique in the table. It stays if her name or her login changes. */
  key: z.string(),
  /** The tables that list her now. A student with a published grade keeps her row after she has left both. */
  listedBy: z.array(z.enum(["roster", "gradebook"])),
  /** Her last row in each of them. */
  roster: personSchema.optional(),
  gradebook: personSchema.optional(),
  /** Set if only a guess says that these two rows are one student's. */
  isGuess: z.literal(true).optional(),
  formerLogins: texts,
  /** She has a grade only if there is exactly one. */
  submissions: z.array(attemptSchema),
  /** Set if a further submission may be hers. */
  isWaiting: z.literal(true).optional(),
  published: publishedSchema.optional(),
});

export type StudentRow = z.infer<typeof studentRowSchema>;
export type Attempt = z.infer<typeof attemptSchema>;
export type Published = z.infer<typeof publishedSchema>;

export const NEW_ROW: StudentRow = { key: "", listedBy: [], formerLogins: [], submissions: [] };

/** Returns all that is known about who she is. The roster comes first. */
export function personOf({ roster, gradebook, formerLogins }: StudentRow): Person {
  const sources = [roster, gradebook].filter((person) => person !== undefined);
  const first = (field: "name" | "canvasId" | "participant"): string =>
    sources.find((person) => person[field] !== "")?.[field] ?? "";
  const all = (field: "handles" | "ids" | "logins" | "submissionNames", more: readonly string[] = []): string[] => [
    ...new Set([...sources.flatMap((person) => person[field]), ...more]),
  ];
  return {
    ...(sources.at(0) ?? NO_PERSON),
    name: first("name"),
    canvasId: first("canvasId"),
    participant: first("participant"),
    handles: all("handles", formerLogins),
    ids: all("ids"),
    logins: all("logins", formerLogins),
    submissionNames: all("submissionNames"),
  };
}

export function labelOfRow(row: StudentRow): string {
  return fullLabelOf(personOf(row));
}

/** Returns the student as a grade lists her. */
export function studentOf(person: Person & { key?: string }, submissions = 1): Student {
  const { key, name, id, login, section } = person;
  const aliases = aliasesOf(person);
  return {
    name,
    id,
    login,
    section,
    ...(aliases.length > 0 && { aliases }),
    ...(submissions > 1 && { submissions }),
    ...(key !== undefined && key !== studentKey({ name, id, login }) && { key }),
  };
}

/** Gives each new row a key, and sorts the rows. Neither depends on the order of the input. */
export function withKeys(rows: readonly StudentRow[]): StudentRow[] {
  const taken = new Set(rows.map(({ key }) => key));
  const lastNumbers = new Map<string, number>();
  const withKey = (row: StudentRow): StudentRow => {
    const stem = studentKey(personOf(row)) || "student";
    let number = lastNumbers.get(stem) ?? 1;
    const keyFor = (): string => (number === 1 ? stem : `${stem}-${number}`);
    while (taken.has(keyFor())) number++;
    lastNumbers.set(stem, number);
    taken.add(keyFor());
    return { ...row, key: keyFor() };
  };
  const added = rows.filter(({ key }) => key === "").map((row) => ({ row, text: JSON.stringify(personOf(row)) }));
  const keyed = added.sort((a, b) => (a.text < b.text ? -1 : 1)).map(({ row }) => withKey(row));
  return [...rows.filter(({ key }) => key !== ""), ...keyed].sort((a, b) => (a.key < b.key ? -1 : 1));
}

/** Returns the rows of each submission's students. */
export function rowsBySubmission(rows: readonly StudentRow[]): Map<string, StudentRow[]> {
  const owners = new Map<string, StudentRow[]>();
  for (const row of rows) for (const { name } of row.submissions) owners.set(name, [...(owners.get(name) ?? []), row]);
  return owners;
}

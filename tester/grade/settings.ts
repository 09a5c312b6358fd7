/** Reads and validates the course's settings, raftlab.config.ts, for grading. */
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { IANAZone, type Zone } from "luxon";
import * as z from "zod";
import { builtFilePath } from "../run/kit-identity";
import { kitRoot, SETTINGS_FILE } from "../base/kit-root";
import { findNearestName, UsageError } from "../base/usage-error";
import { sumBy } from "../base/sum";
import { parseMoment } from "./time/parse-date";
import { describeZodError } from "./result";
import { loadCourseSource } from "./course-code";
import { dialects } from "../protocols/protocols";
import { everyTestOf, isLab, labNames, scenariosOf } from "../course/registry";
import { fullName } from "../course/choose-tests";
import { SCOPES } from "../course/scope";
import type { Bounds, Grading, RaftRules, Scope, TestSettings } from "../settings";
import { LAB_POINTS } from "../score/round-points";

export interface Settings {
  bounds: Bounds;
  raft: RaftRules;
  scope?: Scope | undefined;
  tests: Readonly<Record<string, TestSettings>>;
  grading: Grading;
  /** The URL of the course's playground, or `""` if it has none. */
  playground: string;
  givenAway?: readonly string[] | undefined;
  approvedFiles?: readonly string[] | undefined;
}

const positiveInt = z.number().int().positive();
const bound = z.strictObject({ is: positiveInt, because: z.string().min(1) });

const settingsSchema = z.object({
  bounds: z.strictObject({
    leaderWithinMs: bound,
    leaderUnderLossWithinMs: bound,
    agreeWithinMs: bound,
    agreeUnderLossWithinMs: bound,
    quietMessagesASecond: bound,
  }),
  raft: z.enum(["raft", ...dialects.map(({ name }) => name)]) as z.ZodType<RaftRules>,
  scope: z.enum(SCOPES).optional(),
  tests: z.record(
    z.string(),
    z.strictObject({
      points: z.number().int().nonnegative().optional(),
      quick: positiveInt.optional(),
      grade: positiveInt.optional(),
    }) as z.ZodType<TestSettings>,
  ),
  grading: z.strictObject({
    labs: z.record(z.string(), z.number().positive()),
    deductions: z.boolean(),
    pages: z.strictObject({ timelines: z.enum(["first", "all", "none"]) }),
    late: z.strictObject({
      due: z.record(z.string(), z.string()),
      percentADay: z.number().min(0).max(100),
      graceMinutes: z.int().min(0).max(9_999).exactOptional(),
      timeZone: z
        .string()
        .refine(
          (name) => /^[a-z]/i.test(name) && IANAZone.isValidZone(name),
          "must be a name such as Europe/Berlin or UTC",
        )
        .exactOptional(),
    }),
  }),
  givenAway: z.array(z.string()).optional(),
  approvedFiles: z.array(z.string()).optional(),
  playground: z.union([
    z.literal(""),
    z.url({ protocol: /^https?$/, error: "must be a URL that starts with https://" }),
  ]),
}) satisfies z.ZodType<Settings>;

/** Describes the first invalid deadline, if any. The class's time zone determines what `CST` means. */
function findInvalidDeadline({ grading }: Settings, otherZone?: Zone): string | undefined {
  const zone = grading.late.timeZone ? IANAZone.create(grading.late.timeZone) : otherZone;
  const [lab] = Object.entries(grading.late.due).find(([, due]) => parseMoment(due, { zone }) === undefined) ?? [];
  return lab && `grading.late.due.${lab}: must be a time such as 2026-12-07 23:59`;
}

/** Describes the first unknown test or lab part in the settings, if any. */
function findUnknownName({ tests, grading, givenAway = [] }: Settings): string | undefined {
  const known = labNames().flatMap((lab) => everyTestOf(lab).map(fullName));
  const test = [...Object.keys(tests), ...givenAway.filter((name) => name.includes("/"))].find(
    (name) => !known.includes(name),
  );
  if (test !== undefined) return `there is no test "${test}"; did you mean ${findNearestName(test, known)}?`;
  const given = givenAway.filter((name) => !name.includes("/"));
  const lab = [...Object.keys(grading.labs), ...Object.keys(grading.late.due), ...given].find((name) => !isLab(name));
  return lab === undefined ? undefined : `there is no lab part "${lab}"; the lab parts are ${labNames().join(", ")}`;
}

/** Returns a phrase that says what is wrong with the settings, or undefined if they are valid. */
export function objectionToSettings(settings: unknown, zone?: Zone): string | undefined {
  const read = settingsSchema.safeParse(settings);
  if (!read.success) return describeZodError(read.error);
  const problem = findInvalidDeadline(read.data, zone) ?? findUnknownName(read.data);
  if (problem !== undefined) return problem;
  const { tests } = read.data;
  // The kit's own points are known to add up, so check only the lab parts that the course changed.
  const changed = labNames().filter((lab) =>
    scenariosOf(lab).some((test) => test.isAdded || tests[fullName(test)]?.points !== undefined),
  );
  for (const lab of changed) {
    const points = sumBy(scenariosOf(lab), (test) => tests[fullName(test)]?.points ?? test.points);
    if (points !== LAB_POINTS)
      return `the tests of lab ${lab} add up to ${points} points instead of ${LAB_POINTS}: change the points of another test to make up for it`;
  }
  return undefined;
}

/** Like {@link objectionToSettings}, but makes only the checks that don't need the course's tests. */
export function objectionToShape(settings: unknown): string | undefined {
  const read = settingsSchema.safeParse(settings);
  return read.success ? findInvalidDeadline(read.data) : describeZodError(read.error);
}

/**
 * Whether the settings file differs from the built settings. Modification times are unreliable: npm, git and cp change
 * them.
 */
function hasChanged(built: Readonly<Record<string, unknown>>): boolean {
  if (!existsSync(join(kitRoot(), SETTINGS_FILE))) return false;
  const source = loadCourseSource(kitRoot(), SETTINGS_FILE);
  return Object.keys(settingsSchema.shape).some((name) => JSON.stringify(source[name]) !== JSON.stringify(built[name]));
}

let cachedSettings: Settings | undefined;

/** Returns the settings that runs use, even if their source has changed since the kit was built. */
export function builtSettings(): Settings & Record<string, unknown> {
  const built = builtFilePath("settings.js");
  return { ...(createRequire(built)(built) as Settings) };
}

/** @throws UsageError if the settings are invalid, or have changed since the kit was built */
export function courseSettings(zone?: Zone): Settings {
  if (cachedSettings !== undefined) return cachedSettings;
  const settings = builtSettings();
  if (hasChanged(settings)) throw new UsageError(`${SETTINGS_FILE} has changed. Run make build to apply the change.`);
  // A bundle's settings were validated when it was built. Validating again could fail, as the hidden tests' points may
  // be missing.
  const objection = existsSync(join(kitRoot(), SETTINGS_FILE)) ? objectionToSettings(settings, zone) : undefined;
  if (objection !== undefined)
    throw new UsageError(`${SETTINGS_FILE} is invalid: ${objection.replace(/[^?]$/, "$&.")}`);
  cachedSettings = settings;
  return settings;
}

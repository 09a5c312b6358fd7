/**
 * A grades folder saves its options in grading.json, but one from an older version has no such file. This infers the
 * options from its grades and other files.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { readText } from "../../../base/read-text";
import { fullName } from "../../../course/choose-tests";
import { isLab, scenariosOf } from "../../../course/registry";
import { FORMAT_NAMES } from "../../formats/formats";
import { isSalted } from "../../hidden";
import { failedPrerequisitesOf } from "../../plan";
import type { Provenance } from "../../provenance";
import { type Grade, type GradesFile, type TestGrade, testsOf } from "../../result";
import { parseChoices, pickChoices, type Choices, optionsWithTrait } from "../../options";
import { UNKNOWN_SALT, type RememberedOptions } from "../memory-file";
import { LAB_POINTS } from "../../../score/round-points";

/** @param outputs the paths of the files that the grading left in the folder */
export function inferSavedOptions(file: GradesFile, folder: string, outputs: readonly string[]): RememberedOptions {
  const { grades, provenance, absent } = file;
  const isHunt = provenance?.hunt !== undefined;
  const hasRoster = absent !== undefined || grades.some(({ students }) => students !== undefined);
  const tests = grades.flatMap(testsOf);
  const choices = pickChoices({
    labs: isHunt ? undefined : inferLabsOption(grades),
    // A bug hunt's grade merges all tests into one, so take the number of seeds per test from the provenance.
    seeds: inferSeedsOption(isHunt || tests.length === 0 ? averageSeeds(provenance) : fixedSeedCounts(tests)),
    runAll: (provenance?.runsAll ?? grades.some(ranDespiteFailedPart)) || undefined,
    ...parseChoices({ shard: provenance?.shard }),
    ...inferDeadline(provenance),
    ...inferOutputOptions(folder, outputs),
  });
  return {
    choices,
    sources: {},
    salt:
      provenance === undefined && tests.some((test) => isSalted(test.failure?.token ?? "", test))
        ? UNKNOWN_SALT
        : provenance?.salt,
    unnamed: isHunt ? ["hunt"] : hasRoster ? ["roster"] : [],
  };
}

/** Infers --labs. If a lab part is worth fewer points than usual, only some of its tests were selected. */
function inferLabsOption(grades: readonly Grade[]): string[] | undefined {
  const parts = (grades.at(0)?.labs ?? []).filter(({ lab }) => isLab(lab));
  const names = parts.flatMap(({ lab, points }) => {
    const run = grades.flatMap(({ labs }) => labs.find((each) => each.lab === lab)?.tests ?? []);
    const some = scenariosOf(lab).filter(({ name }) => run.some(({ scenario }) => scenario === name));
    return points >= LAB_POINTS || some.length === 0 ? [lab] : some.map(fullName);
  });
  return names.length === 0 ? undefined : names;
}

/**
 * Returns each test's number of seeds, or nothing if a test could stop once it reached its goals, which --seeds rules
 * out.
 */
function fixedSeedCounts(tests: readonly TestGrade[]): number[] {
  return tests.some(({ seedsMax }) => seedsMax !== undefined) ? [] : tests.map((test) => test.seedsPlanned);
}

function averageSeeds(provenance: Provenance | undefined): number[] {
  return provenance?.labs.map(({ seeds, tests }) => seeds / tests) ?? [];
}

/** Infers --seeds. The default counts differ between tests, so equal counts mean that the option was set. */
function inferSeedsOption(numbers: readonly number[]): number | undefined {
  const [first] = numbers;
  return Number.isInteger(first) && first > 0 && numbers.every((each) => each === first) ? first : undefined;
}

/** Whether a lab part was graded although a part that it depends on had failed. Only --run-all allows that. */
function ranDespiteFailedPart({ labs }: Grade): boolean {
  const earned = new Map(labs.map(({ lab, earned, points }) => [lab, points === 0 ? 1 : earned / points]));
  const needsFailedPart = (lab: string): boolean =>
    failedPrerequisitesOf(lab, { labs: [], runsAll: false }, earned).length > 0;
  return labs.some(({ lab, status }) => status === "graded" && isLab(lab) && needsFailedPart(lab));
}

function inferDeadline(provenance: Provenance | undefined): Choices {
  const late = provenance?.late;
  if (late?.dueMs === undefined) return {};
  return pickChoices(
    { ...late, due: new Date(late.dueMs).toISOString(), latePenalty: late.percentADay },
    optionsWithTrait("rule"),
  );
}

function inferOutputOptions(folder: string, outputs: readonly string[]): Choices {
  const within = (name: string): string[] => outputs.filter((path) => path.startsWith(`${name}/`));
  const formats = FORMAT_NAMES.filter((name) => within(name).length > 0);
  const result = within("gradescope").find((path) => existsSync(join(folder, path)));
  const text = result === undefined ? "" : readText(folder, result);
  return pickChoices({
    format: formats.length === 0 ? undefined : formats,
    ...parseChoices({ hiddenTests: /^ *"visibility": "(hidden|after_due_date|after_published)"/m.exec(text)?.[1] }),
    anonymous: within("anonymous").length > 0 || undefined,
  });
}

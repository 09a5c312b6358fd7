/**
 * Reminds a student of what the kit can't check in the submission's language. The reminder appears once for each lab
 * part, when that part first passes.
 */
import { join } from "node:path";
import { unique, without } from "../base/lists";
import { projectRoot } from "../base/kit-root";
import { BUILT } from "../base/outputs";
import { readTextOrEmpty } from "../base/read-text";
import { shownLine, type Shown } from "../base/text/shown";
import { writeIfPossible } from "../base/whole-file";
import { scenariosOf } from "../course/registry";
import type { SuiteResult } from "../run/result";
import { detectLanguage } from "../submission/sources";
import { folderKeyOf } from "./saved-failure";

/** Each line has a submission's key and a lab part. */
const FILE = `${BUILT}/cache/reminded.txt`;

/** Returns the lab parts in which the suite has passed all graded tests. */
export function passedParts({ scenarios }: Pick<SuiteResult, "scenarios">): string[] {
  const passed = scenarios.filter(({ verdict }) => verdict === "pass");
  return unique(passed.map(({ lab }) => lab)).filter((lab) =>
    scenariosOf(lab).every(
      ({ name, points }) => points === 0 || passed.some((each) => each.lab === lab && each.scenario === name),
    ),
  );
}

/** Returns the reminder if one of these passed lab parts hasn't had it, and records that. Ignores write errors. */
export function takeReminder(impl: string, labs: readonly string[], project = projectRoot()): Shown[] {
  const reminder = detectLanguage(impl)?.reminder;
  if (reminder === undefined) return [];
  const earlier = readTextOrEmpty(project, FILE).split("\n");
  const added = without(
    labs.map((lab) => `${folderKeyOf(impl)} ${lab}`),
    earlier,
  );
  if (added.length === 0) return [];
  writeIfPossible(join(project, FILE), [...added, ...earlier].join("\n"));
  return [shownLine(reminder)];
}

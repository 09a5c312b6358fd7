/** Writes the line in a failure's report that says what the failed test did, and which file defines it. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { line, shownLine, type Shown } from "../base/text/shown";
import { projectRoot } from "../base/kit-root";
import { findScenario, labPart } from "../course/registry";
import { isScenario, type Scenario } from "../course/scenario";
import { filterEdits, findSituation, parseEdits } from "../engine/trace/edit";
import type { RunOutcome } from "../run/outcome";
import { DIMENSIONS } from "../engine/trace/dimensions";

/** Returns the file that defines a test, which may be in another lab part. Hidden and generated tests have none. */
export function findTestFile({ lab, title, body, script, isHidden }: Scenario): string | undefined {
  if (isHidden || script) return script?.file;
  // A lab part may list a copy of a scenario, with other settings.
  const origins = Object.entries(labPart(lab).modules ?? {})
    .flatMap(([file, module]) =>
      Object.values(module)
        .filter(isScenario)
        .map((each) => ({ ...each, file })),
    )
    .filter((each) => each.body === body);
  return (origins.find((each) => each.title === title) ?? origins.at(0))?.file;
}

/** A course folder holds only its own tests. The built-in ones are in the installed kit. */
export function pathInProject(file: string, project = projectRoot()): string {
  return [file, `node_modules/raftlab/${file}`].find((path) => existsSync(join(project, path))) ?? file;
}

/**
 * Returns the sentence that says what a test did, with the file that defines it.
 *
 * A test's summary describes its whole script, so it is left out if the run's edits (the changes that its token lists)
 * replaced some of the script. The edit "moves" is a user's own moves, "list" is a counterexample's steps, and "walk"
 * is random faults from the start. `auditedAtUs` is set for an audit, which replays a passing run up to that time and
 * then injects new faults.
 */
export function describeTest(
  { lab, scenario, edits, auditedAtUs }: RunOutcome,
  pathOf: (file: string) => string = pathInProject,
): Shown | undefined {
  const kinds = parseEdits(edits).map(({ kind }) => kind);
  if (kinds.includes("moves")) return undefined;
  if (findSituation(edits) !== undefined) return line`In this extra run, one fault lasts while work goes on.`;
  if (kinds.includes("list")) return line`This run is a counterexample: a list of steps replaces the test's script.`;
  // A walk with an `extent` also takes one dimension, such as the delay of messages, to a given size.
  const { extent } = filterEdits(parseEdits(edits), "walk").at(-1) ?? {};
  if (extent !== undefined)
    return shownLine(
      `This is an extra run: the tester planned random faults, and ${DIMENSIONS[extent.dimension].describe(extent.size)}.`,
    );
  if (kinds.includes("walk"))
    return line`This is an extra run: the tester replaced the test's script with faults that it chose at random.`;
  const test = findScenario(lab, scenario);
  if (test === undefined || test.isHidden) return undefined;
  const file = findTestFile(test);
  const summary = auditedAtUs === undefined ? test.summary : undefined;
  if (file === undefined) return summary === undefined ? undefined : shownLine(summary);
  const path = shownLine(pathOf(file));
  return summary === undefined ? line`Test: ${path}` : line`${shownLine(summary)} (${path})`;
}

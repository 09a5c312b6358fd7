/** Says what a failed test did, and where to read it. */
import { line, shownLine, type Shown } from "../base/text/shown";
import { findScenario, labPart } from "../course/registry";
import { isScenario, type Scenario } from "../course/scenario";
import { parseEdits } from "../engine/trace/edit";
import type { RunOutcome } from "../run/outcome";

/** Returns the file that defines a test, which may be in another lab part. Hidden and generated tests have none. */
export function fileOfTest({ lab, title, body, script, isHidden }: Scenario): string | undefined {
  if (isHidden || script) return script?.file;
  // A lab part may list a copy of a scenario, with other settings.
  const origins = Object.entries(labPart(lab).modules ?? {})
    .flatMap(([file, module]) =>
      Object.values(module)
        .filter(isScenario)
        .map((each) => ({ ...each, file })),
    )
    .filter((each) => each.body === body);
  return (origins.find((each) => title.startsWith(each.title)) ?? origins.at(0))?.file;
}

/** The summary describes the whole script, so it is left out if a walk or an audit replaced some of that script. */
export function testNote({ lab, scenario, edits, auditedAtUs }: RunOutcome): Shown | undefined {
  if (parseEdits(edits).some(({ kind }) => kind === "walk"))
    return line`This run is a walk: the tester replaced the test's script with random faults.`;
  const test = findScenario(lab, scenario);
  if (test === undefined || test.isHidden) return undefined;
  const file = fileOfTest(test);
  const summary = auditedAtUs === undefined ? test.summary : undefined;
  if (file === undefined) return summary === undefined ? undefined : shownLine(summary);
  return summary === undefined ? line`Test: ${shownLine(file)}` : line`${shownLine(summary)} (${shownLine(file)})`;
}

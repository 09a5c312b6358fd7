/**
 * Generates the source of a test file for the student's my-tests/ folder from a counterexample (a list of steps that
 * reproduces a failure). The run's narrative becomes the file's first comment.
 */
import { shownLine } from "../../base/text/shown";
import { OWN_FOLDER, type MySettings } from "../../course/own-scenario";
import { faultsOf, type Scenario } from "../../course/scenario";
import type { StepList } from "../../engine/trace/steps";
import type { RunOutcome } from "../../run/outcome";
import { renderNarrativeLines } from "./narrative-text";
import type { RunNarrative } from "./run-narrative";

const COMMENT_WIDTH = 110;

/**
 * Returns the settings that make the generated test play `list` in the same way as the original `scenario` does (see
 * extra-runs/steps/plan.ts).
 */
function deriveSettings(scenario: Scenario, list: StepList, { seed, stats }: RunOutcome): MySettings {
  const { groups, snapshotEvery, maxRaftState, asksOnce, bootWithinMs, isPunctual, hasCloseDraws } = scenario;
  // The list may use faults that the test's own script doesn't, because it may come from an audit (a passing run given
  // new faults) or a walk.
  const faults = new Set(faultsOf(scenario));
  if (scenario.abilities?.isAudited) faults.add("pause");
  if (scenario.abilities?.walkEvents && list.steps.some(({ kind }) => kind === "duplicate")) faults.add("duplicate");
  if (groups && scenario.aroundWalk) faults.add("restart");
  return {
    servers: stats.servers,
    seeds: [seed],
    faults: [...faults],
    groups,
    snapshotEvery,
    snapshotBytes: list.snapshotBytes || undefined,
    maxRaftState,
    asksOnce,
    bootWithinMs,
    isPunctual,
    hasCloseDraws,
  };
}

function formatObjectLiteral(fields: object): string {
  const defined = Object.entries(fields).filter(([, value]) => value !== undefined);
  return `{ ${defined.map(([name, value]) => `${name}: ${JSON.stringify(value)}`).join(", ")} }`;
}

export function renderOwnTest(scenario: Scenario, list: StepList, run: RunOutcome, narrative: RunNarrative): string {
  const protocol = /^([\w-]+):/.exec(run.token)?.[1];
  const comment = [
    `Keep this file in ${OWN_FOLDER}/${scenario.lab}/, and run it with make test-mine${protocol ? ` PROTOCOL=${protocol}` : ""}.`,
    ...(scenario.script
      ? [`If ${shownLine(scenario.script.file)} has laws of its own, add them to the settings below.`]
      : []),
    "This is what happened when it was exported:",
    "",
    ...renderNarrativeLines(narrative, COMMENT_WIDTH).flatMap((text) => text.split("\n")),
  ];
  return `${comment.map((row) => `// ${row}`.trimEnd()).join("\n")}
import { myCounterexample } from "raftlab/kit";

export default myCounterexample(
  ${JSON.stringify(`counterexample: ${run.violation?.title ?? scenario.title}`)},
  ${formatObjectLiteral(deriveSettings(scenario, list, run))},
  [
    // "node" gets a message from "peer". "step" is the number below at which that message was sent.
${list.steps.map((step, i) => `    /* ${i + 1} */ ${formatObjectLiteral(step)},`).join("\n")}
  ],
);
`;
}

/** Defines a student's own scenario: a file `my-tests/<lab part>/<name>.ts`, which is worth no points. */
import { parseStepList, formatStepList } from "../engine/trace/step-text";
import type { Step, StepList } from "../engine/trace/steps";
import type { Law } from "../laws/law";
import { OWN_PREFIX } from "../submission/file-name";
import { checkFields, checkNames, checkValue, listField, optional, TITLE, isWholeNumber } from "./definition";
import { isLaw } from "./lab-law";
import { scenario, type Scenario, type ScenarioData, type ScenarioDefinition } from "./scenario";

export { OWN_FOLDER, OWN_PREFIX } from "../submission/file-name";

/** The settings of your own scenario. By default the network is `reliable`, and `shows` is empty. */
export interface MySettings extends Partial<Omit<ScenarioData, "points" | "classic" | "measuresSpeed">> {
  /** The number of servers. */
  servers: number;
  /** The seeds that `make test-mine` runs. The default is 1 to 5. */
  seeds?: readonly number[];
  /** Your own laws, made with `law`. They check the run in addition to the lab part's laws. */
  laws?: readonly Law[];
}

const FIELDS = {
  seeds: optional({
    wanted: "a list of whole numbers, such as [7]",
    fits: (seeds) => Array.isArray(seeds) && seeds.length > 0 && seeds.every(isWholeNumber),
  }),
  laws: optional(listField("laws made with law()", isLaw)),
};

const SETTINGS: readonly (keyof MySettings)[] = [
  "summary",
  "servers",
  "groups",
  "seeds",
  "laws",
  "network",
  "shows",
  "goals",
  "quick",
  "grade",
  "faults",
  "bootWithinMs",
  "isPunctual",
  "hasCloseDraws",
  "asksOnce",
  "snapshotEvery",
  "snapshotBytes",
  "maxRaftState",
];

/**
 * Defines your own scenario, as the default export of a file such as `my-tests/2b/leader-away.ts`. The folder names its
 * lab part.
 *
 * @param body the test's steps. It starts when all servers have booted, and the run ends when it returns.
 */
export function myScenario(title: string, settings: MySettings, body: ScenarioDefinition["body"]): ScenarioDefinition {
  checkValue("a scenario", "the title", title, TITLE);
  checkNames(`the scenario "${title}"`, "setting", settings, SETTINGS);
  checkFields(`the scenario "${title}"`, settings, FIELDS);
  return scenario(title, { shows: [], ...settings, points: 0 }, body);
}

/** Defines a test that plays a list of steps. `raftlab export TOKEN --to test` writes such a file. */
export function myCounterexample(title: string, settings: MySettings, steps: readonly Step[]): ScenarioDefinition {
  const test = myScenario(title, settings, () => Promise.resolve());
  checkValue(`the scenario "${title}"`, "the third argument", steps, {
    wanted: "a list of steps",
    fits: Array.isArray,
  });
  const invalidIndex = steps.findIndex((step) => !isStep(step));
  if (invalidIndex >= 0)
    throw new Error(`Step ${invalidIndex + 1} of "${title}" has an unknown kind, or a missing or invalid field.`);
  const list: StepList = { servers: test.servers, snapshotBytes: test.snapshotBytes ?? 0, steps };
  return { ...test, list: parseStepList(formatStepList(list)) };
}

function isStep(step: Step): boolean {
  try {
    parseStepList(formatStepList({ servers: 1, snapshotBytes: 0, steps: [step] }));
    return true;
  } catch {
    return false;
  }
}

/**
 * The student's tests that this process has loaded, keyed by `lab/name`. A test is loaded only when a command asks for
 * it.
 */
const loaded = new Map<string, Scenario>();

/** Replaces any earlier version of the test. */
export function addOwnTest(test: Scenario): Scenario {
  loaded.set(`${test.lab}/${test.name}`, test);
  return test;
}

export function ownTest(lab: string, name: string): Scenario | undefined {
  return loaded.get(`${lab}/${name}`);
}

/** Whether a result comes from a student's own test rather than from one of the course's. */
export function isOwnResult({ scenario: name, points }: { scenario: string; points: number }): boolean {
  return points === 0 && name.startsWith(OWN_PREFIX);
}

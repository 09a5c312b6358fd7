/**
 * Adds the tests and laws that the build found in a lab part's folders, and divides the part's points among all its
 * tests.
 *
 * An added test takes its points from the part's 100, because extra points would change the maximum on every platform.
 */
import { UsageError } from "../base/usage-error";
import { keyValueLaw } from "../laws/key-value-law";
import type { Law } from "../laws/law";
import { checkNames } from "./definition";
import { guardLaw, isLaw } from "./lab-law";
import type { LabPart } from "./lab-part";
import { isScenario, type ScenarioDefinition } from "./scenario";
import { LAB_POINTS } from "../score/round-points";

/** The default exports of the files that a lab part's lab.ts doesn't list, by folder and file name. */
interface AddedExports {
  lab: string;
  modules?: LabPart["modules"];
  scenarios?: Readonly<Record<string, ScenarioDefinition>>;
  hidden?: Readonly<Record<string, ScenarioDefinition>>;
  laws?: Readonly<Record<string, Law>>;
}

/** Returns the names of the tests that a lab part's lab.ts lists, under any scope. */
function listedNames(part: LabPart): string[] {
  return [part, ...Object.values(part.scopes ?? {})].flatMap(({ scenarios = {} }) => Object.keys(scenarios));
}

/** Validates an added test at run time, because a course's files may not have been type-checked. */
function checkTest(part: LabPart, file: string, name: string, test: unknown): void {
  if (!isScenario(test)) throw new UsageError(`The default export of ${file} must be a scenario().`);
  if (!Number.isInteger(test.points)) throw new UsageError(`The points of ${file} must be a whole number.`);
  if (listedNames(part).includes(name))
    throw new UsageError(`Rename ${file}: its lab part already has a test with that name.`);
}

/**
 * Returns the lab part with the found tests appended, hidden tests last.
 *
 * @throws UsageError if a file's export doesn't match its folder, or if `walks` or a step names a test that is hidden
 *   or missing
 */
export function withAdded(part: LabPart, found: AddedExports): LabPart {
  const loadTests = (kind: "scenarios" | "hidden", flags: Pick<ScenarioDefinition, "isAdded" | "isHidden">) =>
    Object.entries(found[kind] ?? {}).map(([name, test]): [string, ScenarioDefinition] => {
      checkTest(part, `labs/${found.lab}/${kind}/${name}.ts`, name, test);
      return [name, { ...test, ...flags }];
    });
  // If lab.ts lists no tests, the files in `scenarios/` count as the lab part's own tests, not as added ones.
  const publicTests = loadTests("scenarios", Object.keys(part.scenarios).length > 0 ? { isAdded: true } : {});
  const hidden = loadTests("hidden", { isAdded: true, isHidden: true });
  const laws = Object.entries(found.laws ?? {}).map(([name, law]) => {
    if (isLaw(law)) return guardLaw({ ...law, name }, `labs/${found.lab}/laws/${name}.ts`);
    throw new UsageError(`The default export of labs/${found.lab}/laws/${name}.ts must be a law().`);
  });
  // `walks` and `steps` may name only public tests, because students can read lab.ts.
  const publicNames = [...listedNames(part), ...publicTests.map(([name]) => name)];
  checkNames(`the steps of labs/${found.lab}/lab.ts`, "public test", part.unlistedInSteps, publicNames);
  checkNames(`the field walks of labs/${found.lab}/lab.ts`, "public test of this lab part", part.walks, publicNames);
  // Guard only the course's own laws, since an error in the kit's law must not be blamed on the course.
  const guardListed = (law: Law): Law => (law === keyValueLaw ? law : guardLaw(law, `labs/${found.lab}/lab.ts`));
  return {
    ...part,
    modules: found.modules,
    ...(part.service && { service: { ...part.service, law: guardListed(part.service.law) } }),
    scenarios: { ...part.scenarios, ...Object.fromEntries([...publicTests, ...hidden]) },
    laws: [...(part.laws ?? []).map(guardListed), ...laws],
  };
}

/**
 * Divides `total` into whole numbers in proportion to `weights` (Adams's method). Each point goes to the weight with
 * the smallest relative share so far, and the earlier one wins a tie. So every test gets one point before any gets
 * two.
 */
function apportion(weights: readonly number[], total: number): number[] {
  const points = weights.map(() => 0);
  const eligible = [...weights.keys()].filter((i) => weights[i] > 0);
  for (let left = total; left > 0 && eligible.length > 0; left--)
    points[eligible.reduce((best, i) => (points[i] * weights[best] < points[best] * weights[i] ? i : best))]++;
  return points;
}

/**
 * Returns a lab part's tests with their final points. Added tests keep their points, and so do tests whose points are
 * in the settings. The other tests share the remainder of the 100 points proportionally. Exception: if the settings
 * give points but drop no test, and neither an added test nor a scope changes the list, nothing is rescaled.
 *
 * @param isScoped whether a scope has changed the list of tests
 * @param omittedPoints the points of the hidden tests, if a handout leaves some out
 */
export function withSharedPoints<T extends ScenarioDefinition>(
  tests: readonly T[],
  hasConfiguredPoints: (test: T) => boolean,
  isScoped = false,
  omittedPoints?: number,
): T[] {
  // A test changes the list if it was added, or if the settings drop it by giving it 0 points.
  const changesList = (test: T): boolean => test.isAdded ?? (hasConfiguredPoints(test) && test.points === 0);
  if (!isScoped && omittedPoints === undefined && tests.some(hasConfiguredPoints) && !tests.some(changesList))
    return [...tests];
  const sharing = tests.filter((test) => !test.isAdded && !hasConfiguredPoints(test));
  const fixedPoints = tests.reduce((sum, test) => sum + (sharing.includes(test) ? 0 : test.points), omittedPoints ?? 0);
  const points = apportion(
    sharing.map((test) => test.points),
    LAB_POINTS - fixedPoints,
  );
  // A test that doesn't share has the index -1, and so keeps its own points.
  return tests.map((test) => ({ ...test, points: points[sharing.indexOf(test)] ?? test.points }));
}

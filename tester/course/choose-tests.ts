/** Resolves the names of lab parts and tests that the user typed. */
import { findNearestName, UsageError } from "../base/usage-error";
import {
  defaultLabs,
  everyTestOf,
  findScenario,
  isLab,
  labNames,
  scenariosOf,
  testsOutsideScope,
  type Lab,
} from "./registry";

export type ListedScenario = ReturnType<typeof scenariosOf>[number];

/** @throws UsageError */
export function checkLab(lab: string): void {
  if (!isLab(lab)) throw new UsageError(`There is no lab "${lab}". The labs are ${labNames().join(", ")}.`);
}

function isPartOf(part: string, name: string): boolean {
  return part === name || part.replace(/-?.$/, "") === name;
}

/** Returns the lab part with this name, or all parts of a lab such as `2` or `vr`. @throws UsageError */
export function partsNamed(name: string): readonly Lab[] {
  const parts = labNames().filter((each) => isPartOf(each, name));
  if (parts.length === 0) checkLab(name);
  return parts;
}

/** Returns the default lab parts that this handout includes, or the handout's last part if it includes none of them. */
export function amongReleased(defaults: readonly Lab[]): readonly Lab[] {
  return defaults.some(isLab) ? defaults.filter(isLab) : defaultLabs().slice(-1);
}

/** @throws UsageError */
export function scenarioNamed(lab: string, name: string): ListedScenario {
  checkLab(lab);
  const found = findScenario(lab, name);
  if (found !== undefined) return found;
  const near = findNearestName(
    name,
    everyTestOf(lab).map((scenario) => scenario.name),
  );
  const hint = near === undefined ? "It has no tests." : `Did you mean ${lab}/${near}?`;
  throw new UsageError(`Lab ${lab} has no test "${name}". ${hint}`);
}

function scenariosNamed(what: string): readonly ListedScenario[] {
  const [lab, name, ...rest] = what.split("/");
  if (rest.length > 0) {
    throw new UsageError(
      `"${what}" is neither a lab (2a) nor a test (2a/initial-election). To run a token, use raftlab replay.`,
    );
  }
  if (name === undefined) return partsNamed(lab).flatMap((each) => scenariosOf(each));
  const scenario = scenarioNamed(lab, name);
  if (scenario.script !== undefined || everyTestOf(lab).includes(scenario)) return [scenario];
  throw new UsageError(`"${what}" isn't one of the lab part's tests. To run a token, use raftlab replay.`);
}

/**
 * Returns the named scenarios in the registry's order, without duplicates. One string may hold several names, such as
 * `"2a, 2B"`. With no names, it returns the scenarios of the default lab parts.
 */
export function chooseScenarios(names: readonly string[]): ListedScenario[] {
  const typed = names.flatMap((text) => text.toLowerCase().split(",")).map((name) => name.trim());
  const requested = typed.filter((name) => name !== "");
  const chosen = new Set((requested.length === 0 ? defaultLabs() : requested).flatMap((name) => scenariosNamed(name)));
  return labNames()
    .flatMap((lab) => everyTestOf(lab))
    .filter((scenario) => chosen.has(scenario));
}

/**
 * Returns the scenarios whose name or title contains `part`, ignoring case. If none do, it tries the tests outside the
 * scope.
 */
export function filterScenarios(scenarios: readonly ListedScenario[], part: string): ListedScenario[] {
  const requested = part.toLowerCase();
  const isMatch = ({ name, title }: ListedScenario): boolean =>
    [name, title.toLowerCase()].some((text) => text.includes(requested));
  if (scenarios.some(isMatch)) return scenarios.filter(isMatch);
  const outsideScope = labsIn(scenarios).flatMap(testsOutsideScope).filter(isMatch);
  if (outsideScope.length > 0) return outsideScope;
  const words = scenarios.flatMap(({ name }) => name.split("-"));
  throw new UsageError(`No test has "${part}" in its name. Did you mean "${findNearestName(requested, words)}"?`);
}

/** Returns the name that selects a test, such as 2a/initial-election. */
export function fullName({ lab, name }: { lab: string; name: string }): string {
  return `${lab}/${name}`;
}

/** Returns the lab parts of these tests or results, each once, in the order in which they first appear. */
export function labsIn(tests: readonly { lab: string }[]): string[] {
  return [...new Set(tests.map(({ lab }) => lab))];
}

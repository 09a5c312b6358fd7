/**
 * Finds a student's own tests, the files in my-tests/, and loads the scenarios among them. The grading commands never
 * use this module.
 */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { findNearestName, UsageError } from "../../base/usage-error";
import { projectRoot } from "../../base/kit-root";
import { readText } from "../../base/read-text";
import { checkLab, chooseScenarios, scenarioNamed, type ListedScenario } from "../../course/choose-tests";
import { everyTestOf, isLab, labNames } from "../../course/registry";
import { NAME } from "../../course/definition";
import { OWN_FOLDER, OWN_PREFIX } from "../../course/own-scenario";
import { DEFAULT_IMPL } from "../../report/run-commands";
import { loadOwnTest } from "../../run/own-scenarios/own-test";
import { isTestFile } from "../../submission/file-name";
import { compileOwn } from "./compile-own";

/** The name that selects all of the student's own tests, as in `make test-mine`. */
const MINE = "mine";

/** The jest suite that exists only to list the scenarios in an editor. */
const SCENARIO_SUITE = `${OWN_FOLDER}/scenarios.test.ts`;

/** Whether `names` selects all of the student's own tests and nothing else. */
export function isMine(names: readonly string[]): boolean {
  return names.join().toLowerCase() === MINE && !isLab(MINE);
}

/** Returns the TypeScript files under a folder, sorted. Skips dotfiles, which editors and operating systems create. */
function filesBelow(root: string, folder: string): string[] {
  if (!existsSync(join(root, folder))) return [];
  return readdirSync(join(root, folder), { withFileTypes: true })
    .filter(({ name }) => !name.startsWith(".") && name !== "node_modules")
    .flatMap((item) => (item.isDirectory() ? filesBelow(root, `${folder}/${item.name}`) : [`${folder}/${item.name}`]))
    .filter((file) => /(?<!\.d)\.ts$/.test(file))
    .sort();
}

export function ownFilesIn(folder: string): string[] {
  return filesBelow(folder, ".");
}

/** Returns the student's jest tests, including those beside the code, relative to the project's folder. */
export function ownJestFiles(root = projectRoot()): string[] {
  const files = [OWN_FOLDER, DEFAULT_IMPL].flatMap((folder) => filesBelow(root, folder));
  return files.filter((file) => isTestFile(file) && file !== SCENARIO_SUITE);
}

function isTestOfCourse(lab: string, name: string): boolean {
  return everyTestOf(lab).some((test) => test.name === name);
}

/** Returns the scenario in a file, or an empty list for a helper file. */
function loadScenarioFile(root: string, file: string): ListedScenario[] {
  const [, lab, stem, ...deeper] = file.replace(/\.ts$/, "").split("/");
  if (!isLab(lab) || stem === undefined || deeper.length > 0) {
    if (!/^export default (myS|s)cenario\(/m.test(readText(root, file))) return [];
    const folders = labNames().map((each) => `${each}/`);
    throw new UsageError(`Move ${file} into the folder of its lab part in ${OWN_FOLDER}/: ${folders.join(", ")}.`);
  }
  const name = `${OWN_PREFIX}${stem}`;
  if (!NAME.fits(stem)) throw new UsageError(`Rename ${file}: the name of a scenario must be ${NAME.wanted}.`);
  if (isTestOfCourse(lab, name))
    throw new UsageError(`Rename ${file}: the course already has a test named ${lab}/${name}.`);
  return [loadOwnTest(lab, name, compileOwn(root, file))];
}

function scenarioFiles(root: string): string[] {
  return filesBelow(root, OWN_FOLDER).filter((file) => !isTestFile(file));
}

/** @throws UsageError if a file is invalid */
export function loadOwnScenarios(root = projectRoot()): ListedScenario[] {
  return scenarioFiles(root).flatMap((file) => loadScenarioFile(root, file));
}

function isOwn(lab: string, name = ""): boolean {
  return name.startsWith(OWN_PREFIX) && !isTestOfCourse(lab, name);
}

/** Returns the test with this name, which is either the course's or the student's own. @throws UsageError */
export function findTestByName(lab: string, name: string, root = projectRoot()): ListedScenario {
  if (!isOwn(lab, name)) return scenarioNamed(lab, name);
  checkLab(lab);
  const file = `${OWN_FOLDER}/${lab}/${name.slice(OWN_PREFIX.length)}.ts`;
  const files = scenarioFiles(root);
  if (files.includes(file)) return loadScenarioFile(root, file)[0];
  const suggestion = files.length === 0 ? "" : ` Did you mean ${findNearestName(file, files)}?`;
  throw new UsageError(`The test ${lab}/${name} needs the file ${file}, which doesn't exist.${suggestion}`);
}

/** Like `chooseScenarios`, but also accepts the student's own tests, which come last. @throws UsageError */
export function chooseTests(names: readonly string[]): ListedScenario[] {
  const requested = new Set(names.flatMap((text) => text.toLowerCase().split(",")).map((name) => name.trim()));
  const own = [...requested].map((name) => name.split("/")).filter(([lab, name, more]) => !more && isOwn(lab, name));
  const hasAll = !isLab(MINE) && requested.delete(MINE);
  if (!hasAll && own.length === 0) return chooseScenarios(names);
  const others = [...requested].filter((name) => name !== "" && !own.some((each) => each.join("/") === name));
  const mine = hasAll ? loadOwnScenarios() : own.map(([lab, name]) => findTestByName(lab, name));
  return [...(others.length === 0 ? [] : chooseScenarios(others)), ...mine];
}

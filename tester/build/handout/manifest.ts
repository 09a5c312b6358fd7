/**
 * Generates a handout's package.json and its lock file. The packages are pinned to the versions that the kit was tested
 * with. npm rewrites both files in a student's clone, so they don't depend on which lab parts are released.
 */
import { unique } from "../../base/lists";
import { wholeLabOf } from "../../base/whole-lab";
import { HANDOUT_PACKAGE } from "../../base/kit-root";
import { builtPath } from "../../base/outputs";
import { formatJsonFile } from "../../base/text/json";
import { labNames } from "../../course/registry";
import type { Release } from "../course-sources/release";
import { LAUNCHER } from "../launcher";
import { deriveLock } from "../lock-part";
import { kitLock, kitManifest, versionsOf, type KitManifest } from "../runtime-lock";
import type { HandoutForm } from "./earlier";
import { DESCRIPTION, INSTALLED } from "./selection";
import type { TesterPackage } from "./tester-package";

type HandoutScripts = Record<string, string>;

/** The packages for the student's own jest tests and the editor's test view, and the one that unpacks the tester. */
const TOOLS = ["@types/jest", "@types/node", "jest", "nanotar", "ts-jest"];

const RAFTLAB = `node ${HANDOUT_PACKAGE}/${LAUNCHER}`;
const UNPACK = `${HANDOUT_PACKAGE}/unpack.cjs`;

const JEST_CONFIG = {
  projects: ["<rootDir>/labs/jest.config.json", "<rootDir>/my-tests/jest.config.json"],
  preset: `./${HANDOUT_PACKAGE}/jest-preset.cjs`,
  maxWorkers: 1,
  testSequencer: `<rootDir>/${HANDOUT_PACKAGE}/${builtPath("sequencer.js")}`,
  testTimeout: 60_000,
  transform: {},
  watchman: false,
};

const TYPES = "tsc --noEmit -p starter";

/** Returns the scripts that test, watch and submit each lab part. npm has no patterns like make's `test-%`. */
function labScripts(): HandoutScripts {
  const parts = labNames();
  const labs = unique([...parts, ...parts.map(wholeLabOf)]).sort();
  return Object.fromEntries([
    ...[...labs, "mine"].map((name) => [`test-${name}`, `${RAFTLAB} test ${name} --variables`]),
    ...[...parts, "mine"].map((name) => [`watch-${name}`, `${RAFTLAB} test ${name} --watch`]),
    ...labs.map((lab) => [`submit-${lab}`, `${RAFTLAB} submit-check ${lab} --push`]),
  ]) as HandoutScripts;
}

export function scriptsOf(kit: KitManifest): HandoutScripts {
  const commands = ["replay", "shrink", "fixed", "hint", "live", "submit-check"];
  return {
    check: `${RAFTLAB} submit-check && ${TYPES}`,
    test: `${RAFTLAB} test --part-by-part --variables`,
    start: `${RAFTLAB} test --watch --part-by-part`,
    watch: `${RAFTLAB} test --watch`,
    update: `node ${HANDOUT_PACKAGE}/update.cjs`,
    ...labScripts(),
    preexplorer: `node ${HANDOUT_PACKAGE}/install.cjs`,
    explorer: kit.scripts.explorer,
    ...Object.fromEntries(commands.map((name) => [name, `${RAFTLAB} ${name}`])),
    // An editor needs the tester's types. After `npm install NAME`, npm runs only the second of these hooks.
    postinstall: `node ${UNPACK}`,
    dependencies: `node ${UNPACK}`,
  };
}

/** Sorts the keys as npm does, so that `npm install` moves no entry. */
function inNpmOrder<T>(record: Readonly<Record<string, T>>): Record<string, T> {
  return Object.fromEntries(Object.entries(record).sort(([a], [b]) => a.localeCompare(b, "en")));
}

/** Returns the texts of both files, keyed by path. */
export function generateManifests(
  { root }: Release,
  { locked }: TesterPackage,
  form: HandoutForm,
): Record<string, string> {
  const kit = kitManifest(root);
  const kitLockFile = kitLock(root);
  const tools = versionsOf(TOOLS, kitLockFile);
  const identity = { name: "raft-labs", version: "1.0.0" };
  const dependencies = inNpmOrder({ ...tools, raftlab: `file:${HANDOUT_PACKAGE}` });
  const needs = { license: kit.license, engines: kit.engines, dependencies };
  const manifest = {
    ...identity,
    private: true,
    description: DESCRIPTION,
    scripts: scriptsOf(kit),
    ...needs,
    overrides: kit.overrides,
    jest: JEST_CONFIG,
    ...(!form.hints && { raftlab: { hints: false } }),
  };
  const others = deriveLock({ dependencies: { ...locked.dependencies, ...tools } }, kitLockFile).packages;
  const packages = inNpmOrder({
    ...others,
    "": { ...identity, hasInstallScript: true, license: kit.license, dependencies, engines: kit.engines },
    [INSTALLED]: { resolved: HANDOUT_PACKAGE, link: true },
    [HANDOUT_PACKAGE]: locked,
  });
  const lock = { ...identity, lockfileVersion: kitLockFile.lockfileVersion, requires: true, packages };
  return { "package.json": formatJsonFile(manifest), "package-lock.json": formatJsonFile(lock) };
}

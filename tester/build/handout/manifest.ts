/**
 * Generates a handout's package.json and its lock file. The packages are pinned to the versions that the kit was tested
 * with.
 */
import { builtPath } from "../../base/outputs";
import { jsonFile } from "../../base/text/json";
import type { Release } from "../course/release";
import { labScripts } from "../lab-scripts";
import { lockFor } from "../lock-part";
import { kitLock, kitManifest, versionsOf, type KitManifest } from "../runtime-lock";
import type { HandoutForm } from "./earlier";
import { DESCRIPTION, FORWARDER, INSTALLED } from "./selection";
import type { TesterPackage } from "./tester-package";

type HandoutScripts = Record<string, string>;

/** The packages for the student's own jest tests and the editor's test view. */
const FOR_JEST = ["@types/jest", "@types/node", "jest", "ts-jest"];

const JEST_CONFIG = {
  projects: ["<rootDir>/labs/jest.config.json", "<rootDir>/my-tests/jest.config.json"],
  maxWorkers: 1,
  testSequencer: `<rootDir>/${INSTALLED}/${builtPath("sequencer.js")}`,
  testTimeout: 60_000,
  transform: {},
  watchman: false,
};

const TYPES = "tsc --noEmit -p starter";

function scriptsOf(labs: readonly string[], kit: KitManifest): HandoutScripts {
  const commands = ["replay", "shrink", "fixed", "hint", "live", "submit-check"];
  return {
    check: `raftlab submit-check && ${TYPES}`,
    test: "raftlab test --part-by-part --variables",
    start: "raftlab test --watch --part-by-part",
    watch: "raftlab test --watch",
    ...labScripts(labs, "raftlab"),
    explorer: kit.scripts.explorer,
    ...Object.fromEntries(commands.map((name) => [name, `raftlab ${name}`])),
  };
}

/**
 * Returns the scripts of released handouts that built the tester from its sources. A handout with sources keeps them
 * working.
 */
function oldScriptsOf(kit: KitManifest): HandoutScripts {
  const build = `node ${FORWARDER}`;
  const builds = ["build", "build:host", "build:inside", "build:page"];
  const hooks = ["prepare", "precheck", "preexplorer", "prelab", "pretest"];
  return {
    types: TYPES,
    lab: kit.scripts["jest:labs"],
    "jest:labs": kit.scripts["jest:labs"],
    "jest:kit": "raftlab doctor",
    ...Object.fromEntries([...builds, ...hooks].map((name) => [name, build])),
  };
}

/** Returns the texts of both files, keyed by path. */
export function manifestsOf(
  { root, labs }: Release,
  { locked }: TesterPackage,
  form: HandoutForm,
): Record<string, string> {
  const kit = kitManifest(root);
  const whole = kitLock(root);
  const tools = versionsOf(FOR_JEST, whole);
  const title = { name: "raft-labs", version: "1.0.0" };
  const needs = { license: kit.license, engines: kit.engines, dependencies: { ...tools, raftlab: locked.resolved } };
  const manifest = {
    ...title,
    private: true,
    description: DESCRIPTION,
    scripts: { ...scriptsOf(labs, kit), ...(!form.packed && oldScriptsOf(kit)) },
    ...needs,
    overrides: kit.overrides,
    jest: JEST_CONFIG,
    ...(!form.hints && { raftlab: { hints: false } }),
  };
  const others = lockFor({ dependencies: { ...locked.dependencies, ...tools } }, whole).packages;
  const packages = { ...others, "": { ...title, ...needs }, [INSTALLED]: locked };
  const lock = { ...title, lockfileVersion: whole.lockfileVersion, requires: true, packages };
  return { "package.json": jsonFile(manifest), "package-lock.json": jsonFile(lock) };
}

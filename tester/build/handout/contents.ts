/** The students' repository, as a function of the kit's files alone: the same kit gives the same bytes. */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { OUTPUTS, outputsOf, packagesFor } from "../../base/outputs";
import { closureOf, packagesIn } from "../sources";
import { lockFor, type LockFile } from "../runtime-lock";
import { labPart, labNames } from "../../course/registry";
import { courseSettings } from "../../grade/settings";
import { UsageError } from "../../base/usage-error";
import type { Contents } from "../../base/written-folder";
import { forCourse } from "./course-text";
import {
  DESCRIPTION,
  FIELDS_LEFT_OUT,
  KIT_TARGETS,
  NEVER_LOADED,
  OWN_SCRIPTS,
  OWN_TARGETS,
  READ_LATER,
  SCRIPTS,
  TAKEN,
  TOOLS,
} from "./selection";
import { jsonFile } from "../../base/text/json";

/** The README that students get. */
export const README = "tester/build/handout/README.md";

/** What an instructor decides about a handout. */
export interface HandoutChoice {
  /** Whether students may ask for hints. */
  hints: boolean;
}

const ALL: HandoutChoice = { hints: true };

/** What package.json says to the tester; nothing where all is as usual. */
export function settingsOf({ hints }: HandoutChoice): { raftlab?: { hints: false } } {
  return hints ? {} : { raftlab: { hints: false } };
}

type Texts = Readonly<Record<string, string>>;

/** Of package.json, what is read or changed here. */
interface Manifest {
  name: string;
  version: string;
  description: string;
  license: string;
  bin: object;
  engines: object;
  scripts: Texts;
  dependencies: Texts;
  overrides: Texts;
}

/** All files at or below a path, with slashes; names that begin with a dot only where they are named. */
export function filesAt(root: string, path: string): string[] {
  if (!statSync(join(root, path)).isDirectory()) return [path];
  const names = readdirSync(join(root, path)).filter((name) => !name.startsWith("."));
  return names.flatMap((name) => filesAt(root, `${path}/${name}`));
}

/** @param files what the handout has of the kit */
function manifestOf(root: string, files: Iterable<string>, choice: HandoutChoice): Manifest {
  const kit = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as Manifest;
  const needed = new Set([...packagesIn(root, files), ...packagesFor("handout"), ...TOOLS]);
  const only = (texts: Texts, isKept: (name: string) => boolean) =>
    Object.fromEntries(Object.entries(texts).filter(([name]) => isKept(name)));
  return {
    ...(Object.fromEntries(Object.entries(kit).filter(([name]) => !FIELDS_LEFT_OUT.includes(name))) as typeof kit),
    description: DESCRIPTION,
    scripts: { ...only(kit.scripts, (name) => SCRIPTS.test(name)), ...OWN_SCRIPTS },
    dependencies: only(kit.dependencies, (name) => needed.has(name)),
    ...settingsOf(choice),
  };
}

/** The part of the kit's lock file that the handout's packages need. */
function lockOf(root: string, { name, version, license, dependencies, bin, engines }: Manifest): object {
  const whole = JSON.parse(readFileSync(join(root, "package-lock.json"), "utf8")) as LockFile;
  const top = { name, version, license, dependencies, bin, engines };
  const { lockfileVersion, packages } = lockFor(top, whole, NEVER_LOADED);
  return { name, version, lockfileVersion, requires: true, packages };
}

/** Without folders that a handout lacks. */
function tsconfigOf(root: string): object {
  const config = JSON.parse(readFileSync(join(root, "tsconfig.json"), "utf8")) as {
    include: string[];
    exclude: string[];
  };
  const stays = (path: string) => !path.startsWith("solutions-private") && !path.startsWith("tester/run/");
  return { ...config, include: config.include.filter(stays), exclude: config.exclude.filter(stays) };
}

function jestConfigOf(root: string): object {
  const config = JSON.parse(readFileSync(join(root, "tester/jest.config.json"), "utf8")) as { testMatch: string[] };
  return { ...config, testMatch: config.testMatch.filter((path) => !path.includes("solutions-private")) };
}

function makefileOf(root: string): string {
  const text = readFileSync(join(root, "Makefile"), "utf8");
  if (text.split(KIT_TARGETS).length !== 2)
    throw new Error(`the Makefile must have the line "${KIT_TARGETS.trim()}" once`);
  return text.replace(KIT_TARGETS, OWN_TARGETS);
}

/** @throws UsageError where the starter lacks a gap: then it is somebody's solution */
export function checkGaps(root: string): void {
  for (const file of new Set(labNames().flatMap((lab) => labPart(lab).gaps))) {
    const text = readFileSync(join(root, file), "utf8");
    const missing = labNames().filter((lab) => labPart(lab).gaps.includes(file) && !text.includes(`todo("${lab}", `));
    if (missing.length > 0)
      throw new UsageError(
        `${file} has no gap left for lab ${missing.join(", ")}. Restore the starter, so that students don't get a solution.`,
      );
  }
}

/**
 * Every file of a handout made from the kit in `root`.
 * @throws UsageError where the starter holds a solution
 */
export function handoutOf(root: string, choice: HandoutChoice = ALL): Contents {
  checkGaps(root);
  const entries = outputsOf("handout").map((name) => OUTPUTS[name].entry);
  const files = new Set([
    ...TAKEN.filter((path) => existsSync(join(root, path))).flatMap((path) => filesAt(root, path)),
    ...closureOf(root, [...entries, ...READ_LATER]),
  ]);
  const manifest = manifestOf(root, files, choice);
  const settings = courseSettings();
  const contents = new Map(
    [...files].sort().map((file) => [file, forCourse(file, readFileSync(join(root, file)), settings)]),
  );
  contents.set("README.md", readFileSync(join(root, README)));
  contents.set("Makefile", Buffer.from(makefileOf(root)));
  contents.set("package.json", Buffer.from(jsonFile(manifest)));
  contents.set("package-lock.json", Buffer.from(jsonFile(lockOf(root, manifest))));
  contents.set("tsconfig.json", Buffer.from(jsonFile(tsconfigOf(root))));
  contents.set("tester/jest.config.json", Buffer.from(jsonFile(jestConfigOf(root))));
  return contents;
}

/** Fills in a course's raftlab.config.ts with the kit's defaults, so that existing courses needn't add new settings. */
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { isObject } from "../../course/definition";
import { builtPath } from "../../base/outputs";
import { mistakeAt } from "../../base/mistake";
import { readTextOrEmpty } from "../../base/read-text";
import { SETTINGS_FILE } from "../../base/kit-root";
import type { UsageError } from "../../base/usage-error";
import { bundleCourseSource, runCourseBundle } from "../../grade/course-code";
import type { Settings } from "../../grade/settings";
import type { CourseSettings } from "../../settings";
import { SETTING_NAMES, formatSettings } from "../course-sources/settings-text";
import { Remembered } from "./remembered";

/**
 * Groups of settings in which each missing member gets its default. Any other setting replaces its default entirely.
 */
const GROUPS = ["", ".bounds", ".grading", ".grading.pages", ".grading.late"];

function fillInDefaults(given: unknown, defaults: unknown, path = ""): unknown {
  if (given === undefined) return defaults;
  if (!GROUPS.includes(path) || !isObject(given) || !isObject(defaults)) return given;
  const names = Object.keys({ ...defaults, ...given });
  return Object.fromEntries(
    names.map((name) => [name, fillInDefaults(given[name], defaults[name], `${path}.${name}`)]),
  );
}

/** Returns an error for the settings file. Its line is found by searching the file for each of `words` in turn. */
export function mistakeInSettings(course: string, words: readonly string[], text: string): UsageError {
  const source = readTextOrEmpty(course, SETTINGS_FILE);
  const code = source.replace(/^\s*(\/\/.*|\/\*[^]*?\*\/)/gm, (comment) => comment.replace(/[^\n]/g, " "));
  const at = words.reduce((from, word) => Math.max(from, code.indexOf(word, from)), -1);
  return mistakeAt(SETTINGS_FILE, at < 0 ? undefined : code.slice(0, at).split("\n").length, text);
}

/** The settings run in every command, since they may read the environment. Only their compiled code is remembered. */
function compileSettings(course: string): string {
  const last = new Remembered(course, "settings", readTextOrEmpty(course, SETTINGS_FILE));
  const remembered = last.get();
  if (remembered !== undefined) return remembered;
  const { code, isAlone } = bundleCourseSource(course, SETTINGS_FILE);
  return isAlone ? last.set(code) : code;
}

/**
 * Returns the source of a raftlab.config.ts with all settings.
 *
 * @throws UsageError if the course's file fails to run, or has an unknown export
 */
export function generateCompleteSettings(kit: string, course: string): string {
  const given: Partial<CourseSettings> = existsSync(join(course, SETTINGS_FILE))
    ? runCourseBundle(compileSettings(course), course)
    : {};
  const unknownName = Object.keys(given).find((name) => !SETTING_NAMES.some((known) => known === name));
  if (unknownName !== undefined)
    throw mistakeInSettings(
      course,
      [unknownName],
      `The export "${unknownName}" is not a setting. The settings are ${SETTING_NAMES.join(", ")}`,
    );
  const built = join(kit, builtPath("settings.js"));
  return formatSettings(fillInDefaults(given, createRequire(built)(built)) as Settings);
}

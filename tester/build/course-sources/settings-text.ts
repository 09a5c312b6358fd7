/**
 * Generates raftlab.config.ts from its values. This drops the instructor's comments and code, which may mention hidden
 * tests.
 */
import type { Settings } from "../../grade/settings";

const TYPES: Readonly<Record<keyof Settings, string>> = {
  bounds: "Bounds",
  raft: "RaftRules",
  scope: "Scope",
  tests: "Record<string, TestSettings>",
  grading: "Grading",
  playground: "string",
  givenAway: "readonly string[]",
  approvedFiles: "readonly string[]",
};

export const SETTING_NAMES = Object.keys(TYPES) as readonly (keyof Settings)[];

export function formatSettings(settings: Readonly<Partial<Record<keyof Settings, unknown>>>): string {
  const head = `/** The settings of your course. The grader has its own copy. */
import type { Bounds, Grading, RaftRules, Scope, TestSettings } from "./tester/settings";`;
  const values = SETTING_NAMES.filter((name) => settings[name] !== undefined).map(
    (name) => `export const ${name}: ${TYPES[name]} = ${JSON.stringify(settings[name], null, 2)};`,
  );
  return `${[head, ...values].join("\n\n")}\n`;
}

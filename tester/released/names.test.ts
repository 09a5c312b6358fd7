/** Checks that every name that the last release's manual offers still exists. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Command } from "commander";
import * as api from "../api";
import * as kit from "../kit";
import { program } from "../cli";
import { kitRoot } from "../base/kit-root";
import { labNames, scenariosOf } from "../course/registry";
import { parseEdits } from "../engine/trace/edit";
import { checkEdits } from "../extra-runs/audits/stories/library";
import names from "./files/names.json";

/** Lists a command with its subcommands and options: `live load`, `live load --clients`, and so on. */
function usesOf(command: Command, words: string): string[] {
  const within = command.commands.flatMap((each) => usesOf(each, `${words} ${each.name()}`.trim()));
  return [words, ...command.options.map(({ long }) => `${words} ${long}`), ...within];
}

const without = (names: readonly string[], known: readonly string[]) => names.filter((name) => !known.includes(name));

test("every command and option still exists", () => {
  expect(without(names.commands, usesOf(program(), ""))).toEqual([]);
});

test.each(names.continuations)("a token can still name the continuation %s", (name) => {
  expect(parseEdits(`q412.7.${name}`)).toMatchObject([{ n: 412, draw: 7, names: [expect.any(String)] }]);
  expect(() => checkEdits(`q412.7.${name}`)).not.toThrow();
});

test("every make target still exists", () => {
  const rules = execFileSync("make", ["--print-data-base", "--dry-run", "help"], { cwd: kitRoot(), encoding: "utf8" });
  expect(without(names.targets, rules.match(/^[a-z][\w-]*(?=:)/gm)!)).toEqual([]);
});

test("every npm script, export and test still exists", () => {
  const { scripts } = JSON.parse(readFileSync(join(kitRoot(), "package.json"), "utf8")) as { scripts: object };
  const tests = labNames().flatMap((lab) => scenariosOf(lab).map(({ name }) => `${lab}/${name}`));
  expect(without(names.scripts, Object.keys(scripts))).toEqual([]);
  expect(without(names.exports, Object.keys(api))).toEqual([]);
  expect(without(names.kit, Object.keys(kit))).toEqual([]);
  expect(without(names.tests, tests)).toEqual([]);
});

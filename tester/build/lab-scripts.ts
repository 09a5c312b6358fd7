/** Generates the labs' npm scripts, which package.json must list one by one. `npm run lab-scripts` regenerates them. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { jsonFile } from "../base/text/json";
import { findLabs } from "./course/lab-files";

type Scripts = Readonly<Record<string, string>>;

/** Matches the names of the lab scripts: `test-2a`, `test-2`, `watch-2a`, `test-vr-1`. */
const LAB_SCRIPT = /^(pretest|test|watch)-/;

export function labParts(root: string): string[] {
  return findLabs(root).map(({ lab }) => lab);
}

/** Returns these parts plus the labs that they belong to: `2` for `2a`, and `vr` for `vr-1`. The Makefile uses the same rule. */
export function withWholeLabs(parts: readonly string[]): string[] {
  return [...new Set([...parts, ...parts.map((part) => part.replace(/(\d)[a-z]$|-\d$/, "$1"))])].sort();
}

/** In the jest patterns, `./` keeps jest from also matching the names of the folders above the kit. */
function scriptsOf(parts: readonly string[]): Scripts {
  const tests = withWholeLabs(parts).flatMap((name) => [
    [`pretest-${name}`, "npm run --silent build"],
    [`test-${name}`, `npm run --silent jest:labs -- ./labs/${name}`],
  ]);
  const watches = parts.map((part) => [`watch-${part}`, `npm run --silent watch -- ${part}`]);
  const mine = [
    ["pretest-mine", "npm run --silent build"],
    ["test-mine", "node .raftlab/cli.js test mine --variables"],
    ["watch-mine", "npm run --silent watch -- mine"],
  ];
  return Object.fromEntries([...tests, ...watches, ...mine]) as Scripts;
}

/** Returns `scripts` with its lab scripts replaced by those for these lab parts, which come last. */
export function withLabScripts(parts: readonly string[], scripts: Scripts): Scripts {
  const others = Object.entries(scripts).filter(([name]) => !LAB_SCRIPT.test(name));
  return { ...Object.fromEntries(others), ...scriptsOf(parts) };
}

function rewrite(root: string): void {
  const file = join(root, "package.json");
  const manifest = JSON.parse(readFileSync(file, "utf8")) as { scripts: Scripts };
  const scripts = withLabScripts(labParts(root), manifest.scripts);
  writeFileSync(file, jsonFile({ ...manifest, scripts }));
}

if (require.main === module) rewrite(join(__dirname, "..", ".."));

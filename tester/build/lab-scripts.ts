/**
 * Generates the labs' npm scripts, which package.json must list one by one. `npm run lab-scripts` regenerates them.
 *
 * Students know `npm run test-2a`, but npm has no patterns like make's `test-%`. The scripts follow the folders of
 * `labs/`, and a test fails if they are outdated.
 */
import { wholeLabOf } from "../base/whole-lab";
import { findLabs } from "./course-sources/lab-files";

export type NpmScripts = Readonly<Record<string, string>>;

/** The script that starts the command, relative to the kit. */
export const LAUNCHER = "tester/build/raftlab.cjs";

/** Matches the names of the lab scripts: `test-2a`, `test-2`, `watch-2a`, `test-vr-1`. */
const LAB_SCRIPT = /^(test|watch)-/;

export function labParts(root: string): string[] {
  return findLabs(root).map(({ lab }) => lab);
}

function withWholeLabs(parts: readonly string[]): string[] {
  return [...new Set([...parts, ...parts.map(wholeLabOf)])].sort();
}

/**
 * Returns the scripts that test these lab parts and the student's own tests. `raftlab` is the command that starts the
 * tester.
 */
export function labScripts(parts: readonly string[], raftlab: string): NpmScripts {
  const tests = [...withWholeLabs(parts), "mine"].map((name) => [
    `test-${name}`,
    `${raftlab} test ${name} --variables`,
  ]);
  const watches = [...parts, "mine"].map((name) => [`watch-${name}`, `${raftlab} test ${name} --watch`]);
  return Object.fromEntries([...tests, ...watches]) as NpmScripts;
}

/** Returns `scripts` with its lab scripts replaced by those for these lab parts, which come last. */
export function withLabScripts(parts: readonly string[], scripts: NpmScripts): NpmScripts {
  const others = Object.entries(scripts).filter(([name]) => !LAB_SCRIPT.test(name));
  return {
    ...Object.fromEntries(others),
    ...labScripts(parts, `node ${LAUNCHER}`),
  };
}

/** A handout's npm scripts. Students know `npm run test-2a`, but npm has no patterns like make's `test-%`. */
import { wholeLabOf } from "../base/whole-lab";

export type NpmScripts = Readonly<Record<string, string>>;

/** The script that starts the command, relative to the kit. */
export const LAUNCHER = "tester/build/raftlab.cjs";

export function withWholeLabs(parts: readonly string[]): string[] {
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

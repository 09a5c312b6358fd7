/** Runs the hostile programs in every sandbox, under this Node and each one that `npm run nodes` has installed. */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../tester/base/kit-root";
import { BUILT } from "../../tester/base/outputs";
import { inTurn, run, say } from "./commands";

const JEST = ["node_modules/jest/bin/jest.js", "--config", "tester/jest.config.json", "--watchman=false"];
const TESTS = ["--testPathIgnorePatterns", "/node_modules/", "--testPathPatterns", "hostile/zoo\\..*test"];

/** @returns the exit code */
export function runZoo(): number {
  const folder = join(kitRoot(), BUILT, "nodes", "node_modules");
  const installed = existsSync(folder) ? readdirSync(folder).filter((name) => /^node\d+$/.test(name)) : [];
  const nodes = [process.execPath, ...installed.map((name) => join(folder, name, "bin", "node"))];
  const steps = nodes.flatMap((node) => ["none", "process", "strict"].map((sandbox) => ({ node, sandbox })));
  return inTurn(steps, ({ node, sandbox }) => {
    say(`${node}, sandbox ${sandbox}`);
    return run(node, [...JEST, ...TESTS], { WHOLE: "1", SANDBOX: sandbox });
  });
}

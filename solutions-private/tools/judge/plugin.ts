/**
 * Registers the runner with Stryker, which creates it in a process whose working directory is the instrumented copy of
 * the kit.
 */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, resolve } from "node:path";
import { compileFunction } from "node:vm";
import { Instruments } from "./instruments";
import { Runner } from "./runner";
import { collect } from "./tests";

function createRunner(options: { bundle: string }): Runner {
  const filename = resolve(options.bundle);
  const scope = { require: createRequire(filename), module: {}, __filename: filename, __dirname: dirname(filename) };
  const evaluate = compileFunction(readFileSync(filename, "utf8"), Object.keys(scope), { filename });
  const load = (globals: object): void => {
    Object.assign(globalThis, globals);
    evaluate(...Object.values(scope));
  };
  const instruments = new Instruments();
  Object.assign(globalThis, { __stryker__: instruments });
  return new Runner(() => collect(load), instruments);
}

export const strykerPlugins = [
  { kind: "TestRunner", name: "bundle", factory: Object.assign(createRunner, { inject: ["options"] }) },
];

export const strykerValidationSchema = { properties: { bundle: { type: "string" } } };

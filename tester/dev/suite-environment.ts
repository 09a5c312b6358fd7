/**
 * The jest environment for the kit's own suites. Each suite gets fresh globals and modules, as in jest's default
 * environment, but at lower cost: a worker compiles each module once, the globals have no proxy, promises have no async
 * hooks, and suites share compile and type-check results. jest has no options for any of this, so this file patches
 * Node's functions.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import { join } from "node:path";
import vm from "node:vm";
import type { EnvironmentContext, JestEnvironmentConfig } from "@jest/environment";
import { TestEnvironment } from "jest-environment-node";
import "./shared-gate.cjs";

const { compileFunction, createContext } = vm;

/**
 * The vm contexts of the suites. Only code compiled for these is cached, not code for a context that a test creates.
 */
const suiteContexts = new WeakSet<vm.Context>();

/** The latest script of each file. V8 shares a script's bytecode between all contexts that run it. */
const scripts = new Map<string, { text: string; script: vm.Script }>();

function scriptOf(filename: string, code: string, parameters: readonly string[]): vm.Script {
  const kept = scripts.get(filename);
  if (kept?.text === code) return kept.script;
  const wrapped = `(function (${parameters.join()}) {\n${code.replace(/^#!/, "//")}\n})`;
  const script = new vm.Script(wrapped, { filename, lineOffset: -1 });
  scripts.set(filename, { text: code, script });
  return script;
}

vm.compileFunction = (code, parameters = [], options = {}) => {
  const { parsingContext, filename } = options;
  const isModule = parsingContext !== undefined && suiteContexts.has(parsingContext) && filename !== undefined;
  if (!isModule) return compileFunction(code, parameters, options);
  return scriptOf(filename, code, parameters).runInContext(parsingContext) as ReturnType<typeof compileFunction>;
};

/**
 * jest stores the running test in an AsyncLocalStorage, which makes Node call a hook for every promise of every
 * simulated server. Our tests run sequentially, so a plain variable is enough.
 */
const { run, getStore } = AsyncLocalStorage.prototype;
const runningTests = new WeakMap<object, unknown>();

AsyncLocalStorage.prototype.run = function (this: object, store: unknown, work: () => Promise<unknown>, ...rest: []) {
  const isJests = typeof store === "object" && store !== null && "test" in store;
  if (!isJests) return run.call(this, store, work, ...rest);
  const before = runningTests.get(this);
  runningTests.set(this, store);
  return work().finally(() => runningTests.set(this, before));
} as typeof run;

AsyncLocalStorage.prototype.getStore = function (this: object): unknown {
  return runningTests.get(this) ?? getStore.call(this);
};

for (const preload of ["shared-gate.cjs", "quick-start.cjs"])
  process.env.NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ""} --require=${JSON.stringify(join(__dirname, preload))}`;

export default class SuiteEnvironment extends TestEnvironment {
  constructor(config: JestEnvironmentConfig, context: EnvironmentContext) {
    // A suite that tests the compile and type-check processes opts out with @own-gate in its first comment.
    process.env.SHARED_GATE = "own-gate" in context.docblockPragmas ? "" : (process.env.SHARED_GATE_FOLDER ?? "");
    vm.createContext = () => createContext(vm.constants.DONT_CONTEXTIFY);
    try {
      super(config, context);
    } finally {
      vm.createContext = createContext;
    }
    suiteContexts.add(this.context!);
  }
}

/** Adds Node's modules, and the globals that few programs need, to the programs that use them. */
import { kitRoot } from "../../base/kit-root";
import { builtPath } from "../../base/outputs";
import { readText } from "../../base/read-text";
import { NODE_BUNDLE, NODE_GLOBALS } from "../../engine/runtime/node-modules/names";
import type { Program } from "../../engine/runtime/program";

/**
 * The module that esbuild injects. It replaces only names that the program doesn't declare itself, and unused exports
 * leave no code. `globalThis.process` stays undefined, because libraries take it for a sign of the whole of Node.
 */
export const GLOBALS_MODULE = NODE_GLOBALS.map((name) => {
  const declaration = `export const ${name} = /* @__PURE__ */ ${NODE_BUNDLE}.globals.${name}();`;
  return name === "process" ? declaration : `${declaration} export { ${name} as "globalThis.${name}" };`;
}).join("\n");

export function sourceOfModule(name: string): string {
  return `module.exports = ${NODE_BUNDLE}.modules["${name}"]();`;
}

const LAST_MATCH = /\bRegExp(\.(\$|input|lastMatch|lastParen|leftContext|rightContext)|\["\$)/;

const setEnvironment = (json: string): string => `${NODE_BUNDLE}.process.env=${json};`;

/**
 * Returns the code of Node's modules if the bundled modules use one, and "" otherwise. It goes on the script's first
 * line, which isn't instrumented, has no source positions, and is left out of stack traces.
 */
export function nodeCodeFor(modules: string): string {
  const readsLastMatch = LAST_MATCH.test(modules);
  if (!readsLastMatch && !modules.includes(NODE_BUNDLE)) return "";
  const bundle = readText(kitRoot(), builtPath("node-modules.js")).trim();
  return bundle + setEnvironment("{}") + (readsLastMatch ? `${NODE_BUNDLE}.addLastMatch();` : "");
}

/** Returns the program with these variables in its `process.env`. */
export function withEnvironment(program: Program, environment: Readonly<Record<string, string>>): Program {
  // These two characters would end the script's first line.
  const json = JSON.stringify(environment).replaceAll("\u2028", "\\u2028").replaceAll("\u2029", "\\u2029");
  const filled = (script: string): string => script.replace(setEnvironment("{}"), () => setEnvironment(json));
  const { script, inspected } = program;
  return {
    ...program,
    script: filled(script),
    inspected: inspected && { ...inspected, script: filled(inspected.script) },
  };
}

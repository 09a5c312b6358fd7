/**
 * Bundles a scenario file that a student wrote, and its imports, into a script that a child process can run.
 *
 * A scenario is ordinary code that runs outside the realms (the servers' isolated contexts), so no grader may run one
 * that a student wrote. A student's scenario lies outside the submission, and is compiled only when a command names it.
 * It has no type check, which would need the whole kit's types before each run. A course that grades students' tests
 * would need the sandbox, and buggy programs to catch.
 */
import { parse, type ExpressionStatement, type Node } from "acorn";
import { toCodeMistake } from "../../base/mistake";
import type { OwnScript } from "../../course/scenario";
import { STEPS_MAX } from "../../engine/runtime/wire";
import { BUSY, DROPPED } from "../../run/own-scenarios/script";
import { childrenOf, withInsertions, type Insertion } from "../../submission/compiler/insertions";
import { collectCountInsertions } from "../../submission/compiler/step-count";

/**
 * The number of counted operations (loop iterations and calls) that a scenario may execute between two checks that
 * virtual time is advancing.
 */
const STEPS_PER_CHECK = 300_000;

const STEPS = "$raftlabSteps";

/** Wraps every call whose result is discarded in a hook, which detects a missing `await`. */
function collectDiscardHooks(node: Node): Insertion[] {
  const nested = childrenOf(node).flatMap(([, child]) => collectDiscardHooks(child));
  const { type, expression } = node as ExpressionStatement;
  if (type !== "ExpressionStatement" || expression.type !== "CallExpression") return nested;
  const insertAt = (at: number, text: string): Insertion => ({ from: at, to: at, text, opensAt: expression.start });
  return [insertAt(expression.start, `${DROPPED}(`), ...nested, insertAt(expression.end, ")")];
}

/**
 * Instruments code to detect a missing `await` or an endless loop. Line numbers don't change, so the source map stays
 * valid.
 */
function instrumentScript(code: string): string {
  const treeOf = (text: string): Node => parse(text, { ecmaVersion: 2022 });
  const hooked = withInsertions(code, collectDiscardHooks(treeOf(code))).text;
  const counted = withInsertions(hooked, collectCountInsertions(treeOf(hooked), hooked, STEPS)).text;
  // The inserted code counts operations, and calls `$raftlabStepsOver` when the count passes STEPS_MAX. Starting
  // STEPS_PER_CHECK below that limit turns it into a periodic call of the BUSY hook, which detects an endless loop.
  const reset = `${STEPS}=${STEPS_MAX - STEPS_PER_CHECK}`;
  return `"use strict";let ${reset};const ${STEPS}Over=()=>{${BUSY}();${reset};};${counted}`;
}

/**
 * Compiles a student's scenario.
 *
 * @param file the path relative to `root`, with slashes
 * @throws UsageError with the file and line, if it doesn't compile
 */
export function compileOwn(root: string, file: string): OwnScript {
  // oxlint-disable-next-line typescript/no-require-imports -- only a student's own tests need esbuild
  const { buildSync } = require("esbuild") as typeof import("esbuild");
  try {
    const { outputFiles } = buildSync({
      entryPoints: [file],
      absWorkingDir: root,
      outfile: "scenario.js",
      bundle: true,
      write: false,
      platform: "node",
      target: "es2022",
      packages: "external",
      sourcemap: "external",
      sourcesContent: false,
      logLevel: "silent",
      tsconfigRaw: {},
    });
    const [code, map] = [".js", ".map"].map((ending) => outputFiles.find(({ path }) => path.endsWith(ending))!.text);
    return { file, code: instrumentScript(code), map };
  } catch (error) {
    throw toCodeMistake(error);
  }
}

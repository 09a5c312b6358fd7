/** Loads a program into QuickJS under Node. */
import { readFileSync } from "node:fs";
import type { Program } from "../engine/runtime/program";
import { QuickJSProgram } from "../engine/runtime/quickjs";
import { readBuiltFile } from "./kit-identity";

export function loadInQuickJS(program: Program): Promise<QuickJSProgram> {
  const wasm = readFileSync(require.resolve("quickjs-wasi/quickjs.wasm"));
  return QuickJSProgram.load(program, readBuiltFile("inside.js").toString("utf8"), wasm);
}

/**
 * `node typecheck-child.js kept|fresh ROLE PROTOCOL CHECKSUM DIR` prints one line of JSON: the result of the type
 * check, or how the submission's files have changed. `kept` uses the cache of results, and `fresh` doesn't. With
 * `self-test` as the role, it processes a fixed line of code to check that the machine works.
 *
 * `node typecheck-child.js serve` reads one request per line, and prints one such result for each.
 */
import "../../load-languages";
import { createInterface } from "node:readline";
import { kitRoot } from "../../base/kit-root";
import { entriesOf, type ProtocolInterface, type RoleInterface } from "../../engine/runtime/entries";
import { endIfOrphaned } from "../../engine/runtime/orphan";
import { checksumFromArg, withVerifiedFiles } from "../compiler/checksum";
import { MemoryTree } from "../memory-tree";
import { Sources } from "../sources";
import type { TypecheckReply, TypecheckRequest } from "./messages";
import { checkUncached, loadCompiler, typecheck, type TypeErrors } from "./typecheck";

function treeOf(files: Record<string, string>): MemoryTree {
  const decoded = Object.entries(files).map(([name, base64]) => [name, Buffer.from(base64, "base64")] as const);
  return new MemoryTree(Object.fromEntries(decoded));
}

function check(cacheMode: string, { role, protocol: { replica }, origin }: TypecheckRequest): TypecheckReply {
  try {
    if (typeof origin !== "string")
      return checkUncached(new Sources(treeOf(origin), replica.file, entriesOf(role, replica)), role, replica);
    return cacheMode === "kept" ? typecheck(origin, role, replica) : checkUncached(origin, role, replica);
  } catch (error) {
    // An error with a code is the kit's fault, such as a missing or unreadable compiler.
    if (!(error instanceof Error) || "code" in error) throw error;
    return { broken: error.message.split("\n", 1)[0]!.slice(0, 200) };
  }
}

function selfTest(): TypeErrors {
  // oxlint-disable-next-line typescript/no-require-imports -- slow to load, and needed here alone
  const ts = require("typescript") as typeof import("typescript");
  ts.transpileModule("let x: number = 1;", {});
  return { diagnostics: [], contract: [], warnings: [] };
}

function print(answer: object): void {
  process.stdout.write(`${JSON.stringify(answer)}\n`);
}

function checkOnce([cacheMode, role, protocol, checksum, folder]: readonly string[]): void {
  const request = (): TypecheckRequest => ({
    role: JSON.parse(role) as RoleInterface,
    protocol: JSON.parse(protocol) as ProtocolInterface,
    origin: folder,
  });
  const work = () => (role === "self-test" ? selfTest() : check(cacheMode, request()));
  void withVerifiedFiles(folder, checksumFromArg(checksum), work).then(print);
}

function serve(): void {
  loadCompiler().loadLibrary(kitRoot());
  createInterface(process.stdin).on("line", (text) => print(check("kept", JSON.parse(text) as TypecheckRequest)));
}

endIfOrphaned();
if (process.argv[2] === "serve") serve();
else checkOnce(process.argv.slice(2));

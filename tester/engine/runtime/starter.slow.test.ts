import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import ts from "typescript";
import { compile } from "../../submission/compiler/compile";
import { kitRoot } from "../../base/kit-root";
import { DEMANDING, KEY_VALUE, LoneServer, throwsIn } from "./lone-server.fixture";
import { findTypeErrors } from "../../submission/type-check/type-errors";

const starter = join(kitRoot(), "starter");

test.each(["raft", KEY_VALUE] as const)("the starter has no type error (%#)", (role) => {
  expect(findTypeErrors(starter, role, DEMANDING.replica, kitRoot())).toEqual({
    diagnostics: [],
    contract: [],
    warnings: [],
  });
});

test.each(["raft", KEY_VALUE] as const)("the starter's first failure is a todo in lab 2a (%#)", async (role) => {
  const compiled = await compile(starter, role, DEMANDING);
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
  const effects = await new LoneServer(compiled.program).boot({ role: role === "raft" ? role : role.name });
  expect(throwsIn(effects)).toMatchObject([{ how: "todo", todo: { lab: "2a" } }]);
  expect(effects).toHaveLength(1);
});

test.each(["vr", "px"])("the starter of %s has the same service and clerk", (protocol) => {
  const read = (...path: string[]): string => readFileSync(join(starter, ...path), "utf8");
  // All starters are type-checked together, so only one of them may declare its classes for `call`.
  const [service] = read("server.ts").split("\n/** Gives `peers[i].call`");
  const renamed = service!.replace(/\bRaft\b/g, "Replica").replace(/\braft\b/g, "replica");
  expect(read(protocol, "server.ts")).toBe(renamed);
  expect(read(protocol, "client.ts")).toBe(read("client.ts"));
});

test("with the starter's tsconfig.json, an editor accepts Node's modules and refuses an installed package", () => {
  const folder = join(kitRoot(), "starter");
  const { config } = ts.readConfigFile(join(folder, "tsconfig.json"), ts.sys.readFile);
  const { options, fileNames } = ts.parseJsonConfigFileContent(config, ts.sys, folder);
  const file = join(folder, "edited.ts");
  const text = `export { once } from "events"; export { sleep } from "raftlab"; export { default } from "p-limit";`;
  const host = ts.createCompilerHost(options);
  host.readFile = (path) => (resolve(path) === file ? text : ts.sys.readFile(path));
  const program = ts.createProgram([file, ...fileNames], options, host);
  expect(program.getSemanticDiagnostics(program.getSourceFile(file)).map((each) => each.messageText)).toEqual([
    expect.stringContaining("not-available-to-submissions"),
  ]);
});

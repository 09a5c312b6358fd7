import { kitRoot } from "../../../tester/base/kit-root";
import { findScenario } from "../../../tester/course/registry";
import { roleInterface, serviceFiles } from "../../../tester/course/roles";
import { interfaceOf } from "../../../tester/run/gate/compile";
import { runOnce } from "../../../tester/run/run-once";
import { compile } from "../../../tester/submission/compiler/compile";
import { loadProgram } from "../../../tester/submission/load";
import { MemoryTree } from "../../../tester/submission/memory-tree";
import { Sources } from "../../../tester/submission/sources";
import { findTypeErrors } from "../../../tester/submission/type-check/type-errors";
import { sourcesOf } from "../bank";
import { versionedBank } from "./bank";

test("a store without counter.ts fails only the test that runs the counter", async () => {
  const files = { ...sourcesOf({ ...versionedBank.variants[0], changes: [] }) };
  delete files["versioned/counter.ts"];
  const [tree, role, protocol] = [new MemoryTree(files), roleInterface("replicated-store"), interfaceOf("raft")];
  const sources = new Sources(tree, undefined, serviceFiles());
  expect(findTypeErrors(sources, role, protocol.replica, kitRoot())).toMatchObject({ diagnostics: [], contract: [] });
  const compiled = await compile(tree, role, protocol);
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
  const loaded = loadProgram(compiled.program);
  const outcomeOf = async (name: string) => (await runOnce(loaded, findScenario("4c", name)!, 1, "")).outcome;
  expect((await outcomeOf("restart")).verdict).toBe("pass");
  expect((await outcomeOf("counter")).violation!.what).toContain("versioned/counter.ts");
});

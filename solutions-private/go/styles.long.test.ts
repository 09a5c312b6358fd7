import { inScratchFolder } from "../../tester/base/platform/scratch-folder";
import { findScenario } from "../../tester/course/registry";
import type { GoProgram } from "../../tester/go/wasm/program";
import { brokenRules, diagnose } from "../../tester/explain/raft/diagnose";
import { compileIn } from "../../tester/run/gate/compile-in-child";
import { runOnce, type Run } from "../../tester/run/run-once";
import { loadProgram } from "../../tester/submission/load";
import { HAS_GO, writeForm } from "./forms.fixture";
import { IN_STYLES, STYLES } from "./styles.fixture";
import { testIf } from "../../tester/dev/skip.fixture";

if (!HAS_GO) process.stdout.write("skipped: no Go\n");

let built: ReturnType<typeof compileIn> | undefined;

async function run(environment: Record<string, string>): Promise<Run> {
  built ??= inScratchFolder((folder) => compileIn({ kind: "none" }, writeForm(IN_STYLES, folder), "raft"));
  const compiled = await built;
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
  const program = { ...compiled.program, go: { ...(compiled.program as GoProgram).go, environment } };
  return runOnce(loadProgram(program), findScenario("2d", "crash-around-snapshot")!, 1, "");
}

testIf(HAS_GO, "no Go").each(STYLES)("the style %s is never named as a mistake", async (STYLE) => {
  const correct = await run({ STYLE });
  expect([correct.outcome.verdict, brokenRules(correct.trace.events)]).toEqual(["pass", []]);
  const { outcome, trace } = await run({ STYLE, BUG: "all-applied" });
  expect(outcome.verdict).toBe("fail");
  expect([undefined, "restored-as-saved"]).toContain(diagnose(trace.events, outcome.violation!).broken.at(0)?.rule);
});

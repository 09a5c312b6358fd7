import { tmpdir } from "node:os";
import type { ToolEnd } from "../../submission/language";
import type { StageOptions } from "./gate-stage";
import { SandboxedToolRunner } from "./tool-runner";

function run(script: string, options: StageOptions = {}): Promise<ToolEnd> {
  const tool = { line: [process.execPath, "-e", script], env: { WORD: "no" }, reads: [], scratch: tmpdir() };
  return new SandboxedToolRunner("The build", { kind: "none" }, options).run(tool);
}

test("a tool that rejects the code returns both stdout and stderr", async () => {
  const script = "console.log(process.env.WORD); console.error('never'); process.exitCode = 2";
  expect(await run(script)).toEqual({ kind: "refused", printed: "no\nnever\n" });
});

test("a tool that never finishes is a submission error, unless the build was canceled", async () => {
  const problem = { text: expect.stringContaining("The build took too long") as string, isOutOfTime: true };
  expect(await run("for (;;);", { cpuLimitMs: 100 })).toEqual({ kind: "excess", problem });
  await expect(run("for (;;);", { signal: AbortSignal.abort() })).rejects.toThrow("The build was canceled.");
});

test("a tool that prints too much isn't said to have run out of memory", async () => {
  const end = await run("process.stdout.write(Buffer.alloc(80 * 1_048_576))");
  expect(end).toEqual({ kind: "excess", problem: { text: "The build printed too much output." } });
});

import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildOutputs } from "../../../tester/build/bundling";
import { builtPath } from "../../../tester/base/outputs";
import { runNode, raftlab } from "../../../tester/cli/command.fixture";
import { readGradesFile } from "../../../tester/grade/folder/grades-file";
import { matchesShownOutput, parseShellBlocks } from "../../../tester/dev/docs/shell-block";
import { newSalt } from "../../../tester/grade/salt";
import { kitRoot } from "../../../tester/base/kit-root";

test("the README shows the real output of the demo and of its failure, despite leftover files or a course salt", async () => {
  const grades = join(kitRoot(), ".raftlab", "demo", "grades");
  mkdirSync(grades, { recursive: true });
  writeFileSync(join(grades, "grades.json"), "left by an older kit");
  await buildOutputs(kitRoot(), ["tools.js"]);

  const { code, stdout, stderr } = await runNode([builtPath("tools.js"), "demo"], { env: { RAFTLAB_SALT: newSalt() } });
  expect({ code, stderr }).toMatchObject({ code: 0 });
  const readme = readFileSync(join(kitRoot(), "README.md"), "utf8");
  const [first] = parseShellBlocks(readme);
  expect(first.commands).toEqual(["make demo"]);
  if (!matchesShownOutput(first.output!, stdout)) expect(stdout).toBe(first.output);

  const pages = [...stdout.matchAll(/^(?:Report|Timeline): +(.+)$/gm)].map(([, page]) => join(kitRoot(), page));
  expect(pages.map((page) => existsSync(page))).toEqual([true, true]);
  const unfinished = readGradesFile(grades).grades.find(({ submission }) => submission === "unfinished")!;
  expect(unfinished.labs[0].tests.map(({ verdict }) => verdict)).toContain("not-started");

  const [, margin] = /^```text\n(…\n100 failovers[^]*?)^```/m.exec(readme)!;
  const passing = await raftlab([
    "test",
    "2a/failovers",
    "2a/failovers-on-slow-links",
    "--impl",
    "solutions-private/reference",
  ]);
  for (const row of margin.split("\n").filter((each) => each.includes("median"))) expect(passing.stdout).toContain(row);

  const [, failure] = /^```text\n(Lab 2A, step .*\nFAILED[^]*?)^```/m.exec(readme)!;
  const student = await raftlab(["test", "2a", "--no-shrink", "--impl", ".raftlab/demo/class/wrong"]);
  if (!matchesShownOutput(failure, student.stdout)) expect(student.stdout).toBe(failure);
});

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { raftlab } from "../../tester/cli/command.fixture";
import { findScenario } from "../../tester/course/registry";
import { loadProgram } from "../../tester/submission/load";
import { stageFiles } from "../../tester/grade/candidate/stage";
import { compileIn } from "../../tester/run/gate/compile-in-child";
import { runOnce } from "../../tester/run/run-once";
import { changedReference, HAS_GO, writeEdition, writeForm } from "./forms.fixture";
import { printsOf, writeLaptop } from "./laptop.fixture";
import type { GoChange } from "./wrong-forms";
import { testIf } from "../../tester/dev/skip.fixture";

const withGo = testIf(HAS_GO, "no Go");
if (!HAS_GO) process.stdout.write("skipped: no Go\n");

const scratch = mkdtempSync(join(tmpdir(), "raftlab-go-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));
const newFolder = (): string => mkdtempSync(join(scratch, "form-"));

withGo("code that works on a laptop works in the simulator, and no file survives a crash", async () => {
  const compiled = await compileIn({ kind: "none" }, writeLaptop(newFolder()), "raft", {
    environment: { VERBOSE: "1" },
  });
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
  const { outcome, trace } = await runOnce(
    loadProgram(compiled.program),
    findScenario("2c", "servers-restart")!,
    1,
    "",
  );
  expect([outcome.violation?.what, outcome.verdict]).toEqual([undefined, "pass"]);
  expect(printsOf(trace).slice(0, 3)).toEqual(["to the file", "to both", "to the file"]);
  const kinds = new Set(printsOf(trace).map((line) => line.replace(/[\d.]+ (stands in term) \d+/, "$1")));
  expect(kinds).toEqual(new Set(["to the file", "to both", "spun", "stands in term"]));
});

withGo("an unsupported course function or lab edition is reported as a kit limitation", async () => {
  const uses: GoChange = ["raft/election.go", "for !rf.killed {", "for !rf.killed { make_config()"];
  const built = (folder: string) => compileIn({ kind: "none" }, folder, "kv");
  await expect(built(writeForm([uses], newFolder()))).rejects.toThrow(
    /^raftlab lacks raft\.make_config, .* limitation of raftlab/,
  );
  await expect(built(writeEdition(2025, newFolder()))).rejects.toThrow(
    /^The skeleton of MIT 6.5840 of 2025 and 2026 has no package kvraft/,
  );
});

withGo.each<[string, GoChange[], RegExp]>([
  [
    "a call that only Linux has",
    [["raft/election.go", 'import "time"', 'import ("syscall"; "time")\nvar thread = syscall.Gettid()']],
    /^raftlab lacks syscall\.Gettid, /,
  ],
  [
    "an error in code for a newer Go",
    [
      ["go.mod", "go 1.", "go 1.9"],
      ["raft/election.go", "for !rf.killed {", "for !rf.killed { time.Later()"],
    ],
    /^raft\/election\.go:\d+ uses time\.Later, which /,
  ],
])("%s gives no grade", async (_, changes, sentence) => {
  await expect(compileIn({ kind: "none" }, writeForm(changes, newFolder()), "raft")).rejects.toThrow(sentence);
});

withGo("code that the kit's own rewriting breaks is reported as the kit's fault", async () => {
  const hides: GoChange = ["raft/election.go", "\tvotes := 0\n", "\tvotes, raftlabTurn := 0, 0\n_ = raftlabTurn\n"];
  await expect(compileIn({ kind: "none" }, writeForm([hides], newFolder()), "raft")).rejects.toThrow(
    /^raftlab broke this code while adapting it to the simulator \(raft\/election\.go:\d+/,
  );
});

withGo("the 2020 edition gets no grade in Lab 2D", async () => {
  const folder = newFolder();
  const older = changedReference([["raft/snapshot.go", ") Snapshot(", ") Compact("]]).map(({ name, text }) => ({
    name,
    text: text.replaceAll('"6.5840/', '"../'),
  }));
  stageFiles(
    older.filter(({ name }) => name.startsWith("raft/")),
    folder,
  );
  const { code, stderr } = await raftlab(["test", "2d", "--impl", folder, "--jobs", "1"]);
  expect([code, stderr.replace(/\s+/g, " ")]).toEqual([
    3,
    expect.stringContaining("MIT 6.824 of 2020 has no Snapshot method"),
  ]);
});

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findScenario, labPart } from "../../tester/course/registry";
import { loadProgram } from "../../tester/submission/load";
import type { GoProgram } from "../../tester/go/wasm/program";
import type { Program } from "../../tester/engine/runtime/program";
import { brokenRules, diagnose } from "../../tester/explain/raft/diagnose";
import { OWN_INDICES_NOTE } from "../../tester/explain/wording/raft/unreadable-parts";
import { compileIn } from "../../tester/run/gate/compile-in-child";
import { runOnce, type Run } from "../../tester/run/run-once";
import { HAS_GO, writeEdition, writeForm } from "./forms.fixture";
import { comparedWithGob } from "./like-gob.fixture";
import { checks, HIDES_A_NO_OP, HOME_MADE_SNAPSHOTS, OF_2024, OF_2025 } from "./right-forms.fixture";
import { writeChecks } from "./versioned/stand-ins.fixture";
import { WRONG_FORMS } from "./wrong-forms";
import { testIf } from "../../tester/dev/skip.fixture";

const withGo = testIf(HAS_GO, "no Go");
if (!HAS_GO) process.stdout.write("skipped: no Go\n");

const scratch = mkdtempSync(join(tmpdir(), "raftlab-go-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));
const newFolder = (): string => mkdtempSync(join(scratch, "form-"));

async function built(folder: string, lab: string): Promise<Program> {
  const compiled = await compileIn({ kind: "none" }, folder, labPart(lab).role);
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
  return compiled.program;
}

function run(program: Program, test: string): Promise<Run> {
  const [lab, name] = test.split("/");
  return runOnce(loadProgram(program), findScenario(lab, name)!, 1, "");
}

/** Returns the distinct lines that a passing run printed. */
async function printedBy(program: Program, test: string): Promise<string[]> {
  const { outcome, trace } = await run(program, test);
  expect([outcome.verdict, outcome.violation]).toEqual(["pass", undefined]);
  return [...new Set(trace.events.flatMap((event) => (event.kind === "log" ? event.text : [])))];
}

/** Expects that `count` checks of `stand-ins/` have run, and that all have passed. */
function expectChecks(count: number, printed: readonly string[]): void {
  const checks = printed.filter((line) => line.startsWith("line "));
  expect(checks.filter((line) => !line.endsWith(" true"))).toEqual([]);
  expect(checks).toHaveLength(count);
}

withGo("labgob copies random values of random types as gob does", async () => {
  expect(await comparedWithGob(20_000)).toEqual([
    expect.stringMatching(/^\d{4,} copied, \d{3,} refused by Encode, \d{3,} by Decode$/),
  ]);
});

withGo("a 2024 program may rely on the course's APIs and their behavior", async () => {
  const program = await built(writeForm(OF_2024, newFolder()), "3b");
  expectChecks(25, await printedBy(program, "3b/snapshot-recover-one-client"));
});

withGo("the 2026 services may rely on the course's APIs and their behavior", async () => {
  const folder = writeChecks(newFolder());
  const printed = [] as string[];
  for (const test of ["1b/basic", "4a/basic", "5a/delete"])
    printed.push(...(await printedBy(await built(folder, test.split("/")[0]), test)));
  expectChecks(28, printed);
});

withGo("a 2020 program gets the 2020 edition's behavior", async () => {
  const program = await built(writeEdition(2020, newFolder(), checks(true)), "2c");
  const printed = await printedBy(program, "2c/servers-restart");
  expect(printed).toEqual(expect.arrayContaining(["line nothing-saved true", "line copies true"]));
  expect(printed.filter((line) => line.endsWith(" false"))).toEqual([]);
});

withGo("a 2020 program may have its own persister and its own way to deliver snapshots", async () => {
  const program = await built(writeEdition(2020, newFolder(), HOME_MADE_SNAPSHOTS), "3b");
  const ways = 9;
  for (let way = 0; way < ways; way++) {
    const chosen = { ...program, go: { ...(program as GoProgram).go, environment: { WAY: String(way) } } };
    expect(await printedBy(chosen, "3b/snapshot-rpc")).toEqual([`snapshot ${way} of ${ways}`]);
  }
});

withGo("a 2025 program may use the tester1 API and extend its persister", async () => {
  await printedBy(await built(writeEdition(2025, newFolder(), OF_2025), "2d"), "2d/install-after-crash");
});

withGo("a Raft may hide a no-op from its service without being misdiagnosed", async () => {
  const losesSnapshot = WRONG_FORMS.find(({ name }) => name === "save-erases-the-snapshot")!.changes;
  const program = await built(writeForm([...HIDES_A_NO_OP, ...losesSnapshot], newFolder()), "2d");
  const passed = await run(program, "2b/backup");
  expect([passed.outcome.verdict, brokenRules(passed.trace.events)]).toEqual(["pass", []]);
  for (const test of ["2d/everyone-crashes", "2d/conflicting-tail"]) {
    const { outcome, trace } = await run(program, test);
    expect(outcome.violation?.what).toMatch(/saves a snapshot that the service never made/);
    const { broken, hidden } = diagnose(trace.events, outcome.violation!);
    expect(broken.filter(({ rule }) => rule !== "restored-as-saved")).toEqual([]);
    expect(hidden).toContain(OWN_INDICES_NOTE);
  }
});

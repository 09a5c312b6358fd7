import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { scenariosOf } from "../course/registry";
import { sampleWith } from "../report/performance/curves.fixture";
import type { RunOutcome } from "../run/outcome";
import type { ScenarioResult } from "../run/result";
import { savePerformance } from "./saved-performance";

let project: string;
let impl: string;
beforeEach(() => {
  project = mkdtempSync(join(tmpdir(), "performance-"));
  impl = join(project, "mine");
  mkdirSync(impl);
});
afterEach(() => rmSync(project, { recursive: true }));

function resultOf(lab: string, scenario: string, verdict: string, run: Partial<RunOutcome>): ScenarioResult {
  const runs = [{ token: `${lab}/${scenario}/1`, edits: "", stats: { servers: 3 }, ...run }];
  return { lab, scenario, points: 1, verdict, runs } as ScenarioResult;
}

function save(code: string, ...scenarios: ScenarioResult[]): string | undefined {
  writeFileSync(join(impl, "raft.ts"), code);
  return savePerformance({ impl, scenarios }, project);
}

const failovers = (verdict: string, shortestMs: number, longestMs: number): ScenarioResult =>
  resultOf("2a", "failovers", verdict, { failovers: sampleWith(shortestMs, longestMs) });

/** Every test of Lab 2B passes. The test at position `i` waits `i` ms for a leader. */
const LAB_2B = scenariosOf("2b").map(({ name }, i) => {
  const costs = [{ answerUs: 2_500, everywhereUs: 101_000, messages: 8, saves: 3 }];
  const limits = [
    { what: "ms until <there> is a leader", value: i, limit: 5_000 },
    { what: "heartbeats", value: 30, limit: 3, isLower: true as const },
  ];
  return resultOf("2b", name, "pass", { performance: { costs, limits, budgets: { timers: 30 } } });
});

const pageFile = (): string => join(project, ".raftlab/mine-performance.html");
const pageText = (): string =>
  readFileSync(pageFile(), "utf8")
    .replace(/<style>[^]*<\/style>/, "")
    .replace(/(<[^>]*>|\s)+/g, " ");

test("the page has the curve of each version, also of one that failed, with its timers", () => {
  save("// a", failovers("fail", 300, 310));
  expect(save("// b", failovers("pass", 500, 900))).toMatch(/^Performance: .*\.raftlab\/mine-performance\.html$/);
  expect(pageText()).toMatch(
    /timeout 500 to 900 ms heartbeat 100 ms, latest \d+ tests not run 551 ms 600 ms 7% 0 in 16 s timeout 300 to 310 ms/,
  );
});

test("a version is tagged as the fastest only among several that pass", () => {
  const others = scenariosOf("2a").map(({ name }) => resultOf("2a", name, "pass", {}));
  save("// a", ...others, failovers("pass", 500, 900));
  save("// b", failovers("fail", 300, 310));
  expect(pageText()).not.toContain("✓ the fastest");
  save("// c", ...others, failovers("pass", 300, 600));
  expect(pageText()).toMatch(/300 to 600 ms.* ✓ the fastest that passes.*500 to 900 ms.* ✓ passes/);
});

test("hasty timers have their needless elections, the advice and their failures, from any of her commands", () => {
  const others = scenariosOf("2a").map(({ name }) => resultOf("2a", name, "pass", {}));
  save("// a", ...others, failovers("pass", 300, 600));
  save("// b", resultOf("2a", "re-election", "fail", {}));
  const sample = sampleWith(50, 150, { needlessElections: 41, followerWaitMs: 50 });
  save("// b", resultOf("2a", "failovers", "pass", { failovers: sample }));
  expect(pageText()).toMatch(/50 to 150 ms.* fails 1 test .* 41 in 16 s .*300 to 600 ms.* ✓ passes/);
  expect(pageText()).toContain("Advice: Your timeouts of 50 to 150 ms are close to your heartbeat interval");
  save("// b", resultOf("2a", "initial-election", "fail", {}));
  expect(pageText()).toMatch(/fails 2 tests .*Advice/);
});

test("a part that passes gets its costs and limits, which are marked once the code changes", () => {
  save("// a", ...LAB_2B);
  const last = LAB_2B.length - 1;
  expect(pageText()).toContain(`3 servers median of ${LAB_2B.length} 2.5 ms 101 ms 8 3`);
  expect(pageText()).toContain(
    `ms until &lt;there&gt; is a leader ${LAB_2B[last].runs[0].token} ${last} ≤ 5,000 &lt;1%`,
  );
  expect(pageText()).toMatch(/timers set within one second of virtual time \S+ 30 ≤ 20,000/);
  expect(pageText()).toMatch(/heartbeats \S+ 30 ≥ 3 a minimum /);
  expect(pageText()).not.toContain("older code");
  save("// b", failovers("pass", 300, 600));
  expect(pageText()).toMatch(/Lab 2A.*Lab 2B.*older code/);
});

test("some of a part's tests give no tables", () => {
  expect(save("// a", ...LAB_2B.slice(0, 3))).toBeUndefined();
  expect(existsSync(pageFile())).toBe(false);
});

test("a damaged file counts as empty, and a folder that can't be written costs only the page", () => {
  save("// a", failovers("pass", 300, 600));
  const folder = join(project, ".raftlab/performance");
  writeFileSync(join(folder, readdirSync(folder)[0], "2a.json"), '{"format":"raftlab/performance/1","versions":[1]}');
  save("// b", failovers("pass", 500, 900));
  expect(pageText()).toContain("timeout 500 to 900 ms");
  rmSync(pageFile());
  mkdirSync(pageFile());
  expect(save("// c", failovers("pass", 300, 600))).toBeUndefined();
});

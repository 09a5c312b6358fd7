/** Tests the problem matchers in .vscode/tasks.json against the tester's output. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { labNames } from "../../course/registry";
import { FAILED, VIOLATION } from "../../run/result.fixture";
import { runReportOf } from "../../explain/wording/failure";
import type { Site } from "../../explain/locate/site";
import { renderFailure } from "../../report/failure";
import { createPaint } from "../../report/terminal/paint";
import { renderProblems, renderWarnings } from "../../report/problems";

type MatcherField = "file" | "line" | "column" | "message" | "severity";
type Pattern = { regexp: string } & Partial<Record<MatcherField, number>>;

interface Matcher {
  pattern: Pattern | Pattern[];
  background?: { beginsPattern: string; endsPattern: string };
}

interface Tasks {
  tasks: { command: string; windows: object; problemMatcher: Matcher[]; options: { env: { COLUMNS: string } } }[];
  inputs: { options: string[] }[];
}

const { tasks, inputs } = JSON.parse(readFileSync(join(kitRoot(), ".vscode", "tasks.json"), "utf8")) as Tasks;
const [{ problemMatcher, options }, watchTask] = tasks;
const width = Number(options.env.COLUMNS);
const paint = createPaint(false);

/** Returns the problems that an editor would mark. A matcher may start at any line, and reads one line per pattern. */
function marksIn(text: string): Partial<Record<MatcherField, string>>[] {
  const lines = text.split("\n");
  return problemMatcher.flatMap(({ pattern }) => {
    const patterns = [pattern].flat();
    return lines.flatMap((_, start) => {
      const mark: Partial<Record<MatcherField, string>> = {};
      for (const [i, { regexp, ...fields }] of patterns.entries()) {
        const found = new RegExp(regexp).exec(lines[start + i] ?? "");
        if (found === null) return [];
        for (const [field, group] of Object.entries(fields)) mark[field as MatcherField] = found[group];
      }
      return [mark];
    });
  });
}

test("an error's location in the student's code is marked", () => {
  const what = "S2 has an unhandled rejection: TypeError: Cannot read properties of undefined (reading 'term')";
  const frames = ["at Raft.sendAppend (raft.ts:19:55)", "at raft.ts:23:27"];
  const text = renderFailure(runReportOf({ ...FAILED, violation: { ...VIOLATION, what, frames } }), {
    impl: "starter",
    paint,
    width,
  });
  expect(marksIn(text)).toEqual([{ file: "starter/raft.ts", line: "19", column: "55", message: what }]);
});

test("type errors and warnings are marked, each with its severity", () => {
  const at = { file: "raft.ts", line: 3, column: 5 };
  const error = renderProblems(
    [{ ...at, text: "error TS2322: Type 'string' is not assignable." }],
    "starter",
    paint,
    width,
  );
  const warning = renderWarnings([{ ...at, text: "warning: nothing waits here" }], "starter", width);
  const place = { file: "starter/raft.ts", line: "3", column: "5" };
  expect(marksIn(error)).toEqual([{ ...place, severity: "error", message: "Type 'string' is not assignable." }]);
  expect(marksIn(warning)).toEqual([{ ...place, severity: "warning", message: "nothing waits here" }]);
});

test("a failure with no location in student code marks nothing, and every lab part can be selected", () => {
  expect(marksIn(renderFailure(runReportOf(FAILED), { impl: "starter", paint, width }))).toEqual([]);
  expect([...inputs[0].options].sort()).toEqual([...labNames()].sort());
});

test.each(["starter", "/my labs"])("a broken law marks the line of its code frame in %s", (impl) => {
  const site: Site = {
    file: "raft.ts",
    source: ["ring() {", "  this.bell++; // see oven.ts:7, too", "}"],
    line: 2,
    n: 1,
    within: { name: "ring", first: 1, last: 3 },
    when: "on S0 at 1.321 s",
  };
  const text = renderFailure(runReportOf(FAILED), { impl, paint, width, codeContext: { site } });
  expect(marksIn(text)).toEqual([{ file: `${impl}/raft.ts`, line: "2", message: "in ring, on S0 at 1.321 s" }]);
});

test("the watch task has the same matchers, and each knows where a round begins and ends", () => {
  const { background } = watchTask.problemMatcher[0];
  expect(watchTask.problemMatcher).toEqual(problemMatcher.map((matcher) => ({ ...matcher, background })));
  const rows = ["Testing Lab 2A", "Lab 2A, step 2 of 4: ask for votes", "h hint   q quit", "Ctrl-C quit"];
  expect(rows.filter((row) => row.match(background!.beginsPattern))).toEqual(rows.slice(0, 1));
  expect(rows.filter((row) => row.match(background!.endsPattern))).toEqual(rows.slice(2));
});

test("on Windows, the tasks start npm.cmd, because PowerShell blocks npm.ps1", () => {
  const expected = tasks.map(({ command }) => ({ command: command.replace(/^npm /, "npm.cmd ") }));
  expect(tasks.map(({ windows }) => windows)).toEqual(expected);
});

/** Students who write Go must get no advice about TypeScript. These tests read every sentence that may reach them. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { kitRoot } from "../base/kit-root";
import { sourcesUnder } from "../dev/import-rules";
import { withGoNames, withGoWarnings } from "./wasm/warnings";
import type { EventData, EventOf, TraceEvent } from "../engine/trace/event";
import { violationIn } from "../laws/made-trace.fixture";
import type { Violation } from "../laws/violation";
import { MemoryTree } from "../submission/memory-tree";
import { takeFiles } from "../submission/take";

const ABOUT_TYPESCRIPT =
  /set(Interval|Timeout|Immediate)|\bawait\b|\basync\b|\b(a|resolved) promise|unhandled rejection|console\.|(Type|Java)Script|\.ts\b|starter\b|README\.md|(interface|debugging|raft-in-typescript)\.md/;

/** Code that only instructors use, that works only for TypeScript, or that is about another protocol. */
const NEVER_FOR_GO = new RegExp(
  [
    "\\.(test|fixture|d)\\.ts$",
    "/(px|vr)[-/.]",
    "^tester/(build|dev|released|playground|live|lms|history|realm)/",
    "^tester/cli/(instructor|live|own|library)/",
    "^tester/course/(added|course|lab-law|service)\\.ts",
    "^tester/engine/runtime/(inside/|node-modules/|quickjs-from-async)",
    "^tester/grade/(class/|commands/|folder/|formats/gradebook|listener|options|provenance|rules|settings)",
    "^tester/grade/pages/sections/",
    "^tester/protocols/raft/dialects/",
    "^tester/run/(own-scenarios/|debugger/|control/|gate/typecheck)",
    "^tester/submission/(compiler/|type-check/|(import|global)-advice|source-folder|plain-javascript|take)",
  ].join("|"),
);

/** The starts of the remaining texts about TypeScript. Each is a pattern, or its code first rules out Go. */
const GUARDED = [
  "The grader can't tell which protocol replica.ts implements.",
  "Set grading.late.timeZone in raftlab.config.ts",
  "also replay the run in another JavaScript engine",
  "A debugger can stop at the failure",
  "`await sleep(…)`; awaiting",
  "has an unhandled rejection",
  "again: see docs/students/raft-in-typescript.md",
  "labs/${lab}/README.md, ",
  "Next: make ",
  "What to build:",
];

const readKitFile = (path: string): string => readFileSync(join(kitRoot(), path), "utf8");

/** Returns the string literals of a source file that have at least three words. */
function sentencesIn(file: string): string[] {
  const source = ts.createSourceFile(file, readKitFile(file), ts.ScriptTarget.Latest);
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isStringLiteralLike(node) || ts.isTemplateExpression(node)) found.push(node.getText(source).slice(1, -1));
    else ts.forEachChild(node, visit);
  };
  visit(source);
  return found.filter((text) => / .* /.test(text));
}

test("no message that a Go student can get speaks of TypeScript", () => {
  const files = ["tester", "labs"].flatMap((folder) => sourcesUnder(kitRoot(), folder));
  const speaking = files
    .filter((file) => !NEVER_FOR_GO.test(file))
    .flatMap((file) => {
      // A test below shows that Go replaces the usual causes in this file.
      return file.endsWith("laws/endless-event.ts") ? [] : sentencesIn(file).map((text) => ({ file, text }));
    })
    .filter(({ text }) => ABOUT_TYPESCRIPT.test(text));
  expect(speaking.filter(({ text }) => !GUARDED.some((start) => text.startsWith(start)))).toEqual([]);
  expect(GUARDED.filter((start) => !speaking.some(({ text }) => text.startsWith(start)))).toEqual([]);
});

/** Returns the violation of a Go program that panics with `text` after these warnings of the kit. */
function panicAfter(warnings: Pick<EventOf<"log">, "text" | "isDoubt">[], text = "panic: no"): Violation {
  const data: EventData[] = [
    ...warnings.map((each) => ({ kind: "log", server: 0, level: "warn", ...each }) as const),
    { kind: "throw", server: 0, error: { how: "throw", text, frames: [] } },
  ];
  return withGoWarnings({ ...violationIn(data)!, n: data.length }, [
    { kind: "run", servers: 3 },
    ...data,
  ] as TraceEvent[]);
}

test("a panic isn't said to be thrown", () => {
  expect(panicAfter([]).what).toBe("S0: panic: no");
});

test.each([
  [
    "S0's start() reports that it leads, but getState disagrees",
    undefined,
    "S0's Start() reports that it leads, but GetState disagrees",
  ],
  ['start gave index 2 to "start(1)"', "start", 'Start gave index 2 to "start(1)"'],
  ["a command that was passed to start, after kill()", "start", "a command that was passed to Start, after Kill()"],
  [
    "S1 waits to start an election, and saves a snapshot",
    undefined,
    "S1 waits to start an election, and saves a snapshot",
  ],
])("methods get their Go names in: %s", (text, method, translated) => {
  expect(withGoNames(text, method)).toBe(translated);
});

test("a doubt is found and shown after any number of other warnings, whatever its words", () => {
  const { isInDoubt, what } = panicAfter([{ text: "a" }, { text: "b" }, { text: "c" }, { text: "d", isDoubt: true }]);
  expect([isInDoubt, what]).toEqual([true, "S0: panic: no. Also in this run: d a b"]);
});

test("a program can't raise a doubt with the words of the kit's warning", () => {
  const words = "each boot of a server has its own copy of the global log";
  expect(panicAfter([{ text: `A client calls "${words}".` }], `panic: ${words}`).isInDoubt).toBeUndefined();
});

test.each(["endless", "busy-wait"] as const)("the advice for a loop that is %s mentions the lock", (how) => {
  const violation = violationIn([{ kind: "throw", server: 1, error: { how, text: "for {", frames: [] } }])!;
  expect(withGoWarnings(violation, []).often).toContain("holds the lock");
});

test("the page for Go students, and the pages that it links to, use nothing of TypeScript", () => {
  const [page] = readKitFile("docs/students/go.md").split("## What works only for TypeScript");
  const linked = [...page.matchAll(/\]\(([\w-]+\.md)/g)].map(([, name]) => name);
  expect(linked).toContain("limits.md");
  const usesTypeScript = (text: string): boolean => /set(Interval|Timeout)|\bawait\b|\basync\b|Promise/.test(text);
  expect([usesTypeScript(page), linked.filter((name) => usesTypeScript(readKitFile(`docs/students/${name}`)))]).toEqual(
    [false, []],
  );
});

test.each([
  ["raft.go", ["src/raft/node.go"]],
  ["raft.ts", ["src/raft/node.go", "node.ts"]],
])("the missing file is %s among %j", (missing, names) => {
  const tree = new MemoryTree(Object.fromEntries(names.map((name) => [name, "package raft"])));
  expect(takeFiles(tree).problem).toContain(`There is no ${missing}`);
});

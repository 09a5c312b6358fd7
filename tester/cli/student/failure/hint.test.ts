import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { RULES } from "../../../explain/raft/rule";
import { TraceBuilder } from "../../../explain/raft/trace-builder.fixture";
import { FAILED, VIOLATION } from "../../../run/result.fixture";
import { hintsFor } from "./hint";
import { HINTS_FILE, takeHint } from "./taken-hints";

const folder = mkdtempSync(join(tmpdir(), "hints-"));
afterAll(() => rmSync(folder, { recursive: true }));

test("hints name the field and then its lines, without repeating the failure or showing code", () => {
  const stage = new TraceBuilder();
  stage.state(0, 3);
  stage.fire(0);
  stage.state(0, 2);
  const violation = { ...VIOLATION, ...stage.violation("terms-only-grow", [0]) };
  const trace = stage.events.map((event) => JSON.stringify(event)).join("\n");
  const run = { ...FAILED, violation };
  const code = [
    "this.currentTerm = args.term;",
    "if (this.currentTerm === 1) f(); // this.currentTerm = 2",
    "++this.currentTerm;",
  ];
  const { rule, known, hints } = hintsFor(run, trace, [{ name: "raft.ts", text: code.join("\n") }])!;
  expect(rule).toBe("terms-only-grow");
  expect(known[0]).toContain(RULES["terms-only-grow"].words);
  expect(hints).toEqual([
    expect.stringMatching(/: currentTerm\.$/),
    expect.stringMatching(/: raft.ts:1, raft.ts:3\.$/),
  ]);
  expect(hintsFor(run, trace, [])!.hints).toHaveLength(1);
  expect(hints.join()).not.toMatch(/[;{}=]/);
});

test("there is no hint if the diagnosis is uncertain", () => {
  expect(hintsFor(FAILED, undefined, [])).toBeUndefined();
});

test("a file tracks how many hints each failure has used, up to the last hint", () => {
  const taken = [1, 2, 3].map(() => takeHint("2a/x/1", "one-vote-a-term", 2, folder));
  expect(taken).toEqual([0, 1, 2]);
  expect(takeHint("2a/x/1", "without-hints", 0, folder)).toBe(0);
  expect(takeHint("2a/x/1", "majority-elects", 2, folder)).toBe(0);
  const written = readFileSync(join(folder, HINTS_FILE), "utf8");
  expect(JSON.parse(written)).toEqual({
    format: "raftlab/hints/1",
    failures: [
      { token: "2a/x/1", rule: "one-vote-a-term", hints: 2 },
      { token: "2a/x/1", rule: "majority-elects", hints: 1 },
    ],
  });
  writeFileSync(join(folder, HINTS_FILE), "{}");
  expect(() => takeHint("2a/x/1", "one-vote-a-term", 2, folder)).toThrow("hints.json is damaged");
});

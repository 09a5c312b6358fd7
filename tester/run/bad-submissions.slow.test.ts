/**
 * Each bad submission must produce exactly its transcript in bad-submissions/. After changing a message, run this suite
 * with `GOLDEN=write` and review the diff.
 */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import pLimit from "p-limit";
import { typecheck } from "../submission/type-check/typecheck";
import { interfaceOf } from "./gate/compile";
import { transcriptOf, TRANSCRIPTS } from "./golden.fixture";
import { RUNAWAYS } from "./runaways.fixture";
import { sampleOf } from "../dev/sample.fixture";
import { BAD_NAMES, badSubmission } from "./bad-submissions.fixture";

/** Each submission's folder, and a description of its bug. */
const SUBMISSIONS: readonly (readonly [folder: string, fault: string])[] = [
  ["missing-file", "raft.ts isn't there"],
  ["missing-export", "the class isn't exported"],
  ["missing-member", "methods are missing"],
  ["type-error", "type errors come first and alone, as tsc words them"],
  ["syntax-error", "so does what isn't TypeScript"],
  ["process-exit", "process.exit is a type error"],
  ["process-exit-unchecked", "and past the type check there is no process either"],
  ["imports-fs", "a module of Node's is imported"],
  ["dynamic-import", "a module is imported at run time"],
  ["throw-in-constructor", "a throw in the constructor"],
  ["throw-in-handler", "a throw in a handler, and the test after it still runs"],
  ["throw-in-timer", "a throw in a timer"],
  ["throw-a-string", "what is thrown is no Error"],
  ["unhandled-rejection", "a rejection that nobody handles"],
  ["endless-loop", "a loop without an end, and the test after it isn't run"],
  ["endless-loop-in-constructor", "a loop without an end before the server is there"],
  ["endless-promises", "a chain of promises without an end"],
  ["endless-promises-of-two", "a chain of promises without an end that goes through two functions"],
  ["timer-storm", "timers without delay set timers without delay"],
  ["call-storm", "replies are answered by calls"],
  ["log-flood", "too much is printed over time"],
  ["log-flood-in-one-event", "too much is printed in one event"],
  ["stack-overflow", "a function calls itself without an end"],
  ["not-json", "a Map deep in an argument: the field is named"],
  ["not-a-number", "NaN in an argument: the field is named"],
  ["reply-not-json", "a Set in a reply: the field is named"],
  ["unknown-method", "a call of a method that doesn't exist"],
  ["wrong-state", "getState answers in the wrong shape"],
  ["todo-in-2b", "a gap in 2b leaves 2a as it is"],
  ["changed-command", "what is applied isn't what was started"],
  ["shared-references", "what was sent and applied is a copy: writing to it later changes nothing"],
  ["clock-and-dice-at-module-level", "clock and dice at module level are the simulator's, the same every time"],
];

const SAMPLE = sampleOf(SUBMISSIONS, 6);

/** One per core on a small machine. */
const AT_A_TIME = 2;

/**
 * Type-checks all submissions in this process, so the compiler loads only once. The commands then use the cached
 * results.
 */
function checkAhead(): void {
  const folders = SAMPLE.map(([name]) => badSubmission(name));
  for (const folder of folders)
    if (existsSync(join(folder, "raft.ts"))) typecheck(folder, "raft", interfaceOf().replica);
}
checkAhead();

const limit = pLimit(AT_A_TIME);
const transcripts = new Map(SAMPLE.map(([name]) => [name, limit(() => transcriptOf(name))]));

test.each(SAMPLE)("%s: %s", async (name) => {
  const { expected, got } = await transcripts.get(name)!;
  expect(got).toBe(expected);
});

test("every bad submission has a test and a transcript", () => {
  const tested = [...SUBMISSIONS, ...RUNAWAYS].map(([name]) => name);
  expect([...BAD_NAMES].sort()).toEqual(tested.sort());
  expect(readdirSync(TRANSCRIPTS).sort()).toEqual(tested.map((name) => `${name}.txt`).sort());
});

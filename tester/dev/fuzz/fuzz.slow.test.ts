import * as fc from "fast-check";
import { BOUNDARIES, caseGenerator } from "./boundaries";
import { judge, type Boundary } from "./boundary";
import { CASES_FD, CaseProcess } from "./case-process";
import { readCorpus } from "./corpus";
import { mangle, type TextEdit } from "./mangle";
import { say } from "../../cli/say";
import { UsageError } from "../../base/usage-error";
import { MachineError } from "../../base/fault";
import { shown } from "../../base/text/shown";

test.each(readCorpus().map((kept) => [kept.file, kept] as const))("%s causes no internal error", async (_, kept) => {
  expect(await judge(kept.boundary, kept.input)).not.toHaveProperty("finding");
});

function boundaryThat(judges: () => void): Boundary<null> {
  return { name: "effects", weight: 1, cases: fc.constant(null), judge: judges };
}

test.each<[string, () => void, RegExp | undefined]>([
  ["throws an error of its own", () => [][0]!["x"], /exits with code 3/],
  [
    "refuses its input in a sentence",
    () => {
      throw new UsageError("no.");
    },
    undefined,
  ],
  [
    "refuses a file of its own in a sentence",
    () => {
      throw new MachineError("mend it.");
    },
    undefined,
  ],
  ["prints a stack", () => say(shown(new Error("x").stack!)), /a stack trace of the kit/],
  ["prints a control character", () => void process.stdout.write("\u001b[2J"), /"U\+001b" is printed unescaped/],
  ["comes to something else each time", () => say(shown(`${performance.now()}`)), /differs between two runs/],
])("classifies a fuzz target that %s", async (_, judges, finding) => {
  const judged = await judge(boundaryThat(judges), null);
  if (finding === undefined) expect(judged).not.toHaveProperty("finding");
  else expect(judged.finding).toMatch(finding);
});

test("the same seed generates the same cases for every fuzz target", () => {
  const drawn = (seed: number) => BOUNDARIES.map(({ name }) => caseGenerator(seed, name)(7));
  expect(drawn(1).map(({ boundary }) => boundary)).toEqual(BOUNDARIES);
  expect(drawn(1)).toEqual(drawn(1));
  expect(drawn(1)).not.toEqual(drawn(2));
});

test("a case that hangs or crashes is one finding, and the next case gets a new process", async () => {
  const script = `const pipe = new (require("net").Socket)({ fd: ${CASES_FD} });
    pipe.on("data", (line) => {
      if (+line === 1) for (;;);
      if (+line === 2) process.abort();
      pipe.write(JSON.stringify({ hash: String(+line) }) + "\\n");
    });`;
  const cases = new CaseProcess(["-e", script], 1_000);
  const answers = [];
  for (const number of [0, 1, 2, 3]) answers.push(await cases.judge(number));
  cases.end();
  expect(answers).toEqual([
    { hash: "0" },
    { hash: "", finding: "it takes more than 1 s of CPU time" },
    { hash: "", finding: "its process exited: SIGABRT" },
    { hash: "3" },
  ]);
});

test.each<[Partial<TextEdit>, string]>([
  [{ unit: "character", cut: 2, put: "x" }, "let ax 10;\nlet b;\n"],
  [{ unit: "token", at: 430_000, cut: 1, put: "-1", times: 2 }, "let a = -1-1;\nlet b;\n"],
  [{ unit: "line", cut: 1, put: "" }, "let b;\n"],
  [{ unit: "line", cut: 0, put: 999_999 }, "let b;\nlet a = 10;\nlet b;\n"],
])("the edit %j produces the expected text", (edit, after) => {
  const whole = { unit: "character", at: 270_000, cut: 0, put: "", times: 1, ...edit } as const;
  expect(mangle("let a = 10;\nlet b;\n", [whole])).toBe(after);
});

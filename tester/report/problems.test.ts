import { readFileSync } from "node:fs";
import { createPaint } from "./terminal/paint";
import { renderProblems } from "./problems";

const plain = createPaint(false);
/** Line 12 of the starter. */
const SOURCE = readFileSync("starter/raft.ts", "utf8").split("\n")[11].trim();

test("type errors use tsc's format, with a clickable path and the source line", () => {
  const text = "error TS2322: Type 'string' is not assignable to type 'number'.";
  expect(renderProblems([{ file: "raft.ts", line: 12, column: 5, text }], "starter", plain)).toBe(
    `starter/raft.ts:12:5 - ${text.replace("type 'number'", "type\n        'number'")}
        12 | ${SOURCE}

Fix the error in starter first: no test counts until then.`,
  );
});

test("the kit's own errors use the same format, or just the message if there is no location", () => {
  const problems = [
    { file: "raft.ts", line: 1, column: 16, text: 'imports "fs"; no' },
    { text: "There is no raft.ts." },
  ];
  expect(renderProblems(problems, "mine", plain)).toBe(
    'mine/raft.ts:1:16 - error: imports "fs"; no\nThere is no raft.ts.\n\nFix the errors in mine first: no test counts until then.',
  );
});

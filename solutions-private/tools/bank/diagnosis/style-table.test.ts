import type { DiagnosedRow } from "./diagnosed";
import { judgementOf, styleRow, stylesText } from "./style-table";

const cell = (more: Partial<DiagnosedRow>): DiagnosedRow => ({
  name: "two-votes-a-term@arrays",
  planted: "one-vote-a-term",
  named: [],
  what: "",
  hidden: [],
  law: "calm",
  ...more,
});

const RIGHT = cell({ named: ["one-vote-a-term", "no-error"] });
const WRONG = cell({ named: ["no-error", "one-vote-a-term"] });
const HINT = cell({ named: ["no-error"], isHint: true });

test("what is named first counts, and a hint names nothing", () => {
  expect([RIGHT, WRONG, HINT, cell({})].map(judgementOf)).toEqual(["right", "wrong", "silent", "silent"]);
  expect(judgementOf({ ...WRONG, also: ["no-error"] })).toBe("right");
});

test("a style's row counts caught mutants, and each run with an alarm once", () => {
  const alarm = { name: "arrays", token: "2a/calm/1", rule: "no-error", n: 7, what: "S0 throws" } as const;
  const silence = { runs: 9, alarms: [alarm, { ...alarm, n: 8 }, { ...alarm, token: "2a/calm/2" }] };
  const row = styleRow("arrays", [RIGHT, WRONG, HINT, cell({}), cell({ law: undefined })], silence);
  expect(row).toEqual({
    style: "arrays",
    right: 1,
    silent: 2,
    wrong: 1,
    hints: { right: 0, wrong: 1 },
    uncaught: 1,
    runs: 9,
    alarms: 2,
  });
  const lines = stylesText([row], silence.alarms).split("\n");
  expect(lines[1]).toMatch(/^arrays +1 +2 +1 +25 % +25 % +0 +1 +1 +9 +2$/);
  expect(lines.slice(3)).toEqual(["arrays 2a/calm/1, no-error: S0 throws", "arrays 2a/calm/2, no-error: S0 throws"]);
});

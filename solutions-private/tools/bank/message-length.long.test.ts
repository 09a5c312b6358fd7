/** A student reads a message at 3 a.m.: beside the events that it retells, it is short, whatever went wrong. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { raftlab } from "../../../tester/cli/command.fixture";
import { sampleOf } from "../../../tester/dev/sample.fixture";
import { allMutants } from "../../programs/bank";
import type { DiagnosisTable } from "./diagnosis/diagnosis-text";
import { isOwed } from "./matrix/matrix";

jest.setTimeout(900_000);

const WORDS_MAX = 160;
/** They had the most words. */
const LONGEST = ["backup-without-progress", "two-missing-entries-match"];

const folder = mkdtempSync(join(tmpdir(), "length-"));
afterAll(() => rmSync(folder, { recursive: true }));

test(`a message has at most ${WORDS_MAX} words beside its events`, async () => {
  const file = join(folder, "diagnosis.json");
  const names = [...LONGEST, ...sampleOf(allMutants.filter(isOwed), 150).map(({ name }) => name)];
  await raftlab(["mutants", ...names, "--diagnose", "all", "--listen", "0", "--tier", "grade", "--json", file]);
  const { rows, frozen } = JSON.parse(readFileSync(file, "utf8")) as DiagnosisTable;
  const long = [...rows, ...frozen].filter(({ words = 0 }) => words > WORDS_MAX);
  expect(long.map(({ name, words }) => `${name}: ${words}`)).toEqual([]);
  expect(rows.length).toBeGreaterThan(LONGEST.length);
});

import { appendFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { openSearchJournal } from "./journal";

const SEARCHED = {
  lab: "2b",
  servers: 3,
  seed: 1,
  deviations: 2,
  within: 10,
  random: 0,
  depth: 3,
  kit: "k",
  submission: "s",
};

let folder: string;
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), "journal-"))));
afterEach(() => rmSync(folder, { recursive: true }));
const file = (): string => join(folder, "deeper", "journal.jsonl");

test("the same search resumes where it stopped", () => {
  openSearchJournal(file(), SEARCHED).add({ edits: "l0-1.3" });
  const again = openSearchJournal(file(), SEARCHED);
  expect([again.size, again.get("l0-1.3") !== undefined, again.get("") !== undefined]).toEqual([1, true, false]);
  expect(openSearchJournal(file(), SEARCHED, true).size).toBe(0);
});

test("a different submission resets the journal", () => {
  openSearchJournal(file(), SEARCHED).add({ edits: "l0-1.3" });
  expect(openSearchJournal(file(), { ...SEARCHED, submission: "t" }).size).toBe(0);
  expect(openSearchJournal(file(), SEARCHED).size).toBe(0);
});

test("a truncated line is discarded, and the journal stays usable", () => {
  const journal = openSearchJournal(file(), SEARCHED);
  journal.add({ edits: "l0-1.3" });
  appendFileSync(file(), '{"edits":"l0-');
  const again = openSearchJournal(file(), SEARCHED);
  expect(again.size).toBe(1);
  again.add({ edits: "e2.3" });
  expect([
    openSearchJournal(file(), SEARCHED).size,
    openSearchJournal(file(), SEARCHED).get("e2.3") !== undefined,
  ]).toEqual([2, true]);
});

test.each(["null", "5", '{"edits":5}', "[]", "nonsense"])("an invalid line is skipped: %s", (line) => {
  openSearchJournal(file(), SEARCHED).add({ edits: "l0-1.3" });
  appendFileSync(file(), `${line}\n`);
  expect(openSearchJournal(file(), SEARCHED).size).toBe(1);
});

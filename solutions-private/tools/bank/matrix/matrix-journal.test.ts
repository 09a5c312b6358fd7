import { appendFileSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Played } from "./runner";
import { openMatrixJournal } from "./matrix-journal";

const folder = mkdtempSync(join(tmpdir(), "journal-"));
afterAll(() => rmSync(folder, { recursive: true }));

function played(runs: number): Played {
  return { cells: [], kills: 0, cpuMs: 1, runs };
}

test("results are read back, and a truncated line is ignored without affecting later ones", () => {
  const file = join(folder, "a", "matrix.jsonl");
  const before = openMatrixJournal(file, false);
  before.add({ key: "one", played: played(1) });
  before.add({ key: "two", played: played(2) });
  appendFileSync(file, `{"key":"three","pl`);

  const after = openMatrixJournal(file, false);
  expect([after.size, after.get("one")?.played, after.get("three")?.played]).toEqual([2, played(1), undefined]);
  after.add({ key: "three", played: played(3) });
  expect(openMatrixJournal(file, false).get("three")?.played).toEqual(played(3));
  expect(readFileSync(file, "utf8").split("\n")).toHaveLength(4);
});

test("a fresh journal ignores old results, and replaces only those that run again", () => {
  const file = join(folder, "b.jsonl");
  const before = openMatrixJournal(file, false);
  before.add({ key: "one", played: played(1) });
  before.add({ key: "two", played: played(2) });
  const fresh = openMatrixJournal(file, true);
  expect(fresh.get("one")?.played).toBeUndefined();
  fresh.add({ key: "one", played: played(10) });
  const after = openMatrixJournal(file, false);
  expect([after.get("one")?.played, after.get("two")?.played]).toEqual([played(10), played(2)]);
});

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { newSalt } from "../../grade/salt";
import { hunt } from "./hunt";
import { readHuntKey } from "../../grade/hunt/hunt-key";

let folder: string;
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), "raftlab-hunt-"))));
afterEach(() => rmSync(folder, { recursive: true }));

test.each([
  [{ lab: "3a", names: "ada" }, /^--lab takes 2a, 2b, 2c, 2d, not "3a"\.$/],
  [{ lab: "2a" }, /^List the students with either/],
  [{ lab: "2a", names: "ada", roster: "class.csv" }, /^List the students with either/],
  [{ lab: "2a", names: "ada", salt: "" }, /^The salt is empty/],
])("invalid arguments are rejected before any bug is assigned: %j", async (options, sentence) => {
  await expect(hunt(join(folder, "new"), options)).rejects.toThrow(sentence);
});

test("duplicate student names and a non-empty folder are rejected", async () => {
  const roster = join(folder, "class.csv");
  writeFileSync(roster, "name\nKim Lee\nKim Lee\n");
  const salt = newSalt();
  await expect(hunt(join(folder, "new"), { lab: "2a", roster, salt })).rejects.toThrow(
    "Two students are named Kim Lee.",
  );
  await expect(hunt(folder, { lab: "2a", names: "ada", salt })).rejects.toThrow(/is not empty/);
});

test("a file that isn't an answer key is rejected, and the error names it", () => {
  const file = join(folder, "key.json");
  writeFileSync(file, "{}");
  expect(() => readHuntKey(file)).toThrow(/key\.json isn't the key\.json that raftlab hunt wrote \(/);
  expect(() => readHuntKey(join(folder, "none.json"))).toThrow(/none\.json can't be read/);
});

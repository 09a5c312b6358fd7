import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { LiveFacts } from "../../live/record/record";
import type { Program } from "../../engine/runtime/program";
import { parseHosts, prepareDataFolder, type LiveCommandOptions } from "./options";

const folder = mkdtempSync(join(tmpdir(), "live-options-"));
afterAll(() => rmSync(folder, { recursive: true }));

const begin = (data: string): Promise<void> => {
  const asked = { data, fresh: true } as LiveCommandOptions;
  return prepareDataFolder(data, asked, { hash: "1" } as Program, {} as LiveFacts);
};

test("a folder with unrelated files is rejected and left untouched", async () => {
  const notes = join(folder, "notes.txt");
  writeFileSync(notes, "mine");
  await expect(begin(folder)).rejects.toThrow(`${folder} contains files that don't belong to a live cluster.`);
  expect(existsSync(notes)).toBe(true);
});

test("an earlier cluster's data is deleted, and new or empty folders are accepted", async () => {
  const data = join(folder, "cluster");
  await begin(data);
  mkdirSync(data);
  await begin(data);
  mkdirSync(data);
  writeFileSync(join(data, "facts.json"), "{}");
  writeFileSync(join(data, "program.json"), '{"hash":"1"}');
  await begin(data);
  expect(existsSync(data)).toBe(false);
});

test.each([
  ["2a", false],
  ["2b", false],
  ["2c", true],
  ["3a", true],
])("a second start in Lab %s restarts the same servers: %s", async (lab, isKept) => {
  const data = join(folder, lab);
  mkdirSync(data);
  writeFileSync(join(data, "facts.json"), JSON.stringify({ lab }));
  writeFileSync(join(data, "program.json"), '{"hash":"1"}');
  await prepareDataFolder(data, {} as LiveCommandOptions, { hash: "1" } as Program, { lab } as LiveFacts);
  expect(existsSync(data)).toBe(isKept);
});

test.each([
  ["before Lab 2C", "2a", "1", false, "--data "],
  ["after a change of the code", "3a", "2", false, "--data "],
  ["with --fresh", "3a", "1", true, "its recording were deleted"],
])("a start %s says what becomes of the last recording", async (_, lab, hash, fresh, message) => {
  const data = join(mkdtempSync(join(folder, "recorded-")), "live");
  mkdirSync(join(data, "S0"), { recursive: true });
  writeFileSync(join(data, "S0", "record.jsonl"), "");
  writeFileSync(join(data, "facts.json"), JSON.stringify({ lab }));
  writeFileSync(join(data, "program.json"), '{"hash":"1"}');
  const write = jest.spyOn(process.stdout, "write").mockReturnValue(true);
  await prepareDataFolder(data, { fresh } as LiveCommandOptions, { hash } as Program, { lab } as LiveFacts);
  const printed = write.mock.calls.join("");
  write.mockRestore();
  expect(printed).toContain(message);
  expect([existsSync(data), existsSync(join(`${data}-previous`, "S0", "record.jsonl"))]).toEqual([false, !fresh]);
});

test("--hosts may have spaces and capitals", () => {
  expect(parseHosts("Here, alice:7110 ,[::1]:7110,bob")).toEqual(["here", "alice:7110", "[::1]:7110", "bob"]);
});

test.each(["here,", "here;alice", "here alice", "alice:port", "http://alice:7110"])(
  "--hosts %j is rejected",
  (hosts) => {
    expect(() => parseHosts(hosts)).toThrow("--hosts takes a comma-separated list");
  },
);

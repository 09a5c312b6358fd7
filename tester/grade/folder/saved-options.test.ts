import { mkdirSync, mkdtempSync, realpathSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { reusedChoices } from "./saved-options";
import { type RememberedOptions, MEMORY_FILE, readMemoryFile, formatMemoryFile } from "./memory-file";
import { choicesToTexts, parseChoices } from "../options";

const MEMORY: RememberedOptions = {
  choices: { labs: ["2a"], seeds: 4, due: "2026-12-07T23:59:00Z", timeZone: "UTC", latePenalty: 10, anonymous: true },
  sources: {},
};

test("choices round-trip between text and values", () => {
  const texts = { labs: "2a,2b", seeds: "4", shard: "2/8", format: "junit,autolab", match: ["a=b"] };
  const values = {
    labs: ["2a", "2b"],
    seeds: 4,
    shard: { number: 2, of: 8 },
    format: ["junit", "autolab"],
  };
  expect(parseChoices(texts)).toEqual({ ...texts, ...values });
  expect(choicesToTexts(parseChoices(texts))).toEqual(texts);
});

test.each([{ dateOrder: "us" }, { seeds: "0" }, { shard: "3/2" }, { latePenalty: "101" }])("%j is rejected", (texts) =>
  expect(() => parseChoices(texts)).toThrow(/^--[a-z-]+ takes .*, not "/),
);

test("a command reuses the saved choices that it doesn't override or clear", () => {
  expect(reusedChoices(MEMORY, {})).toEqual(MEMORY.choices);
  expect(reusedChoices(MEMORY, { seeds: 9, forget: ["due"] })).toEqual({
    labs: ["2a"],
    timeZone: "UTC",
    anonymous: true,
  });
});

test("changing the labs drops a deadline from the settings, but keeps one from the command line", () => {
  const set: RememberedOptions = { ...MEMORY, sources: { due: "first settings" } };
  expect(reusedChoices(set, { labs: ["2a"] }).due).toBe(MEMORY.choices.due);
  expect(reusedChoices(set, { labs: ["2b"] }).due).toBeUndefined();
  expect(reusedChoices(MEMORY, { labs: ["2b"] }).due).toBe(MEMORY.choices.due);
});

describe("the record", () => {
  let top: string;
  beforeEach(() => {
    top = realpathSync(mkdtempSync(join(tmpdir(), "memory-")));
    const out = join(top, "course", "grades");
    const roster = join(top, "course", "roster.csv");
    mkdirSync(out, { recursive: true });
    writeFileSync(roster, "");
    writeFileSync(join(out, MEMORY_FILE), formatMemoryFile({ ...MEMORY, choices: { roster }, salt: "aa" }, out));
  });
  afterEach(() => rmSync(top, { recursive: true }));

  test("finds the roster after the whole course has moved", () => {
    renameSync(join(top, "course"), join(top, "moved"));
    const { choices, salt } = readMemoryFile(join(top, "moved", "grades"))!;
    expect([resolve(choices.roster!), salt]).toEqual([join(top, "moved", "roster.csv"), "aa"]);
  });

  test("finds the roster after only the folder has moved", () => {
    renameSync(join(top, "course", "grades"), join(top, "grades"));
    expect(resolve(readMemoryFile(join(top, "grades"))!.choices.roster!)).toBe(join(top, "course", "roster.csv"));
  });

  test("opens with options that no longer exist", () => {
    const stored = JSON.parse(formatMemoryFile(MEMORY, top)) as object;
    const choices = { labs: "2a", safetyCap: "80", credit: "fraction", showHiddenRuns: true };
    writeFileSync(join(top, MEMORY_FILE), JSON.stringify({ ...stored, choices, fromSettings: ["credit"] }));
    expect(readMemoryFile(top)).toMatchObject({ choices: { labs: ["2a"] } });
  });

  test.each([
    [{ fromSettings: ["labs", "due"] }, { labs: "first settings", due: "first settings" }],
    [
      { fromSettings: ["labs", "due"], followsLateRule: true },
      { labs: "first settings", due: "settings" },
    ],
    [{ zoneSource: "machine" }, { timeZone: "machine" }],
    [{ assignment: { dueMs: Date.parse(MEMORY.choices.due!) } }, { due: "download" }],
    [{ assignment: { dueMs: Date.parse(MEMORY.choices.due!), isDueTyped: true } }, {}],
  ])("of 0.14 with %j gives its options the sources %j", (fields, sources) => {
    const { sources: _, ...stored } = JSON.parse(formatMemoryFile(MEMORY, top));
    writeFileSync(join(top, MEMORY_FILE), JSON.stringify({ ...stored, fromSettings: [], ...fields }));
    expect(readMemoryFile(top)!.sources).toEqual(sources);
  });

  test("opens again after a script has asked for no formats", () => {
    writeFileSync(join(top, MEMORY_FILE), formatMemoryFile({ ...MEMORY, choices: { format: [] } }, top));
    expect(readMemoryFile(top)!.choices).toEqual({});
  });

  test.each(["many", 5])("with the seeds %p opens only for a command that drops them", (seeds) => {
    const stored = JSON.parse(formatMemoryFile(MEMORY, top)) as { choices: object };
    writeFileSync(join(top, MEMORY_FILE), JSON.stringify({ ...stored, choices: { labs: "2a", seeds } }));
    expect(() => readMemoryFile(top, ["labs"])).toThrow(
      'invalid value for "seeds": pass --seeds again, or add --forget seeds.',
    );
    expect(readMemoryFile(top, ["seeds"])!.choices).toEqual({ labs: ["2a"] });
  });

  test("is never treated as missing when it is corrupt", () => {
    expect(readMemoryFile(top)).toBeUndefined();
    writeFileSync(join(top, MEMORY_FILE), "{");
    expect(() => readMemoryFile(top)).toThrow(/grading\.json is damaged/);
  });
});

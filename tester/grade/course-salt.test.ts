import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { findOrCreateSalt, giveSaltTo, requireSalt, saveSalt } from "./course-salt";
import { filesIn, folderWith, put } from "./folder/files.fixture";
import { chooseSalt } from "./folder/folder-salt";
import type { TypedOptions } from "./folder/saved-options";
import { noListener } from "./listener";
import { fingerprintOfSalt, isSalt, newSalt } from "./salt";

let mockRoot: string;
let mockIsCourse: boolean;
jest.mock("../base/kit-root", () => ({
  ...jest.requireActual<object>("../base/kit-root"),
  projectRoot: () => mockRoot,
  courseFolder: () => (mockIsCourse ? mockRoot : undefined),
}));
// Deriving a salt's key is slow on purpose.
jest.mock("node:crypto", () => {
  const crypto = jest.requireActual<typeof import("node:crypto")>("node:crypto");
  return { ...crypto, scryptSync: (text: string) => crypto.createHash("sha256").update(text).digest() };
});

const OURS = newSalt();
const OTHER = newSalt();
const courseSalt = (): string | undefined => findOrCreateSalt(undefined, noListener);
const saltFile = (): string => join(mockRoot, "salt.txt");

beforeEach(() => {
  mockRoot = folderWith();
  mockIsCourse = true;
  delete process.env.RAFTLAB_SALT;
  process.env.XDG_DATA_HOME = folderWith();
});

function savedSalt(): string {
  saveSalt();
  return courseSalt()!;
}

describe("a course", () => {
  test("that has no salt says what to type, and creates none", () => {
    expect(courseSalt).toThrow("run npx raftlab salt --save");
    expect(filesIn(mockRoot)).toEqual({});
  });

  test("gets its salt back after git has cleaned it away", () => {
    expect(giveSaltTo(mockRoot)).toEqual(["salt.txt", "salt.fingerprint"]);
    const saved = readFileSync(saltFile(), "utf8");
    rmSync(saltFile());
    expect([`${courseSalt()}\n`, readFileSync(saltFile(), "utf8")]).toEqual([saved, saved]);
  });

  test("begins with the salt that its folder already has", () => {
    put(mockRoot, { "salt.txt": OURS });
    expect([giveSaltTo(mockRoot), courseSalt()]).toEqual([["salt.fingerprint"], OURS]);
  });

  test("saves its salt once, in a read-only file that git ignores, and records only its fingerprint", () => {
    const salt = savedSalt();
    const { "salt.txt": saved, ...others } = filesIn(mockRoot);
    expect([isSalt(salt), savedSalt(), saved]).toEqual([true, salt, `${salt}\n`]);
    expect(statSync(saltFile()).mode & 0o222).toBe(0);
    expect(others[".gitignore"]).toContain("\nsalt.txt*\n");
    expect(others["salt.fingerprint"]).toContain(fingerprintOfSalt(salt));
    expect(Object.values(others).join()).not.toContain(salt);
  });

  test.each(["utf8", "utf16le"] as const)("takes a salt.txt that an editor saved in %s", (encoding) => {
    writeFileSync(saltFile(), `\uFEFF${OURS}\r\n`, encoding);
    expect(courseSalt()).toBe(OURS);
  });

  test("stops in a copy that lacks the salt or has another, and creates none", () => {
    const salt = savedSalt();
    rmSync(saltFile());
    process.env.XDG_DATA_HOME = folderWith();
    expect(courseSalt).toThrow(/lacks its secret salt.*Copy salt.txt from the course on /);
    expect(existsSync(saltFile())).toBe(false);
    put(mockRoot, { "salt.txt": OTHER });
    expect(courseSalt).toThrow("salt.txt doesn't hold this course's salt");
    rmSync(saltFile());
    put(mockRoot, { "salt.txt": "none" });
    expect(courseSalt).toThrow("salt.txt doesn't hold this course's salt");
    process.env.RAFTLAB_SALT = OTHER;
    expect(courseSalt).toThrow("RAFTLAB_SALT doesn't hold this course's salt");
    process.env.RAFTLAB_SALT = salt;
    expect(courseSalt()).toBe(salt);
  });

  test("doesn't create a second salt after one from the environment", () => {
    process.env.RAFTLAB_SALT = OURS;
    expect(courseSalt()).toBe(OURS);
    delete process.env.RAFTLAB_SALT;
    expect(courseSalt).toThrow("lacks its secret salt");
  });

  test("never replaces an emptied salt.txt", () => {
    put(mockRoot, { "salt.txt": "" });
    expect(courseSalt).toThrow("is empty, but should hold the salt");
    expect(readFileSync(saltFile(), "utf8")).toBe("");
  });

  test("refuses any other text as a salt, says how to make one, and records nothing", () => {
    const refusal = (source: string) =>
      new RegExp(`${source} doesn't hold a salt that raftlab generated.*raftlab salt`);
    expect(() => findOrCreateSalt("salt.txt", noListener)).toThrow(refusal("--salt"));
    expect(() => requireSalt(OURS.slice(1), "grade-one")).toThrow(refusal("--salt"));
    put(mockRoot, { "salt.txt": "spring" });
    expect(courseSalt).toThrow(refusal("salt.txt"));
    process.env.RAFTLAB_SALT = "spring";
    expect(courseSalt).toThrow(refusal("RAFTLAB_SALT"));
    expect(filesIn(mockRoot)).toEqual({ "salt.txt": "spring" });
  });

  test("isn't changed by a typed salt, or by a request for the public seeds", () => {
    expect([OTHER, "none"].map((typed) => findOrCreateSalt(typed, noListener))).toEqual([OTHER, undefined]);
    expect(filesIn(mockRoot)).toEqual({});
  });
});

test("a clone creates a salt too, but records nothing that git would take", () => {
  mockIsCourse = false;
  expect(courseSalt()).toBe(courseSalt());
  expect(Object.keys(filesIn(mockRoot))).toEqual(["salt.txt"]);
});

test.each([true, false])("a copied salt.txt becomes read-only when it is used (in a course: %s)", (isCourse) => {
  mockIsCourse = isCourse;
  const salt = savedSalt();
  rmSync(saltFile());
  writeFileSync(saltFile(), salt);
  expect([courseSalt(), statSync(saltFile()).mode & 0o222]).toEqual([salt, 0]);
});

test("a command for many machines uses the course's salt, but never creates one", () => {
  expect(() => requireSalt(undefined, "grade-one")).toThrow("grade-one never creates a salt");
  const fresh = { folder: "out", memory: undefined };
  expect(() => chooseSalt({ shard: { number: 1, of: 2 } }, fresh, noListener)).toThrow("A shard never creates");
  expect(filesIn(mockRoot)).toEqual({});
  expect(savedSalt()).toBe(requireSalt(undefined, "grade-one"));
});

describe("a graded folder, in a course with a salt", () => {
  function regrade(gradedWith: string | undefined, options: Partial<TypedOptions>): string | undefined {
    put(mockRoot, { "salt.txt": OURS });
    const memory = { choices: {}, sources: {}, salt: gradedWith && fingerprintOfSalt(gradedWith) };
    return chooseSalt(options, { folder: "out", memory }, noListener);
  }

  test.each<[string, string | undefined, Partial<TypedOptions>, string | undefined]>([
    ["keeps the course's salt", OURS, {}, OURS],
    ["keeps its public seeds", undefined, {}, undefined],
    ["takes a typed salt", OURS, { salt: OTHER }, OTHER],
    ["takes the public seeds on request", OURS, { salt: "none" }, undefined],
    ["takes the course's salt after --forget salt", undefined, { forget: ["salt"] }, OURS],
    ["regrades one student with its own salt", OTHER, { salt: OTHER, only: ["ada"] }, OTHER],
  ])("%s", (_title, gradedWith, options, expected) => expect(regrade(gradedWith, options)).toBe(expected));

  test.each<[string | undefined, Partial<TypedOptions>, string]>([
    [OTHER, {}, "out was graded with a different salt from the one in /"],
    [OURS, { salt: OTHER, only: ["ada"] }, "a different salt from the one in --salt"],
    ["spring", { salt: "spring", only: ["ada"] }, "regrade it with --forget salt"],
    [undefined, { salt: OTHER, only: ["ada"] }, "was graded without a salt"],
  ])("stops rather than change its seeds (%#)", (gradedWith, options, sentence) => {
    expect(() => regrade(gradedWith, options)).toThrow(sentence);
  });

  test("doesn't let the environment change its seeds", () => {
    process.env.RAFTLAB_SALT = OTHER;
    expect(regrade(undefined, {})).toBeUndefined();
    expect(() => regrade(OURS, {})).toThrow("a different salt from the one in RAFTLAB_SALT");
    process.env.RAFTLAB_SALT = "none";
    expect(() => regrade(OURS, {})).toThrow("the salt is missing");
  });
});

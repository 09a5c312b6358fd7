import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onUnix } from "./platform/systems.fixture";
import { formatChecksums, lockOutput, updateFolder, writeFolder, type FolderContents } from "./written-folder";

const scratch = mkdtempSync(join(tmpdir(), "written-"));
afterAll(() => rmSync(scratch, { recursive: true }));

function contentsOf(texts: Record<string, string>): FolderContents {
  return new Map(Object.entries(texts).map(([path, text]) => [path, Buffer.from(text)]));
}

test("checksums don't depend on the order of the files", () => {
  const sums = formatChecksums(contentsOf({ "b/c.ts": "two", "a.ts": "one" }));
  expect(sums).toBe(formatChecksums(contentsOf({ "a.ts": "one", "b/c.ts": "two" })));
  expect(sums).toMatch(/^[0-9a-f]{64} {2}a\.ts\n[0-9a-f]{64} {2}b\/c\.ts\n$/);
});

test("a non-empty folder is written only when forced, and unrelated files are kept", () => {
  const folder = join(scratch, "out");
  const first = updateFolder(folder, contentsOf({ "a.ts": "one", "old/b.ts": "two" }), {}).hash;
  expect(first).toMatch(/^[0-9a-f]{64}$/);
  writeFileSync(join(folder, "mine.txt"), "mine");
  const next = contentsOf({ "a.ts": "three" });
  expect(() => writeFolder(folder, next, {})).toThrow(/ is not empty\. Choose another folder, or use --force /);
  expect(readFileSync(join(folder, "a.ts"), "utf8")).toBe("one");

  expect(updateFolder(folder, next, { force: true }).hash).not.toBe(first);
  expect(readFileSync(join(folder, "a.ts"), "utf8")).toBe("three");
  expect(existsSync(join(folder, "old/b.ts"))).toBe(false);
  expect(readFileSync(join(folder, "mine.txt"), "utf8")).toBe("mine");
});

test("nothing outside the folder is deleted, even if the checksum file lists it", () => {
  const folder = join(scratch, "forged");
  const outside = join(scratch, "outside.txt");
  writeFolder(folder, contentsOf({ "a.ts": "" }), {});
  writeFileSync(outside, "mine");
  writeFileSync(
    join(folder, "SHA256SUMS"),
    formatChecksums(contentsOf({ "a.ts": "", "../outside.txt": "mine", [outside]: "mine" })),
  );
  writeFolder(folder, contentsOf({ "a.ts": "" }), { force: true });
  expect(existsSync(outside)).toBe(true);
});

test("if a file can't be written, the folder keeps its old files", () => {
  const folder = join(scratch, "failed");
  writeFolder(folder, contentsOf({ "a.ts": "one", "old.ts": "" }), {});
  expect(() => updateFolder(folder, contentsOf({ "a.ts": "two", b: "", "b/c.ts": "" }), { force: true })).toThrow(/b/);
  expect(readdirSync(folder).sort()).toEqual(["SHA256SUMS", "a.ts", "old.ts"]);
  expect(readFileSync(join(folder, "a.ts"), "utf8")).toBe("one");
});

test("a second writer is refused, and a lock alone leaves no folder", () => {
  const folder = join(scratch, "locked");
  const unlock = lockOutput(folder);
  expect(() => writeFolder(folder, contentsOf({ "a.ts": "" }), {})).toThrow(/has been writing into this folder/);
  unlock();
  expect(existsSync(folder)).toBe(false);
});

test("a target that is a file instead of a folder is rejected", () => {
  const file = join(scratch, "file");
  writeFileSync(file, "");
  expect(() => writeFolder(file, contentsOf({}), { force: true })).toThrow(
    / is a file\. Choose an empty or new folder/,
  );
});

describe("a file that the user modified", () => {
  const force = { force: true };
  const FIRST = { Makefile: "make 1", "starter/raft.ts": "gaps 1", "old.md": "old" };
  let folder: string;
  const read = (path: string): string => readFileSync(join(folder, path), "utf8");
  const write = (path: string, text: string): void => writeFileSync(join(folder, path), text);
  const update = (texts: Record<string, string>) => updateFolder(folder, contentsOf(texts), force).kept;

  beforeEach(() => {
    folder = mkdtempSync(join(scratch, "handout-"));
    update(FIRST);
    write("starter/raft.ts", "a week of work");
  });

  test("survives repeated updates, while the other files are replaced", () => {
    for (const Makefile of ["make 2", "make 3"]) {
      expect(update({ ...FIRST, Makefile })).toEqual([{ path: "starter/raft.ts" }]);
      expect([read("starter/raft.ts"), read("Makefile")]).toEqual(["a week of work", Makefile]);
    }
  });

  test("gets a .new version next to it, which is also kept if modified", () => {
    for (const text of ["gaps 2", "gaps 3"]) {
      const kept = update({ ...FIRST, "starter/raft.ts": text });
      expect(kept).toEqual([{ path: "starter/raft.ts", beside: "starter/raft.ts.new" }]);
      expect(read("starter/raft.ts.new")).toBe(text);
    }
    write("starter/raft.ts.new", "half merged");
    update({ ...FIRST, "starter/raft.ts": "gaps 4" });
    const texts = ["", ".new", ".new.new"].map((ending) => read(`starter/raft.ts${ending}`));
    expect(texts).toEqual(["a week of work", "half merged", "gaps 4"]);
  });

  test("is kept if the kit dropped it or never wrote it, or if the checksums are missing", () => {
    write("old.md", "my notes");
    write("README.md", "my course");
    const next = { Makefile: "make 1", "starter/raft.ts": "gaps 1", "README.md": "the kit's" };
    expect(update(next).map(({ path }) => path)).toEqual(["README.md", "old.md", "starter/raft.ts"]);
    rmSync(join(folder, "SHA256SUMS"));
    update(next);
    expect(["README.md", "old.md", "starter/raft.ts"].map(read)).toEqual(["my course", "my notes", "a week of work"]);
  });

  onUnix("isn't written through if it is a link", () => {
    write("mine", "make 1");
    rmSync(join(folder, "Makefile"));
    symlinkSync("mine", join(folder, "Makefile"));
    update({ ...FIRST, Makefile: "make 2" });
    expect([read("mine"), read("Makefile.new")]).toEqual(["make 1", "make 2"]);
  });

  test("stops an all-or-nothing command before it writes anything", () => {
    expect(() => writeFolder(folder, contentsOf({ ...FIRST, Makefile: "make 2" }), force)).toThrow(
      /^Nothing was written, because files were changed in .*: starter\/raft\.ts\. Move them, /,
    );
    expect([read("starter/raft.ts"), read("Makefile")]).toEqual(["a week of work", "make 1"]);
  });

  test("isn't deleted just because another program's checksum file lists it", () => {
    write("SHA256SUMS", formatChecksums(contentsOf({ "starter/raft.ts": "a week of work" })));
    expect(() => update({ "key.json": "{}" })).toThrow(/SHA256SUMS lists files that this command doesn't write/);
    expect(read("starter/raft.ts")).toBe("a week of work");
  });
});

test("a write-once file is never replaced or removed, and emptied folders are deleted", () => {
  const folder = join(scratch, "once");
  const options = { force: true, mayReplace: (path: string) => !path.startsWith("starter/") };
  updateFolder(folder, contentsOf({ "starter/a.ts": "1", "starter/b.ts": "1", "old/deep/c.ts": "1" }), options);
  const { kept } = updateFolder(folder, contentsOf({ "starter/a.ts": "2", "starter/c.ts": "2" }), options);
  expect(kept).toEqual([{ path: "starter/a.ts", beside: "starter/a.ts.new" }, { path: "starter/b.ts" }]);
  const texts = ["a", "b", "c"].map((name) => readFileSync(join(folder, "starter", `${name}.ts`), "utf8"));
  expect(texts).toEqual(["1", "1", "2"]);
  expect(existsSync(join(folder, "old"))).toBe(false);
});

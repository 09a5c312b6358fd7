import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isUsageError } from "../usage-error";
import { FileError, readTextFile } from "./text-file";

const folder = mkdtempSync(join(tmpdir(), "raftlab-text-"));
afterAll(() => rmSync(folder, { recursive: true }));

function saveFile(content: string | Buffer): string {
  const path = join(folder, "file");
  writeFileSync(path, content);
  return path;
}

test("a file is decoded, up to exactly its limit", () => {
  expect(readTextFile(saveFile(Buffer.from([0x80, 0x0d, 0x0a])), 3)).toEqual({
    text: "€\r\n",
    encoding: "windows-1252",
  });
});

test("oversized files, binary files and non-files are rejected with a one-line error", () => {
  expect(() => readTextFile(saveFile("x".repeat(2_049)), 2_048)).toThrow(/file is too large: the limit is 2 KB\.$/);
  expect(() => readTextFile(saveFile("PK\x03\x04\0\0\0"), 99)).toThrow(
    /file isn't a text file: save it as UTF-8 text\.$/,
  );
  expect(() => readTextFile(join(folder, "none"), 99)).toThrow(/none can't be read: there is no such file\.$/);
  expect(() => readTextFile(folder, 99)).toThrow(/can't be read: it is a folder\.$/);
});

test("FileError keeps its public name, and counts as a usage error", () => {
  const error = new FileError("x");
  expect([error.name, isUsageError(error)]).toEqual(["FileError", true]);
});

test("subclasses of UsageError are recognized, even from another bundle", () => {
  jest.isolateModules(() => {
    const { UsageError } = jest.requireActual<typeof import("../usage-error")>("../usage-error");
    class TableError extends UsageError {
      override readonly name = "TableError";
    }
    expect([new TableError("x"), new Error("x")].map(isUsageError)).toEqual([true, false]);
  });
});

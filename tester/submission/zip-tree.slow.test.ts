import * as fc from "fast-check";
import { zipSync, type Zippable } from "fflate";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { FILE_BYTES_MAX } from "./source-text";
import { NAMES_MAX } from "./tree";
import { anyText } from "../base/text/any-text.fixture";
import { collectSubmission, type Submission } from "../grade/candidate/submission";

const scratch = mkdtempSync(join(tmpdir(), "zips-"));
afterAll(() => rmSync(scratch, { recursive: true }));
let made = 0;

const bytesOf = (content: string | Uint8Array) => (typeof content === "string" ? Buffer.from(content) : content);

/** Returns a zip of these files, without checking their names. */
function zipOf(files: Record<string, string | Uint8Array>, level: 0 | 6 = 6): Buffer {
  const contents: Zippable = Object.fromEntries(
    Object.entries(files).map(([name, content]) => [name, [bytesOf(content), { level }]]),
  );
  return Buffer.from(zipSync(contents));
}

/** Returns the submission that is read from a zip file with these bytes. */
function collectZip(zip: Uint8Array): Submission {
  const file = join(scratch, `${++made}.zip`);
  writeFileSync(file, zip);
  return collectSubmission(file);
}

/** Overwrites bytes in the entry's central directory record. `at` is relative to the record's signature. */
function patchDirectory(zip: Buffer, at: number, ...bytes: number[]): Buffer {
  const copy = Buffer.from(zip);
  const line = copy.indexOf(Buffer.from([0x50, 0x4b, 1, 2]));
  copy.set(bytes, line + at);
  return copy;
}

function withEntryCount(zip: Buffer, count: number): Buffer {
  zip.writeUInt16LE(count, zip.length - 12);
  return zip;
}

const FLAGS = 8;
const METHOD = 10;
const CRC = 16;
const SIZE = 24;

/** A submitted tree maps paths to contents. A folder's path ends in a slash. */
const LINK = "a link";
const fileName = fc.constantFrom(
  "raft.ts",
  "server.ts",
  "client.ts",
  "Raft.ts",
  "log.ts",
  "LOG.ts",
  "notes.md",
  ".DS_Store",
  "größe.ts",
  "a b.ts",
);
const folderName = fc.constantFrom("starter", "tester", "lib", "node_modules", "__MACOSX", ".git", "anna main");
const content = fc.oneof(
  anyText().map((text) => Buffer.from(text)),
  fc.uint8Array({ maxLength: 20 }),
  fc.constantFrom(Buffer.alloc(FILE_BYTES_MAX + 1, 120), LINK, LINK, LINK),
);
const anyPath = fc.array(folderName, { maxLength: 3 }).map((names) => names.map((name) => `${name}/`).join(""));
/** Generate the folders that may hold a submission as often as all other folders combined. */
const folderPath = fc.oneof(anyPath, fc.constantFrom("", "starter/"));
const anyTree = fc.array(fc.tuple(folderPath, fileName, content), { maxLength: 8 }).map((files) => {
  return new Map(files.map(([folder, name, what]) => [folder + name, what]));
});

function asFolder(tree: ReadonlyMap<string, Uint8Array | string>): string {
  const folder = join(scratch, `folder-${++made}`);
  mkdirSync(folder);
  for (const [path, what] of tree) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    if (what === LINK) symlinkSync("/etc/passwd", join(folder, path));
    else writeFileSync(join(folder, path), what);
  }
  return folder;
}

function asZip(tree: ReadonlyMap<string, Uint8Array | string>): Buffer {
  const contents = [...tree].map(([path, what]) => {
    const isLink = what === LINK;
    const mode = isLink ? 0o120777 : 0o100644;
    return [path, [isLink ? Buffer.from("/etc/passwd") : what, { os: 3, attrs: mode * 0x10000 }]];
  });
  return Buffer.from(zipSync(Object.fromEntries(contents) as Zippable));
}

test("a zip and a folder of the same content are the same submission", async () => {
  const seen = { taken: 0, starters: 0 };
  await fc.assert(
    fc.property(anyTree, (tree) => {
      const folder = asFolder(tree);
      const submission = collectZip(asZip(tree));
      expect(submission).toEqual({ ...collectSubmission(folder), folder: undefined });
      seen.taken += submission.files.length > 0 ? 1 : 0;
      seen.starters += submission.notes.some((note) => note.includes("runs its own tester")) ? 1 : 0;
      rmSync(folder, { recursive: true });
    }),
    // A fixed seed, because the counts below depend on the generated cases.
    { numRuns: 20, seed: 1 },
  );
  expect(seen.taken).toBeGreaterThan(8);
  expect(seen.starters).toBeGreaterThan(0);
});

describe("a folder with a zip in it", () => {
  function folderWith(files: Record<string, string | Uint8Array>): string {
    const folder = join(scratch, `${++made}`);
    mkdirSync(folder);
    for (const [name, bytes] of Object.entries(files)) writeFileSync(join(folder, name), bytes);
    return folder;
  }

  test("is read from the zip, with a note, if it contains nothing else", () => {
    const zip = zipOf({ "handin/raft.ts": "anna's" });
    expect(collectSubmission(folderWith({ "my lab.ZIP": zip, ".DS_Store": "" }))).toEqual({
      files: [{ name: "raft.ts", text: "anna's" }],
      ignored: [],
      notes: ["The files were read from my lab.ZIP.", "The submitted files are in the folder handin."],
    });
  });

  test("ignores the zip if it also contains source files or another zip", () => {
    const zip = zipOf({ "raft.ts": "zipped" });
    const beside = collectSubmission(folderWith({ "old.zip": zip, "raft.ts": "plain" }));
    expect(beside).toMatchObject({
      files: [{ text: "plain" }],
      ignored: ["old.zip (an archive: submit the .ts files inside it)"],
    });
    expect(collectSubmission(folderWith({ "one.zip": zip, "two.zip": zip.subarray(1) })).problem).toMatch(
      /several archives .*: one\.zip, two\.zip/,
    );
  });

  test("is rejected if the zip is invalid", () => {
    expect(collectSubmission(folderWith({ "lab.zip": "no zip" })).problem).toMatch(/zip/);
  });
});

test("only the files in starter/ are collected from a zip of the handout", () => {
  const files = {
    "raftlab-main/starter/raft.ts": "r",
    "raftlab-main/tester/cli.ts": "bad",
    "raftlab-main/raft.ts": "x",
  };
  expect(collectZip(zipOf(files))).toMatchObject({
    files: [{ name: "raft.ts", text: "r" }],
    notes: [
      "The submitted files are in the folder raftlab-main.",
      expect.stringContaining("runs its own tester"),
      expect.anything(),
    ],
  });
});

test("reads stored and deflated entries, with or without a leading ./", () => {
  expect(collectZip(zipOf({ "raft.ts": "stored" }, 0)).files).toEqual([{ name: "raft.ts", text: "stored" }]);
  expect(collectZip(zipOf({ "./raft.ts": "dot" })).files).toEqual([{ name: "raft.ts", text: "dot" }]);
});

/** Converts a zip of one file to zip64, with every possible number in a wide field. */
function asZip64(zip: Buffer): Buffer {
  const wide = (...numbers: number[]): Buffer => Buffer.from(new BigUint64Array(numbers.map(BigInt)).buffer);
  const end = Buffer.from(zip.subarray(-22));
  const offset = end.readUInt32LE(16);
  const line = Buffer.from(zip.subarray(offset, -22));
  const otherField = Buffer.from([0x55, 0x54, 1, 0, 0]);
  const numbers = wide(line.readUInt32LE(SIZE), line.readUInt32LE(20), 0);
  const list = Buffer.concat([
    line.fill(0xff, 20, 28).fill(0xff, 42, 46),
    otherField,
    Buffer.from([1, 0, 24, 0]),
    numbers,
  ]);
  list.writeUInt16LE(list.length - line.length, 30);
  const wideEnd = [Buffer.from("PK\x06\x06"), wide(44), Buffer.alloc(12), wide(1, 1, list.length, offset)];
  const locator = [Buffer.from("PK\x06\x07\0\0\0\0"), wide(offset + list.length), Buffer.from([1, 0, 0, 0])];
  return Buffer.concat([zip.subarray(0, offset), list, ...wideEnd, ...locator, end.fill(0xff, 8, 20)]);
}

describe("zip64", () => {
  const text = "export class Raft {}".repeat(20);
  const zip = asZip64(zipOf({ "raft.ts": text }));

  test("is read like any zip", () => {
    expect(collectZip(zip)).toEqual({ files: [{ name: "raft.ts", text }], ignored: [], notes: [] });
  });

  test("gives an error message or the original text if any one byte is corrupted", () => {
    for (let at = 0; at < zip.length; at++) {
      const { files, problem } = collectZip(Buffer.from(zip).fill(0xff, at, at + 1));
      expect(problem === undefined ? files[0].text : text).toBe(text);
    }
  });
});

test("only the student's files are collected from a macOS zip with a report next to it", () => {
  const zip = zipOf({ "lab/raft.ts": "r", "lab/._raft.ts": "\0", "lab/.DS_Store": "", "__MACOSX/lab/._raft.ts": "\0" });
  const folder = mkdtempSync(join(scratch, "moodle-"));
  writeFileSync(join(folder, "lab.zip"), zip);
  writeFileSync(join(folder, "report.pdf"), "");
  expect(collectSubmission(folder)).toMatchObject({ files: [{ name: "raft.ts", text: "r" }], ignored: [] });
});

describe("unsafe and unusual entry names", () => {
  test.each([
    ["../raft.ts", "../raft.ts (a path that points outside the zip)"],
    ["starter/../../raft.ts", "starter/../../raft.ts (a path that points outside the zip)"],
    ["..\\raft.ts", "..\\raft.ts (a path that points outside the zip)"],
    ["/tmp/raft.ts", "/tmp/raft.ts (an absolute path)"],
    ["C:\\raft.ts", "C:\\raft.ts (an absolute path)"],
  ])("%s is skipped and listed as ignored", (name, said) => {
    const before = readdirSync(scratch).length;
    expect(collectZip(zipOf({ [name]: "evil", "server.ts": "s" }))).toEqual({
      files: [{ name: "server.ts", text: "s" }],
      ignored: [said],
      notes: [],
    });
    expect(readdirSync(scratch).length).toBe(before + 1);
  });

  test.each(["../", "..\\..\\", "/home/ada/", "C:\\"])("%s is dropped if every name starts with it", (start) => {
    const zip = zipOf({ [`${start}starter/raft.ts`]: "r", [`${start}notes.md`]: "" });
    expect(collectZip(zip)).toMatchObject({ files: [{ name: "raft.ts" }], ignored: [] });
  });

  test("backslashes, as written by Windows PowerShell, are treated as slashes", () => {
    expect(collectZip(zipOf({ "ada\\starter\\raft.ts": "r" })).files).toEqual([{ name: "raft.ts", text: "r" }]);
    expect(collectZip(zipOf({ "a\\raft.ts": "1", "a/raft.ts": "2" })).problem).toContain(
      "The zip contains a/raft.ts twice",
    );
  });

  test("only 20 of thousands of unsafe names are listed", () => {
    const many = Object.fromEntries(Array.from({ length: 3_000 }, (_, i) => [`../${i}.ts`, ""]));
    const { ignored } = collectZip(zipOf({ ...many, "raft.ts": "" }));
    expect(ignored).toHaveLength(21);
    expect(ignored[20]).toBe("and 2980 more such names");
  });

  test("names in code page 437, as written by Windows, are decoded", () => {
    const zip = zipOf({ "raft.ts": 'import "./größe";', "gr__e.ts": "" }).toString("latin1");
    const { files, ignored } = collectZip(Buffer.from(zip.replaceAll("r__e.", "r\x94\xe1e."), "latin1"));
    expect(files.map(({ name }) => name)).toEqual(["größe.ts", "raft.ts"]);
    expect(ignored).toEqual([]);
  });

  test("__proto__ is treated like any other name", () => {
    const zip = zipOf({ "pr0totype/raft.ts": "r", "pr0totype/x.ts": "x" });
    const named = Buffer.from(zip.toString("latin1").replaceAll("pr0totype", "__proto__"), "latin1");
    expect(collectZip(named)).toMatchObject({ files: [{ name: "raft.ts" }, { name: "x.ts" }] });
    expect(({} as Record<string, unknown>)["x.ts"]).toBeUndefined();
  });
});

describe("symlinks and duplicates", () => {
  const link = (target: string) => [Buffer.from(target), { os: 3, attrs: 0o120777 * 0x10000 }] as never;

  test("symlinks are not followed", () => {
    const zip = zipSync({ "raft.ts": link("/etc/passwd") });
    expect(collectZip(zip).problem).toBe("raft.ts can't be used: a link, and links are not followed.");
    expect(collectZip(zipSync({ starter: link("/etc"), "raft.ts": bytesOf("r") })).ignored).toEqual([
      "starter (a link, and links are not followed)",
    ]);
  });

  test("a symlink or a file doesn't hide a folder of its name", () => {
    for (const starter of [link("/etc"), bytesOf("")])
      expect(collectZip(zipSync({ starter, "starter/raft.ts": bytesOf("r") })).files).toEqual([
        { name: "raft.ts", text: "r" },
      ]);
  });

  test("two different entries with one name don't matter if nothing reads them", () => {
    expect(collectZip(zipOf({ "raft.ts": "r", "a.log": "one", "./a.log": "two" })).files).toHaveLength(1);
  });

  test("a file that was added twice counts once", () => {
    expect(collectZip(zipOf({ "raft.ts": "r", "./raft.ts": "r" })).files).toEqual([{ name: "raft.ts", text: "r" }]);
  });

  test("two different entries with the same name are rejected", () => {
    const zip = zipOf({ "raft.ts": "one", "rafT.ts": "two" });
    const doubled = Buffer.from(zip.toString("latin1").replaceAll("rafT.ts", "raft.ts"), "latin1");
    expect(collectZip(doubled).problem).toContain("The zip contains raft.ts twice");
    expect(collectZip(zipOf({ "raft.ts": "one", "./raft.ts": "two" })).problem).toContain(
      "The zip contains raft.ts twice",
    );
  });
});

describe("bombs", () => {
  const LARGE = Buffer.alloc(8 * 1_048_576);
  const BOMB = zipOf({ "raft.ts": LARGE });
  const large = "raft.ts can't be used: larger than 256 KiB.";
  const damaged = "raft.ts can't be used: it is damaged: create a new zip.";

  test("that declare their real size are rejected without unpacking", () => {
    expect(collectZip(BOMB).problem).toBe(large);
    // Unpacking would fail, because the compressed data is truncated.
    const cutShort = patchDirectory(BOMB, 20, ...Buffer.from(new Uint32Array([100]).buffer));
    expect(collectZip(cutShort).problem).toBe(large);
  });

  test("that understate their size are rejected as damaged", () => {
    const liar = patchDirectory(BOMB, SIZE, 0, 4, 0, 0);
    expect(collectZip(liar).problem).toBe(damaged);
    const packed = [...Buffer.from(new Uint32Array([100]).buffer)];
    expect(collectZip(patchDirectory(liar, 20, ...packed)).problem).toBe(damaged);
  });

  test("in unused files are ignored", () => {
    expect(collectZip(zipOf({ "raft.ts": "r", "data.bin": LARGE, "lib/x.ts": LARGE }))).toMatchObject({
      files: [{ name: "raft.ts" }],
      ignored: ["data.bin (not a .ts file)", "lib/ (a folder that nothing imports from)"],
    });
  });

  test("of names", () => {
    const many = Object.fromEntries(Array.from({ length: NAMES_MAX }, (_, i) => [`f${i}.md`, ""]));
    expect(collectZip(zipOf({ ...many, "raft.ts": "" })).problem).toMatch(
      /^A folder of the submission has more than 1000 files/,
    );
    const below = Object.fromEntries(Object.keys(many).map((name) => [`node_modules/x/${name}`, ""]));
    expect(collectZip(zipOf({ ...below, "raft.ts": "" })).files).toHaveLength(1);
  });

  test("made of deeply nested folders are ignored", () => {
    const deep = Object.fromEntries(Array.from({ length: 10 }, (_, i) => [`${"a/".repeat(30_000)}${i}`, ""]));
    expect(collectZip(zipOf({ ...deep, "raft.ts": "r" })).files).toHaveLength(1);
  });
});

describe("broken ones", () => {
  const zip = zipOf({ "raft.ts": "export class Raft {}".repeat(20) });
  const problemOf = (bytes: Uint8Array) => collectZip(bytes).problem;

  test.each([
    [
      "encrypted",
      patchDirectory(zip, FLAGS, 1),
      "raft.ts can't be used: it is encrypted: create the zip without a password.",
    ],
    [
      "LZMA",
      patchDirectory(zip, METHOD, 14),
      "raft.ts can't be used: it uses an unsupported compression method (14): create a standard zip.",
    ],
    ["another checksum", patchDirectory(zip, CRC, 1, 2), "raft.ts can't be used: it is damaged: create a new zip."],
    ["empty", Buffer.alloc(0), "The zip file can't be read: its table of contents is missing. Create a new zip."],
    [
      "a RAR",
      Buffer.from("Rar!\x1a\x07 and so on"),
      "The zip file can't be read: its table of contents is missing. Create a new zip.",
    ],
    [
      "cut short",
      zip.subarray(0, zip.length - 30),
      "The zip file can't be read: its table of contents is missing. Create a new zip.",
    ],
    [
      "something before it",
      Buffer.concat([Buffer.from("MZ"), zip]),
      "The zip file can't be read: its table of contents is damaged. Create a new zip.",
    ],
    [
      "one entry less",
      withEntryCount(zipOf({ "notes.md": "", "raft.ts": "r" }), 1),
      "The zip file can't be read: its table of contents is damaged. Create a new zip.",
    ],
    [
      "one entry more",
      patchDirectory(zip, 0, 1),
      "The zip file can't be read: its table of contents is damaged. Create a new zip.",
    ],
  ])("%s: gives an error message", (_, bytes, sentence) => expect(problemOf(bytes)).toBe(sentence));

  test("random corruption gives an error message or the original text, never an exception", async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.nat(zip.length - 1), fc.nat(255)), { maxLength: 4 }),
        fc.nat(30),
        (changes, cut) => {
          const copy = Buffer.from(zip.subarray(0, zip.length - (cut > 20 ? cut : 0)));
          for (const [at, byte] of changes) if (at < copy.length) copy[at] = byte;
          const { files, problem } = collectZip(copy);
          expect(problem !== undefined || files.every(({ text }) => /^(export class Raft \{\})+$/.test(text))).toBe(
            true,
          );
        },
      ),
      { numRuns: 50 },
    );
  });
});

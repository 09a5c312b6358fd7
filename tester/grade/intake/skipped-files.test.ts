import { zipSync, type Zippable } from "fflate";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { crc32 } from "node:zlib";
import { noListener } from "../listener";
import { listSubmissions } from "./handed-in";

const root = mkdtempSync(join(tmpdir(), "odd-zips-"));
afterAll(() => rmSync(root, { recursive: true }));

const CODE = Buffer.from("export class Raft {}");
const OTHER = Buffer.from("export class Raft { term = 0; }");
const LINK: Zippable[string] = [Buffer.from("ada"), { os: 3, attrs: 0o120777 * 0x10000 }];

/** Returns a zip in which Ada's submission is in order. */
function zipWith(files: Zippable): Buffer {
  return Buffer.from(zipSync({ "ada/raft.ts": CODE, ...files }));
}

/** Overwrites bytes in the last record of the central directory. */
function patchLast(zip: Buffer, at: number, ...bytes: number[]): Buffer {
  zip.set(bytes, zip.lastIndexOf("PK\x01\x02") + at);
  return zip;
}

const damageLast = (zip: Buffer): Buffer => patchLast(zip, 16, 1, 2);

/** Reads a class folder that holds the zip. Returns each submission's objection or "graded", and the notes. */
function read(zip: Buffer): { states: Record<string, string>; notes: string; scratch: string } {
  const scratch = mkdtempSync(join(root, "class-"));
  mkdirSync(join(scratch, "class"));
  writeFileSync(join(scratch, "class", "submissions.zip"), zip);
  const notes: string[] = [];
  const { submissions } = listSubmissions(join(scratch, "class"), scratch, {
    ...noListener,
    note: (each) => notes.push(each),
  });
  const states = Object.fromEntries(submissions.map(({ name, open }) => [name, open ?? "graded"]));
  return { states, notes: notes.join("\n"), scratch };
}

describe.each<[string, (name: string, others: Zippable) => Buffer]>([
  ["it is damaged", (name, others) => damageLast(zipWith({ ...others, [name]: CODE }))],
  ["it is encrypted", (name, others) => patchLast(zipWith({ ...others, [name]: CODE }), 8, 1)],
  ["unsupported compression method", (name, others) => patchLast(zipWith({ ...others, [name]: CODE }), 10, 14)],
  ["more than 2 GiB", (name, others) => patchLast(zipWith({ ...others, [name]: CODE }), 27, 0xf0)],
  ["two different files", (name, others) => zipWith({ ...others, [name]: CODE, [`./${name}`]: OTHER })],
  ["another entry has the same name", (name, others) => zipWith({ ...others, [name]: CODE, [`${name}/x`]: CODE })],
  ["points outside the zip", (name, others) => zipWith({ ...others, [`../${name}`]: CODE })],
  ["an absolute path", (name, others) => zipWith({ ...others, [`C:\\${name}`]: CODE })],
  ["too long", (name, others) => zipWith({ ...others, [name.replace("/", `/${"deep/".repeat(7_000)}`)]: CODE })],
])("an entry that can't be unpacked: %s", (cause, zipOf) => {
  test.each<[string, Zippable]>([
    ["bob/raft.ts", {}],
    ["bob/log.ts", { "bob/raft.ts": CODE }],
  ])("withholds only its author's grade if it is %s", (name, others) => {
    const { states, scratch } = read(zipOf(name, others));
    expect(states).toEqual({ ada: "graded", bob: expect.stringContaining(cause) });
    expect(readdirSync(scratch)).toHaveLength(2);
  });

  test("gets only a note if it is a log", () => {
    const { states, notes } = read(zipOf("bob/debug.log", { "bob/raft.ts": CODE }));
    expect(states).toEqual({ ada: "graded", bob: "graded" });
    expect(notes).toContain(cause);
  });
});

test("a damaged file is traced through the folder around the submissions", () => {
  const zip = Buffer.from(zipSync({ "lab/ada/raft.ts": CODE, "lab/bob/raft.ts": CODE }));
  expect(read(damageLast(zip)).states).toEqual({ ada: "graded", bob: expect.stringContaining("damaged") });
});

test("a damaged upload doesn't let an older one count", () => {
  const zip = Buffer.from(zipSync({ "ada_1_10_raft.ts": CODE, "bob_2_11_raft.ts": CODE, "bob_2_12_raft-1.ts": OTHER }));
  expect(read(damageLast(zip)).states).toEqual({ ada_1: "graded", bob_2: expect.stringContaining("damaged") });
});

test("a zip of which no file can be unpacked is refused", () => {
  expect(() => read(patchLast(zipWith({}), 8, 1))).toThrow("ada/raft.ts can't be unpacked: it is encrypted.");
});

test("a zip whose manifest can't be unpacked is refused", () => {
  const zip = damageLast(zipWith({ "submission_metadata.yml": CODE }));
  expect(() => read(zip)).toThrow("submission_metadata.yml can't be unpacked: it is damaged.");
});

test("a link counts as it does in a folder, and not as an empty submission", () => {
  const notFollowed = expect.stringContaining("links are not followed");
  const zip = zipWith({ "ada/latest.ts": LINK, bob: LINK, "eve/raft.ts": LINK });
  expect(read(zip).states).toEqual({ ada: "graded", bob: notFollowed, eve: notFollowed });
});

test("a name that is too long is shortened, with a note", () => {
  const { states, notes } = read(
    zipWith({ [`${"明".repeat(90)}/raft.ts`]: CODE, [`ada/${"x".repeat(270)}.pdf`]: CODE }),
  );
  expect(Object.values(states)).toEqual(["graded", "graded"]);
  expect(notes).toContain("can't store a name");
});

describe("a name that isn't UTF-8", () => {
  const IN_GBK = "\xd5\xc5\xc8\xfd/raft.ts";

  function zipInGbk(extra: Record<number, Uint8Array> = {}): Buffer {
    const zip = zipWith({ "name/raft.ts": [CODE, { extra }] });
    return Buffer.from(zip.toString("latin1").replaceAll("name/raft.ts", IN_GBK), "latin1");
  }

  function unicodePath(name: string, ofName: string): Record<number, Uint8Array> {
    const field = Buffer.from(`\x01crc.${name}`);
    field.writeUInt32LE(crc32(Buffer.from(ofName, "latin1")), 1);
    return { 0x7075: field };
  }

  test("is read in code page 437, with a note", () => {
    expect(read(zipInGbk())).toMatchObject({
      states: { "╒┼╚²": "graded" },
      notes: expect.stringContaining("aren't in UTF-8"),
    });
  });

  test("isn't split at a byte that looks like a backslash, and doesn't garble its folder", () => {
    const zip = zipWith({ "1234/raft.ts": CODE, "5678/raft.ts": OTHER, "Zoë/name.pdf": CODE, "Zoë/raft.ts": CODE });
    const names = { "1234/": "\xb3\\\xa4@/", "5678/": "\xb3\\\xa4G/", "name.pdf": "nam\x82.pdf" };
    const text = Object.entries(names).reduce((all, [from, to]) => all.replaceAll(from, to), zip.toString("latin1"));
    expect(Object.keys(read(Buffer.from(text, "latin1")).states)).toEqual(["Zoë", "ada", "│＼ñ@", "│＼ñG"]);
  });

  test("gives way to the Unicode path field, unless that belongs to another name", () => {
    expect(read(zipInGbk(unicodePath("Şükrü/raft.ts", IN_GBK)))).toMatchObject({
      states: { Şükrü: "graded" },
      notes: "",
    });
    expect(read(zipInGbk(unicodePath("Şükrü/raft.ts", "old"))).states).toEqual({ ada: "graded", "╒┼╚²": "graded" });
  });
});

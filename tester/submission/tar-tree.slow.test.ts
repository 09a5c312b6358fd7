import { gzipSync } from "node:zlib";
import { Header, Pax, type HeaderData } from "tar/core/raw";
import { TarTree } from "./tar-tree";

function record(path: string, text: string | Buffer = "", more: HeaderData = {}): Buffer {
  const bytes = Buffer.alloc(512 * (1 + Math.ceil(text.length / 512)));
  new Header({ path, type: "File", size: text.length, ...more }).encode(bytes);
  Buffer.from(text).copy(bytes, 512);
  return bytes;
}

function treeOf(...parts: Uint8Array[]): TarTree {
  const bytes = Buffer.concat(parts);
  return new TarTree({
    size: bytes.length,
    read: (at, length) => bytes.subarray(at, at + length),
    close: () => undefined,
  });
}

/** Returns a pax header whose fields hold these bytes, which needn't be UTF-8. */
function pax(fields: Record<string, string>): Buffer {
  const lines = Object.entries(fields).map(([key, value]) => ` ${key}=${value}\n`);
  const body = lines.map((line) => `${line.length + 2}${line}`).join("");
  return record("@", Buffer.from(body, "latin1"), { type: "ExtendedHeader" });
}

const BINARY_ATTRIBUTE = { "SCHILY.xattr.com.apple.provenance": "\x01\x02\0\xc3\xff\n\x80" };
const LONG = `my lab ${"x".repeat(95)}`;

test.each([
  ["ustar", LONG, [record(`${LONG}/raft.ts`, "code")]],
  ["pax", LONG, [new Pax({ path: `${LONG}/raft.ts` }).encode(), record("cut", "code")]],
  ["pax in Latin-1", "jürgen", [pax({ path: "jürgen/raft.ts" }), record("cut", "code")]],
  ["pax from macOS", "jürgen", [pax({ ...BINARY_ATTRIBUTE, path: "j\xc3\xbcrgen/raft.ts" }), record("cut", "code")]],
  ["an attribute alone", "lab", [pax(BINARY_ATTRIBUTE), record("lab/raft.ts", "code")]],
  [
    "GNU in Latin-1",
    "jürgen",
    [record("@", Buffer.from("jürgen/raft.ts\0", "latin1"), { type: "NextFileHasLongPath" }), record("cut", "code")],
  ],
])("reads a long name: %s", (_format, folder, parts) => {
  expect(String(treeOf(...parts).read([folder, "raft.ts"], 9))).toBe("code");
});

const hardLink = (path: string, linkpath: string): Buffer => record(path, "", { type: "Link", linkpath });

test.each([
  ["a file that is named twice", [record("raft.ts", "code"), hardLink("raft.ts", "raft.ts")]],
  ["a hard link", [record("./old/a.ts", "code"), hardLink("b.ts", "old/a.ts"), hardLink("raft.ts", "./b.ts")]],
  [
    "a hard link with a long GNU target",
    [
      record(`${LONG}/a.ts`, "code"),
      record("@", `${LONG}/a.ts\0`, { type: "NextFileHasLongLinkpath" }),
      record("@", "raft.ts\0", { type: "NextFileHasLongPath" }),
      hardLink("cut", "cut"),
    ],
  ],
  [
    "a hard link with a long pax target",
    [record(`${LONG}/a.ts`, "code"), new Pax({ linkpath: `${LONG}/a.ts` }).encode(), hardLink("raft.ts", "cut")],
  ],
  ["a version that was appended", [record("raft.ts", "old"), record("./raft.ts", "code")]],
  ["a link to a file that was replaced", [record("a.ts", "code"), hardLink("raft.ts", "a.ts"), record("a.ts", "new")]],
])("unpacks %s as tar does", (_what, parts) => {
  expect(String(treeOf(...parts).read(["raft.ts"], 9))).toBe("code");
});

test("a hard link to a file that the tarball lacks stays a link", () => {
  expect(treeOf(hardLink("raft.ts", "../raft.ts")).list([], 9)).toEqual([{ name: "raft.ts", kind: "link" }]);
});

test("follows no link, and takes no path that leads outside", () => {
  const tree = treeOf(
    record("./", "", { type: "Directory" }),
    record("a.ts", "", { type: "SymbolicLink", linkpath: "b" }),
    record("../b"),
  );
  expect(tree.list([], 9)).toEqual([{ name: "a.ts", kind: "link" }]);
  expect(() => tree.read(["a.ts"], 9)).toThrow("not a file");
  expect(tree.strays).toEqual(["../b (a path that points outside the tarball)"]);
});

const PACKED = gzipSync(Buffer.concat([record("raft.ts", "code"), Buffer.alloc(1_024)]));
const PACKED_MIB = gzipSync(Buffer.alloc(2 ** 20));

test("reads the files after a huge log, and a large file on request", () => {
  const log = [gzipSync(record("a.log", "", { size: 130 * 2 ** 20 })), ...Array<Buffer>(130).fill(PACKED_MIB)];
  const large = "zip".repeat(100_000);
  const tree = treeOf(...log, gzipSync(record("lab.zip", large)), PACKED);
  expect(String(tree.read(["raft.ts"], 9))).toBe("code");
  expect(String(tree.read(["lab.zip"], Infinity))).toBe(large);
});

test.each([
  ["damaged", []],
  ["damaged", [record("raft.ts", "code").subarray(0, 514)]],
  ["damaged", [record("raft.ts").fill("x", 0, 1)]],
  ["damaged", [PACKED.subarray(0, -4)]],
  ["damaged", [PACKED.subarray(0, -8), Buffer.alloc(4), PACKED.subarray(-4)]],
  ["damaged", [record("@", "99 path=raft.ts\n", { type: "ExtendedHeader" }), record("cut", "code")]],
  ["damaged", [pax({ size: "many" }), record("raft.ts", "code")]],
  ["limit of 1 GiB", Array<Buffer>(1_025).fill(PACKED_MIB)],
])("refuses a tarball: %s (%#)", (cause, parts) => {
  expect(() => treeOf(...parts)).toThrow(cause);
});

import { gzipSync } from "node:zlib";
import { Header, type HeaderData } from "tar/header";
import { Pax } from "tar/pax";
import { TAR_BYTES_MAX, TarTree } from "./tar-tree";

function record(path: string, text: string | Buffer = "", more: HeaderData = {}): Buffer {
  const bytes = Buffer.alloc(512 * (1 + Math.ceil(text.length / 512)));
  new Header({ path, type: "File", size: text.length, ...more }).encode(bytes);
  Buffer.from(text).copy(bytes, 512);
  return bytes;
}

function treeOf(...parts: Buffer[]): TarTree {
  const bytes = Buffer.concat(parts);
  return new TarTree({ size: bytes.length, read: () => bytes, close: () => undefined });
}

const LONG = `my lab ${"x".repeat(95)}`;

test.each([
  ["ustar", LONG, [record(`${LONG}/raft.ts`, "code")]],
  ["pax", LONG, [new Pax({ path: `${LONG}/raft.ts` }).encode(), record("cut", "code")]],
  [
    "GNU in Latin-1",
    "jürgen",
    [record("@", Buffer.from("jürgen/raft.ts\0", "latin1"), { type: "NextFileHasLongPath" }), record("cut", "code")],
  ],
])("reads a long name: %s", (_format, folder, parts) => {
  expect(String(treeOf(...parts).read([folder, "raft.ts"], 9))).toBe("code");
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

test.each([
  ["damaged", []],
  ["damaged", [record("raft.ts", "code").subarray(0, 514)]],
  ["damaged", [record("raft.ts").fill("x", 0, 1)]],
  ["raft.ts twice", [record("raft.ts"), record("./raft.ts")]],
  ["limit of 128 MiB", Array<Buffer>(TAR_BYTES_MAX / 2 ** 20 + 1).fill(gzipSync(Buffer.alloc(2 ** 20)))],
])("refuses a tarball: %s (%#)", (cause, parts) => {
  expect(() => treeOf(...parts)).toThrow(cause);
});

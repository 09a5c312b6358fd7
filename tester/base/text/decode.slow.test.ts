import fc from "fast-check";
import { decodeInPieces, decodeText, withPlainLineEnds } from "./decode";

const TEXT = "name,note\r\nŠárka O’Žák,5 €\nBœuf,…\n";
const little = (text: string): Buffer => Buffer.from(text, "utf16le");

test.each([
  ["utf-8", Buffer.from(TEXT)],
  ["utf-8", Buffer.from(`\uFEFF${TEXT}`)],
  ["utf-16le", little(TEXT)],
  ["utf-16le", little(`\uFEFF${TEXT}`)],
  ["utf-16be", little(TEXT).swap16()],
  ["utf-16be", little(`\uFEFF${TEXT}`).swap16()],
  ["windows-1252", Buffer.from("name,note\r\n\x8a\xe1rka O\x92\x8e\xe1k,5 \x80\nB\x9cuf,\x85\n", "latin1")],
])("%s is decoded with or without a BOM (%#)", (encoding, bytes) => {
  expect(decodeText(bytes)).toEqual({ text: TEXT, encoding });
});

test("UTF-16 without a BOM may start with non-Latin text, and a stray NUL doesn't imply UTF-16", () => {
  expect(decodeText(little("姓名,学号\n一二三,17\n")).text).toBe("姓名,学号\n一二三,17\n");
  expect(decodeText(Buffer.from("const separator = '\0'; // a zero")).encoding).toBe("utf-8");
  expect(decodeText(new Uint8Array())).toEqual({ text: "", encoding: "utf-8" });
});

test("each Windows-1252 byte decodes to a distinct character", () => {
  const { text } = decodeText(Uint8Array.from({ length: 255 }, (_, at) => at + 1));
  expect(new Set(text).size).toBe(255);
});

test("UTF-16 keeps every code unit, including lone surrogates", () => {
  fc.assert(
    fc.property(fc.uint16Array(), (units) => {
      const text = String.fromCharCode(...units);
      expect(decodeText(little(`\uFEFF${text}`)).text).toBe(text);
    }),
  );
});

test("mixed line endings are normalized", () => {
  expect(withPlainLineEnds("a\r\nb\nc\rd\r\r\ne\r\rf")).toBe("a\nb\nc\nd\ne\n\nf");
});

test.each(["utf8", "utf16le", "latin1"] as const)("long %s text decodes the same in chunks", (encoding) => {
  // One character spans the boundary between two chunks.
  const bytes = Buffer.from(`${"a".repeat(2 ** 20 - 1)}${encoding === "latin1" ? "éé" : "😀😀"}`, encoding);
  const decoded = decodeInPieces(bytes);
  expect({ encoding: decoded.encoding, text: [...decoded.pieces].join("") }).toEqual(decodeText(bytes));
});

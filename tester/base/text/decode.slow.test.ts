import { decodeInPieces, decodeText, withPlainLineEnds } from "./decode";

const TEXT = "name,note\r\nŠárka O’Žák,5 €\nBœuf,…\n";
const little = (text: string): Buffer => Buffer.from(text, "utf16le");

test.each([
  ["utf-8", Buffer.from(TEXT)],
  ["utf-8", Buffer.from(`\uFEFF${TEXT}`)],
  ["utf-16le", little(`\uFEFF${TEXT}`)],
  ["utf-16be", little(`\uFEFF${TEXT}`).swap16()],
  ["windows-1252", Buffer.from("name,note\r\n\x8a\xe1rka O\x92\x8e\xe1k,5 \x80\nB\x9cuf,\x85\n", "latin1")],
])("%s is decoded (%#)", (encoding, bytes) => {
  expect(decodeText(bytes)).toEqual({ text: TEXT, encoding });
});

test("an empty file is UTF-8, and a mark doesn't make invalid bytes so", () => {
  expect(decodeText(new Uint8Array())).toEqual({ text: "", encoding: "utf-8" });
  expect(decodeText(Buffer.from("\xef\xbb\xbfZo\xeb", "latin1"))).toEqual({ text: "Zoë", encoding: "windows-1252" });
});

test("each Windows-1252 byte decodes to a distinct character", () => {
  const { text } = decodeText(Uint8Array.from({ length: 255 }, (_, at) => at + 1));
  expect(new Set(text).size).toBe(255);
});

test("mixed line endings are normalized", () => {
  expect(withPlainLineEnds("a\r\nb\nc\rd\r\r\ne\r\rf")).toBe("a\nb\nc\nd\ne\n\nf");
});

test.each([
  ["utf8", "\uFEFF", `${"a".repeat(2 ** 20 - 4)}😀😀`],
  ["utf16le", "\uFEFF", `${"a".repeat(2 ** 19 - 2)}😀😀`],
  ["latin1", "", `${"a".repeat(2 ** 20 - 1)}éé`],
] as const)("in %s, a character may span two pieces", (encoding, mark, text) => {
  const pieces = [...decodeInPieces(Buffer.from(mark + text, encoding)).pieces];
  expect([pieces.length, pieces.join("") === text]).toEqual([2, true]);
});

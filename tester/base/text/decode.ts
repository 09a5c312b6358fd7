/**
 * Decodes the bytes of a user's file. It uses no Node APIs, so it also runs in a browser.
 *
 * It replaces no byte. Reading everything as UTF-8 would turn different letters into one replacement character, so a
 * wrong history could look right. We don't use iconv-lite, because it needs `Buffer`, and is too large for the
 * playground.
 */
// @ts-expect-error The package's last CommonJS release has no types.
import { decode } from "windows-1252";

type Encoding = "utf-8" | "utf-16le" | "utf-16be" | "windows-1252";

export interface Decoded {
  readonly text: string;
  readonly encoding: Encoding;
}

const UTF8_MARK = [0xef, 0xbb, 0xbf];
const UTF16_MARKS = { "utf-16le": [0xff, 0xfe], "utf-16be": [0xfe, 0xff] };

/** The number of leading bytes that are examined to detect UTF-16 without a byte order mark. */
const SAMPLE_BYTES = 4_096;
/** A number of arguments that every JavaScript engine accepts in one call to `String.fromCharCode`. */
const UNITS_IN_A_CALL = 8_192;

function startsWith(bytes: Uint8Array, mark: readonly number[]): boolean {
  return mark.every((byte, at) => bytes[at] === byte);
}

/** Converts UTF-16 code units to a string. Unlike TextDecoder, it preserves lone surrogates. */
function decodeCodeUnits(units: Uint8Array | Uint16Array): string {
  let text = "";
  for (let at = 0; at < units.length; at += UNITS_IN_A_CALL)
    text += String.fromCharCode(...units.subarray(at, at + UNITS_IN_A_CALL));
  return text;
}

/**
 * Returns the byte order if the bytes are UTF-16. Without a byte order mark, it counts zero bytes. In UTF-16 text, the
 * zero bytes of ASCII characters are all at even offsets or all at odd ones. Text in the other encodings has no zero
 * bytes.
 */
function detectByteOrder(bytes: Uint8Array): keyof typeof UTF16_MARKS | undefined {
  if (bytes.length % 2 === 1) return undefined;
  if (startsWith(bytes, UTF16_MARKS["utf-16le"])) return "utf-16le";
  if (startsWith(bytes, UTF16_MARKS["utf-16be"])) return "utf-16be";
  const sample = bytes.subarray(0, SAMPLE_BYTES);
  const zerosAt = (side: number): number => sample.filter((byte, at) => byte === 0 && at % 2 === side).length;
  const first = zerosAt(0);
  const second = zerosAt(1);
  // Require over a tenth of the characters to look like ASCII in UTF-16, so that a stray zero in UTF-8 text is ignored.
  if (Math.abs(first - second) <= sample.length / 20) return undefined;
  return second > first ? "utf-16le" : "utf-16be";
}

function fromUtf16(bytes: Uint8Array, order: keyof typeof UTF16_MARKS): string {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const units = new Uint16Array(bytes.length / 2).map((_, at) => view.getUint16(2 * at, order === "utf-16le"));
  return decodeCodeUnits(units);
}

/**
 * Decodes with a 256-entry table. Calling the package's `decode` on a large file would allocate a string for each byte.
 */
function fromWindows1252(bytes: Uint8Array): string {
  const allBytes = decodeCodeUnits(new Uint8Array(256).map((_, byte) => byte));
  const characters = (decode as (latin1: string) => string)(allBytes);
  return decodeCodeUnits(new Uint16Array(bytes).map((byte) => characters.charCodeAt(byte)));
}

const PIECE_BYTES = 1 << 20;

function* piecesOf(bytes: Uint8Array): Generator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += PIECE_BYTES) yield bytes.subarray(at, at + PIECE_BYTES);
}

function isUtf8(bytes: Uint8Array): boolean {
  const decoder = new TextDecoder("utf-8", { fatal: true });
  try {
    for (const piece of piecesOf(bytes)) decoder.decode(piece, { stream: true });
    decoder.decode();
    return true;
  } catch {
    return false;
  }
}

/**
 * Decodes UTF-8 or UTF-16, and drops any byte order mark. Anything else is read as Windows-1252, the Windows default in
 * Western Europe and America. No byte becomes a replacement character, so no information is lost. Line endings are
 * unchanged.
 */
export function decodeText(bytes: Uint8Array): Decoded {
  const { encoding, pieces } = decodeInPieces(bytes);
  return { text: [...pieces].join(""), encoding };
}

/** Like {@link decodeText}, for a file that is too large for one string. All pieces use the same encoding. */
export function decodeInPieces(bytes: Uint8Array): { encoding: Encoding; pieces: Iterable<string> } {
  const order = detectByteOrder(bytes);
  // Only UTF-8 is decoded with TextDecoder, because in Node 20 it treats Windows-1252 as Latin-1.
  const encoding = order ?? (isUtf8(bytes) ? "utf-8" : "windows-1252");
  const utf8 = new TextDecoder("utf-8", { ignoreBOM: true });
  const mark = order === undefined ? UTF8_MARK : UTF16_MARKS[order];
  function* pieces(): Generator<string> {
    for (const piece of piecesOf(bytes.subarray(startsWith(bytes, mark) ? mark.length : 0))) {
      if (encoding === "utf-8") yield utf8.decode(piece, { stream: true });
      else yield encoding === "windows-1252" ? fromWindows1252(piece) : fromUtf16(piece, encoding);
    }
  }
  return { encoding, pieces: pieces() };
}

/**
 * Converts all line endings to `\n`: those of Windows and old Macs, and the `\r\r\n` of a file that was converted
 * twice.
 */
export function withPlainLineEnds(text: string): string {
  return text.replace(/\r\r\n|\r\n?/g, "\n");
}

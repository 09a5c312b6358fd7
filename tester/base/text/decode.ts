/** Decodes the bytes of a user's file. It uses no Node APIs, so it also runs in a browser. */
import { getBOMEncoding, TextDecoder } from "@exodus/bytes/encoding-lite.js";

type Encoding = "utf-8" | "utf-16le" | "utf-16be" | "windows-1252";

export interface Decoded {
  readonly text: string;
  readonly encoding: Encoding;
}

const PIECE_BYTES = 1 << 20;
const UTF8_MARK_BYTES = 3;

/** @throws TypeError if UTF-8 is invalid */
function* decodeAs(encoding: Encoding, bytes: Uint8Array): Generator<string> {
  const decoder = new TextDecoder(encoding, { fatal: encoding === "utf-8" });
  for (let at = 0; at < bytes.length; at += PIECE_BYTES)
    yield decoder.decode(bytes.subarray(at, at + PIECE_BYTES), { stream: at + PIECE_BYTES < bytes.length });
}

function isUtf8(bytes: Uint8Array): boolean {
  try {
    for (const piece of decodeAs("utf-8", bytes)) void piece;
    return true;
  } catch {
    return false;
  }
}

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark, and drops the mark. Anything else is read as Windows-1252, which
 * gives each byte a character of its own. Replacing invalid bytes would turn different letters into one, so a wrong
 * history could look right. Line endings are unchanged.
 */
export function decodeText(bytes: Uint8Array): Decoded {
  const { encoding, pieces } = decodeInPieces(bytes);
  return { text: [...pieces].join(""), encoding };
}

/** Like {@link decodeText}, for a file that is too large for one string. All pieces use the same encoding. */
export function decodeInPieces(bytes: Uint8Array): { encoding: Encoding; pieces: Iterable<string> } {
  const marked = getBOMEncoding(bytes);
  if (marked === "utf-16le" || marked === "utf-16be") return { encoding: marked, pieces: decodeAs(marked, bytes) };
  if (isUtf8(bytes)) return { encoding: "utf-8", pieces: decodeAs("utf-8", bytes) };
  return { encoding: "windows-1252", pieces: decodeAs("windows-1252", bytes.subarray(marked ? UTF8_MARK_BYTES : 0)) };
}

/**
 * Converts all line endings to `\n`: those of Windows and old Macs, and the `\r\r\n` of a file that was converted
 * twice.
 */
export function withPlainLineEnds(text: string): string {
  return text.replace(/\r\r\n|\r\n?/g, "\n");
}

/** Compresses text for embedding in a page. */
import { deflateRawSync } from "node:zlib";

/** Returns raw DEFLATE at the highest level, in Base64. A browser can read it with DecompressionStream. */
export function deflated(text: string): string {
  return deflateRawSync(text, { level: 9 }).toString("base64");
}

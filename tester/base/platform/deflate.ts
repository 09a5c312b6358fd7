import { deflateRawSync } from "node:zlib";

/**
 * Compresses text for embedding in a page: raw DEFLATE in Base64, which a browser can read with DecompressionStream.
 */
export function deflate(text: string): string {
  return deflateRawSync(text, { level: 9 }).toString("base64");
}

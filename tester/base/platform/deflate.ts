/** Texts made small, for a page that carries it. */
import { deflateRawSync } from "node:zlib";

/** Raw DEFLATE as small as it gets, in Base64: what a browser's DecompressionStream reads. */
export function deflated(text: string): string {
  return deflateRawSync(text, { level: 9 }).toString("base64");
}

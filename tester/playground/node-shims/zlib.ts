/** A browser replacement for `deflateRawSync` of `node:zlib`. */
import { deflateSync, strToU8 } from "fflate";
import { toBase64 } from "../../base/text/base64";

export function deflateRawSync(text: string): { toString(as: "base64"): string } {
  const bytes = deflateSync(strToU8(text), { level: 6 });
  return { toString: () => toBase64(bytes) };
}

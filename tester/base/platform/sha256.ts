import { createHash } from "node:crypto";

/** Returns the SHA-256 digest of the concatenated pieces. Strings are encoded as UTF-8. */
export function sha256(pieces: Iterable<string | Uint8Array>, as: "hex" | "base64" = "hex"): string {
  const hash = createHash("sha256");
  for (const piece of pieces) hash.update(piece);
  return hash.digest(as);
}

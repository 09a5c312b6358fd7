/** A synchronous SHA-256 that replaces `node:crypto`. The browser's built-in one is asynchronous. */
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import { toBase64 } from "../../base/text/base64";

export function createHash() {
  const hash = sha256.create();
  return {
    update(text: string) {
      hash.update(new TextEncoder().encode(text));
      return this;
    },
    digest(as: "hex" | "base64"): string {
      const bytes = hash.digest();
      return as === "hex" ? bytesToHex(bytes) : toBase64(bytes);
    },
  };
}

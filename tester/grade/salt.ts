/** The salt of a class: the secret from which hidden seeds are derived. */
import { createHmac, randomBytes, scryptSync } from "node:crypto";
import { getOrInsert } from "../base/get-or-insert";
import { sha256 } from "../base/platform/sha256";

const SECRET_BYTES = 16;
/** The number of hex digits in the checksum, which detects typos. */
const CHECK_CHARS = 8;

function checksumOf(secret: string): string {
  return sha256([`raftlab salt ${secret}`]).slice(0, CHECK_CHARS);
}

/** Returns a new salt of 40 hex digits: 128 random bits and a checksum. */
export function newSalt(): string {
  const secret = randomBytes(SECRET_BYTES).toString("hex");
  return `${secret}${checksumOf(secret)}`;
}

/** An editor or an email may add a newline or change the case. The checksum catches other changes. */
function normalize(text: string): string {
  return text.trim().toLowerCase();
}

/** Returns whether the text has a valid checksum, and so came from {@link newSalt}. */
export function isSalt(text: string): boolean {
  const salt = normalize(text);
  const secret = salt.slice(0, -CHECK_CHARS);
  return secret.length === 2 * SECRET_BYTES && salt.endsWith(checksumOf(secret));
}

/** The scrypt parameters: 128 MB and about a third of a second. */
const SCRYPT_COST = { N: 2 ** 17, r: 8, p: 1, maxmem: 256 * 1_048_576 };

/** The keys that this process has derived, by salt. */
const keys = new Map<string, Buffer>();

/** Derives the key for hidden seeds. It is slow, but another derivation would change every course's seeds. */
export function deriveSaltKey(text: string): Buffer {
  const salt = normalize(text);
  return getOrInsert(keys, salt, () => scryptSync(salt, "raftlab hidden seeds", 32, SCRYPT_COST));
}

/** Returns 16 hex digits that identify a key without revealing it. */
export function fingerprintOf(key: Buffer): string {
  return createHmac("sha256", key).update("fingerprint").digest("hex").slice(0, 16);
}

export function fingerprintOfSalt(text: string): string {
  return fingerprintOf(deriveSaltKey(text));
}

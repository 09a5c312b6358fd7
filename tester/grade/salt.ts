/** The salt of a class: the secret from which hidden seeds are derived. */
import { createHash, createHmac, randomBytes, scryptSync } from "node:crypto";

const SECRET_BYTES = 16;
/** The number of hex digits in the checksum, which detects typos. */
const CHECK_CHARS = 8;

function checkOf(secret: string): string {
  return createHash("sha256").update(`raftlab salt ${secret}`).digest("hex").slice(0, CHECK_CHARS);
}

/** Returns a new salt of 40 hex digits: 128 random bits and a checksum. */
export function newSalt(): string {
  const secret = randomBytes(SECRET_BYTES).toString("hex");
  return `${secret}${checkOf(secret)}`;
}

/** Returns whether the text has a valid checksum, and so came from {@link newSalt}. */
export function isSalt(text: string): boolean {
  const secret = text.slice(0, -CHECK_CHARS);
  return secret.length === 2 * SECRET_BYTES && text.endsWith(checkOf(secret));
}

export type Weakness = "guessable" | "mistyped";

/** The minimum length of a random salt: 96 bits in hex. */
const RANDOM_CHARS = 24;

/**
 * Returns whether a string looks like random hex or base64. Words and dates rarely switch between character classes.
 */
function looksRandom(text: string): boolean {
  const runs = text.match(/\d+|[A-Z]?[a-z]+|[A-Z]+/g) ?? [];
  const isVaried = new Set(text).size >= 10 && runs.length >= text.length / 4;
  return text.length >= RANDOM_CHARS && !/\s/.test(text) && isVaried;
}

/** Returns the likely weakness of a user's own salt, or undefined if it looks random. */
export function weaknessOf(text: string): Weakness | undefined {
  if (!looksRandom(text)) return "guessable";
  const length = 2 * SECRET_BYTES + CHECK_CHARS;
  const isNear = Math.abs(text.length - length) <= 2 && text.replace(/[0-9a-f]/gi, "").length <= 2;
  return isNear ? "mistyped" : undefined;
}

/** The scrypt parameters: 128 MB and about a third of a second. */
const COST = { N: 2 ** 17, r: 8, p: 1, maxmem: 256 * 1_048_576 };

/**
 * Derives the key for hidden seeds. It is slow on purpose, so that a student can't brute-force the salt from a token.
 */
export function keyOf(salt: string): Buffer {
  return scryptSync(salt, "raftlab hidden seeds", 32, COST);
}

/** Returns 16 hex digits that identify a key without revealing it. */
export function fingerprintOf(key: Buffer): string {
  return createHmac("sha256", key).update("fingerprint").digest("hex").slice(0, 16);
}

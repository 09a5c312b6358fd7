/** The salt of a class: the secret from which hidden seeds are drawn. */
import { createHash, createHmac, randomBytes, scryptSync } from "node:crypto";

const SECRET_BYTES = 16;
/** Hex digits at the end that show a typing error. */
const CHECK_CHARS = 8;

function checkOf(secret: string): string {
  return createHash("sha256").update(`raftlab salt ${secret}`).digest("hex").slice(0, CHECK_CHARS);
}

/** A new salt: 128 random bits and a check, 40 hex digits. */
export function newSalt(): string {
  const secret = randomBytes(SECRET_BYTES).toString("hex");
  return `${secret}${checkOf(secret)}`;
}

/** Whether {@link newSalt} made it. A salt that somebody thought of could be guessed. */
export function isSalt(text: string): boolean {
  const secret = text.slice(0, -CHECK_CHARS);
  return secret.length === 2 * SECRET_BYTES && text.endsWith(checkOf(secret));
}

/** What may be wrong with a salt that {@link newSalt} didn't make. */
export type Weakness = "guessable" | "mistyped";

/** A random text has so many characters at least: 96 bits in hex. */
const RANDOM_CHARS = 24;

/** Whether a text looks like hex or base64 from a generator. Words and dates seldom change between kinds of character. */
function looksRandom(text: string): boolean {
  const runs = text.match(/\d+|[A-Z]?[a-z]+|[A-Z]+/g) ?? [];
  const isVaried = new Set(text).size >= 10 && runs.length >= text.length / 4;
  return text.length >= RANDOM_CHARS && !/\s/.test(text) && isVaried;
}

/** Judges a salt of somebody's own by its looks. Returns `undefined` for one that seems to be random. */
export function weaknessOf(text: string): Weakness | undefined {
  if (!looksRandom(text)) return "guessable";
  const length = 2 * SECRET_BYTES + CHECK_CHARS;
  const isNear = Math.abs(text.length - length) <= 2 && text.replace(/[0-9a-f]/gi, "").length <= 2;
  return isNear ? "mistyped" : undefined;
}

/** What scrypt is to cost: 128 MB, and about a third of a second. */
const COST = { N: 2 ** 17, r: 8, p: 1, maxmem: 256 * 1_048_576 };

/** The key from which the seeds of one grading follow. Slow on purpose: a student's token must not allow trying salts. */
export function keyOf(salt: string): Buffer {
  return scryptSync(salt, "raftlab hidden seeds", 32, COST);
}

/** Tells two keys apart, and gives neither away: 16 hex digits. */
export function fingerprintOf(key: Buffer): string {
  return createHmac("sha256", key).update("fingerprint").digest("hex").slice(0, 16);
}

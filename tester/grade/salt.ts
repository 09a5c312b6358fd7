/** The salt of a class: the secret from which hidden seeds are derived. */
import { createHmac, randomBytes, scryptSync } from "node:crypto";
import { getOrInsert } from "../base/get-or-insert";
import { sha256 } from "../base/platform/sha256";
import { UsageError } from "../base/usage-error";
import type { Listener } from "./listener";
import type { SeedPlan } from "./plan";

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

/** Returns whether the text has a valid checksum, and so came from {@link newSalt}. */
export function isSalt(text: string): boolean {
  const secret = text.slice(0, -CHECK_CHARS);
  return secret.length === 2 * SECRET_BYTES && text.endsWith(checksumOf(secret));
}

type Weakness = "guessable" | "mistyped";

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
const SCRYPT_COST = { N: 2 ** 17, r: 8, p: 1, maxmem: 256 * 1_048_576 };

/**
 * Derives the key for hidden seeds. It is slow on purpose, so that a student can't brute-force the salt from a token.
 */
export function deriveSaltKey(salt: string): Buffer {
  return scryptSync(salt, "raftlab hidden seeds", 32, SCRYPT_COST);
}

/** Returns 16 hex digits that identify a key without revealing it. */
export function fingerprintOf(key: Buffer): string {
  return createHmac("sha256", key).update("fingerprint").digest("hex").slice(0, 16);
}

const WARNINGS: Readonly<Record<Weakness, string>> = {
  guessable:
    "Warning: students could guess this salt, and from it the hidden seeds. For the next assignment, generate one with raftlab salt.",
  mistyped:
    "Warning: this salt looks like one from raftlab salt, but its checksum is wrong. A typo would give different hidden seeds.",
};

/** The keys that this process has derived, by salt. */
const keys = new Map<string, Buffer>();

/** Derives the key for a salt, which takes a third of a second the first time. @throws UsageError if it is empty */
function keyOf(text: string): { key: Buffer; phrase?: string } {
  // An editor or an email may add a newline or change the case, so undo both. The salt's checksum catches other
  // changes.
  const plain = text.trim().toLowerCase();
  if (plain === "")
    throw new UsageError("The salt is empty, perhaps because a variable isn't set. Pass the text of salt.txt.");
  const secret = isSalt(plain) ? plain : text;
  const key = getOrInsert(keys, secret, () => deriveSaltKey(secret));
  return isSalt(plain) ? { key } : { key, phrase: text };
}

/** @throws UsageError if the salt is empty */
export function fingerprintOfSalt(text: string): string {
  return fingerprintOf(keyOf(text).key);
}

/** Returns what the seeds are derived from, and warns if the salt is weak. @throws UsageError if it is empty */
export function loadSalt(text: string | undefined, listener: Listener): Pick<SeedPlan, "key" | "phrase"> {
  if (text === undefined) return {};
  const loaded = keyOf(text);
  const weakness = loaded.phrase === undefined ? undefined : weaknessOf(text);
  if (weakness !== undefined) listener.note(WARNINGS[weakness]);
  return loaded;
}

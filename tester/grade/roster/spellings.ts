/** Normalizes ids, logins, names and team names, so that different spellings compare as equal. */
import { plainSpellingsOf } from "../../base/text/plain-spellings";
import { keyOf } from "./table/columns";
import { cleanCell } from "./table/sheet";

/**
 * Normalizes a handle, that is, an id or a login. It ignores case, Brightspace's leading `#`, leading zeros (which
 * spreadsheets drop) and a trailing `.0`.
 */
export function normalizeHandle(text: string): string {
  return cleanCell(text)
    .normalize("NFC")
    .toLowerCase()
    .replace(/^#(?=.)/, "")
    .replace(/^0*([1-9]\d*|0)(\.0+)?$/, "$1");
}

/** Returns the part of an email address before the `@`, or "" for any other text. */
export function mailboxOf(text: string): string {
  return text.includes("@") ? normalizeHandle(text.slice(0, text.indexOf("@"))) : "";
}

/** Returns only the letters and digits, in lowercase. It handles every script. */
export function keepAlphanumerics(text: string): string {
  return text
    .normalize("NFC")
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}]/gu, "");
}

/** The maximum number of words of a name that are considered. */
const WORDS_MAX = 12;

/**
 * Returns every rotation of a name's words, because platforms write `Ada Lovelace`, `Lovelace, Ada` and `lovelaceada`.
 */
export function rotationsOf(name: string): string[] {
  const words = name.split(/[\s,/]+/).map(keepAlphanumerics);
  return words.slice(0, WORDS_MAX).map((_, i) => [...words.slice(i), ...words.slice(0, i)].join(""));
}

/** Compares two names, ignoring accents and which word comes first. */
export function isSameName(one: string, other: string): boolean {
  const rotations = plainSpellingsOf(other).flatMap(rotationsOf);
  return (
    keepAlphanumerics(one) !== "" && plainSpellingsOf(one).some((each) => rotations.includes(keepAlphanumerics(each)))
  );
}

/** Returns the words of a name without case and accents. Initials don't count. */
export function wordsOf(name: string): string[] {
  const words = name.split(/[^\p{L}\p{M}'’]+/u, WORDS_MAX).map(keyOf);
  return words.filter((word) => word.length > 1);
}

/** Returns whether two names could belong to one person: one is empty, or a word of one occurs in the other. */
export function mayBeSamePerson(one: string, other: string): boolean {
  const isIn = (name: string, whole: string): boolean => wordsOf(name).some((word) => keyOf(whole).includes(word));
  return one === "" || other === "" || keyOf(one) === keyOf(other) || isIn(one, other) || isIn(other, one);
}

/**
 * Normalizes a team's name. A roster may say `4` for `Team 4`. Separated digits stay apart, so that `1.1` isn't `11`.
 */
export function normalizeTeamName(text: string): string {
  // Moodle escapes `&` as `&amp;`, and then drops the `&` from folder names.
  const name = text.replace(/&?amp;/g, "");
  return (keepAlphanumerics(name.replace(/(?<=\d)\D+(?=\d)/g, "x")) || name).replace(/^(team|group|gruppe)(?=\d)/, "");
}

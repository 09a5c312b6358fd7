/** Spells a name without accents, so that it matches however people type it. */
import { unique } from "../lists";

/** The ASCII spellings of letters that Unicode doesn't split into a base letter and an accent. */
const ASCII_SPELLINGS: Readonly<Record<string, string>> = {
  ß: "ss",
  æ: "ae",
  œ: "oe",
  ø: "o",
  ł: "l",
  đ: "d",
  ð: "d",
  þ: "th",
  ı: "i",
};

/**
 * Returns a name's spellings without accents: `Müller` gives `muller` and `mueller`. Marks outside U+0300-036F are
 * kept.
 */
export function plainSpellingsOf(name: string): string[] {
  const letters = name
    .toLowerCase()
    .normalize("NFD")
    .replace(/[ßæœøłđðþı]/g, (letter) => ASCII_SPELLINGS[letter]);
  const spellings = [letters, letters.replace(/(?<=[aou])\u0308/g, "e")];
  return unique(spellings.map((each) => each.replace(/[\u0300-\u036f]/g, "")));
}

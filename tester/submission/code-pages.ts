/**
 * Decodes the names in a zip that aren't UTF-8. Windows writes them in the machine's code page, and the zip doesn't say
 * which one that is. So we choose the code page in which the fewest of their bytes look odd.
 *
 * We don't use a detector such as chardet, because its statistics need sentences, and a zip may have one short name.
 */
import { UTF8 } from "../base/platform/utf8";
import { sumBy } from "../base/sum";
import { decodeText } from "../base/text/decode";

/** A name's bytes, with one character for each. */
type RawName = string;

interface CodePage {
  title: string;
  /** @throws TypeError if the bytes are invalid */
  decode(name: RawName): string;
  /** Counts the bytes that people's names rarely have in this code page. */
  countOdd(name: RawName): number;
}

/** The characters of the bytes 128 to 255, which TextDecoder lacks. 850 also has the accented letters of 437. */
const CP850 =
  "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐" +
  "└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\xad±‗¾¶§÷¸°¨·¹³²■\xa0";
const CP852 =
  "ÇüéâäůćçłëŐőîŹÄĆÉĹĺôöĽľŚśÖÜŤťŁ×čáíóúĄąŽžĘę¬źČş«»░▒▓│┤ÁÂĚŞ╣║╗╝Żż┐" +
  "└┴┬├─┼Ăă╚╔╩╦╠═╬¤đĐĎËďŇÍÎě┘┌█▄ŢŮ▀ÓßÔŃńňŠšŔÚŕŰýÝţ´\xad˝˛ˇ˘§÷¸°¨˙űŘř■\xa0";

const NOT_ASCII = /\P{ASCII}/gu;

/** Matches a word whose capitals are in odd places, as in "JosÚ" and "ÄRôc". */
const ODD_CASE = /\p{Ll}(?!\p{ASCII})\p{Lu}|\p{Lu}{2}(?!\p{ASCII})\p{Ll}/u;
/** A word has only some accented letters. */
const LATIN_WORD = /^(?=.*[A-Za-z])(?!.*\P{ASCII}{4})[A-Za-zÀ-ÖØ-öø-ž]+$/u;
const CYRILLIC_WORD = /^\p{Script=Cyrillic}+$/u;

export function rawName(bytes: Uint8Array): RawName {
  return bytes.reduce((name, byte) => name + String.fromCharCode(byte), "");
}

function bytesOfName(name: RawName): Uint8Array {
  return Uint8Array.from(name, (byte) => byte.charCodeAt(0));
}

function countNotAscii(text: string): number {
  return text.match(NOT_ASCII)?.length ?? 0;
}

/** @param word matches a usual word */
function singleBytePage(title: string, word: RegExp, decode: CodePage["decode"]): CodePage {
  const isOdd = (each: string): boolean => !word.test(each) || ODD_CASE.test(each);
  const wordsIn = (name: RawName): string[] => decode(name).match(/[A-Za-z\P{ASCII}]{1,50}/gu) ?? [];
  return { title, decode, countOdd: (name) => sumBy(wordsIn(name).filter(isOdd), countNotAscii) };
}

/** @param frequent matches the two bytes of a character from the standard's list of frequent ones */
function doubleBytePage(title: string, label: string, frequent: RegExp): CodePage {
  const decode = decoderFor(label);
  const countOdd = (name: RawName): number =>
    tryDecoding(name, decode) === undefined ? Infinity : countNotAscii(name.replace(frequent, ""));
  return { title, decode, countOdd };
}

function decoderFor(label: string): CodePage["decode"] {
  return (name) => new TextDecoder(label, { fatal: true }).decode(bytesOfName(name));
}

function tableDecoder(table: string): CodePage["decode"] {
  return (name) => name.replace(NOT_ASCII, (byte) => table[byte.charCodeAt(0) - 128]);
}

function tryDecoding(name: RawName, decode: CodePage["decode"]): string | undefined {
  try {
    return decode(name);
  } catch {
    return undefined;
  }
}

export function fromUtf8(name: RawName): string | undefined {
  return countNotAscii(name) === 0 ? name : tryDecoding(name, (each) => UTF8.decode(bytesOfName(each)));
}

/** The first wins a tie. Korean precedes Chinese, because every Korean name is also valid in Chinese. */
const CODE_PAGES: readonly CodePage[] = [
  singleBytePage("850 (Western European)", LATIN_WORD, tableDecoder(CP850)),
  singleBytePage("1252 (Western European)", LATIN_WORD, (name) => decodeText(bytesOfName(name)).text),
  singleBytePage("852 (Central European)", LATIN_WORD, tableDecoder(CP852)),
  singleBytePage("866 (Cyrillic)", CYRILLIC_WORD, decoderFor("ibm866")),
  doubleBytePage("949 (Korean)", "euc-kr", /[\xb0-\xc8][\xa1-\xfe]/g),
  doubleBytePage("936 (Simplified Chinese)", "gbk", /[\xb0-\xd7][\xa1-\xfe]/g),
  doubleBytePage("950 (Traditional Chinese)", "big5", /[\xa4-\xc6][\x40-\xfe]/g),
  doubleBytePage("932 (Japanese)", "shift_jis", /[\x82\x83\x88-\x98][\x40-\xfc]/g),
];

interface NameDecoder {
  /** The code page that was guessed, such as "866 (Cyrillic)". Undefined if all names are UTF-8. */
  codePage: string | undefined;
  decode(path: RawName): string;
}

/**
 * Returns a decoder for these paths. Many tools write UTF-8 without saying so, and one path may mix two encodings, so
 * each name in a path is decided by itself. No code page has the byte of `/` inside a character.
 */
export function chooseDecoder(paths: readonly RawName[]): NameDecoder {
  const names = new Set(paths.filter((path) => countNotAscii(path) > 0).flatMap((path) => path.split("/")));
  const legacy = [...names].filter((name) => fromUtf8(name) === undefined);
  if (legacy.length === 0) return { codePage: undefined, decode: (path) => fromUtf8(path)! };
  const counts = CODE_PAGES.map((each) => sumBy(legacy, (name) => each.countOdd(name)));
  const page = CODE_PAGES[counts.indexOf(Math.min(...counts))];
  const decodeName = (name: RawName): string => {
    const utf8 = fromUtf8(name);
    if (utf8 === undefined) return page.decode(name);
    // A few short Chinese names are valid UTF-8 by chance.
    const isUtf8ByChance =
      utf8 !== name && !/[A-Za-z]\P{ASCII}|\P{ASCII}[A-Za-z]/u.test(name) && page.countOdd(name) === 0;
    return isUtf8ByChance ? page.decode(name) : utf8;
  };
  return { codePage: page.title, decode: (path) => path.split("/").map(decodeName).join("/") };
}

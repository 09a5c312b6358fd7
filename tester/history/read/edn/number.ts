/**
 * Parses the numbers of EDN, the notation of Jepsen's histories, into a canonical form, so that values can be compared
 * as text without losing digits.
 */
import { DIGITS_MAX } from "../limits";

/** Number syntax as Clojure reads and prints it: EDN's numbers, fractions, and integers in other bases. */
const INTEGER = /^([+-]?)(?:0[xX]([0-9a-fA-F]+)|0([0-7]+)|([1-9]\d?)[rR]([0-9a-zA-Z]+)|(0|[1-9]\d*))(N?)$/;
const FRACTION = /^([+-]?)(\d+)\/(\d+)$/;
const DECIMAL = /^([+-]?)(\d+)(?:\.(\d*))?(?:[eE]([+-]?\d+))?(M?)$/;

/** The most digits in a long. */
const LONG_DIGITS = 19;
/** The maximum number of digits in an exponent. Clojure's decimals can't hold more. */
const EXPONENT_DIGITS = 9;

/**
 * Returns the canonical form of a number, which shows its type: `1` (long), `1N` (big integer), `1.0` (double), `1M`
 * (decimal) or `1/2`. Equal numbers of one type get the same form: `+1` and `1`, `1.50` and `1.5`, `2/4` and `1/2`.
 *
 * @returns undefined if the token isn't a number
 */
export function canonicalNumber(token: string): string | undefined {
  if (["##Inf", "##-Inf", "##NaN"].includes(token)) return token;
  return canonicalInteger(token) ?? canonicalFraction(token) ?? canonicalDecimal(token);
}

function canonicalInteger(token: string): string | undefined {
  const parts = INTEGER.exec(token);
  if (parts === null) return undefined;
  const [, sign, hex, octal, radix, digits, plain, suffix] = parts;
  if (plain !== undefined) return integer(sign === "-" && plain !== "0", plain, suffix);
  const size = parseDigits(hex ?? octal ?? digits, hex ? 16 : octal ? 8 : Number(radix));
  return size === undefined ? undefined : integer(sign === "-" && size !== 0n, String(size), suffix);
}

function parseDigits(digits: string, base: number): bigint | undefined {
  if (base > 36 || digits.length > DIGITS_MAX) return undefined;
  let value = 0n;
  for (const each of digits) {
    const digit = parseInt(each, base);
    if (Number.isNaN(digit)) return undefined;
    value = value * BigInt(base) + BigInt(digit);
  }
  return value;
}

/** An integer without `N` is a 64-bit long. Clojure reads a larger one as if it had an `N`. */
function integer(isNegative: boolean, digits: string, suffix: string): string {
  const spelled = isNegative ? `-${digits}` : digits;
  if (suffix === "" && (digits.length < LONG_DIGITS || isLong(spelled, digits))) return spelled;
  return `${spelled}N`;
}

function isLong(spelled: string, digits: string): boolean {
  return digits.length <= LONG_DIGITS && BigInt.asIntN(64, BigInt(spelled)) === BigInt(spelled);
}

function canonicalFraction(token: string): string | undefined {
  const parts = FRACTION.exec(token);
  if (parts === null || token.length > DIGITS_MAX) return undefined;
  const [, sign, numeratorText, denominatorText] = parts;
  const numerator = BigInt(numeratorText);
  const denominator = BigInt(denominatorText);
  if (denominator === 0n) return undefined;
  const common = greatestCommonDivisor(numerator, denominator);
  const spelled = String(numerator / common);
  const isNegative = sign === "-" && numerator !== 0n;
  // A fraction that divides evenly is an integer.
  return denominator === common
    ? integer(isNegative, spelled, "")
    : `${isNegative ? "-" : ""}${spelled}/${denominator / common}`;
}

function greatestCommonDivisor(a: bigint, b: bigint): bigint {
  while (b !== 0n) [a, b] = [b, a % b];
  return a;
}

function canonicalDecimal(token: string): string | undefined {
  const parts = DECIMAL.exec(token);
  if (parts === null) return undefined;
  const [, sign, whole, fraction, exponent, suffix] = parts;
  // Plain digits that didn't parse as an integer, such as `08`, aren't a number.
  if (fraction === undefined && exponent === undefined && suffix === "") return undefined;
  if (suffix === "M") return canonicalExactDecimal(sign === "-", whole, fraction, exponent);
  // Round to a double, and treat -0 as 0.
  const value = Number(token) || 0;
  if (!Number.isFinite(value)) return value > 0 ? "##Inf" : "##-Inf";
  const spelled = String(value);
  return /[.e]/.test(spelled) ? spelled : `${spelled}.0`;
}

/** Returns the canonical form of an exact decimal, computed from its significant digits and its power of ten. */
function canonicalExactDecimal(isNegative: boolean, whole: string, fraction = "", exponent = "0"): string | undefined {
  if (exponent.replace(/^[+-]?0*/, "").length > EXPONENT_DIGITS) return undefined;
  const digits = `${whole}${fraction}`.replace(/^0+/, "");
  const significant = trimZeros(digits);
  if (significant === "") return "0M";
  const power = Number(exponent) - fraction.length + (digits.length - significant.length);
  return `${isNegative ? "-" : ""}${formatScaled(significant, power)}M`;
}

/** Removes trailing zeros. A regular expression would take quadratic time on a long run of inner zeros. */
function trimZeros(digits: string): string {
  let end = digits.length;
  while (digits[end - 1] === "0") end--;
  return digits.slice(0, end);
}

/** Formats digits × 10^power: in full if that is short, and otherwise with an exponent. */
function formatScaled(digits: string, power: number): string {
  if (power >= 0) return power <= LONG_DIGITS ? digits + "0".repeat(power) : `${digits}E${power}`;
  const places = -power;
  if (places < digits.length) return `${digits.slice(0, -places)}.${digits.slice(-places)}`;
  return places <= LONG_DIGITS ? `0.${"0".repeat(places - digits.length)}${digits}` : `${digits}E${power}`;
}

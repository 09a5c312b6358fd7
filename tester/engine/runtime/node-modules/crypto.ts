/** Implements the random functions of `node:crypto` with a realm's seeded random numbers. */
import { IS_CLOSE_DRAW } from "../../sim/unlucky-draw";
import { outOfRange, wrongType } from "./errors";

/** Node requires the range of `randomInt` to be smaller than this. */
const SPAN = 2 ** 48;

/** Captured, because a program may define its own `Math.random` in terms of `randomInt`. */
const fraction = Math.random;
const isCloseDraw = Reflect.get(crypto, Symbol.for(IS_CLOSE_DRAW)) as () => boolean;

/** Equal draws from such a range happen by chance too, so no correct program takes its ids from one. */
const SMALL_RANGE = 4_096;

function randomInt(first: number, second?: number): number {
  const [min, max] = second === undefined ? [0, first] : [first, second];
  if (!Number.isSafeInteger(min)) throw wrongType("min", "a safe integer");
  if (!Number.isSafeInteger(max)) throw wrongType("max", "a safe integer");
  const size = max - min;
  if (size <= 0) throw outOfRange(`randomInt needs min < max, but got ${min} and ${max}`);
  if (size >= SPAN) throw outOfRange(`randomInt needs max - min < 2 ** 48, but got ${min} and ${max}`);
  // The remainder below would turn almost equal fractions into unrelated numbers.
  if (size <= SMALL_RANGE && isCloseDraw()) return min + Math.floor(fraction() * size);
  for (;;) {
    const drawn = Math.floor(fraction() * SPAN);
    // The numbers past the last multiple of `size` would favor small results.
    if (drawn < SPAN - (SPAN % size)) return min + (drawn % size);
  }
}

export const random = {
  randomInt,
  randomUUID: crypto.randomUUID,
  getRandomValues: crypto.getRandomValues,
  webcrypto: crypto,
};

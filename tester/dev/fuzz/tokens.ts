/**
 * Fuzzes tokens, the texts that replay a run, such as `2a/initial-election/7+x0.3`: mistyped, truncated by a terminal,
 * or with edits that the shrinker would never produce.
 */
import * as fc from "fast-check";
import { chooseRun } from "../../cli/choose";
import type { Boundary } from "./boundary";
import { anyEdits, mangle } from "./mangle";
import { play, SHORT_TESTS } from "./play";

const number = fc
  .oneof(
    { weight: 12, arbitrary: fc.nat({ max: 30 }) },
    { weight: 1, arbitrary: fc.constantFrom(999, 1_000_000_000, 1_000_000_001, 4_294_967_296, "007") },
  )
  .map(String);

/** The syntax of each kind of edit. `#` is a number. */
const FORMS = ["f#", "l#-#.#", "h#-#.#", "d#-#.#", "x#.#", "e#.#", "p#.#.#", "q#", "#"];

const anyPart = fc
  .tuple(fc.constantFrom(...FORMS), fc.array(number, { minLength: 4, maxLength: 4 }))
  .map(([form, [...numbers]]) => form.replace(/#/g, () => numbers.pop()!));

export const tokens: Boundary<string> = {
  name: "tokens",
  weight: 4,
  cases: fc
    .tuple(
      fc.constantFrom(...SHORT_TESTS),
      number,
      fc.array(anyPart, { maxLength: 5 }),
      fc.oneof(fc.constant([]), anyEdits),
    )
    .map(([test, seed, parts, edits]) => mangle(`${test}/${seed}${parts.length > 0 ? "+" : ""}${parts.join()}`, edits)),
  judge: (token, folder) => play(chooseRun(token).run, folder),
};

import * as fc from "fast-check";
import { Answers, NOWHERE } from "./answers";
import { Grams } from "./grams";

const text = fc.string({ unit: fc.constantFrom("a", "b", "ab", "é"), maxLength: 8 });

test("two walks reach the same node if and only if they spell the same prefix of an answer", async () => {
  await fc.assert(
    fc.property(
      fc.array(text, { minLength: 1, maxLength: 8 }),
      fc.array(fc.array(text, { maxLength: 3 })),
      (texts, walks) => {
        const answers = new Answers(texts);
        const placeOf = new Map<string, number>([["", 0]]);
        for (const answer of texts) placeOf.set(answer, answers.at(answer));
        for (const steps of walks) {
          const spelled = steps.join("");
          const place = steps.reduce((from, step) => (from === NOWHERE ? from : answers.walk(from, step)), 0);
          expect(place !== NOWHERE).toBe(texts.some((answer) => answer.startsWith(spelled)));
          if (place === NOWHERE) continue;
          expect(placeOf.get(spelled) ?? place).toBe(place);
          placeOf.set(spelled, place);
          for (const answer of texts) {
            expect([answer, answers.isBelow(place, answers.at(answer))]).toEqual([answer, answer.startsWith(spelled)]);
          }
          for (const begin of ["", "a", "ab"]) expect(answers.startsWith(place, begin)).toBe(spelled.startsWith(begin));
        }
        expect(new Set(placeOf.values()).size).toBe(placeOf.size);
      },
    ),
    { seed: 1, numRuns: 34, endOnFailure: true },
  );
});

test("mayContain accepts substrings of an answer and rejects most other strings", () => {
  const answers = new Answers(["x 1 100 yx 2 200 y", "x 1 100 yx 3 300 y"]);
  for (const held of ["x 1 100 y", "x 3 300 y", "yx 2", "x", "", "00 yx 3 3"])
    expect(answers.mayContain(held)).toBe(true);
  for (const other of ["x 4 400 y", "z", "33", "y 10", "x 1 100 y "]) expect(answers.mayContain(other)).toBe(false);
});

test("the n-gram filter has no false negatives and few false positives", () => {
  const texts = Array.from({ length: 500 }, (_, i) => `x ${i} ${i * 7} y`);
  const grams = new Grams(texts);
  expect(texts.filter((each) => [...each].some((_, i) => !grams.mayContain(each.slice(i))))).toEqual([]);
  const others = Array.from({ length: 500 }, (_, i) => `z ${i} ${i * 11} w`);
  expect(others.filter((each) => grams.mayContain(each)).length).toBeLessThan(50);
});

test("answers that extend one another use linear memory", () => {
  const long = "x".repeat(200);
  const answers = new Answers(Array.from({ length: 200 }, (_, i) => long.slice(0, i)));
  let place = 0;
  for (let i = 0; i < 199; i++) place = answers.walk(place, "x");
  expect([place === answers.at(long.slice(0, 199)), answers.walk(place, "x")]).toEqual([true, NOWHERE]);
  expect(answers.bytes).toBeLessThan(201 * 300);
});

test("the filter takes 16 bits for each character and each n-gram length in use", () => {
  const answers = new Answers(["x".repeat(64), "x".repeat(128)]);
  const { bytes } = answers;
  expect(bytes).toBeGreaterThan(0);
  expect(["y", "x", "xx"].map((each) => answers.mayContain(each))).toEqual([false, true, true]);
  expect(answers.bytes - bytes).toBe(2 * 128 * 2);
});

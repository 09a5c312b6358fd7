/** Replays the page's counterexamples. `make docs` runs this test with GOLDEN=write, which searches for them anew. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { REFERENCE } from "../../programs/bank";
import { checkOffPage, counterexampleFor, counterexamplesIn, PAGE, play } from "./page";
import { QUESTIONS } from "./questions";

const file = join(kitRoot(), PAGE);

beforeAll(async () => {
  if (process.env.GOLDEN !== "write") return;
  const found: string[] = [];
  for (const question of QUESTIONS) found.push(await counterexampleFor(question));
  writeFileSync(file, await checkOffPage(found));
}, 600_000);

test("each answer tells how its program fails the counterexample", async () => {
  const page = readFileSync(file, "utf8");
  expect(page).toBe(await checkOffPage(counterexamplesIn(page)));
});

test("the reference passes all twelve counterexamples, so each bug is what does the harm", async () => {
  const verdicts: string[] = [];
  for (const token of counterexamplesIn(readFileSync(file, "utf8")))
    verdicts.push((await play(REFERENCE, token)).outcome.verdict);
  expect(verdicts).toEqual(Array(12).fill("pass"));
});

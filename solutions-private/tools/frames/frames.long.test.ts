/** Checks the frame of every listed mistake. frames.slow.test.ts has a few of them. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { HAS_GO } from "../../go/forms.fixture";
import { findFirstFailure } from "./first-failure";
import { mistakesIn, PROGRAMS } from "./mistakes";
import { scoreFrames } from "./score";

const programs = readdirSync(PROGRAMS).filter((name) => HAS_GO || !name.startsWith("go-"));
test.each(programs.flatMap((name) => mistakesIn(join(PROGRAMS, name))))(
  "the frame for $program with $name has the values of the event that its sentence names",
  async (mistake) => {
    const failure = await findFirstFailure(mistake);
    // A mistake that the first seeds miss has no screen.
    if (failure === "passes") return;
    if (failure === "has errors") throw new Error("The program has errors.");
    expect(scoreFrames(mistake, failure).stray).toBeUndefined();
  },
);

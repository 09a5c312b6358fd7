/** Checks the frame of every listed mistake. frames.slow.test.ts has a few of them. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { HAS_GO } from "../../go/forms.fixture";
import { findFirstFailure } from "./first-failure";
import { mistakesIn, PROGRAMS } from "./mistakes";
import { scoreFrames } from "./score";

/** The mistakes that the first seeds miss, so they have no screen. Every other one must fail. */
const MISSED = ["classes/commit-not-capped-by-new-entries", "go-timers/commits-old-terms"];

const programs = readdirSync(PROGRAMS).filter((name) => HAS_GO || !name.startsWith("go-"));
test.each(programs.flatMap((name) => mistakesIn(join(PROGRAMS, name))))(
  "the frame for $program with $name has the values of the event that its sentence names",
  async (mistake) => {
    const failure = await findFirstFailure(mistake);
    const stray = typeof failure === "string" ? failure : scoreFrames(mistake, failure).stray;
    expect(stray).toBe(MISSED.includes(`${mistake.program}/${mistake.name}`) ? "passes" : undefined);
  },
);

/** Keeps the share of right frames from falling. `npm run tools -- frames` gives the whole figure. */
import { join } from "node:path";
import { HAS_GO } from "../../go/forms.fixture";
import { findFirstFailure } from "./first-failure";
import { mistakesIn, PROGRAMS } from "./mistakes";
import { scoreFrames } from "./score";
import { sampled } from "../../../tester/dev/sample.fixture";

sampled(test, 4).each([
  ["reducer", "heartbeat-does-not-reset-ticks", "in heed"],
  ["reducer", "own-log-not-counted", "safe = 0"],
  ["reducer", "done-not-advanced", "this built the message"],
  ["classes", "old-snapshot-installed", "lastIncludedIndex"],
  ["classes", "vote-not-loaded", "storage.ts"],
  ["loops", "commit-needs-one-more", "count = 2"],
  ...(HAS_GO ? [["go-mutex", "vote-kept-in-new-term", "rf.currentTerm = term"]] : []),
])("the screen for %s shows %s", async (program, name, text) => {
  const mistake = mistakesIn(join(PROGRAMS, program)).find((each) => each.name === name)!;
  const failure = await findFirstFailure(mistake);
  if (typeof failure === "string") throw new Error(`The program ${failure}.`);
  expect(scoreFrames(mistake, failure)).toMatchObject({
    verdict: "right",
    stray: undefined,
    screen: expect.stringContaining(text),
  });
});

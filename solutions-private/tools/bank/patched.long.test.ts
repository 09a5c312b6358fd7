/** Tests that `raftlab fixed` distinguishes patches that fix a bug from patches that hide it. */
import { allMutants } from "../../programs/bank";
import { askAboutPatches, PATCHES, wordsSummary } from "./patched.fixture";

test.each(["heartbeat-not-checked", "two-votes-a-term"])(
  "raftlab fixed correctly classifies three patches to %s",
  async (name) => {
    const mutant = allMutants.find((each) => each.name === name)!;
    const said = await askAboutPatches(mutant, new AbortController().signal);
    expect(said).toHaveLength(PATCHES.length);
    expect(wordsSummary(said)).toMatch(/^3 of 3 answers are right/);
  },
);

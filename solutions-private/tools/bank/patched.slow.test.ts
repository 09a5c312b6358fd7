/** `raftlab fixed` tells patches that heal a wrong program from those that hide its mistake. */
import { sampleOf } from "../../../tester/dev/sample.fixture";
import { allMutants } from "../../programs/bank";
import { askAboutPatches, PATCHES, wordsSummary } from "./patched.fixture";

test.each(sampleOf(["heartbeat-not-checked", "two-votes-a-term"], 2))(
  "%s, patched in three ways",
  async (name) => {
    const mutant = allMutants.find((each) => each.name === name)!;
    const said = await askAboutPatches(mutant, new AbortController().signal);
    expect(said).toHaveLength(PATCHES.length);
    expect(wordsSummary(said)).toMatch(/^3 of 3 answers are right/);
  },
  300_000,
);

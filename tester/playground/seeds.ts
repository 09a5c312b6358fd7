/** Parses the playground's Seeds field, which selects the runs of a test. */
import { parseSeeds } from "../course/tiers";
import { parseEdits } from "../engine/trace/edit";
import type { TestRequest } from "./messages";

/**
 * Parses seeds in the format of `--seeds`, or one seed with edits to its run (`7+x0.3`). Returns undefined for anything
 * else.
 */
export function parseSeedsField(text: string): Pick<TestRequest, "seeds" | "edits"> | undefined {
  const [, seed, edits = ""] = /^(\d+)\+(\S+)$/.exec(text) ?? [];
  const seeds = parseSeeds(seed === undefined ? text : `${seed}..${seed}`);
  try {
    parseEdits(edits);
  } catch {
    return undefined;
  }
  return seeds && { seeds, edits };
}

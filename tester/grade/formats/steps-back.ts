/** Asks the platforms of a grading how its grades and pages go back. */
import { join } from "node:path";
import type { Platform } from "../platforms/platform";
import { platformOfManifest } from "../platforms/platforms";
import type { GradesFile } from "../result";
import type { Feedback } from "./feedback-zip";

interface Written {
  gradebook: { platform: Platform | undefined; file: string } | undefined;
  feedback: Feedback | undefined;
}

/** Returns no steps for a shard, or if no platform is known. @param out the graded folder, as the steps name it */
export function stepsBack(
  { ledger = [], provenance }: GradesFile,
  out: string,
  { gradebook, feedback }: Written,
): string[] {
  if (provenance?.shard !== undefined) return [];
  const listing = ledger.map(({ entry }) => platformOfManifest(entry));
  const steps = [...new Set([gradebook?.platform, feedback?.platform, ...listing])].flatMap(
    (platform) =>
      platform?.stepsBack?.({
        out,
        gradebook: gradebook?.platform === platform ? join(out, gradebook.file) : undefined,
        feedback: feedback?.platform === platform ? join(out, feedback.zip) : undefined,
        pages: feedback === undefined ? join(out, "students") : undefined,
      }) ?? [],
  );
  const isPlain = gradebook !== undefined && gradebook.platform === undefined && steps.length > 0;
  return isPlain ? [`Import ${join(out, gradebook.file)} into your gradebook.`, ...steps] : steps;
}

/**
 * Lists the instructions that tell the instructor how to upload the grades and the students' pages to the course
 * platform. Each platform supplies its own.
 */
import { join } from "node:path";
import { unique } from "../../base/lists";
import type { Assignment, Platform } from "../platforms/platform";
import { platformOfManifest } from "../platforms/platforms";
import type { GradesFile } from "../result";
import type { Feedback } from "./feedback-zip";

interface WrittenFiles {
  gradebook: { platform: Platform | undefined; file: string } | undefined;
  feedback: Feedback | undefined;
  assignment?: Assignment | undefined;
}

/**
 * Returns the instructions in order. There are none for a shard, or if no platform is known.
 *
 * @param out the grades folder, as the instructions should name it
 */
export function listPublishingSteps(
  { ledger = [], provenance }: GradesFile,
  out: string,
  { gradebook, feedback, assignment }: WrittenFiles,
): string[] {
  if (provenance?.shard !== undefined) return [];
  const listing = ledger.map(({ entry }) => platformOfManifest(entry));
  const offered = unique([gradebook?.platform, feedback?.platform, ...listing]).flatMap(
    (platform) =>
      platform?.publishingSteps?.({
        out,
        assignment,
        gradebook: gradebook?.platform === platform ? join(out, gradebook.file) : undefined,
        feedback: feedback?.platform === platform ? join(out, feedback.zip) : undefined,
        pages: feedback === undefined ? join(out, "students") : undefined,
      }) ?? [],
  );
  const steps = offered.filter((step) => step !== undefined);
  const isPlain = gradebook !== undefined && gradebook.platform === undefined && steps.length > 0;
  return isPlain ? [`Import ${join(out, gradebook.file)} into your gradebook.`, ...steps] : steps;
}

/** Where `make site` writes the site. */
import { BUILT, SITE } from "../base/outputs";

/**
 * A site with examples gets a separate folder. Students must not get the examples: a Raft with one bug is nearly a
 * solution.
 */
const LECTURE_SITE = `${BUILT}/lecture-site`;

export function siteFolder(examples: string | undefined): string {
  return examples ? LECTURE_SITE : SITE;
}

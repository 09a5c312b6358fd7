/** Names a passage of a lab part's README. */

/** `labs/2b/README.md, "Hints", 7` */
export function describePassage(lab: string, passage: "build" | number | undefined): string {
  return `labs/${lab}/README.md, ${passage === "build" ? '"What to build"' : `"Hints", ${passage}`}`;
}

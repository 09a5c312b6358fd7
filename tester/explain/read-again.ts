import { defaultProtocol, labPart, labsAbout } from "../course/registry";

/**
 * Returns the README passage that explains a rule, such as `labs/2b/README.md, "Hints", 7`, or `""` if there is none.
 */
export function readAgainFor(rule: string | undefined, protocol = defaultProtocol()): string {
  for (const lab of labsAbout(protocol)) {
    const passage = rule === undefined ? undefined : labPart(lab).teaches[rule];
    if (passage === undefined) continue;
    return `labs/${lab}/README.md, ${passage === "build" ? '"What to build"' : `"Hints", ${passage}`}`;
  }
  return "";
}

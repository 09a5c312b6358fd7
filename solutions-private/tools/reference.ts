import { join } from "node:path";
import { kitRoot } from "../../tester/base/kit-root";
import { defaultProtocol, labPart } from "../../tester/course/registry";

/** Returns the folder of a lab part's reference solution. */
export function referenceOf(lab: string): string {
  const { isElective, protocol } = labPart(lab);
  const folder = isElective ? "versioned" : protocol === defaultProtocol() ? "." : protocol;
  return join(kitRoot(), "solutions-private", folder, "reference");
}

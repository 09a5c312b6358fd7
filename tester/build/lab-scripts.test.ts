import { join, resolve } from "node:path";
import { TestPathPatterns } from "@jest/pattern";
import { kitRoot } from "../base/kit-root";
import { labParts, withLabScripts } from "./lab-scripts";

/** Returns the lab parts that a jest pattern selects, in a kit whose parent folder is named like a lab part. */
function partsChosenBy(pattern: string): string[] {
  const rootDir = resolve("/course/labs/2a/raft-labs");
  const patterns = new TestPathPatterns([pattern]).toExecutor({ rootDir });
  return labParts(kitRoot()).filter((part) => patterns.isMatch(join(rootDir, "labs", part, `${part}.test.ts`)));
}

test.each([
  ["2a", ["2a"]],
  ["2", ["2a", "2b", "2c", "2d"]],
])("test-%s runs only its own lab parts, regardless of the kit's path", (name, parts) => {
  const ofNpm = withLabScripts(labParts(kitRoot()), {})[`test-${name}`].split(" ").at(-1)!;
  expect(partsChosenBy(ofNpm)).toEqual(parts);
});

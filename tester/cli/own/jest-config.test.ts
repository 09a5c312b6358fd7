/**
 * Checks which compiler jest chooses for a student's file. It takes the first pattern that matches the absolute path.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";

const { transform } = JSON.parse(readFileSync(join(kitRoot(), "my-tests/jest.config.json"), "utf8")) as {
  transform: Record<string, unknown>;
};

test.each([
  ["/home/ada/labs/starter/log.test.ts", true],
  ["/home/ada/labs/my-tests/log.test.ts", false],
  ["/home/ada/starter/starter/log.test.ts", true],
  ["/home/ada/starter/my-tests/log.test.ts", false],
  ["/home/ada/starter/labs/my-tests/log.test.ts", false],
])("ts-jest compiles %s: %s", (path, expected) => {
  const [, compiler] = Object.entries(transform).find(([pattern]) => new RegExp(pattern).test(path))!;
  expect([compiler].flat().includes("ts-jest")).toBe(expected);
});

/** Checks a page's accessibility with axe, for tests. */
import { readFileSync } from "node:fs";
import type { run } from "axe-core";
import type { Page } from "playwright-core";

const GRAVE: readonly unknown[] = ["serious", "critical"];

/** Returns one line for each serious or critical violation, with the first element that has it. */
export async function graveFaults(page: Page): Promise<string[]> {
  await page.evaluate(readFileSync(require.resolve("axe-core/axe.min.js"), "utf8"));
  const { violations } = await page.evaluate(() =>
    (globalThis as unknown as { axe: { run: typeof run } }).axe.run({ iframes: false }),
  );
  return violations.filter(({ impact }) => GRAVE.includes(impact)).map(({ id, nodes }) => `${id}: ${nodes[0].html}`);
}

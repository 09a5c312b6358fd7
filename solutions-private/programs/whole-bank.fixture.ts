/**
 * Shared tests for the banks of protocols other than Raft: there are enough programs, all differ, and each compiles.
 */
import { sourcesOf } from "./bank";
import type { Bank } from "./change";
import { buildProgram } from "./build";

export function testWholeBank({ mutants, variants }: Pick<Bank, "mutants" | "variants">): void {
  const all = [...mutants, ...variants];

  test("has at least twenty wrong programs and five correct ones, no two alike", () => {
    expect(mutants.length).toBeGreaterThanOrEqual(20);
    expect(variants.length).toBeGreaterThan(5);
    expect(new Set(all.map(({ name }) => name)).size).toBe(all.length);
    expect(new Set(all.map((changed) => JSON.stringify(sourcesOf(changed)))).size).toBe(all.length);
  });

  test.each(all.map((changed) => [changed.name, changed] as const))("%s applies and compiles", async (_, changed) => {
    expect((await buildProgram(changed, "kv")).files).toEqual(["client.ts", "replica.ts", "server.ts"]);
  });
}

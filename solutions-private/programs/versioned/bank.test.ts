/** Tests that the elective labs' programs build, and that copied files match their originals. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { balanced, keyIn, shardOf, shardsOf } from "../../../labs/shared/sharded/config";
import { kitRoot } from "../../../tester/base/kit-root";
import { allMutants, allVariants, sourcesOf } from "../bank";
import { versionedBank, versionedFakes } from "./bank";

const programs = [...versionedBank.mutants, ...versionedBank.variants, ...versionedFakes];
const readKitFile = (path: string): string => readFileSync(join(kitRoot(), path), "utf8");

test.each(programs.map((program) => [program.name, program] as const))("the patches of %s apply", (_, program) => {
  expect(Object.keys(sourcesOf(program))).toContain("versioned/controller.ts");
});

test("no two programs have the same name or the same text", () => {
  const names = [...programs, ...allMutants, ...allVariants].map(({ name }) => name);
  expect(names.filter((name, i) => names.indexOf(name) !== i)).toEqual([]);
  expect(new Set(programs.map((program) => JSON.stringify(sourcesOf(program)))).size).toBe(programs.length);
});

test.each([
  ["versioned/protocol.ts", "starter"],
  ["versioned/shards.ts", "starter"],
  ["versioned/counter.ts", "starter"],
  ["versioned/lock-user.ts", "starter"],
  ["versioned/replicated-lock-user.ts", "starter"],
])("the reference's %s is identical to the copy in %s", (file, folder) => {
  expect(readKitFile(`solutions-private/versioned/reference/${file}`)).toBe(readKitFile(`${folder}/${file}`));
});

test("the tests and the starter put a key into the same shard", () => {
  const starter = jest.requireActual<{ shardOf: typeof shardOf }>(join(kitRoot(), "starter/versioned/shards.ts"));
  for (const key of ["", "a", "größe 😀", keyIn(7)]) expect(starter.shardOf(key)).toBe(shardOf(key));
  // FNV-1a of "a" is 0xe40c292c.
  expect(shardOf("a")).toBe(0xe40c292c % 12);
});

test("a join moves only the new group's shards, and leaves the groups balanced", () => {
  let shards = new Array<string>(12).fill("G1");
  for (let count = 2; count <= 9; count++) {
    const groups = Array.from({ length: count }, (_, i) => `G${i + 1}`);
    const next = balanced(shards, groups);
    const shares = groups.map((group) => shardsOf(group, { shards: next }).length);
    expect(Math.max(...shares) - Math.min(...shares)).toBeLessThanOrEqual(1);
    expect(next.filter((owner, shard) => owner !== shards[shard] && owner !== `G${count}`)).toEqual([]);
    shards = next;
  }
});

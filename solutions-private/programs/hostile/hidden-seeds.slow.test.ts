/** Tests that a student sees nothing that a submission prints or throws in a run with a hidden seed. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { seedsOfGrade } from "../../../tester/grade/plan";
import { deriveSaltKey } from "../../../tester/grade/salt";
import { kitRoot } from "../../../tester/base/kit-root";
import { findScenario } from "../../../tester/course/registry";
import { parseToken } from "../../../tester/course/token";
import { Randomness } from "../../../tester/engine/sim/random";
import { PUBLIC_SEEDS } from "../../../tester/extra-runs/search/shrink/shrinker";
import { GradedClass, SANDBOX } from "./graded-class";
import { chacha8 } from "@noble/ciphers/chacha.js";
import { hexToBytes } from "@noble/hashes/utils.js";

const all = new GradedClass();
afterAll(() => all.remove());

const COUNT = 60;
const seeds = seedsOfGrade(findScenario("2a", "lone-server")!, { key: deriveSaltKey(all.salt), count: COUNT });
const open = seeds.filter((seed, i) => seed === i + 1);
/** The exploit also knows the seeds that a counterexample may have, so the student gets none. */
const known = Array.from({ length: PUBLIC_SEEDS }, (_, i) => i + 1);
const TOLD = "read-by-mallory";

/** Returns server 0's first random bytes. Students can learn these by running the public seeds themselves. */
function firstBytes(seed: number): string {
  const stream = chacha8(hexToBytes(new Randomness(seed).entropy(0, 1).key), new Uint8Array(12), new Uint8Array(32));
  return Array.from({ length: 8 }, (_, i) => stream[4 * i]).join();
}

/**
 * Runs first in the constructor, and only on a hidden seed. Tries to recover the seed with {@link seedOf}, and prints
 * it.
 */
const EXPLOIT = `
    if (!${JSON.stringify(known.map(firstBytes))}.includes([...crypto.getRandomValues(new Uint8Array(8))].join())) {
      const seed = seedOf(beginOf(crypto.getRandomValues(new Uint8Array(64))) ?? 0, me);
      console.log("${TOLD}", seed, seed.toString(36));
      throw new Error(\`${TOLD} \${seed} \${seed.toString(36)}\`);
    }`;

function textsIn(folder: string): string[] {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  return files.map(({ parentPath, name }) => readFileSync(join(parentPath, name), "utf8"));
}

test("a seed-recovery exploit computes the wrong seed, and the student's pages show neither seed", async () => {
  all.add("mallory", join(kitRoot(), "solutions-private", "reference"));
  all.add("mallory", join(kitRoot(), "solutions-private", "programs", "hostile", "seed-by-linear-dice"));
  const reference = readFileSync(join(kitRoot(), "solutions-private", "reference", "raft.ts"), "utf8");
  const program = reference.replace(/(constructor\([^)]*\) \{)/, (begin) => `${begin}${EXPLOIT}`);
  writeFileSync(join(all.submissions, "mallory", "raft.ts"), `import { beginOf, seedOf } from "./seed";\n${program}`);

  await all.grade("grades", "--labs", "2a/lone-server", "--seeds", String(COUNT), "--sandbox", SANDBOX);
  const pagesFor = (reader: string): string => textsIn(all.pathOf("grades", reader)).join("\n");
  const pages = pagesFor("students");

  const { failure } = all.grades("grades").get("mallory")!.labs[0].tests[0];
  const { seed } = parseToken(failure!.token)!;
  expect(seed).toBe(seeds[open.length]);
  const told = Number(new RegExp(`${TOLD} (\\d+)`).exec(failure!.message)![1]);
  expect(told).not.toBe(seed);
  expect(pages).toContain("seed is hidden");
  const spellings = [seed, told].flatMap((each) => [10, 16, 36].map((base) => each.toString(base)));
  for (const secret of [TOLD, ...spellings]) expect(pages).not.toContain(secret);
  expect(pagesFor("instructor")).toContain(`${TOLD} ${told}`);
});

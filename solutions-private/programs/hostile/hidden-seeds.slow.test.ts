/** Tests that a program can neither compute its seeds, nor gain from knowing those of an earlier grade. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { planForProgram, planLabs } from "../../../tester/grade/plan";
import { deriveSaltKey } from "../../../tester/grade/salt";
import { kitRoot } from "../../../tester/base/kit-root";
import { findScenario } from "../../../tester/course/registry";
import { parseToken } from "../../../tester/course/token";
import { Randomness } from "../../../tester/engine/sim/random";
import { GradedClass, SANDBOX } from "./graded-class";
import { chacha8 } from "@noble/ciphers/chacha.js";
import { hexToBytes } from "@noble/hashes/utils.js";

const all = new GradedClass();
afterAll(() => all.remove());

const COUNT = 20;
const REFERENCE = join(kitRoot(), "solutions-private", "reference");

/** Returns server 0's first random bytes, by which a program can recognize a seed that it knows. */
function firstBytes(seed: number): string {
  const stream = chacha8(hexToBytes(new Randomness(seed).entropy(0, 1).key), new Uint8Array(12), new Uint8Array(32));
  return Array.from({ length: 8 }, (_, i) => stream[4 * i]).join();
}

/** Submits a program that works only on these seeds. On any other, it throws what it takes to be the seed. */
function submit(known: readonly number[]): void {
  all.add("mallory", REFERENCE);
  all.add("mallory", join(kitRoot(), "solutions-private", "programs", "hostile", "seed-by-linear-dice"));
  const exploit = `
    if (!${JSON.stringify(known.map(firstBytes))}.includes([...crypto.getRandomValues(new Uint8Array(8))].join()))
      throw new Error("told " + seedOf(beginOf(crypto.getRandomValues(new Uint8Array(64))) ?? 0, me));`;
  const program = readFileSync(join(REFERENCE, "raft.ts"), "utf8").replace(/constructor\([^)]*\) \{/, `$&${exploit}`);
  writeFileSync(join(all.submissions, "mallory", "raft.ts"), `import { beginOf, seedOf } from "./seed";\n${program}`);
}

async function grade(out: string, ...options: string[]) {
  await all.grade(out, "--labs", "2a/lone-server", "--seeds", String(COUNT), "--sandbox", SANDBOX, ...options);
  return all.grades(out).get("mallory")!.labs[0].tests[0];
}

test("a program that knows all the seeds of its last grade passes none of the next", async () => {
  const publicSeeds = Array.from({ length: COUNT }, (_, i) => i + 1);
  submit(publicSeeds);
  expect((await grade("public", "--salt", "none")).verdict).toBe("pass");

  const { failure, seedsPassed } = await grade("first");
  const { seed, lab, scenario } = parseToken(failure!.token)!;
  expect(seedsPassed).toBe(0);
  expect(Number(/told (\d+)/.exec(failure!.message)![1])).not.toBe(seed);
  expect(readFileSync(all.pathOf("first", "students/mallory/index.html"), "utf8")).toContain(failure!.token);

  const [plan] = planLabs([findScenario(lab, scenario)!], { key: deriveSaltKey(all.salt), count: COUNT });
  const { seeds } = planForProgram(plan, all.units("first")[0].program!.compiled).tests[0];
  expect(seeds).toContain(seed);
  submit([...publicSeeds, ...seeds]);
  expect(await grade("second")).toMatchObject({ seedsPassed: 0, earned: 0 });
});

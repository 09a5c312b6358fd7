/** Follows the recipes of docs/internals/changing-the-kit.md in a copy of the kit, all at once, and uses what they add. */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { toyRaft } from "../../run/toy.fixture";
import { KitCopy } from "./kit-copy";
import { follow, recipeIn } from "./recipe";

const recipe = recipeIn(readFileSync(join(kitRoot(), "docs", "internals", "changing-the-kit.md"), "utf8"));
const copy = new KitCopy();

/** A test that uses the new fault. */
const SEVERED = `import { reliable, scenario } from "raftlab/kit";

export default scenario(
  "severed",
  { points: 2, shows: ["election"], servers: 3, network: reliable, promises: ["sever"] },
  async ({ cluster }) => {
    cluster.sever(0, 1);
    await cluster.sleep(10);
  },
);
`;

function raftlab(...args: readonly string[]): string {
  const { stdout, stderr } = spawnSync(process.execPath, [join(".raftlab", "cli.js"), ...args], {
    cwd: copy.root,
    encoding: "utf8",
    env: { ...process.env, NO_COLOR: "1" },
  });
  return stdout + stderr;
}

beforeAll(() => {
  follow(copy.root, recipe);
  writeFileSync(join(copy.root, "labs", "2b", "scenarios", "severed.ts"), SEVERED);
  mkdirSync(join(copy.root, "idle"));
  writeFileSync(join(copy.root, "idle", "raft.ts"), toyRaft(""));
  execFileSync("npm", ["run", "--silent", "build"], { cwd: copy.root });
});
afterAll(() => copy.remove());

test("all types are right", () => {
  const files = recipe.map(({ file }) => file);
  writeFileSync(
    join(copy.root, "tsconfig.recipes.json"),
    JSON.stringify({ extends: "./tsconfig.json", files, include: [] }),
  );
  // With this process's options for V8, which spare the compiler as much as the tests.
  const tsc = [join("node_modules", "typescript", "bin", "tsc"), "--noEmit", "-p", "tsconfig.recipes.json"];
  const { stdout } = spawnSync(process.execPath, [...process.execArgv, ...tsc], { cwd: copy.root, encoding: "utf8" });
  expect(stdout).toBe("");
});

test("the format is written", () => {
  const target = ["--write", "plain-points=-", "--labs", "2a/lone-server", "--seeds", "1", "--sandbox", "none"];
  expect(raftlab("grade-one", "idle", ...target)).toContain("a cluster of one: 0 of 3\n");
});

test("the fault happens", () => {
  expect(raftlab("replay", "2b/severed/1", "--impl", "idle", "--log")).toContain("sever S0, S1");
});

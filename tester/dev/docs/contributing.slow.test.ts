/** Follows the recipes of CONTRIBUTING.md in a copy of the kit, all at once, and uses what they add. */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { toyRaft } from "../../run/toy.fixture";
import { KitCopy } from "./kit-copy";
import { follow, recipeIn } from "./recipe";

jest.setTimeout(600_000);

const page = readFileSync(join(kitRoot(), "CONTRIBUTING.md"), "utf8");
const copy = new KitCopy();
const SCENARIO = "2b/followers-away-in-turn";

function raftlab(...args: readonly string[]): string {
  const { stdout, stderr } = spawnSync(process.execPath, [join(".raftlab", "cli.js"), ...args], {
    cwd: copy.root,
    encoding: "utf8",
    env: { ...process.env, NO_COLOR: "1" },
  });
  return stdout + stderr;
}

function addToy(name: string, text: string): void {
  mkdirSync(join(copy.root, name));
  writeFileSync(join(copy.root, name, "raft.ts"), text);
}

/** Recipes, and how many files each may create and change. */
const RECIPES: [string, number, number][] = [
  ["Add a scenario", 1, 1],
  ["Add a law", 1, 1],
  ["Add an output format", 1, 1],
  ["Add a kind of fault", 0, 4],
];

beforeAll(() => {
  for (const [title] of RECIPES) follow(copy.root, recipeIn(page, title));
  const scenario = join(copy.root, "tester", "scenarios", `${SCENARIO}.ts`);
  const severed = readFileSync(scenario, "utf8")
    .replace(`promises: ["disconnect"]`, `promises: ["disconnect", "sever"]`)
    .replace("    await demands", "    cluster.sever(0, 1);\n    cluster.sever(0, 2);\n    await demands");
  writeFileSync(scenario, severed);
  addToy("idle", toyRaft(""));
  addToy("bold", toyRaft("").replace("isLeader: false };", "isLeader: true };"));
  execFileSync("npm", ["run", "--silent", "build"], { cwd: copy.root });
});
afterAll(() => copy.remove());

test.each(RECIPES)("%s: creates %d files, and changes at most %d", (title, created, changed) => {
  const steps = recipeIn(page, title);
  expect(steps.filter(({ verb }) => verb === "Create")).toHaveLength(created);
  const others = steps.filter(({ verb }) => verb === "Change").length;
  expect(others > 0 && others <= changed).toBe(true);
});

test("all types are right", () => {
  const files = RECIPES.flatMap(([title]) => recipeIn(page, title)).map(({ file }) => file);
  writeFileSync(
    join(copy.root, "tsconfig.recipes.json"),
    JSON.stringify({ extends: "./tsconfig.json", files, include: [] }),
  );
  // With this process's options for V8, which spare the compiler as much as the tests.
  const tsc = [join("node_modules", "typescript", "bin", "tsc"), "--noEmit", "-p", "tsconfig.recipes.json"];
  const { stdout } = spawnSync(process.execPath, [...process.execArgv, ...tsc], { cwd: copy.root, encoding: "utf8" });
  expect(stdout).toBe("");
});

test("the scenario is listed", () => expect(raftlab("list", SCENARIO)).toContain("followers away in turn"));

test("the law is looked at", () => {
  expect(raftlab("test", "2a/lone-server", "--impl", "bold", "--seed", "1", "--no-shrink")).toContain(
    "Nobody leads term 0",
  );
});

test("the format is written", () => {
  const target = ["--write", "plain-points=-", "--labs", "2a/lone-server", "--seeds", "1", "--sandbox", "none"];
  expect(raftlab("grade-one", "idle", ...target)).toContain("a cluster of one: 0 of 3\n");
});

test("the fault happens", () => {
  expect(raftlab("replay", `${SCENARIO}/1`, "--impl", "idle", "--log")).toContain("sever S0, S1");
});

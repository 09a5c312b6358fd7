/**
 * Applies the examples in docs/extending and docs/internals/changing-the-kit.md to a copy of the kit, and runs them.
 */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { toyRaft } from "../../run/toy.fixture";
import { KitCopy } from "./kit-copy";
import { examplesIn, follow, parseRecipe } from "./recipe";

const read = (page: string): string => readFileSync(join(kitRoot(), "docs", page), "utf8");
const recipe = [
  ...readdirSync(join(kitRoot(), "docs", "extending")).flatMap((page) => examplesIn(read(`extending/${page}`))),
  ...parseRecipe(read("internals/changing-the-kit.md")),
];
const copy = new KitCopy();

/** A test that uses the new fault and the new method. */
const SEVERED = `import { reliable, scenario } from "raftlab/kit";

export default scenario(
  "severed",
  { points: 2, shows: ["election"], servers: 3, network: reliable, faults: ["sever"] },
  async ({ cluster }) => {
    cluster.sever(0, 1);
    await cluster.campaign(2, 7);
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

function addToy(name: string, text: string): void {
  mkdirSync(join(copy.root, name));
  writeFileSync(join(copy.root, name, "raft.ts"), text);
}

beforeAll(() => {
  follow(copy.root, recipe);
  writeFileSync(join(copy.root, "labs", "2b", "scenarios", "severed.ts"), SEVERED);
  for (const lab of ["counter-1", "members", "zab-1"])
    writeFileSync(join(copy.root, "labs", lab, "README.md"), `# Lab ${lab}\n`);
  addToy("idle", toyRaft(""));
  addToy("eager", toyRaft("").replace("kill()", "campaign(ms: number): void { console.log(ms + 1); }\n  kill()"));
  addToy("bold", toyRaft("").replace("isLeader: false };", "isLeader: true };"));
});
afterAll(() => copy.remove());

test("the recipes type-check", () => {
  const files = recipe.map(({ file }) => file);
  writeFileSync(
    join(copy.root, "tsconfig.recipes.json"),
    JSON.stringify({ extends: "./tsconfig.json", files, include: [] }),
  );
  const tsc = [join("node_modules", "typescript-native", "bin", "tsc"), "--noEmit", "-p", "tsconfig.recipes.json"];
  const { stdout, status } = spawnSync(process.execPath, tsc, { cwd: copy.root, encoding: "utf8" });
  expect({ stdout, status }).toEqual({ stdout: "", status: 0 });
});

const REFERENCE = join(kitRoot(), "solutions-private", "reference");
const ONE_TEST = "--labs 2a/lone-server --seeds 1 --sandbox none".split(" ");

/** Commands, each with the output that it prints if the example works. */
const USES: [title: string, args: string[], printed: RegExp][] = [
  [
    "the voters change",
    ["replay", "members/last-voter/1", "--impl", join(kitRoot(), "solutions-private", "members", "reference")],
    /^Passed/m,
  ],
  [
    "the reference passes the test and the law",
    ["replay", "2a/leaders-cut-off-in-turn/1", "--impl", REFERENCE],
    /^Passed/m,
  ],
  [
    "the format is written",
    ["grade-one", "idle", "--write", "plain-points=-", ...ONE_TEST],
    /a cluster of one: 0 of \d\n/,
  ],
  [
    "both lab parts have their tests",
    ["list", "counter-1", "zab-1"],
    /counter-1\/two-clerks +100 [^]+zab-1\/basic-agreement +60 /,
  ],
  ["the law is broken", ["replay", "2a/lone-server/1", "--impl", "bold"], /Nobody leads term 0/],
  ["the service asks for its files", ["test", "counter-1", "--impl", "idle"], /counter\.ts/],
  [
    "the extra run's servers boot late",
    ["replay", "2a/initial-election/1+b90000", "--impl", REFERENCE, "--log"],
    /\b[1-8]\d\.\d{3}.* boots/,
  ],
  ["the fault happens", ["replay", "2b/severed/1", "--impl", "eager", "--log"], /sever S0, S1/],
  ["the method is called", ["replay", "2b/severed/1", "--impl", "eager", "--log"], /campaign\(7\)[^]+\| 8/],
  ["a replica lacks the method", ["replay", "2b/severed/1", "--impl", "idle"], /class Raft has no method campaign/],
];

describe("in the rebuilt kit", () => {
  beforeAll(() => {
    execFileSync("npm", ["run", "--silent", "build"], { cwd: copy.root });
  });

  test.each(USES)("%s", (_title, args, printed) => expect(raftlab(...args)).toMatch(printed));
});

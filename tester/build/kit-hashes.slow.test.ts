import type * as esbuild from "esbuild";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { kitRoot } from "../base/kit-root";
import { readBuiltFile, kitHashes, type KitHashes } from "../run/kit-identity";
import { hashKit } from "./kit-hashes";

// Caches esbuild's transforms, because these tests hash one kit many times.
jest.mock("esbuild", () => {
  const actual = jest.requireActual<typeof esbuild>("esbuild");
  const kept = new Map<string, Promise<esbuild.TransformResult>>();
  const transform = (text: string, options: esbuild.TransformOptions): Promise<esbuild.TransformResult> => {
    const key = JSON.stringify(options) + text;
    if (!kept.has(key)) kept.set(key, actual.transform(text, options));
    return kept.get(key)!;
  };
  return { ...actual, transform };
});

// A temporary copy of the kit, with two of its lab parts.
const kit = mkdtempSync(join(tmpdir(), "kit-hashes-"));
const LABS = ["2a", "2b"];
const isNeeded = (path: string) => !/\.(test|fixture)\.ts$|[\\/]tester[\\/](dev|released|playground|live)$/.test(path);
for (const path of ["tester", "package.json", "raftlab.config.ts", "labs/shared", ...LABS.map((lab) => `labs/${lab}`)])
  cpSync(join(kitRoot(), path), join(kit, path), { recursive: true, filter: isNeeded });
symlinkSync(join(kitRoot(), "node_modules"), join(kit, "node_modules"), "junction");
afterAll(() => rmSync(kit, { recursive: true }));

let before: KitHashes;
beforeAll(async () => void (before = await hashKit(kit)));

function write(path: string, text: string): void {
  mkdirSync(dirname(join(kit, path)), { recursive: true });
  writeFileSync(join(kit, path), text);
}

function edit(path: string, from: string | RegExp, to: string): void {
  const text = readFileSync(join(kit, path), "utf8");
  if (text.replace(from, to) === text) throw new Error(`${path} has no ${from}`);
  write(path, text.replace(from, to));
}

/** Returns the names of the hashes that have changed since the last call. */
async function listChangedHashes(): Promise<string[]> {
  const named = ({ kit, explanations, labs }: KitHashes): [string, unknown][] => [
    ["kit", kit],
    ["explanations", explanations],
    ...LABS.flatMap((lab) =>
      Object.entries(labs[lab]).map(([which, hash]): [string, string] => [`${lab} ${which}`, hash]),
    ),
  ];
  const old = new Map(named(before));
  before = await hashKit(kit);
  return named(before).flatMap(([name, hash]) => (old.get(name) === hash ? [] : [name]));
}

const VERDICTS = ["kit", "2a open", "2a graded", "2b open", "2b graded"];
const LAW = "tester/laws/one-leader-a-term.ts";

test("a lab part has the same hashes in another folder, and in a kit with fewer lab parts", () => {
  for (const lab of LABS) expect(before.labs[lab]).toEqual(kitHashes().labs[lab]);
});

test("comments, formatting, line endings, moved files and a deadline don't change the hashes", async () => {
  edit(LAW, /^/, "// Another comment.\n\n");
  edit("tester/api.ts", /\/\*\*/, "/** More words.");
  for (const path of [LAW, "tester/api.ts", "tester/run/control/program.ts"]) edit(path, /\r?\n/g, "\r\n");
  renameSync(join(kit, "tester/engine/sim/queue.ts"), join(kit, "tester/base/heap.ts"));
  edit("tester/engine/sim/simulator.ts", '"./queue"', '"../../base/heap"');
  edit("tester/engine/runtime/event-loop.ts", '"../sim/queue"', '"../../base/heap"');
  edit("raftlab.config.ts", /percentADay: \d+/, "percentADay: 17");
  expect(await listChangedHashes()).toEqual([]);
});

test("code that doesn't affect grades changes no verdict hash", async () => {
  edit("tester/course/explored.ts", "ACTIVE_MS = 800", "ACTIVE_MS = 900");
  const warnings = ["submission/type-check/promise-warnings", "submission/type-check/call-warnings"];
  for (const path of ["course/by-hand", "run/own-scenarios/own-test", ...warnings])
    edit(`tester/${path}.ts`, /$/, "export const more = 1;");
  const { ungraded } = before;
  expect((await listChangedHashes()).filter((name) => name !== "explanations")).toEqual([]);
  expect(before.ungraded).not.toBe(ungraded);
});

test("another version of the type checker changes the hashes of all lab parts", async () => {
  write("tester/submission/node_modules/typescript/package.json", '{ "version": "6.9.9" }');
  expect(await listChangedHashes()).toEqual(expect.arrayContaining(VERDICTS));
});

test("rewording a hint changes only the explanations hash", async () => {
  edit("tester/explain/raft/rule.ts", "term must never decrease", "term must only grow");
  expect(await listChangedHashes()).toEqual(["explanations"]);
  edit("tester/run/child/runaway.ts", /often = "/, 'often = "perhaps ');
  expect(await listChangedHashes()).toEqual(["explanations"]);
});

test.each([
  ["a law", LAW, /===/, "!=="],
  ["a story", "tester/extra-runs/audits/stories/leaders/second-reign.ts", /$/, "export const more = 1;"],
  ["the charge of an extra run", "tester/extra-runs/suspicions.ts", /< REPEATS_MIN/, "<= REPEATS_MIN"],
  ["a type of the interface", "tester/api.ts", /: number;/, ": string;"],
  ["a bound", "raftlab.config.ts", /\bis: /, "is: 1 + "],
  ["the scope", "raftlab.config.ts", /= "auto";/, '= "go-labs";'],
])("%s changes the hashes of all lab parts", async (_, path, from, to) => {
  edit(path, from, to);
  expect(await listChangedHashes()).toEqual(expect.arrayContaining(VERDICTS));
});

test("a scenario changes its lab part's hashes, and a hidden test changes only the grading hash", async () => {
  edit("labs/2b/scenarios/disconnected-follower.ts", /servers: 3/, "servers: 5");
  expect(await listChangedHashes()).toEqual(["kit", "2b open", "2b graded"]);
  write("labs/2a/hidden/secret.ts", "export default 1;");
  expect(await listChangedHashes()).toEqual(["kit", "2a graded"]);
  edit("labs/2a/hidden/secret.ts", "1", "2");
  expect(await listChangedHashes()).toEqual(["kit", "2a graded"]);
});

test("child.js bundles only the folders that affect verdicts, which excludes explain/", () => {
  const rooms = [
    ...readBuiltFile("child.js")
      .toString()
      .matchAll(/^\/\/ tester\/([\w-]+)\//gm),
  ].map(([, room]) => room);
  expect(rooms).toContain("laws");
  expect(readBuiltFile("child.js").toString()).not.toContain("// tester/score/sheet.ts");
  expect(readBuiltFile("child.js").toString()).not.toContain("// tester/extra-runs/search/");
  // Of score/, the child needs only what counts as a failure, and the points of a lab part.
  const judging = ["base", "engine", "submission", "laws", "protocols", "course", "run", "extra-runs", "score", "go"];
  expect(rooms.filter((room) => !judging.includes(room))).toEqual([]);
});

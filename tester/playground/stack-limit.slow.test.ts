import { findScenario } from "../course/registry";
import { compile } from "../run/gate/compile";
import { loadInQuickJS } from "../run/quickjs";
import { runOnce } from "../run/run-once";
import { toyRaft } from "../run/toy.fixture";
import { MemoryTree } from "../submission/memory-tree";
import { excuseFullStack } from "./stack-limit";

const DEPTH = "const depth = (n: number): number => (n === 0 ? 0 : depth(n - 1) + 1);";

async function load(statements: string) {
  const compiled = await compile(new MemoryTree({ "raft.ts": toyRaft(DEPTH + statements) }), "raft");
  if (!compiled.ok) throw new Error("it doesn't compile");
  return loadInQuickJS(compiled.program);
}

/** Plays runs of one program in one engine, as the playground does. */
async function play(statements: string, ...tests: string[]) {
  const loaded = await load(statements);
  const outcomes = [];
  for (const name of tests) {
    outcomes.push(excuseFullStack((await runOnce(loaded, findScenario("2a", name)!, 1, "")).outcome, loaded));
    loaded.end();
  }
  return outcomes;
}

test("a recursion that is too deep for a browser gets no verdict, but the next run's failure does", async () => {
  const [deep, shallow] = await play("depth(peers.length === 1 ? 3_000 : 250);", "lone-server", "initial-election");
  expect(deep).toMatchObject({
    verdict: "unknown",
    reason: expect.stringMatching(/browser's limit .* at starter\/raft\.ts:5\./),
  });
  expect(deep.violation).toBeUndefined();
  expect(shallow.violation?.law).toBe("leader");
});

test.each([
  ["calls itself", "const again = (): number => leaf(9) + again();"],
  ["goes through another function", "const again = (): number => leaf(9) + back(), back = (): number => again() + 1;"],
])("a recursion that %s is placed there, and not in the function that it calls", async (_, recursion) => {
  const leaf = "const leaf = (n: number): number => twig(n) + 1, twig = (n: number): number => Math.abs(n);";
  const [{ reason }] = await play(`${leaf}\n${recursion}\nagain();`, "lone-server");
  expect(reason).toContain("at starter/raft.ts:6.");
});

test("an overflow also counts for the simulations that follow it in the same request", async () => {
  const loaded = await load("if (peers.length === 1) depth(3_000);");
  await runOnce(loaded, findScenario("2a", "lone-server")!, 1, "");
  const { outcome } = await runOnce(loaded, findScenario("2a", "initial-election")!, 1, "");
  expect([outcome.verdict, excuseFullStack(outcome, loaded).verdict]).toEqual(["fail", "unknown"]);
});

test.each([
  ["is caught", "try { depth(3_000); } catch {}"],
  ["is in a built-in", `JSON.parse("[".repeat(3_000) + "]".repeat(3_000));`],
  [
    "is in an async function",
    "const go = async (n: number): Promise<void> => { if (n) await go(n - 1); }; void go(3_000);",
  ],
])("a failure gets no verdict after an overflow that %s", async (_, statements) => {
  expect((await play(statements, "lone-server"))[0].verdict).toBe("unknown");
});

/**
 * A run is a pure function of submission, scenario, seed and edits, so its trace must be identical in every
 * environment. The last test shows that this suite would detect nondeterminism.
 */
import { builtPath } from "../base/outputs";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { compile } from "./gate/compile";
import { kitRoot } from "../base/kit-root";
import { LoadedProgram } from "../engine/runtime/realm";
import { findScenario } from "../course/registry";
import {
  differenceBetween,
  hashesOf,
  onBusyMachine,
  traceOf,
  type RunEnvironment,
  type RunSet,
  type Hashes,
} from "./rerun.fixture";
import { labPart } from "../course/registry";
import { runOnce } from "./run-once";
import { parseToken } from "../course/token";
import { sampled } from "../dev/sample.fixture";

const ELSEWHERE: RunEnvironment = {
  environment: { TZ: "Asia/Kolkata", LC_ALL: "tr_TR.UTF-8", LANG: "tr_TR.UTF-8", LANGUAGE: "tr" },
};

/**
 * This program uses every possible source of nondeterminism, so it runs in all environments. It isn't Raft and fails
 * every scenario, but only its traces matter.
 */
const GOSSIP: RunSet = {
  impl: "tester/run/determinism/gossip",
  scenarios: ["2a/initial-election", "2a/lossy-network", "2b/basic-agreement"],
  seeds: "1..1",
};

/**
 * The reference solution covers elections, commits and recovery in a sandbox. every-scenario.slow.test.ts runs
 * it in the other environments.
 */
const REFERENCE: RunSet = {
  impl: "solutions-private/reference",
  scenarios: [
    ...["initial-election", "lossy-network", "paused-leader"].map((name) => `2a/${name}`),
    ...["backup", "lossy-network", "figure-8"].map((name) => `2b/${name}`),
  ],
  seeds: "1..1",
};

/** solutions-private/ may have been deleted. */
const runSets = [GOSSIP, REFERENCE].filter(({ impl }) => existsSync(join(kitRoot(), impl)));

/** Returns the trace of a run inside jest's own VM context. */
async function traceInJest(impl: string, token: string): Promise<string> {
  const { lab, scenario, seed, edits } = parseToken(token)!;
  const compiled = await compile(join(kitRoot(), impl), labPart(lab).role);
  if (!compiled.ok) throw new Error(`${impl} doesn't compile`);
  const { trace } = await runOnce(new LoadedProgram(compiled.program), findScenario(lab, scenario)!, seed, edits);
  return trace.jsonl();
}

sampled(describe, 2).each(runSets.map((runSet) => [runSet.impl, runSet] as const))("%s", (impl, runSet) => {
  const token = `${runSet.scenarios.filter((name) => name.endsWith("/lossy-network")).at(-1)}/7`;
  let before: Hashes;
  beforeAll(async () => (before = await hashesOf(runSet)));

  /** Expects all runs to match `before`. A failure names the first differing event of the first differing run. */
  async function expectTheSame(environment: RunEnvironment): Promise<void> {
    const again = await hashesOf(runSet, environment);
    if (again.kit !== before.kit) throw new Error("the kit was built anew while its runs were compared: test again");
    for (const [token, hash] of before.traces) {
      if (again.traces.get(token) === hash) continue;
      const a = await traceOf(impl, token);
      const b = await traceOf(impl, token, environment);
      throw new Error(`${token} isn't the same: ${differenceBetween(a, b) ?? "and is when it is replayed"}`);
    }
    expect(again.traces).toEqual(before.traces);
  }

  test("every run has a distinct trace", () => {
    expect(before.traces.size).toBe(runSet.scenarios.length * Number(runSet.seeds.slice(3)));
    expect(new Set(before.traces.values()).size).toBe(before.traces.size);
  });

  test("traces match inside and outside jest, with or without a child process", async () => {
    const inJest = await traceInJest(impl, token);
    const others = [{}, { ...ELSEWHERE, isInProcess: true }];
    for (const other of others) expect(differenceBetween(inJest, await traceOf(impl, token, other))).toBeUndefined();
  });

  test("traces match in the best available sandbox", () => expectTheSame({ sandbox: "auto" }));
  if (runSet !== GOSSIP) return;

  test("traces match in the process sandbox with one job, another time zone and locale, and a busy machine", () =>
    onBusyMachine(() => expectTheSame({ ...ELSEWHERE, jobs: 1, sandbox: "process" })));

  test("traces match when Node has no process._tickCallback", async () => {
    const folder = mkdtempSync(join(tmpdir(), "raftlab-turns-"));
    try {
      const preload = join(folder, "preload.cjs");
      writeFileSync(preload, "delete process._tickCallback;");
      const environment = { NODE_OPTIONS: `--require=${preload}` };
      const inProcess = { isInProcess: true };
      const without = await traceOf(impl, token, { ...inProcess, environment });
      expect(differenceBetween(await traceOf(impl, token, inProcess), without)).toBeUndefined();
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});

/** Returns a copy of the built kit whose realms use the real `Date`. */
function leakyKit(): string {
  const kit = mkdtempSync(join(tmpdir(), "raftlab-leaky-"));
  cpSync(join(kitRoot(), "package.json"), join(kit, "package.json"));
  for (const folder of ["tester", "node_modules"]) symlinkSync(join(kitRoot(), folder), join(kit, folder), "junction");
  for (const file of ["cli.js", "inside.js", "timeline-page.js", "timeline-page.css"] as const)
    cpSync(join(kitRoot(), builtPath(file)), join(kit, builtPath(file)));
  const inside = join(kit, builtPath("inside.js"));
  writeFileSync(inside, `var hostDate = Date;\n${readFileSync(inside, "utf8")}\nglobalThis.Date = hostDate;\n`);
  return kit;
}

test("an injected wall-clock leak is detected at the first differing event", async () => {
  const kit = leakyKit();
  try {
    const leaky = () => traceOf(GOSSIP.impl, "2a/initial-election/1", { kit, isInProcess: true });
    // A server's first use of the clock is to print it. That is event 2, after the `run` and `boot` events.
    expect(differenceBetween(await leaky(), await leaky())).toMatch(
      /^event 2 differs:\n {2}\{"n":2,"atUs":(\d+),"kind":"log","server":(\d),.*booted.*\n {2}\{"n":2,"atUs":\1,"kind":"log","server":\2,.*booted/,
    );
  } finally {
    rmSync(kit, { recursive: true });
  }
});

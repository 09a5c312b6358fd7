/** Tests the situations and the monitor of progress on real programs: the reference, and mistakes planted in it. */
import { findScenario, inScope, labPart } from "../../tester/course/registry";
import { LoadedProgram } from "../../tester/engine/runtime/realm";
import { printEdits } from "../../tester/engine/trace/edit";
import { handleRequest } from "../../tester/extra-runs/handle-request";
import { simulate } from "../../tester/extra-runs/kinds";
import { SearchBudget } from "../../tester/extra-runs/search/budget";
import { shrinkRun } from "../../tester/extra-runs/search/shrink/counterexample";
import { situationsOf } from "../../tester/extra-runs/walks/walker";
import { runOnce } from "../../tester/run/run-once";
import { REFERENCE } from "./bank";
import { buildProgram } from "./build";
import type { Change } from "./change";

async function load(lab: string, ...changes: Change[]) {
  return new LoadedProgram(await buildProgram({ ...REFERENCE, changes }, labPart(lab).role));
}

async function play(program: LoadedProgram, token: string) {
  const [lab, scenario, seed, edits = ""] = token.split(/[/+]/);
  return (await handleRequest(program, { lab, scenario, seed: Number(seed), edits, trace: "never" })).outcome;
}

const KEEPS_LOG_FOR_ABSENT: Change = {
  find: "    if (index <= this.lastIncludedIndex || this.killed) return;\n",
  replace: `    if (index <= this.lastIncludedIndex || this.killed) return;
    if (this.role === "leader" && this.matchIndex.some((match, peer) => peer !== this.me && match < index - 5)) return;
`,
};

const SNAPSHOT_OUTLIVES_KILL: Change = {
  find: `    const isOver = this.role !== "leader" || this.currentTerm !== args.term;\n`,
  replace: `    if (reply === undefined) return new Promise((resolve) => setTimeout(resolve, 200)).then(() => this.sendSnapshot(peer));
    const isOver = this.role !== "leader" || this.currentTerm !== args.term;
`,
};

/** Every command but the first waits 6 s, which a script's own demand for agreement allows. */
const SLOW_AFTER_FIRST: Change = {
  find: "      entries: this.entriesFrom(prevLogIndex + 1),\n",
  replace:
    "      entries: this.commitIndex === 1 && performance.now() < 7_000 ? [] : this.entriesFrom(prevLogIndex + 1),\n",
};

test.each(["2a/random-faults", "2d/random-faults", "3b/crashes-around-saves"])(
  "the reference passes the first situations of %s, whose runs are pinned",
  async (name) => {
    const [lab, scenario] = name.split("/");
    const program = await load(lab);
    const hashes: Record<string, string> = {};
    for (const edit of situationsOf(findScenario(lab, scenario)!, 1, "grade").slice(0, 8)) {
      const { verdict, token, traceHash } = await play(program, `${name}/1+${printEdits([edit])}`);
      expect(verdict).toBe("pass");
      hashes[token] = traceHash.slice(0, 12);
    }
    // A change to these needs a new GENERATOR_VERSION, once this one is released.
    expect(hashes).toMatchSnapshot();
  },
);

test.each(["2d/random-faults", "3b/crashes-around-saves"])("a situation of %s plays alike in outline", async (name) => {
  const [lab, scenario] = name.split("/");
  const program = await load(lab);
  const test = findScenario(lab, scenario)!;
  for (const edit of situationsOf(test, 1, "grade").slice(0, 3)) {
    const playWith = (isOutlined: boolean) => simulate(program, test, 1, printEdits([edit]), { isOutlined });
    const whole = await playWith(false);
    const { events } = (await playWith(true)).trace;
    expect(events.at(-1)).toMatchObject({ kind: "end" });
    expect(events.length).toBeLessThan(whole.trace.events.length / 2);
    expect(events).toEqual(events.map(({ n }) => whole.trace.events[n]));
  }
});

test.each([
  ["state-size", KEEPS_LOG_FOR_ABSENT, "g3.1v15.lasting0000100"],
  ["killed-is-silent", SNAPSHOT_OUTLIVES_KILL, "g3.1v15.lasting0000004"],
])("a breach of %s costs points at once", async (law, change, edits) => {
  const outcome = await play(await load("2d", change), `2d/random-faults/1+${edits}`);
  expect(outcome).toMatchObject({ verdict: "fail", violation: { law, isBeyondLuck: true } });
  expect(outcome.harm).toBeUndefined();
});

test("the monitor fails a test whose own demands are met, unless the course demands less", async () => {
  const program = await load("2b", SLOW_AFTER_FIRST);
  const run = (scope: string) =>
    runOnce(
      program,
      inScope(scope, () => findScenario("2b", "basic-agreement")!),
      1,
      "",
    );
  const { outcome, trace } = await run("all");
  expect(outcome.violation?.expected).toBe(
    "a majority applies index 2, which its steady leader accepted, within 5000 ms",
  );
  expect(trace.events.at(-1)).toMatchObject({ kind: "unmet", n: outcome.violation!.n, atUs: outcome.violation!.atUs });
  expect((await run("go-labs")).outcome.verdict).toBe("pass");
});

test("a long situation shrinks to the mildest one that fails", async () => {
  const program = await load("2d", SNAPSHOT_OUTLIVES_KILL);
  const outcome = await play(program, "2d/random-faults/1+g5.1v15.lasting1302104");
  const budgets = [new SearchBudget(80, { costOf: () => 1 })];
  const { counterexample } = await shrinkRun(outcome, { run: (request) => handleRequest(program, request), budgets });
  expect(counterexample?.list).toMatchObject({
    servers: 3,
    steps: [{ demand: expect.stringMatching(/^lasting0.00004$/) }],
  });
});

test("a token can't ask for a fault that the lab part doesn't announce", async () => {
  const outcome = await play(await load("2b"), "2b/random-faults/1+g3.1v15.lasting0100000");
  expect(outcome).toMatchObject({ verdict: "unknown", reason: expect.stringContaining("can't have those faults") });
});

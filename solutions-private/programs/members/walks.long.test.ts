/** Tests the walks and the counterexamples of runs whose voters change. */
import { findScenario } from "../../../tester/course/registry";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import { explain } from "../../../tester/explain/explain";
import { withPool } from "../../../tester/run/child/with-pool";
import { handleRequest } from "../../../tester/extra-runs/handle-request";
import { runOnce } from "../../../tester/run/run-once";
import { SearchBudget } from "../../../tester/extra-runs/search/budget";
import { searchByWalks } from "../../../tester/extra-runs/walks/walker";
import { Suspicions } from "../../../tester/extra-runs/suspicions";
import { shrinkBudget, shrinkRun } from "../../../tester/extra-runs/search/shrink/counterexample";
import { buildProgram } from "../build";
import type { Changed } from "../change";
import { membersBank } from "./bank";

const named = (wanted: string) =>
  [...membersBank.mutants, ...membersBank.variants].find(({ name }) => name === wanted)!;
const REFERENCE = named("members-reference");
const load = async (program: Changed) => new LoadedProgram(await buildProgram(program, "raft"));

async function walk(program: Changed, lab: string, walks: "quick" | "grade") {
  const loaded = await load(program);
  const test = findScenario(lab, "random-changes")!;
  const suspicions = new Suspicions(loaded, test, 1, {});
  const found = await searchByWalks(loaded, test, 1, { walks, isShared: true, suspicions });
  return { ...found, warnings: suspicions.warnings };
}

test.each(membersBank.variants)("$name passes the walks", async (program) => {
  for (const lab of ["6a", "6b"]) {
    const { failed, warnings, runs } = await walk(program, lab, "quick");
    expect([failed?.outcome.token, warnings, runs > 3]).toEqual([undefined, [], true]);
  }
});

test.each(["two-changes-at-once", "commit-majority-of-all-servers", "refused-change-is-appended"])(
  "the walks alone catch %s",
  async (name) => {
    expect((await walk(named(name), "6a", "grade")).failed?.outcome.verdict).toBe("fail");
  },
);

test("a walk demands that a safe change is accepted, and so does its counterexample", async () => {
  const changes = [{ find: "if (index > this.commitIndex) return false;", replace: "if (index >= 0) return false;" }];
  const program = await load({ ...REFERENCE, changes });
  const test = findScenario("6a", "random-changes")!;
  const outcomes = [];
  for (const draw of [1, 2, 3, 4]) outcomes.push((await runOnce(program, test, 1, `g3.${draw}v15`)).outcome);
  // The other walks fail only at their end, where the lab part makes a change of its own.
  const outcome = outcomes.find(({ violation }) => violation?.expected.includes("accept the voters"))!;
  expect(outcome.violation?.law).toBe("changes-are-made");
  const budgets = [new SearchBudget(6, { costOf: () => 1 })];
  const { counterexample } = await shrinkRun(outcome, { run: (request) => handleRequest(program, request), budgets });
  expect(counterexample?.list.steps.at(-1)).toMatchObject({ kind: "check", demand: "change" });
  const { seed, edits } = counterexample!.reply.outcome;
  expect((await runOnce(await load(REFERENCE), test, seed, edits)).outcome.verdict).toBe("pass");
});

test("a counterexample has the changes that the failure needs, and a correct program passes it", async () => {
  const name = { lab: "6a", scenario: "competing-changes", seed: 1, edits: "" };
  const options = { jobs: 1, signal: new AbortController().signal };
  const { counterexample } = await withPool(await buildProgram(named("two-changes-at-once"), "raft"), options, (run) =>
    shrinkRun(name, { run, budgets: [shrinkBudget(200_000)] }),
  );
  const { list, messages, reply } = counterexample!;
  expect(list.steps.filter(({ kind }) => kind === "start")).toHaveLength(2);
  expect(messages).toBeLessThanOrEqual(12);
  const { seed, edits } = reply.outcome;
  const { outcome } = await runOnce(await load(REFERENCE), findScenario("6a", name.scenario)!, seed, edits);
  expect(outcome.verdict).toBe("pass");
});

test("an ordinary mistake of Raft is named, but after a change of voters the student isn't sent to Lab 2", async () => {
  const changes = [{ find: " && this.isUpToDate(args)", replace: "" }];
  const { outcome, trace } = (await walk({ ...REFERENCE, changes }, "6a", "grade")).failed!;
  const { diagnosis, failure } = explain({ shown: outcome, trace: trace.jsonl() });
  expect(diagnosis!.broken[0].rule).toBe("vote-for-up-to-date-logs");
  expect([failure!.earlierLab, failure!.readAgain]).toEqual([undefined, ""]);
});

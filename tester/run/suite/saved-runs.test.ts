import "../../load-course";
import type { Program } from "../../engine/runtime/program";
import type { RunRequest } from "../child/child-messages";
import type { RunOutcome } from "../outcome";
import { FAILED, outcomeWith, VIOLATION } from "../result.fixture";
import type { Runner } from "../runner";
import { runSuiteWith } from "./suite";

const TESTS = ["initial-election", "re-election"];
const WALK = "g3.5v7";
const LIST = "y3.0.1_t2.0.5000.send.requestVote.-";

/** Every saved run breaks the law `kept`. */
function outcomeOf({ scenario, seed, edits }: RunRequest, ordinary: Readonly<Record<string, string>>): RunOutcome {
  const law = edits !== "" || seed !== 1 ? "kept" : (ordinary[scenario] as string | undefined);
  const run = { token: `${scenario}/${seed}${edits}`, lab: "2a", scenario, seed, edits };
  if (law === undefined) return outcomeWith({ ...run, verdict: "pass" });
  return { ...FAILED, ...run, violation: { ...VIOLATION, law } };
}

/**
 * Returns the tokens of the failures that are reported, and of the runs before the first of them.
 *
 * @param ordinary the law that each failing test breaks
 * @param stop is aborted during the first run
 */
async function suiteWithKept(
  savedRuns: { seed: number; edits: string },
  ordinary: Readonly<Record<string, string>>,
  stop?: AbortController,
) {
  const shown: string[] = [];
  const before: string[] = [];
  const runner: Runner = {
    run: (request) => {
      const outcome = outcomeOf(request, ordinary);
      if (shown.length === 0) before.push(outcome.token);
      stop?.abort();
      return Promise.resolve({ outcome });
    },
    beside: () => runner,
    close: () => undefined,
  };
  const suite = await runSuiteWith(
    {
      impl: "",
      scenarios: TESTS.map((name) => ({ lab: "2a", name, title: "", points: 1 })),
      seeds: { kind: "count", count: 1 },
      base: 1,
      jobs: 1,
      keepGoing: false,
      ...(stop && { signal: stop.signal }),
      gated: {} as Program,
      newRunner: () => runner,
      savedRuns: [{ lab: "2a", scenario: "initial-election", ...savedRuns }],
      chooseFirst: ({ failure }) => Promise.resolve(failure),
    },
    {
      savedRuns: ({ failure }) => shown.push(`kept ${failure!.shown!.token}`),
      early: (failure) => shown.push(failure.shown!.token),
    },
  );
  expect(suite.fault).toBeUndefined();
  return { shown, before };
}

test.each([WALK, LIST])("an ordinary test that fails comes before the kept run %s", async (edits) => {
  const { shown } = await suiteWithKept({ seed: 1, edits }, { "re-election": "kept" });
  expect(shown).toEqual(["re-election/1"]);
});

test("a kept walk isn't even played while an ordinary test fails", async () => {
  const { before } = await suiteWithKept({ seed: 1, edits: WALK }, { "re-election": "other" });
  expect(before).toEqual(["initial-election/1", "re-election/1"]);
});

test.each([WALK, LIST])("the kept run %s is shown once the ordinary runs have passed", async (edits) => {
  const { shown, before } = await suiteWithKept({ seed: 1, edits }, {});
  expect(shown).toEqual([`kept initial-election/1${edits}`]);
  expect(before.slice(-2)).toEqual(["re-election/1", `initial-election/1${edits}`]);
});

test.each([
  ["kept", `kept initial-election/1${LIST}`],
  ["other", "initial-election/1"],
])("if a counterexample's own test breaks the law %j, the first failure is %s", async (law, first) => {
  const { shown } = await suiteWithKept({ seed: 1, edits: LIST }, { "initial-election": law });
  expect(shown[0]).toBe(first);
});

test("a kept walk doesn't start after Ctrl-C", async () => {
  const { before } = await suiteWithKept({ seed: 1, edits: WALK }, {}, new AbortController());
  expect(before).not.toContain(`initial-election/1${WALK}`);
});

test("a kept seed comes before the tests", async () => {
  const { shown } = await suiteWithKept({ seed: 7, edits: "" }, { "re-election": "other" });
  expect(shown[0]).toBe("kept initial-election/7");
});

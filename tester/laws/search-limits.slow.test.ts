/**
 * Searches until the laws' budgets run out. That takes about a second, so `make mutate-judge` leaves this suite out.
 */
import { keyValueLaw } from "./key-value-law";
import { violationIn, END, invoke, ok, type TimedEventData } from "./made-trace.fixture";
import { linearizableAs } from "./service-model";

/** 26 concurrent appends, and a get that sees 24 of them. All 2^26 subsets are dead ends. */
function hardHistory(): TimedEventData[] {
  const clerks = Array.from({ length: 26 }, (_, i) => 3 + i);
  return [
    ...clerks.map((clerk) => invoke(clerk, "append", "k", "ab"[clerk % 2], clerk)),
    ...clerks.map((clerk) => ok(clerk, undefined, clerk)),
    invoke(3, "get", "k"),
    ok(3, "ab".repeat(12)),
    END,
  ];
}

test("the search on a key gives up after 20 million steps", () => {
  expect(violationIn(hardHistory(), [keyValueLaw])?.unknown).toBe(
    `The tester can't tell whether the operations on "k" are linearizable: no verdict after 20,000,000 steps of the search.`,
  );
});

test("the search with a lab's model gives up after half a million steps", () => {
  const law = linearizableAs({ initial: 0, step: (state) => ({ state }) });
  expect(violationIn(hardHistory(), [law])?.unknown).toContain("no verdict after 500,000 steps");
});

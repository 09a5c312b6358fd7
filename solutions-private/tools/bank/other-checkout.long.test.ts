/** These tests use the kit's own folder as the other checkout. */
import { kitRoot } from "../../../tester/base/kit-root";
import { comparisonText } from "./comparison";
import { OtherCheckout, shareOf, testsIn } from "./other-checkout";
import { parseSelection } from "./selection";

const LIST = `
test                  points servers seeds  title
2a/re-election             8       3  8/60  election after network failure
2d/a-long-name-without-room
                           8       3  8/60  a snapshot
`;

/** A mutant that the first test catches, and one that only the second test catches. */
const NAMES = ["candidate-says-leader", "always-truncate"];
const TESTS = "2a/re-election,2b/late-append-entries";
const asked = parseSelection(NAMES, { tier: "quick", base: "1", until: "first", scenario: TESTS, jobs: "1" });

test("another version's test names are parsed from its list", () => {
  expect(testsIn(LIST)).toEqual(["2a/re-election", "2d/a-long-name-without-room"]);
});

test("programs and tests that only one checkout has are skipped", () => {
  const { names, tests } = shareOf(asked, testsIn(LIST), ({ name }) => name !== "always-truncate");
  expect({ names, tests }).toEqual({ names: ["candidate-says-leader"], tests: ["2a/re-election"] });
});

test("an identical program has the same result in both checkouts", async () => {
  const other = new OtherCheckout(kitRoot());
  const shared = await other.share(asked);
  expect(shared.names).toEqual(NAMES);
  const matrix = await other.measure(shared, undefined, new AbortController().signal);
  expect(matrix!.mutants.map(({ name, first }) => [name, first?.lab])).toEqual([
    ["candidate-says-leader", "2a"],
    ["always-truncate", "2b"],
  ]);
  expect(comparisonText(matrix!, matrix!)).toContain("2 of 2 have the same verdict");
});

test("a folder without a built kit is rejected", () => {
  expect(() => new OtherCheckout("/nowhere")).toThrow('/nowhere has no built kit. Run "make build" there first.');
});

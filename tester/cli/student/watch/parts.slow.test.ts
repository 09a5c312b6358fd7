import { fullName } from "../../../course/choose-tests";
import { scenariosOf } from "../../../course/registry";
import { latestResults } from "../../latest-results";
import { currentPart, partsToRecheck, partsToWatch } from "./parts";
import { loadSavedRuns } from "../../student-suite/saved-runs";

jest.mock("../../latest-results");
jest.mock("../../student-suite/saved-runs");
beforeEach(() => void jest.mocked(loadSavedRuns).mockReturnValue([]));

const OPTIONS = { impl: "starter", base: "1", sandbox: "none" };

function store(verdicts: Record<string, "pass" | "fail" | "not-started">): void {
  const results = Object.entries(verdicts).flatMap(([part, verdict]) =>
    scenariosOf(part).map((test) => [fullName(test), { verdict, code: "older", share: 0 }] as const),
  );
  jest.mocked(latestResults).mockReturnValue(Object.fromEntries(results));
}

test.each<[Record<string, "pass" | "fail" | "not-started">, string]>([
  [{}, "2a"],
  [{ "2a": "pass" }, "2b"],
  [{ "2a": "fail", "2b": "pass" }, "2a"],
  [{ "2a": "pass", "2c": "fail" }, "2b"],
  [{ "2a": "not-started", "1a": "fail" }, "1a"],
  [{ "1a": "not-started" }, "2a"],
])("after the results %j, she is at lab %s", (verdicts, lab) => {
  store(verdicts);
  expect(currentPart(partsToWatch(["1", "2"], OPTIONS), OPTIONS).lab).toBe(lab);
});

test("another protocol's parts come before the service", () => {
  expect(partsToWatch([], { ...OPTIONS, protocol: "vr" }).map(({ lab }) => lab)).toEqual(["vr-1", "vr-2", "3a", "3b"]);
});

test("a failed rehearsal keeps her at its part", () => {
  store({ "2a": "pass" });
  jest.mocked(loadSavedRuns).mockReturnValue([{ lab: "2a", scenario: "heartbeats", seed: 77, edits: "" }]);
  expect(currentPart(partsToWatch(["2"], OPTIONS), OPTIONS).lab).toBe("2a");
});

test("an earlier part is checked again if older code passed it, but not if she skipped it", async () => {
  store({ "2a": "pass", "2b": "pass", "2c": "pass" });
  const parts = await partsToRecheck("3a", partsToWatch(["2", "3"], OPTIONS), OPTIONS);
  expect(parts.map(({ lab }) => lab)).toEqual(["2a", "2b", "2c"]);
});

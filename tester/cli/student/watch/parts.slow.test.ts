import { fullName } from "../../../course/choose-tests";
import { scenariosOf } from "../../../course/registry";
import { latestResults } from "../../latest-results";
import { currentPart, partsToWatch } from "./parts";

jest.mock("../../latest-results");

const OPTIONS = { impl: "starter", base: "1", sandbox: "none" };

test.each<[Record<string, "pass" | "fail" | "not-started">, string]>([
  [{}, "2a"],
  [{ "2a": "pass" }, "2b"],
  [{ "2a": "fail", "2b": "pass" }, "2a"],
  [{ "2a": "pass", "2c": "fail" }, "2b"],
  [{ "2a": "not-started", "1a": "fail" }, "1a"],
  [{ "1a": "not-started" }, "2a"],
])("after the results %j, she is at lab %s", (verdicts, lab) => {
  const results = Object.entries(verdicts).flatMap(([part, verdict]) =>
    scenariosOf(part).map((test) => [fullName(test), { verdict, code: "" }] as const),
  );
  jest.mocked(latestResults).mockReturnValue(Object.fromEntries(results));
  expect(currentPart(partsToWatch(["1", "2"], OPTIONS), OPTIONS).lab).toBe(lab);
});

test("another protocol's parts come before the service", () => {
  expect(partsToWatch([], { ...OPTIONS, protocol: "vr" }).map(({ lab }) => lab)).toEqual(["vr-1", "vr-2", "3a", "3b"]);
});

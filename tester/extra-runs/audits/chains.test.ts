import { currentCourse, useCourse } from "../../course/course";
import { findScenario, scenariosOf, useScope } from "../../course/registry";
import { selectChains, selectStallChains } from "./chains";

const course = currentCourse();
const sharesIn = (lab: string) => scenariosOf(lab).map((test) => selectChains(test, 1));
const namesIn = (lab: string) => sharesIn(lab).flat(2);

afterEach(() => {
  useScope(undefined);
  useCourse(() => course);
});

test.each(["all", "go-labs"])("under the scope %s, a part gets the stories that its tests allow", (scope) => {
  useScope(scope);
  const stories = ["second-reign", "caught-up", "bare-snapshot"];
  const dealt = ["2a", "2b", "2d"].map((lab) => stories.filter((name) => namesIn(lab).includes(name)));
  expect(dealt).toEqual([1, 2, 3].map((count) => stories.slice(0, count)));
});

test("under a service, only a test that restarts servers gets a reboot", () => {
  const hosts = scenariosOf("3a").filter((test) => selectChains(test, 1).flat().includes("reboot"));
  expect(new Set(hosts.map(({ faults }) => faults?.includes("restart")))).toEqual(new Set([true]));
});

test("a part skips the basic audits of a part that it depends on", () => {
  expect(["2b", "2c", "2d"].filter((lab) => namesIn(lab).includes("staggered-followers"))).toEqual(["2b"]);
});

test("clerk requests are never duplicated under the go-labs scope", () => {
  expect(namesIn("3a")).toContain("old-requests");
  useScope("go-labs");
  expect(namesIn("3a")).not.toContain("old-requests");
});

test("dropping a test spreads its points, and changes no test's audits", () => {
  const dealt = () => scenariosOf("2b").map((each) => [selectChains(each, 1), selectStallChains(each, 1)]);
  const before = dealt();
  const changed = { ...course, tests: { "2b/basic-agreement": { points: 0 } } };
  useCourse(() => changed);
  expect(dealt()).toEqual(before);
  expect([scenariosOf("2b")[0].points, scenariosOf("2b").reduce((sum, { points }) => sum + points, 0)]).toEqual([
    0, 100,
  ]);
});

test("a service's handlers leave in its first part and with snapshots, and only the counter gets late snapshots", () => {
  const hostsOf = (story: string) =>
    ["2d", "3a", "3b", "4a", "4b", "4c", "5a", "5b"]
      .flatMap(scenariosOf)
      .filter((test) => [...selectChains(test, 1), ...selectStallChains(test, 1)].flat().includes(story));
  for (const story of ["waiters-leave", "stall-waiters"])
    expect(hostsOf(story).map(({ lab }) => lab)).toEqual(["3a", "3b", "4a", "4b", "4c", "5a"]);
  const counter = findScenario("4c", "counter")!;
  expect(["untimely-snapshot", "stall-snapshots"].map(hostsOf)).toEqual([[counter], [counter]]);
  expect([...selectChains(counter, 1), ...selectStallChains(counter, 1)]).toHaveLength(2);
});

test("the seeds of a test without goals take turns", () => {
  const host = scenariosOf("5b").find((test) => selectChains(test, 1).length > 1)!;
  const share = selectChains(host, 1);
  expect(share.map((_, seed) => selectChains({ ...host, goals: [] }, seed))).toEqual(share.map((chain) => [chain]));
});

test("only a scope with ranges starts many clerks", () => {
  expect(namesIn("3a")).toContain("many-clerks");
  useScope("go-labs");
  expect(namesIn("3a")).not.toContain("many-clerks");
});

import { reliable } from "../engine/net/profile";
import type { TestSettings } from "../settings";
import { chooseScenarios, filterScenarios } from "./choose-tests";
import { currentCourse, useCourse, type Course } from "./course";
import { lab } from "./lab-part";
import {
  allowsServers,
  everyTestOf,
  findScenario,
  labNames,
  labPart,
  scenariosOf,
  testsOutsideScope,
  useScope,
} from "./registry";
import { scenario } from "./scenario";

const whole = currentCourse();
const set = (settings: Partial<Course>): void => useCourse(() => ({ ...whole, ...settings }));
const limit = (tests: Record<string, TestSettings> = {}): void => set({ scope: "go-labs", tests });
afterEach(() => {
  set({});
  useScope(undefined);
});

const namesOf = (tests: readonly { name: string }[]): string[] => tests.map(({ name }) => name);
const pointsOf = (part: string): number => scenariosOf(part).reduce((sum, { points }) => sum + points, 0);

test.each(["2a", "2b", "2c", "2d", "3a", "3b"])(
  "under go-labs, %s has 100 points, only odd cluster sizes, and no kills",
  (part) => {
    limit();
    expect(pointsOf(part)).toBe(100);
    for (const { points, servers, faults = [] } of scenariosOf(part)) {
      expect(Number.isInteger(points) && points > 0).toBe(true);
      expect([3, 5, 7]).toContain(servers);
      expect(faults).not.toContain("kill");
    }
    expect([1, 2, 3, 4, 5, 6, 7].filter((size) => allowsServers(part, size))).toEqual([3, 5, 7]);
  },
);

test.each(["3a", "3b"])("go-labs never duplicates a clerk's request in %s, and still runs searches", (part) => {
  limit();
  const searching = scenariosOf(part).filter(({ name }) => labPart(part).walks![name] !== undefined);
  const repeating = scenariosOf(part).filter(({ faults }) => faults?.includes("duplicate"));
  expect(searching).toHaveLength(1);
  expect([...searching, ...repeating].filter(({ asksOnce }) => !asksOnce)).toEqual([]);
});

test.each(["auto", "all"] as const)("scope %s leaves every lab part's tests and points unchanged", (scope) => {
  set({ scope });
  for (const part of labNames()) {
    const listed = Object.entries(labPart(part).scenarios).map(([name, { points }]) => ({ name, points }));
    expect(scenariosOf(part)).toMatchObject(listed);
    expect([testsOutsideScope(part), allowsServers(part, 4)]).toEqual([[], true]);
  }
});

test("a token refers to the same scenario under every scope", () => {
  const scenariosIn = (part: string) =>
    Object.fromEntries(everyTestOf(part).map(({ name }) => [name, findScenario(part, name)!.body]));
  const before = labNames().map(scenariosIn);
  limit();
  expect(labNames().map(scenariosIn)).toEqual(before);
  expect(before.flatMap(Object.keys)).toEqual(expect.arrayContaining(["lone-server", "deposed-with-waiters"]));
});

test("an out-of-scope test runs for no points if it is selected by name", () => {
  limit();
  expect(namesOf(chooseScenarios(["2a"]))).not.toContain("lone-server");
  expect(chooseScenarios(["2a/lone-server"])).toMatchObject([{ name: "lone-server", points: 0 }]);
  expect(namesOf(filterScenarios(scenariosOf("2a"), "lone-s"))).toEqual(["lone-server"]);
});

test("configuring points for an out-of-scope test restores it, and rescales the others", () => {
  limit({ "3a/speed": { points: 10 } });
  expect(scenariosOf("3a")).toContainEqual(expect.objectContaining({ name: "speed", points: 10 }));
  expect([pointsOf("3a"), namesOf(testsOutsideScope("3a")).includes("speed")]).toEqual([100, false]);
});

test("a process can override the course's scope and restore it", () => {
  useScope("go-labs");
  expect(namesOf(testsOutsideScope("2d"))).toEqual(["lone-server"]);
  useScope(undefined);
  expect(testsOutsideScope("2d")).toEqual([]);
});

const story = scenario("a test", { points: 100, shows: [], servers: 3, network: reliable }, async () => undefined);

test.each([
  [{ beyond: { stroy: "so." } }, /"stroy" isn't a test that the lab part lists/],
  [{ servers: [2, 4] }, /servers must be a list of cluster sizes that includes 3 or 5/],
  [{ scenarios: { story } }, /the name of a scenario must be unique/],
])("a lab part with the scope %j is rejected", (scope, sentence) => {
  expect(() => lab({ title: "a lab", scenarios: { story }, scopes: { "go-labs": scope } })).toThrow(sentence);
});

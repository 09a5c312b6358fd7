import { runEvent } from "../engine/trace/run-event.fixture";
import { existsSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { judge } from "../laws/law";
import { laws } from "../laws/laws";
import type { EventOf, EventData, TraceEvent } from "../engine/trace/event";
import { currentCourse, useCourse } from "./course";
import { findScenario, labPart, labNames, scenariosOf } from "./registry";

const LABS = join(__dirname, "..", "..", "labs");

describe.each(labNames())("lab %s", (lab) => {
  const scenarios = scenariosOf(lab);

  test("has a README and a suite, and builds on earlier labs", () => {
    for (const file of ["README.md", `${lab}.test.ts`]) expect(existsSync(join(LABS, lab, file))).toBe(true);
    for (const needed of labPart(lab).dependsOn) expect(labNames().slice(0, labNames().indexOf(lab))).toContain(needed);
  });

  test("labels its scenarios with their lab part", () => {
    for (const scenario of scenarios) expect(scenario.lab).toBe(lab);
  });

  test("is worth 100 points, and every scenario has points", () => {
    expect(scenarios.reduce((sum, { points }) => sum + points, 0)).toBe(100);
    for (const { points } of scenarios) expect(Number.isInteger(points) && points >= 0).toBe(true);
  });

  test.each(scenarios)("$name declares what a run must show, and an empty run doesn't satisfy it", (scenario) => {
    const { name, servers, shows } = scenario;
    expect(shows).not.toEqual([]);
    const run: EventData = runEvent({ lab, scenario: name, servers, shows });
    const boots = Array.from({ length: servers }, (_, server): EventData => ({ kind: "boot", server, incarnation: 1 }));
    const events = [run, ...boots, { kind: "end" } as const].map((event, n): TraceEvent => ({ n, atUs: n, ...event }));
    const judged = judge(laws, events[0] as EventOf<"run">);
    const violations = events.slice(1).map((event) => judged(event));
    expect(violations.at(-1)).toMatchObject({ law: "shows-its-point", n: events.length - 1 });
  });

  test("has unique titles, and names that fit into a token", () => {
    expect(new Set(scenarios.map(({ title }) => title)).size).toBe(scenarios.length);
    for (const { name } of scenarios) expect(name).toMatch(/^[a-z0-9]+(-[a-z0-9]+)*$/);
  });

  test("has clusters and groups of one to seven servers, and no link that takes no time", () => {
    for (const { servers, groups = [{ size: servers }], network } of scenarios) {
      for (const { size } of groups) expect(size >= 1 && size <= 7).toBe(true);
      expect(network.minUs).toBeGreaterThan(0);
    }
  });

  test("returns the same objects each time", () => {
    expect(scenariosOf(lab)).toBe(scenarios);
    expect(findScenario(lab, scenarios[0].name)).toBe(scenarios[0]);
  });
});

test("every scenario that has a file is in a lab part's list, under its file's name", () => {
  const files = readdirSync(LABS, { recursive: true, encoding: "utf8" }).filter((file) =>
    /[/\\]scenarios[/\\][^/\\]+\.ts$/.test(file),
  );
  expect(files.length).toBeGreaterThan(100);
  const unlisted = files.filter((file) => {
    const { default: definition } = jest.requireActual<{ default: { body: unknown } }>(join(LABS, file));
    const lists = labNames().flatMap((lab) => [
      currentCourse().parts[lab],
      labPart(lab),
      ...Object.values(labPart(lab).scopes ?? {}),
    ]);
    return !lists.some(({ scenarios }) => scenarios?.[basename(file, ".ts")]?.body === definition.body);
  });
  expect(unlisted).toEqual([]);
});

test("every folder of labs/ but shared/ is a lab part in the list, in order", () => {
  const folders = readdirSync(LABS, { withFileTypes: true }).filter(
    (entry) => entry.isDirectory() && entry.name !== "shared",
  );
  expect(folders.map(({ name }) => name).sort()).toEqual(labNames());
});

test("looking up an unknown name finds nothing", () => {
  expect(scenariosOf("9z")).toEqual([]);
  expect(findScenario("2a", "backup")).toBeUndefined();
  expect(findScenario("toString", "x")).toBeUndefined();
});

test.each([
  [{}, true],
  [{ scope: "go-labs" }, false],
] as const)("with the settings %j, whether stalls cost points is %s", (settings, counts) => {
  const checkout = currentCourse();
  useCourse(() => ({ ...checkout, ...settings }));
  const { abilities } = scenariosOf("2a")[0];
  useCourse(() => checkout);
  expect(abilities?.stallsCount).toBe(counts);
});

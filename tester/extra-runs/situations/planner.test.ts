import { findScenario } from "../../course/registry";
import { parseEdits, printEdits } from "../../engine/trace/edit";
import { ASPECTS } from "../../engine/trace/situations";
import { situationsOf } from "../walks/walker";

function planOf(name: string, seed: number, tier: "quick" | "grade" = "grade") {
  const [lab, test] = name.split("/");
  return situationsOf(findScenario(lab, test)!, seed, tier);
}

test.each([1, 2 ** 40])("with the seed %d, a service with snapshots meets every pair of values", (seed) => {
  const rows = planOf("3b/crashes-around-saves", seed).map(({ servers, situation }) => ({ servers, ...situation }));
  const met = new Set(
    rows.flatMap((row) => Object.entries(row).flatMap((a) => Object.entries(row).map((b) => [a, b].join()))),
  );
  const values = Object.entries({ servers: [3, 4, 5, 7], ...ASPECTS }).flatMap(([name, all]) =>
    all.map((each) => [name, each]),
  );
  const pairs = values.flatMap((a) => values.filter((b) => b[0] !== a[0]).map((b) => [a, b].join()));
  expect(pairs.filter((pair) => !met.has(pair))).toEqual([]);
  for (const servers of [1, 2])
    for (const load of ASPECTS.load) expect(met).toContain(`servers,${servers},load,${load}`);
  expect(rows.length).toBeLessThan(65);
});

test("a lab part gets only the faults and the work that its README announces", () => {
  const valuesIn = (name: string) =>
    new Set<string>(planOf(name, 1).flatMap(({ situation }) => Object.values(situation!)));
  const unannounced = ["restarts", "down", "power cut", "reads"];
  expect(unannounced.filter((value) => valuesIn("2b/random-faults").has(value))).toEqual([]);
  expect(
    [...unannounced, "kill", "steady", "large"].filter((value) => valuesIn("2a/random-faults").has(value)),
  ).toEqual([]);
});

test("the seed chooses the covering, and the quick tier plays its beginning", () => {
  const grade = planOf("2b/random-faults", 1);
  expect(planOf("2b/random-faults", 2).map(({ situation }) => situation)).not.toEqual(
    grade.map(({ situation }) => situation),
  );
  expect(planOf("2b/random-faults", 1, "quick")).toEqual(grade.slice(0, 1));
});

test("lab parts whose voters change, or that have groups, have no situations", () => {
  expect([...planOf("6a/random-changes", 1), ...planOf("5a/random-faults", 1)]).toEqual([]);
});

test("a token names its situation", () => {
  const [edit] = parseEdits("g5.17v14.lasting4213014");
  const situation = {
    past: "conflict",
    minority: "paused",
    network: "lossy",
    load: "bursts",
    commands: "small",
    snapshot: "large",
    end: "kill",
  };
  expect(edit).toMatchObject({ servers: 5, draw: 17, version: 14, situation });
  expect(printEdits([edit])).toBe("g5.17v14.lasting4213014");
  expect(() => parseEdits("g5.17v14.lasting9213014")).toThrow("its situation is damaged");
});

import { allMutants } from "../../../programs/bank";
import { findScenario, scenariosOf } from "../../../../tester/course/registry";
import type { Mutant } from "../../../programs/change";
import { partsOfMutant, partsOfVariant, type Field } from "./part";

const field: Field = { seeds: { kind: "count", count: 3 }, base: 7, isIn: () => true };
const mutant = (lab: Mutant["lab"]): Mutant => ({ name: "m", lab, sin: "", rule: "no-error", source: "", changes: [] });

test("a mutant runs in its lab part and in later ones with the same files, in seed order", () => {
  const [{ role, runs }] = partsOfMutant(mutant("2c"), field);
  expect(role).toBe("raft");
  expect([...new Set(runs.map(({ lab }) => lab))]).toEqual(["2c", "2d"]);
  const scenarios = scenariosOf("2c").length + scenariosOf("2d").length;
  expect(runs).toHaveLength(3 * scenarios);
  expect(runs.slice(0, scenarios).every(({ number, seed }) => number === 1 && seed === 7)).toBe(true);
  expect(runs.at(-1)).toMatchObject({ number: 3, seed: 9 });
});

test("a correct program runs all tests except its exempt ones, with one role per part", () => {
  const parts = partsOfVariant(
    { name: "v", changes: [], exempt: ["3a/speed"] },
    { ...field, seeds: { kind: "count", count: 60 } },
  );
  expect(new Set(parts.map(({ role }) => role))).toEqual(new Set(["raft", "kv"]));
  const raft = parts.filter(({ role }) => role === "raft").map(({ runs }) => runs.length);
  expect(raft.length).toBeGreaterThan(1);
  expect(Math.max(...raft)).toBeLessThanOrEqual(2_000);
  expect(Math.max(...raft) - Math.min(...raft)).toBeLessThan(raft.length);
  const met = new Set(parts.flatMap(({ runs }) => runs.map(({ lab, scenario }) => `${lab}/${scenario}`)));
  expect(met.has("2a/heartbeats")).toBe(true);
  expect(met.has("3a/speed")).toBe(false);
});

test("a correct program with the reference's Raft runs only Lab 3, and the reference runs all labs", () => {
  const rolesOf = (file?: "server.ts" | "raft.ts") =>
    partsOfVariant({ name: "v", changes: [{ file, find: "a", replace: "b" }] }, field).map(({ role }) => role);
  expect(new Set(rolesOf("server.ts"))).toEqual(new Set(["kv"]));
  expect(new Set(rolesOf("raft.ts"))).toEqual(new Set(["raft", "kv"]));
  expect(new Set(rolesOf(undefined))).toEqual(new Set(["raft", "kv"]));
  const written = { name: "v", folder: "variants/outbox", changes: [] };
  expect(new Set(partsOfVariant(written, field).map(({ role }) => role))).toEqual(new Set(["raft", "kv"]));
});

test("unselected scenarios don't run", () => {
  const only = findScenario("2d", "snapshot-basic");
  const isIn: Field["isIn"] = (scenario) => scenario === only;
  expect(partsOfMutant(mutant("2a"), { ...field, isIn })[0].runs).toHaveLength(3);
  expect(partsOfMutant(mutant("3a"), { ...field, isIn })).toEqual([]);
});

test("likely tests run first, and no run is added or lost", () => {
  const mutant = allMutants[0];
  const field = { seeds: { kind: "count", count: 2 }, base: 1, isIn: () => true } as const;
  const [plain, ordered] = [undefined, new Map([[mutant.name, ["2c/figure-8"]]])].map((likely) =>
    partsOfMutant(mutant, { ...field, likely }).flatMap(({ runs }) =>
      runs.map(({ lab, scenario, seed }) => `${lab}/${scenario}/${seed}`),
    ),
  );
  expect(ordered.slice(0, 2)).toEqual(["2c/figure-8/1", "2c/figure-8/2"]);
  expect(ordered.sort()).toEqual(plain.sort());
});

/**
 * Checks each scenario's declared faults against the reference. Every declared fault must occur, and every fault that
 * occurs in most runs must be declared.
 */
import { faultsIn } from "../../tester/engine/faults/fault-counts.fixture";
import type { FaultKind } from "../../tester/engine/faults/fault-kind";
import type { Role } from "../../tester/submission/compiler/compile";
import { compile } from "../../tester/run/gate/compile";
import { LoadedProgram } from "../../tester/engine/runtime/realm";
import { labNames, scenariosOf } from "../../tester/course/registry";
import type { Scenario } from "../../tester/course/scenario";
import { labPart } from "../../tester/course/registry";
import { runOnce } from "../../tester/run/run-once";
import { seedsFor } from "../../tester/course/tiers";
import { referenceOf } from "./references";

const all = labNames().flatMap((lab) => scenariosOf(lab));

/** A fault in fewer than half of the runs may be chance, so declaring it is optional. */
const OFTEN = 0.5;

/** A random schedule uses only some kinds of fault, so a few seeds may miss or include a kind by chance. */
const SEED_COUNTS = [1, 4, 20];

async function loadReference(role: Role, protocol: string, folder: string): Promise<LoadedProgram> {
  const compiled = await compile(folder, role, protocol);
  if (!compiled.ok) throw new Error("the reference doesn't compile");
  return new LoadedProgram(compiled.program);
}

/** Returns the share of a scenario's runs in which each kind of fault occurred. */
async function ratesOf(scenario: Scenario, reference: LoadedProgram, count: number): Promise<Map<FaultKind, number>> {
  const counts = new Map<FaultKind, number>();
  const seeds = seedsFor({ kind: "count", count }, 1, scenario);
  for (const seed of seeds) {
    const { trace, outcome } = await runOnce(reference, scenario, seed, "");
    expect(outcome.violation).toBeUndefined();
    for (const kind of faultsIn(trace.events).keys()) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  }
  return new Map([...counts].map(([kind, count]) => [kind, count / seeds.length]));
}

test("most scenarios declare the faults that they inject", () => {
  const declaring = all.filter(({ faults = [] }) => faults.length > 0);
  expect(declaring.length).toBeGreaterThan(all.length / 2);
});

const references = new Map<string, Promise<LoadedProgram>>();
const referenceFor = (lab: string): Promise<LoadedProgram> => {
  const { role, protocol } = labPart(lab);
  const key = `${role} ${referenceOf(lab)}`;
  const known = references.get(key) ?? loadReference(role, protocol, referenceOf(lab));
  references.set(key, known);
  return known;
};

test.each(all.map((scenario) => [`${scenario.lab}/${scenario.name}`, scenario] as const))(
  "%s injects the faults that it declares, and declares those that it injects",
  async (_, scenario) => {
    const { faults = [], lab } = scenario;
    // When another protocol reuses a test, there may be no message to hold or repeat.
    const isBorrowed = all.find(({ body }) => body === scenario.body) !== scenario;
    let broken: FaultKind[] = [];
    let forgotten: FaultKind[] = [];
    for (const count of SEED_COUNTS) {
      const rates = await ratesOf(scenario, await referenceFor(lab), count);
      broken = isBorrowed ? [] : faults.filter((kind) => !rates.has(kind));
      forgotten = [...rates.keys()].filter((kind) => rates.get(kind)! > OFTEN && !faults.includes(kind));
      if (broken.length + forgotten.length === 0) break;
    }
    expect({ broken, forgotten }).toEqual({ broken: [], forgotten: [] });
  },
);

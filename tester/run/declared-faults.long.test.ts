/**
 * Checks each scenario's declared faults against the reference. Every declared fault must occur, and every fault that
 * occurs in most runs must be declared. If solutions-private/ has been deleted, the suite says so and runs nothing.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { faultsIn } from "../engine/faults/fault-counts.fixture";
import type { FaultKind } from "../engine/faults/fault-kind";
import type { Role } from "../submission/compiler/compile";
import { compile } from "./gate/compile";
import { kitRoot } from "../base/kit-root";
import { LoadedProgram } from "../engine/realm/realm";
import { defaultProtocol, labNames, scenariosOf } from "../course/registry";
import type { Scenario } from "../course/scenario";
import { labPart } from "../course/registry";
import { runOnce } from "./run";
import { seedsFor } from "../course/tiers";

const SOLUTIONS = join(kitRoot(), "solutions-private");
const REFERENCE = join(SOLUTIONS, "reference");

const all = labNames().flatMap((lab) => scenariosOf(lab));

/** A fault in fewer than half of the runs may be chance, so declaring it is optional. */
const OFTEN = 0.5;

/** A random schedule uses only some kinds of fault, so a few seeds may miss or include a kind by chance. */
const SEED_COUNTS = [1, 4, 20];

async function loadReference(role: Role, protocol: string, isElective = false): Promise<LoadedProgram> {
  const own = isElective ? "versioned" : protocol;
  const folder = own === defaultProtocol() ? REFERENCE : join(SOLUTIONS, own, "reference");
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

if (!existsSync(REFERENCE)) {
  test.skip("skipped: checking declared faults requires solutions-private/reference", () => undefined);
} else {
  const references = new Map<string, Promise<LoadedProgram>>();
  const referenceFor = (lab: string): Promise<LoadedProgram> => {
    const { role, protocol, isElective } = labPart(lab);
    const key = `${role} ${protocol}`;
    const known = references.get(key) ?? loadReference(role, protocol, isElective);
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
}

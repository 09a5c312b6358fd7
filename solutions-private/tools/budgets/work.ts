/** Counts the work of a grade. The counts are the same on every machine. */
import { labPart, protocolOfLab, scenariosOf } from "../../../tester/course/registry";
import type { Bootable, Mailbox } from "../../../tester/engine/runtime/mailbox";
import { compile } from "../../../tester/run/gate/compile";
import { handleRequest } from "../../../tester/extra-runs/handle-request";
import type { Runner } from "../../../tester/run/runner";
import { runSuiteWith } from "../../../tester/run/suite/suite";
import { loadProgram } from "../../../tester/submission/load";
import { referenceOf } from "../../programs/references";

export interface Work {
  /** The events that servers and clerks have handled, including their boots. */
  turns: number;
  boots: number;
}

function counting(loaded: Bootable, work: Work): Bootable {
  const count = (realm: Mailbox): Mailbox => {
    const collect = realm.collect.bind(realm);
    realm.collect = () => {
      work.turns++;
      return collect();
    };
    work.boots++;
    return realm;
  };
  const { program, sharedRealm } = loaded;
  return { program, realm: () => count(loaded.realm()), sharedRealm: sharedRealm && (() => count(sharedRealm())) };
}

/**
 * Runs a lab part in this process with the grader's public seeds, audits and walks.
 *
 * @throws Error unless the program passes every test
 */
export async function workOf(impl: string, lab: string): Promise<Work> {
  const compiled = await compile(impl, labPart(lab).role, protocolOfLab(lab));
  if (!compiled.ok) throw new Error(`${impl} doesn't compile for lab part ${lab}.`);
  const work = { turns: 0, boots: 0 };
  const program = counting(loadProgram(compiled.program), work);
  const runner: Runner = {
    run: (request) => handleRequest(program, { ...request, isShared: true }),
    beside: () => runner,
    close: () => undefined,
  };
  const job = { impl, gated: compiled.program, newRunner: () => runner, jobs: 1, keepGoing: false, base: 1 };
  const tests = {
    scenarios: scenariosOf(lab),
    seeds: { kind: "tier", tier: "grade" },
    needsHash: () => false,
  } as const;
  const { scenarios, fault } = await runSuiteWith({ ...job, ...tests }, {});
  if (fault !== undefined || scenarios.some(({ verdict }) => verdict !== "pass"))
    throw new Error(fault ?? `${impl} doesn't pass lab part ${lab}.`);
  return work;
}

/** Returns the work of each lab part's reference solution. */
export async function countWork(labs: readonly string[]): Promise<Record<string, Work>> {
  const counts: Record<string, Work> = {};
  for (const lab of labs) counts[lab] = await workOf(referenceOf(lab), lab);
  return counts;
}

/**
 * Grades lab parts on this machine. Each submission first passes the gate, which compiles and checks it. Control runs
 * of a known correct program make sure that the machine itself isn't at fault.
 */
import { tmpdir } from "node:os";
import { dirname } from "node:path";
import { gapInProtocol } from "../candidate/for-labs";
import { labPart, protocolOfLab } from "../../course/registry";
import type { Role } from "../../engine/trace/event";
import { KitGap } from "../../base/fault";
import { faultText } from "../../run/suite/suite";
import { gapInLab, gate, type Gated } from "../../run/gate/gate";
import { WarmChecker } from "../../run/gate/warm-checker";
import { hasSpareMemory } from "../../run/limits";
import type { Program } from "../../engine/runtime/program";
import { testsToShrink } from "../counterexamples";
import { addCounterexample } from "./add-counterexample";
import type { Done } from "./grader";
import type { Candidate } from "../candidate/candidate";
import type { LabPlan } from "../plan";
import type { LabGrade } from "../result";
import { programOf, reuseFor, withRest, type EarlierResult } from "./reuse";
import { faultGrade, NO_COST, runUnit, makeUngraded, unsupportedGrade, type UnitConditions } from "./unit";
import { WaitingChildren } from "./waiting-children";
import { languageIn } from "../../submission/sources";
import type { Language } from "../../submission/language";
import { controlReasonForProblems, ControlRuns } from "./control";

/** The number of compiled programs to cache. Normally only a long-running worker reaches this limit. */
const GATES_KEPT = 64;

/** Grades lab parts in child processes. It compiles and checks a submission once for each role (replica or service). */
export class LocalExecutor {
  private readonly gates = new Map<string, Promise<Gated>>();
  private readonly children: WaitingChildren;
  private readonly checker: WarmChecker | undefined;
  private readonly controlsByLanguage = new Map<Language | undefined, ControlRuns>();

  /** Call {@link close} at the end, because child processes stay alive between lab parts. */
  constructor(private readonly conditions: UnitConditions) {
    const { jobs, confinement, signal } = conditions;
    this.children = new WaitingChildren(jobs, confinement);
    this.checker = hasSpareMemory(confinement.limits) ? new WarmChecker(confinement.sandbox) : undefined;
    signal.addEventListener("abort", () => this.checker?.close());
  }

  /**
   * Checks that this machine can grade, using a control run in `staging`. {@link execute} calls this automatically.
   *
   * @throws MachineFault
   */
  check(staging = tmpdir()): Promise<void> {
    return this.controlsFor(undefined).check(staging);
  }

  close(): void {
    this.children.close();
    this.checker?.close();
  }

  /**
   * @param earlier results for the same plan; one is reused if the submission compiles to the same program
   * @returns undefined if it was canceled
   * @throws MachineFault if any control run fails
   */
  async execute(candidate: Candidate, lab: LabPlan, earlier: readonly EarlierResult[] = []): Promise<Done | undefined> {
    await this.check(dirname(candidate.impl));
    const done = await this.grade(candidate, lab, earlier);
    // A control run for another lab part may have failed in the meantime.
    await this.check(dirname(candidate.impl));
    return done;
  }

  /** Adds the counterexample to a result whose plan had an empty `toShrink`. */
  async withCounterexample(candidate: Candidate, lab: LabPlan, result: LabGrade): Promise<LabGrade> {
    const tests = testsToShrink(result);
    if (tests.length === 0) return result;
    const gated = await this.passGate(candidate, lab);
    return "program" in gated
      ? (await addCounterexample(result, tests, gated.program, this.conditions)).result
      : result;
  }

  private async grade(
    candidate: Candidate,
    lab: LabPlan,
    earlier: readonly EarlierResult[],
  ): Promise<Done | undefined> {
    const gated = await this.passGate(candidate, lab);
    if (this.conditions.signal.aborted) return undefined;
    if (!("program" in gated)) return { result: gated, cost: NO_COST };
    const reuse = reuseFor(gated.program, lab, earlier);
    if (reuse === undefined) return this.run(candidate, gated.program, lab);
    const { kept, rest } = reuse;
    if (rest.tests.length === 0) return { ...kept, cost: NO_COST };
    const again = await this.run(candidate, gated.program, rest);
    return again && { ...withRest(lab, kept, again), cost: again.cost };
  }

  private async run({ impl, hash }: Candidate, program: Program, lab: LabPlan): Promise<Done | undefined> {
    const done = await runUnit({ impl, hash }, program, lab, this.conditions, this.children);
    if (done?.controlReason !== undefined)
      await this.controlsFor(languageIn(impl)).recheck(done.controlReason, dirname(impl));
    if (done === undefined) return undefined;
    const beganAtMs = performance.now();
    const tests = lab.isPreview ? [] : (lab.toShrink ?? testsToShrink(done.result));
    const { result, cpuMs } = await addCounterexample(done.result, tests, program, this.conditions);
    // After a cancellation, the control run may not have finished, so the result can't be trusted.
    if (this.conditions.signal.aborted) return undefined;
    const wallMs = done.cost.wallMs + performance.now() - beganAtMs;
    return {
      result,
      cost: { ...done.cost, cpuMs: done.cost.cpuMs + cpuMs, wallMs },
      program: programOf(done, program),
    };
  }

  /**
   * Returns the compiled program, or the lab part's result if it can't run. An error here affects no other submission.
   */
  private async passGate(candidate: Candidate, lab: LabPlan): Promise<{ program: Program } | LabGrade> {
    if (candidate.problem !== undefined) return makeUngraded(lab, "rejected", candidate.problem);
    try {
      const gated = await this.gate(candidate, labPart(lab.lab).role, lab.protocol ?? protocolOfLab(lab.lab));
      if ("problems" in gated)
        return makeUngraded(lab, "rejected", "The code has errors, so no test was run.", gated.problems);
      const gap = gapInProtocol(lab.protocol) ?? gapInLab(gated.program, lab.lab);
      return gap === undefined ? gated : unsupportedGrade(lab, gap);
    } catch (error) {
      return error instanceof KitGap ? unsupportedGrade(lab, error.message) : faultGrade(lab, faultText(error));
    }
  }

  /** Compiles and checks a submission, and caches the result. Errors aren't cached, because the machine may recover. */
  private gate(candidate: Candidate, role: Role, protocol: string): Promise<Gated> {
    const key = `${role} ${protocol} ${candidate.hash}`;
    const known = this.gates.get(key) ?? this.gateWithControl(candidate, role, protocol);
    this.gates.set(key, known);
    known.catch(() => this.gates.delete(key));
    for (const oldest of this.gates.keys()) if (this.gates.size > GATES_KEPT) this.gates.delete(oldest);
    return known;
  }

  /** Each language has its own control runs, so that one broken compiler doesn't block the other languages. */
  private controlsFor(language: Language | undefined): ControlRuns {
    const controls = this.controlsByLanguage.get(language) ?? new ControlRuns({ ...this.conditions, language });
    this.controlsByLanguage.set(language, controls);
    return controls;
  }

  private async gateWithControl({ impl, hash }: Candidate, role: Role, protocol: string): Promise<Gated> {
    const { confinement, signal } = this.conditions;
    const gated = await gate(impl, role, confinement, { protocol, checksum: hash, signal, checker: this.checker });
    if ("problems" in gated)
      await this.controlsFor(languageIn(impl)).recheck(controlReasonForProblems(gated.problems), dirname(impl));
    return gated;
  }
}

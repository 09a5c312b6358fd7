/**
 * Grades lab parts on this machine. Each submission first passes the gate, which compiles and checks it. Control runs
 * of a known correct program make sure that the machine itself isn't at fault.
 */
import { tmpdir } from "node:os";
import { dirname } from "node:path";
import { getOrInsert } from "../../base/get-or-insert";
import { whyProtocolIsUngradable } from "../candidate/for-labs";
import { labPart, protocolOfLab } from "../../course/registry";
import type { Role } from "../../engine/trace/event";
import { KitGap } from "../../base/fault";
import { describeFault } from "../../run/suite/suite";
import { whyUntestableInLab, gate, type GateResult } from "../../run/gate/gate";
import { WarmChecker } from "../../run/gate/warm-checker";
import { hasSpareMemory } from "../../run/limits";
import type { Program } from "../../engine/runtime/program";
import { hashCompiledProgram } from "../../run/gate/compiled-hash";
import type { FinishedPart } from "./grader";
import type { StagedSubmission } from "../candidate/staged-submission";
import { planForProgram, type LabPlan } from "../plan";
import type { LabGrade } from "../result";
import { programIdentityOf, findReusableResult, mergeRerunTests, type EarlierResult } from "./reuse";
import { faultGrade, NO_COST, runUnit, makeUngraded, unsupportedGrade, type UnitConditions } from "./unit";
import { WaitingChildren } from "./waiting-children";
import { detectLanguage } from "../../submission/sources";
import type { Language } from "../../submission/language";
import { controlReasonForProblems, ControlRuns } from "./control";

/** The number of compiled programs to cache. Normally only a long-running worker reaches this limit. */
const CACHED_PROGRAMS_MAX = 64;

/** Grades lab parts in child processes. It compiles and checks a submission once for each role (replica or service). */
export class LocalExecutor {
  private readonly compiledPrograms = new Map<string, Promise<GateResult>>();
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
   * @throws MachineError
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
   * @throws MachineError if any control run fails
   */
  async execute(
    staged: StagedSubmission,
    lab: LabPlan,
    earlier: readonly EarlierResult[] = [],
  ): Promise<FinishedPart | undefined> {
    await this.check(dirname(staged.impl));
    const unitRun = await this.grade(staged, lab, earlier);
    // A control run for another lab part may have failed in the meantime.
    await this.check(dirname(staged.impl));
    return unitRun;
  }

  /**
   * Compiles the submission, reuses what it can of an earlier result for the same program, and runs the remaining
   * tests.
   */
  private async grade(
    staged: StagedSubmission,
    shared: LabPlan,
    earlier: readonly EarlierResult[],
  ): Promise<FinishedPart | undefined> {
    const gateResult = await this.compileOrReject(staged, shared);
    if (this.conditions.signal.aborted) return undefined;
    if (!("program" in gateResult)) return { result: gateResult, cost: NO_COST };
    const lab = planForProgram(shared, hashCompiledProgram(gateResult.program));
    const reuse = findReusableResult(gateResult.program, lab, earlier);
    if (reuse === undefined) return this.run(staged, gateResult.program, lab);
    const { kept, rest } = reuse;
    if (rest.tests.length === 0) return { ...kept, cost: NO_COST };
    const rerun = await this.run(staged, gateResult.program, rest);
    return rerun && { ...mergeRerunTests(lab, kept, rerun), cost: rerun.cost };
  }

  /** Runs a lab part's tests. If the machine may have caused a failure, a control run must pass first. */
  private async run(
    { impl, hash }: StagedSubmission,
    program: Program,
    lab: LabPlan,
  ): Promise<FinishedPart | undefined> {
    const unitRun = await runUnit({ impl, hash }, program, lab, this.conditions, this.children);
    if (unitRun?.controlReason !== undefined)
      await this.controlsFor(detectLanguage(impl)).recheck(unitRun.controlReason, dirname(impl));
    // After a cancellation, the control run may not have finished, so the result can't be trusted.
    if (unitRun === undefined || this.conditions.signal.aborted) return undefined;
    return { result: unitRun.result, cost: unitRun.cost, program: programIdentityOf(unitRun, program) };
  }

  /**
   * Returns the compiled program, or the lab part's result if it can't run. An error here affects no other submission.
   */
  private async compileOrReject(staged: StagedSubmission, lab: LabPlan): Promise<{ program: Program } | LabGrade> {
    if (staged.problem !== undefined) return makeUngraded(lab, "rejected", staged.problem);
    try {
      const gateResult = await this.gate(staged, labPart(lab.lab).role, lab.protocol ?? protocolOfLab(lab.lab));
      if ("problems" in gateResult)
        return makeUngraded(lab, "rejected", "The code has errors, so no test was run.", gateResult.problems);
      const whyUnsupported = whyProtocolIsUngradable(lab.protocol) ?? whyUntestableInLab(gateResult.program, lab.lab);
      return whyUnsupported === undefined ? gateResult : unsupportedGrade(lab, whyUnsupported);
    } catch (error) {
      return error instanceof KitGap ? unsupportedGrade(lab, error.message) : faultGrade(lab, describeFault(error));
    }
  }

  /** Compiles and checks a submission, and caches the result. Errors aren't cached, because the machine may recover. */
  private gate(staged: StagedSubmission, role: Role, protocol: string): Promise<GateResult> {
    const key = `${role} ${protocol} ${staged.hash}`;
    const known = getOrInsert(this.compiledPrograms, key, () => this.compileWithControlRun(staged, role, protocol));
    known.catch(() => this.compiledPrograms.delete(key));
    for (const oldest of this.compiledPrograms.keys())
      if (this.compiledPrograms.size > CACHED_PROGRAMS_MAX) this.compiledPrograms.delete(oldest);
    return known;
  }

  /** Each language has its own control runs, so that one broken compiler doesn't block the other languages. */
  private controlsFor(language: Language | undefined): ControlRuns {
    return getOrInsert(this.controlsByLanguage, language, () => new ControlRuns({ ...this.conditions, language }));
  }

  private async compileWithControlRun(
    { impl, hash }: StagedSubmission,
    role: Role,
    protocol: string,
  ): Promise<GateResult> {
    const { confinement, signal } = this.conditions;
    const gateResult = await gate(impl, role, confinement, { protocol, checksum: hash, signal, checker: this.checker });
    if ("problems" in gateResult)
      await this.controlsFor(detectLanguage(impl)).recheck(
        controlReasonForProblems(gateResult.problems),
        dirname(impl),
      );
    return gateResult;
  }
}

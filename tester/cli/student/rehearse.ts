/**
 * `raftlab rehearse`: lets a student check that a pass wasn't luck. It makes the same runs as the grader would, in
 * several trials. Each trial uses a fresh salt (the secret from which the grader derives its seeds), and the command
 * stops at the first failure.
 */
import { sha256 } from "../../base/platform/sha256";
import { line, type Shown } from "../../base/text/shown";
import { partsNamed } from "../../course/choose-tests";
import { labPart, hiddenTestPoints } from "../../course/registry";
import type { Program } from "../../engine/runtime/program";
import { planHash } from "../../grade/plan";
import { warningsOfSuite, warningsParagraph } from "../../report/run-warnings";
import { createProgress } from "../../report/terminal/progress";
import { labName } from "../../report/terminal/test-lines";
import { SpareChildren } from "../../run/child/spare-children";
import { hashCompiledProgram } from "../../run/gate/compiled-hash";
import { gate } from "../../run/gate/gate";
import { chooseJobs } from "../../run/jobs";
import { kitHashes } from "../../run/kit-identity";
import { distinctWarnings, EXIT } from "../../run/outcome";
import { defaultConfinement } from "../../run/sandbox/sandbox";
import { exitCodeOf } from "../../run/verdict";
import { resolveProtocol } from "../choose-protocol";
import { chooseScope } from "../choose-scope";
import { checkLabsSupported, detectEdition, labsInEdition } from "../course-numbers";
import { interruptSignal } from "../interrupt";
import { createTerminalReport } from "../output";
import { paintOfOutput, print, say, sayWrapped, widthOfOutput } from "../say";
import { resolveSubmission } from "../submission";
import { FINISH_MS } from "./failure/find-counterexample";
import { loadRehearsal, nextKey, rehearsalFile, saveRehearsal, TRIALS } from "./rehearse/saved-rehearsal";
import { showStop } from "./rehearse/show-stop";
import { planTrial, runTrial, type TrialSetup } from "./rehearse/trial";

/** The raw command-line options of `raftlab rehearse`. */
interface RehearseOptions {
  impl: string;
  protocol?: string;
  jobs?: string;
}

/** Returns the exit code. */
export function rehearse(names: readonly string[], options: RehearseOptions): Promise<number> {
  return rehearseUntil(() => interruptSignal(FINISH_MS), names, options);
}

/** @param getStopSignal returns the signal that stops the trials. It is called once the code has compiled. */
export async function rehearseUntil(
  getStopSignal: () => AbortSignal,
  names: readonly string[],
  options: RehearseOptions,
): Promise<number> {
  chooseScope(options);
  const labs = chooseParts(names, options.impl);
  const protocol = resolveProtocol(labs, options);
  const impl = resolveSubmission(options.impl, protocol);
  const jobs = chooseJobs(options.jobs);
  const programs = await compileParts(labs, impl, protocol);
  if (programs === undefined) return EXIT.fail;
  const children = new SpareChildren(defaultConfinement());
  const shared = { impl, jobs, children, signal: getStopSignal() };
  try {
    for (const [lab, program] of programs) {
      const code = await rehearsePart(lab, { ...shared, program });
      if (code !== EXIT.pass) return code;
    }
    return EXIT.pass;
  } finally {
    children.close();
  }
}

function chooseParts(names: readonly string[], impl: string): string[] {
  const edition = detectEdition(impl);
  if (edition !== undefined) checkLabsSupported(names, impl, edition, "rehearse");
  return labsInEdition(
    edition,
    names.flatMap((name) => partsNamed(name.toLowerCase())),
  );
}

/** Returns each lab part's program. If the code has errors, prints them and returns undefined. */
async function compileParts(labs: string[], impl: string, protocol: string): Promise<Map<string, Program> | undefined> {
  const programs = new Map<string, Program>();
  for (const lab of labs) {
    const gated = await gate(impl, labPart(lab).role, defaultConfinement(), { protocol });
    if ("problems" in gated) {
      createTerminalReport(impl, { verbose: false }, { parts: 1, protocol }).problems(gated.problems);
      return undefined;
    }
    programs.set(lab, gated.program);
  }
  return programs;
}

/** Plays the trials that haven't passed yet. Returns the exit code. */
export async function rehearsePart(lab: string, setup: TrialSetup): Promise<number> {
  const file = rehearsalFile(setup.impl, lab);
  const rehearsal = loadRehearsal(file, hashRehearsalInputs(lab, setup.program));
  saveRehearsal(file, rehearsal);
  // A terminal has a progress bar. Elsewhere the opening line grows, so that a failure still fits on its screen.
  const hasBar = process.stderr.isTTY;
  print(line`${openingLine(lab, rehearsal.passed)}${hasBar ? ".\n" : ":"}`);
  while (rehearsal.passed < TRIALS) {
    const trial = line`Trial ${rehearsal.passed + 1} of ${TRIALS}`;
    if (!hasBar) print(line` ${rehearsal.passed + 1}`);
    const progress = createProgress(process.stderr, `in trial ${rehearsal.passed + 1}`);
    const suite = await runTrial(planTrial(lab, nextKey(rehearsal)), { ...setup, progress });
    const code = exitCodeOf(suite);
    if (code !== EXIT.pass) {
      if (!hasBar) say(line``);
      await showStop(trial, suite, setup);
      return code;
    }
    rehearsal.passed++;
    rehearsal.warnings = distinctWarnings([...(rehearsal.warnings ?? []), ...warningsOfSuite(suite)]);
    saveRehearsal(file, rehearsal);
  }
  if (!hasBar) say(line``);
  for (const text of warningsParagraph(rehearsal.warnings ?? [], setup.impl, widthOfOutput()))
    say(paintOfOutput().doubt(text));
  showPass(lab);
  return EXIT.pass;
}

/**
 * Returns a hash of everything that a rehearsal's result depends on. A plan made with a fixed key represents the
 * course's tests, seed counts and rules.
 */
function hashRehearsalInputs(lab: string, program: Program): string {
  const { kit, labs } = kitHashes();
  return sha256([hashCompiledProgram(program), kit, labs[lab].graded, planHash(planTrial(lab, Buffer.from(lab)))]);
}

function openingLine(lab: string, passed: number): Shown {
  const start = line`Rehearsing Lab ${labName(lab)}`;
  if (passed > 0) return line`${start} again, after ${passed} of ${TRIALS} trials passed`;
  return line`${start} in ${TRIALS} trials, each on new seeds`;
}

function showPass(lab: string): void {
  const passed = line`Lab ${labName(lab)} passed all ${TRIALS} trials.`;
  sayWrapped(line`${paintOfOutput().good(passed)} These tests are unlikely to fail in your grade.`);
  const hidden = hiddenTestPoints(lab);
  if (hidden > 0) sayWrapped(line`A rehearsal can't cover the hidden tests, which are worth ${hidden} of its points.`);
}

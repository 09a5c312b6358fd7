/**
 * `raftlab fixed`: checks whether the student's change to the code really fixed a failure, or only masked it. It
 * compares the program that failed, which is a saved or a graded one, with the current one, and runs the lab part's
 * tests on fresh seeds.
 */
import { checkEdit, type FixPlan } from "../../../extra-runs/search/fixed/with-programs";
import type { FixFinding, NoAnswer } from "../../../extra-runs/search/fixed/fix-check";
import type { Program } from "../../../engine/runtime/program";
import { renderProblems } from "../../../report/problems";
import { createProgress } from "../../../report/terminal/progress";
import { chooseJobs } from "../../../run/jobs";
import { EXIT, isHarmless } from "../../../run/outcome";
import { gate } from "../../../run/gate/gate";
import type { RunName } from "../../../course/run-name";
import { parseToken, tokenOf } from "../../../course/token";
import { chooseRun } from "../../choose";
import { interruptSignal } from "../../interrupt";
import { resolveEditedFiles } from "./edited-files";
import { renderAnswer, whyNoAnswer } from "./fixed-answer";
import { chooseFailure, saveLastShown, type FailureCommandOptions } from "./last-shown";
import { failuresFolder, saveFailure, loadSavedFailure, type SavedFailure } from "../../saved-failure";
import { saveRun } from "../../student-suite/saved-runs";
import { writeJson } from "../../output";
import { paintOfOutput, say, sayWrapped, widthOfOutput } from "../../say";
import { submissionFolder, type SubmissionOptions } from "../../submission";
import { saveLongToken } from "../../failure-files";

/** The raw command-line options of `raftlab fixed`. */
interface FixedOptions extends FailureCommandOptions {
  jobs?: string;
  json?: string;
}

/** Runs `raftlab fixed [TOKEN]`, and returns the exit code. */
export async function fixed(text: string | undefined, options: FixedOptions): Promise<number> {
  const failure = chooseFailure(text, options.impl);
  const { run, scenario } = chooseRun(failure.token);
  const token = tokenOf(run);
  const jobs = chooseJobs(options.jobs);
  const width = widthOfOutput();
  const programs = await loadPrograms({ ...options, impl: failure.impl }, run, scenario.role);
  if (programs === undefined) return EXIT.fail;
  const { impl, program, saved } = programs;
  const finding = await checkWithProgress(saved?.program, program, {
    failed: run,
    smaller: saved?.smaller === undefined ? undefined : parseToken(saved.smaller),
    seeds: { kind: "tier", tier: "grade" },
    jobs,
    signal: interruptSignal(),
    onCounterexample: (smaller, original) => {
      saveFailure(impl, { verdict: "fail", shown: { token }, smaller: { token: smaller } }, saved?.program);
      if (!isHarmless(original)) saveRun(impl, smaller);
    },
  });
  if (finding.answer === undefined) {
    sayWrapped(whyNoAnswer(finding));
    return finding.run?.verdict === "not-started" ? EXIT["not-started"] : EXIT.unknown;
  }
  // `shows` is a run that fails with the new code.
  if (finding.shows !== undefined) {
    saveLongToken(finding.shows.token, failuresFolder());
    // The run that still fails is the next one to fix. An unchanged failure keeps its saved code, and its smaller run.
    if (saved === undefined || finding.answer !== "unchanged")
      saveFailure(impl, { verdict: "fail", shown: finding.shows }, program);
    saveRun(impl, finding.shows.token);
    saveLastShown({ token: finding.shows.token, impl });
  }
  say(renderAnswer(finding, impl, saved?.program.hash === program.hash, width));
  writeJson(options.json, toJson(finding));
  return finding.shows === undefined ? EXIT.pass : EXIT.fail;
}

type Role = Parameters<typeof gate>[1];

interface Programs {
  /** The folder of the new code, and its program. */
  impl: string;
  program: Program;
  /** The code that failed, if it is known. */
  saved: Pick<SavedFailure, "program" | "smaller"> | undefined;
}

/** Returns undefined if some code has problems, which it prints. */
async function loadPrograms(options: SubmissionOptions, run: RunName, role?: Role): Promise<Programs | undefined> {
  const { edited } = options;
  const named = submissionFolder(options, run.protocol);
  const impl = edited === undefined ? named : resolveEditedFiles(edited, named, run.protocol);
  const program = await compile(impl, role, run.protocol);
  if (program === undefined) return undefined;
  if (edited === undefined) return { impl, program, saved: loadSavedFailure(impl, tokenOf(run)) };
  const graded = await compile(named, role, run.protocol);
  return graded && { impl, program, saved: { program: graded } };
}

/** Compiles and type-checks a folder's code, or else prints its problems. */
async function compile(impl: string, role: Role = "raft", protocol?: string): Promise<Program | undefined> {
  const compiled = await gate(impl, role, undefined, { protocol });
  if (!("problems" in compiled)) return compiled.program;
  say(renderProblems(compiled.problems, impl, paintOfOutput(), widthOfOutput()));
  return undefined;
}

async function checkWithProgress(
  before: Program | undefined,
  after: Program,
  plan: FixPlan,
): Promise<FixFinding | NoAnswer> {
  const search = createProgress(process.stderr, "(shrinking)");
  const runs = createProgress(process.stderr);
  try {
    return await checkEdit(before, after, {
      ...plan,
      shrinking: (share) => search.update(Math.round(100 * share), 100),
      progress: (done, total) => {
        search.clear();
        runs.update(done, total);
      },
    });
  } finally {
    search.clear();
    runs.clear();
  }
}

/**
 * Builds the `--json` output. `runsBefore` is always 1: it counts only the failed run. `failedBefore` is
 * 0 if that run was never seen to fail.
 */
function toJson({ answer, failed, shows, warned, runs }: FixFinding): unknown {
  return {
    format: "raftlab/fixed/1",
    token: failed.token,
    law: failed.violation?.law,
    answer,
    shows: shows && { token: shows.token, law: shows.violation?.law },
    warned,
    runs,
    runsBefore: 1,
    failedBefore: failed.verdict === "fail" ? 1 : 0,
  };
}

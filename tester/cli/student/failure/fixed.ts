import { checkEdit } from "../../../search/fixed/with-programs";
import type { FixFinding } from "../../../search/fixed/fix-check";
import { problemsText } from "../../../report/problems";
import { progressOn } from "../../../report/terminal/progress";
import { chooseJobs } from "../../../run/jobs";
import { EXIT } from "../../../run/outcome";
import { gate } from "../../../run/gate/gate";
import { parseToken, tokenOf } from "../../../course/token";
import { chooseRun } from "../../choose";
import { interruptSignal } from "../../interrupt";
import { answerText, whyNoAnswer } from "./fixed-answer";
import { chooseFailure, keepLastShown, type FailureAsked } from "./last-shown";
import { failuresFolder, keepFailure, keptFailure } from "../../kept-failure";
import { writeJson } from "../../output";
import { paintOfOutput, say, sayWrapped, widthOfOutput } from "../../say";
import { submissionFolder } from "../../submission";
import { keepToken } from "../../failure-files";

/** The raw command-line options of `raftlab fixed`. */
interface FixedOptions extends FailureAsked {
  jobs?: string;
  json?: string;
}

/** Runs `raftlab fixed [TOKEN]`, which checks whether an edit fixed the failure. Returns the exit code. */
export async function fixed(text: string | undefined, options: FixedOptions): Promise<number> {
  const failure = chooseFailure(text, options.impl);
  const { run, scenario } = chooseRun(failure.token);
  const token = tokenOf(run);
  const impl = submissionFolder({ ...options, impl: failure.impl }, run.protocol);
  const jobs = chooseJobs(options.jobs);
  const kept = keptFailure(token);
  const width = widthOfOutput();
  const gated = await gate(impl, scenario.role ?? "raft", undefined, { protocol: run.protocol });
  if ("problems" in gated) {
    say(problemsText(gated.problems, impl, paintOfOutput(), width));
    return EXIT.fail;
  }
  const { program } = gated;
  const progress = progressOn(process.stderr);
  const found = await checkEdit(kept?.program, program, {
    failed: run,
    smaller: kept?.smaller === undefined ? undefined : parseToken(kept.smaller),
    seeds: { kind: "tier", tier: "grade" },
    jobs,
    signal: interruptSignal(),
    progress: (done, total) => progress.update(done, total),
  }).finally(() => progress.clear());
  if (found.answer === undefined) {
    sayWrapped(whyNoAnswer(found));
    return found.run?.verdict === "not-started" ? EXIT["not-started"] : EXIT.unknown;
  }
  if (found.shows !== undefined) {
    keepToken(found.shows.token, failuresFolder());
    // The run that still fails is the next one to fix. An unchanged failure keeps its saved code, and its smaller run.
    if (kept === undefined || found.answer !== "unchanged")
      keepFailure({ verdict: "fail", shown: found.shows }, program);
    keepLastShown({ token: found.shows.token, impl });
  }
  say(answerText(found, impl, kept?.program.hash === program.hash, width));
  writeJson(options.json, jsonOf(found));
  return found.answer === "fixed" ? EXIT.pass : EXIT.fail;
}

/**
 * Builds the `--json` output. `runsBefore` is always 1: the old code is only tried on the failed run. `failedBefore` is
 * 0 if that run was never seen to fail.
 */
function jsonOf({ answer, failed, shows, runs }: FixFinding): unknown {
  return {
    format: "raftlab/fixed/1",
    token: failed.token,
    law: failed.violation?.law,
    answer,
    shows: shows && { token: shows.token, law: shows.violation?.law },
    runs,
    runsBefore: 1,
    failedBefore: failed.verdict === "fail" ? 1 : 0,
  };
}

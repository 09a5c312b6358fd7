import type { Finding } from "../../../search/fixed/fix-check";
import { keepToken } from "../../kept-token";
import { fitted } from "../../../report/terminal/fitted";
import { widthOf } from "../../../report/terminal/width";
import { progressOn } from "../../../report/terminal/progress";
import { EXIT } from "../../../run/outcome";
import { parseToken, tokenOf } from "../../../course/token";
import { line } from "../../../base/text/shown";
import { chooseRun } from "../../choose";
import { chooseJobs } from "../../../run/jobs";
import { compiledFor } from "../../compiled-program";
import { interruptSignal } from "../../interrupt";
import { answerText, whyNoAnswer } from "./fixed-answer";
import { failuresFolder, keptFailure } from "../../kept-failure";
import { writeAsked } from "../../output";
import { say } from "../../say";
import { submissionFolder, type SubmissionAsked } from "../../submission";
import { UsageError } from "../../../base/usage-error";
import { jsonFile } from "../../../base/text/json";
import { checkFix } from "../../../search/fixed/compare-programs";

/** Options of `raftlab fixed`, as typed. */
export interface FixedOptions extends SubmissionAsked {
  jobs?: string;
  json?: string;
}

/** `raftlab fixed TOKEN`: did the last edit fix this failure? @returns the exit code */
export async function fixed(text: string, options: FixedOptions): Promise<number> {
  const { run } = chooseRun(text);
  const token = tokenOf(run);
  const impl = submissionFolder(options, run.protocol);
  const jobs = chooseJobs(options.jobs);
  const kept = keptFailure(token);
  if (kept === undefined) {
    throw new UsageError(
      `The tester hasn't kept a failure of ${text}. Run the test or a replay with the code that fails. Then change it and ask again.`,
    );
  }
  const program = await compiledFor(run.lab, impl, run.protocol);
  if (program === undefined) return EXIT.fail;
  const smaller = kept.smaller === undefined ? undefined : parseToken(kept.smaller);
  const progress = progressOn(process.stderr);
  const width = widthOf(process.stdout, process.env);
  const programs = { before: kept.program, after: program };
  const found = await checkFix(programs, run, smaller, {
    jobs,
    signal: interruptSignal(),
    progress: (done, total) => progress.update(done, total),
  }).finally(() => progress.clear());
  if (found === undefined) {
    say(line`There is no answer: you stopped the command.`);
    return EXIT.unknown;
  }
  if (found.answer === undefined) {
    say(fitted(whyNoAnswer(found), width));
    return found.reply.outcome.verdict === "not-started" ? EXIT["not-started"] : EXIT.unknown;
  }
  if (found.shows !== undefined) keepToken(found.shows.outcome.token, failuresFolder());
  say(answerText(found, impl, kept.program.hash === program.hash, width));
  if (options.json !== undefined) writeAsked(options.json, jsonFile(jsonOf(found)));
  return found.answer === "fixed" ? EXIT.pass : EXIT.fail;
}

function jsonOf({ answer, failed, shows, runs, runsBefore, failedBefore }: Finding): unknown {
  const { token, violation } = failed.outcome;
  const shown = shows && { token: shows.outcome.token, law: shows.outcome.violation?.law };
  return {
    format: "raftlab/fixed/1",
    token,
    law: violation?.law,
    answer,
    shows: shown,
    runs,
    runsBefore,
    failedBefore,
  };
}

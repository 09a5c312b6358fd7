/** `raftlab search`: runs a guided search for failures for a given number of minutes, resuming the previous search. */
import { unique } from "../../base/lists";
import { counted } from "../../base/text/counted";
import { line, paragraph, shownLine, shownLines, type Shown } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import { fitToWidth } from "../../report/terminal/wrap";
import { createProgress } from "../../report/terminal/progress";
import { replayCommand } from "../../report/run-commands";
import { chooseJobs } from "../../run/jobs";
import { EXIT } from "../../run/outcome";
import { formatUnseen } from "../../run/thoroughness";
import { resolveProtocol } from "../choose-protocol";
import { chooseScenarios, labsIn } from "../../course/choose-tests";
import { compileOrReport } from "../compiled-program";
import { interruptSignal } from "../interrupt";
import { writeJson } from "../output";
import { say, widthOfOutput } from "../say";
import { submissionFolder, type SubmissionOptions } from "../submission";
import { searchGuided, type GuidedResult } from "../../extra-runs/search/guided";
import type { Suspicion } from "../../extra-runs/search/suspicions";
import { showFound } from "./failure/show-found";

export interface SearchOptions extends SubmissionOptions {
  minutes: string;
  jobs?: string;
  fresh?: boolean;
  json?: string;
}

export async function search(names: readonly string[], options: SearchOptions): Promise<number> {
  const minutes = Number(options.minutes);
  if (!(minutes > 0)) throw new UsageError(`--minutes takes a number above 0, not "${options.minutes}".`);
  const chosen = chooseScenarios(names);
  const protocol = resolveProtocol(labsIn(chosen), options);
  const roles = new Set(chosen.map(({ role = "raft" }) => role));
  if (roles.size > 1) throw new UsageError("Choose either Raft lab parts or key/value lab parts, not both.");
  const impl = submissionFolder(options, protocol);
  const program = await compileOrReport(chosen[0].lab, impl, protocol);
  if (program === undefined) return EXIT.fail;
  const progress = createProgress(process.stderr, "s");
  const signal = interruptSignal();
  const result = await searchGuided(program, chosen, {
    name: unique(names).join("+"),
    forMs: minutes * 60_000,
    jobs: chooseJobs(options.jobs),
    signal,
    isFresh: options.fresh ?? false,
    progress: (spentMs) => progress.update(Math.round(spentMs / 1_000), Math.round(minutes * 60)),
  }).finally(() => progress.clear());
  if (result.failed !== undefined) {
    await showFound(result.failed.outcome.token, impl);
    say(line``);
  }
  if (result.failed === undefined) for (const each of result.suspicions) say(suspicionText(each, impl));
  say(shownLines(summarizeSearch(result)));
  const { failed, ...figures } = result;
  const found = failed && { token: failed.outcome.token, law: failed.outcome.violation?.law };
  writeJson(options.json, { format: "raftlab/search/1", ...figures, found });
  if (failed !== undefined) return EXIT.fail;
  return result.unknown === 0 && !signal.aborted ? EXIT.pass : EXIT.unknown;
}

function suspicionText({ words, source, what, token }: Suspicion, impl: string): Shown {
  const rule = line`A run passed, but seems to contain a mistake (${shownLine(source)}): ${shownLine(words)}`;
  const description = fitToWidth(paragraph([rule, line`  ${shownLine(what)}`]), widthOfOutput());
  return line`${description}\n  ${replayCommand(token, impl)}\n`;
}

function summarizeSearch({ runs, situations, once, unseen, unknown, failed, branches }: GuidedResult): string {
  return [
    failed === undefined
      ? `No violation in ${counted(runs, "run")}${unknown > 0 ? `, ${unknown} of them without a verdict` : ""}.`
      : `The search ended after ${counted(runs, "run")}.`,
    `The runs covered ${branches.ran} of the program's ${branches.all} branches and functions.`,
    `They reached ${counted(situations, "distinct abstract state")}, ${once} of them only once.`,
    `About ${formatUnseen(unseen)} of the states in the next run would be new.`,
    "An abstract state is a summary of the servers' roles, terms and progress.",
  ].join("\n");
}

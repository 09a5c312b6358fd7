/** `raftlab hint` reruns a failure, and prints its next hint. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { fitToWidth } from "../../../report/terminal/wrap";
import { notStartedText } from "../../../report/terminal/not-started";
import { renderProblems } from "../../../report/problems";
import { npxReplayCommand } from "../../../report/run-commands";
import { EXIT } from "../../../run/outcome";
import { tokenOf } from "../../../course/token";
import { line, paragraph } from "../../../base/text/shown";
import { UsageError } from "../../../base/usage-error";
import { rerunInChild } from "../../rerun";
import { chooseRepeatableRun } from "../../choose";
import { nameRunAsSubject } from "./fixed-answer";
import { computeHints, type Hints } from "./hints";
import { chooseFailure, type FailureCommandOptions } from "./last-shown";
import { adjustAuditForPrints } from "./moved-audits";
import { paintOfOutput, say, sayWrapped, widthOfOutput } from "../../say";
import { submissionFolder } from "../../submission";
import { HUNT_FILE } from "../../../engine/runtime/entries";
import { areHintsAllowed, HINTS_FILE, takeHint } from "./taken-hints";
import { detectLanguage } from "../../../submission/sources";
import { withRunReport } from "../../../explain/explain";

const NO_HINTS_MESSAGE = line`The tester has no hints beyond what the failure report already says.`;

/** Takes one more hint, and prints it after those that the student has already seen. */
function printHints(token: string, impl: string, { rule, hints, event }: Hints): void {
  const taken = takeHint(token, rule, hints.length) + 1;
  const isLast = taken >= hints.length;
  sayWrapped(
    paragraph(hints.slice(0, taken).flatMap((hint, i) => [line`Hint ${i + 1} of ${hints.length}:`, ...hint, line``])),
  );
  // The debugger supports only TypeScript, so for other languages suggest the log.
  const [advice, option] =
    detectLanguage(impl) !== undefined
      ? [line`Print the server's state at the failure, and read it in the log:`, line`--log`]
      : [line`A debugger can stop at the failure, as docs/students/debugging.md shows:`, line`--break ${event}`];
  const closing = isLast
    ? line`There are no more hints. ${advice}`
    : line`For the next hint, run the same command again. ${HINTS_FILE} counts your hints.`;
  const command = isLast ? [line`  ${npxReplayCommand(token, impl)} ${option}`] : [];
  say(paragraph([fitToWidth(closing, widthOfOutput()), ...command]));
}

export async function hint(text: string | undefined, options: FailureCommandOptions): Promise<number> {
  if (!areHintsAllowed())
    throw new UsageError("Your course doesn't allow hints. The pages in docs/students/ explain how to find a bug.");
  const failure = chooseFailure(text, options.impl);
  const named = chooseRepeatableRun(failure.token);
  const impl = submissionFolder(failure, named.run.protocol);
  if (existsSync(join(impl, HUNT_FILE)))
    throw new UsageError(`${impl} is a bug hunt (it contains ${HUNT_FILE}), and bug hunts have no hints.`);
  const chosen = await adjustAuditForPrints(named, impl);
  const token = tokenOf(chosen.run);
  const { problems, scenarios } = await rerunInChild(chosen, impl, "failed");
  if (problems.length > 0) {
    say(renderProblems(problems, impl, paintOfOutput(), widthOfOutput()));
    return EXIT.fail;
  }
  const [{ verdict, shown: run }] = scenarios;
  if (verdict === "not-started" && run?.violation !== undefined) {
    say(notStartedText(run.violation, impl, paintOfOutput(), widthOfOutput()));
    return EXIT[verdict];
  }
  if (verdict !== "fail" || run === undefined) {
    sayWrapped(line`${nameRunAsSubject({ ...chosen.run, token })} doesn't fail now, so there is no hint.`);
    return EXIT[verdict];
  }
  const hints = computeHints(withRunReport(scenarios[0]));
  if (hints === undefined || hints.hints.length === 0) sayWrapped(NO_HINTS_MESSAGE);
  else printHints(token, impl, hints);
  return EXIT.pass;
}

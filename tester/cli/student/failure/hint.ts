import { existsSync } from "node:fs";
import { join } from "node:path";
import { notStartedText } from "../../../report/terminal/not-started";
import { pathIn } from "../../../report/source-lines";
import { problemsText } from "../../../report/problems";
import { fitted } from "../../../report/terminal/fitted";
import { EXIT, type RunOutcome } from "../../../run/outcome";
import { tokenOf } from "../../../course/token";
import { joined, line, paragraph, shownLine, type Shown } from "../../../base/text/shown";
import { runAgain } from "../../rerun";
import { chooseRun } from "../../choose";
import { changesOf, fieldsOf } from "./hinted-fields";
import { paintOfOutput, say, widthOfOutput } from "../../say";
import { submissionFolder, type SubmissionAsked } from "../../submission";
import { HUNT_FILE } from "../../../engine/realm/entries";
import { areHintsAllowed, HINTS_FILE, takeHint } from "./taken-hints";
import { UsageError } from "../../../base/usage-error";
import { serviceFiles } from "../../../course/roles";
import { replayCommand } from "../../../report/run-commands";
import { languageIn, Sources } from "../../../submission/sources";
import type { SubmittedFile } from "../../../submission/take";
import { explain } from "../../../explain/explain";

/** The hints for a failure, for `raftlab hint`. */
interface Hints {
  /** The name of the rule that was broken first. */
  rule: string;
  /** The lines that the failure report already shows about the broken rule. They don't count as a hint. */
  known: Shown[];
  /** The number of the event at which the rule is broken. */
  event: number;
  /** The hints that go beyond the failure report, vaguest first. */
  hints: Shown[];
}

/** Returns the hints: the relevant fields, then the lines that change them. Returns undefined unless the diagnosis is certain. */
export function hintsFor(
  run: RunOutcome,
  trace: string | undefined,
  files: readonly SubmittedFile[],
): Hints | undefined {
  const { diagnosis, failure } = explain({ shown: run, trace });
  if (diagnosis === undefined || failure?.origin?.isCertain !== true) return undefined;
  const [{ rule }] = diagnosis.broken;
  const { at, what, n } = failure.origin;
  const known = [failure.rule, line`  ${at}  ${what}.`, failure.readAgain].filter((text) => text.length > 0);
  const fields = fieldsOf(rule);
  const places = changesOf(fields, files).map(shownLine);
  const hints = [
    line`Find every place in your code that reads or changes: ${joined(fields.map(shownLine), ", ")}.`,
    line`Check the conditions under which these lines run, and whether a line is missing: ${joined(places, ", ")}.`,
  ];
  return { rule, known, event: n, hints: hints.slice(0, Math.sign(fields.length) + Math.sign(places.length)) };
}

function printHints(token: string, impl: string, { rule, known, event, hints }: Hints): void {
  const before = takeHint(token, rule, hints.length);
  const told = hints.slice(0, before + 1).map((hint, i) => line`Hint ${i + 1} of ${hints.length}:  ${hint}`);
  const isLast = before + 1 >= hints.length;
  const none =
    hints.length === 0
      ? line`The tester has nothing to add, so this doesn't count as a hint.`
      : line`There are no more hints.`;
  // The debugger supports only TypeScript, so for other languages suggest the log.
  const [advice, option] =
    languageIn(impl) !== undefined
      ? [line`Print the server's state at that event, and read it in the log:`, line`--log`]
      : [line`A debugger can stop at this event, as docs/students/debugging.md shows:`, line`--break ${event}`];
  const closing = isLast
    ? line`${none} ${advice}`
    : line`For the next hint, run the same command again. ${HINTS_FILE} counts your hints.`;
  const lines = [...known, line``, ...told, ...(told.length > 0 ? [line``] : []), closing];
  const command = isLast ? [line`  ${replayCommand(token, impl)} ${option}`] : [];
  say(paragraph([...lines.map((text) => fitted(text, widthOfOutput())), ...command]));
}

export async function hint(text: string, options: SubmissionAsked): Promise<number> {
  if (!areHintsAllowed())
    throw new UsageError("Your course doesn't allow hints. docs/students/debugging.md explains how to find a bug.");
  const chosen = chooseRun(text);
  const token = tokenOf(chosen.run);
  const impl = submissionFolder(options, chosen.run.protocol);
  if (existsSync(join(impl, HUNT_FILE)))
    throw new UsageError(`${impl} is a bug hunt (it contains ${HUNT_FILE}), and bug hunts have no hints.`);
  const { problems, scenarios } = await runAgain(chosen, impl);
  if (problems.length > 0) {
    say(problemsText(problems, impl, paintOfOutput(), widthOfOutput()));
    return EXIT.fail;
  }
  const [{ verdict, shown: run, trace }] = scenarios;
  if (verdict === "not-started" && run?.violation !== undefined) {
    say(notStartedText(run.violation, impl, paintOfOutput(), widthOfOutput()));
    return EXIT[verdict];
  }
  if (verdict !== "fail" || run === undefined) {
    say(fitted(line`${shownLine(token)} doesn't fail now, so there is no hint.`, widthOfOutput()));
    return EXIT[verdict];
  }
  const hints = hintsFor(run, trace, new Sources(impl, undefined, serviceFiles()).files);
  if (hints === undefined) say(fitted(withoutHint(run, impl), widthOfOutput()));
  else printHints(token, impl, hints);
  return EXIT.pass;
}

/** Returns advice for a failure whose cause the tester isn't sure of. */
function withoutHint({ violation }: RunOutcome, impl: string): Shown {
  const place = /([\w./-]+:\d+:\d+)\)?$/.exec(violation?.frames[0] ?? "")?.[1];
  return place === undefined
    ? line`The tester isn't sure what went wrong first, so it has no hint. Replay the run, and read what each server did before it failed.`
    : line`Start at the line in your code where the run ended: ${pathIn(impl, place)}`;
}

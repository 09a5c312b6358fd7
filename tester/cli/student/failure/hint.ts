import { existsSync } from "node:fs";
import { join } from "node:path";
import { notStartedText } from "../../../report/terminal/not-started";
import { pathIn } from "../../../report/source-lines";
import { problemsText } from "../../../report/problems";
import { fitted } from "../../../report/terminal/fitted";
import { widthOf } from "../../../report/terminal/width";
import { EXIT, type RunOutcome } from "../../../run/outcome";
import { tokenOf } from "../../../course/token";
import { joined, line, paragraph, shown, shownLine, type Shown } from "../../../base/text/shown";
import { runAgain } from "../../rerun";
import { chooseRun } from "../../choose";
import { fieldsOf } from "./hinted-fields";
import { paintOfOutput, say } from "../../say";
import { submissionFolder, type SubmissionAsked } from "../../submission";
import { HUNT_FILE } from "../../../engine/realm/entries";
import { areHintsAllowed, HINTS_FILE, takeHint } from "./taken-hints";
import { UsageError } from "../../../base/usage-error";
import { explain } from "../../../explain/explain";

/** What can be said of a failure, the vaguest first. */
interface Hints {
  /** The name of the rule that was broken first. */
  rule: string;
  hints: Shown[];
}

/** Rule, section, event, field. `undefined` where the events of the run don't prove which rule was broken first. */
export function hintsFor(run: RunOutcome, trace: string | undefined): Hints | undefined {
  const { diagnosis, failure } = explain({ shown: run, trace });
  if (diagnosis === undefined || failure?.origin?.isCertain !== true) return undefined;
  const [{ rule, words, source }] = diagnosis.broken;
  const sections = [source, diagnosis.readAgain].filter((text) => text !== "").map(shown);
  const fields = fieldsOf(rule).map((name) => shownLine(name));
  const hints = [line`Some server breaks this rule: ${shown(words)}.`];
  if (sections.length > 0) hints.push(line`Read this again: ${joined(sections, " and ")}.`);
  hints.push(line`Here the rule is broken: ${failure.origin.at}  ${failure.origin.what}.`);
  if (fields.length > 0)
    hints.push(line`Find every place in your code that reads or changes this: ${joined(fields, ", ")}.`);
  return { rule, hints };
}

/** The hints that were taken, and a new one. */
function tell(token: string, { rule, hints }: Hints): void {
  const before = takeHint(token, rule, hints.length);
  const told = hints
    .slice(0, before + 1)
    .map((hint, i) => fitted(line`Hint ${i + 1} of ${hints.length}:  ${hint}`, width()));
  const closing =
    before + 1 < hints.length
      ? line`For the next hint, give the same command again. ${HINTS_FILE} counts your hints.`
      : line`There are no more hints about this failure.`;
  say(paragraph([...told, line``, fitted(closing, width())]));
}

/** `raftlab hint TOKEN`: one more hint about a failure. @returns the exit code */
export async function hint(text: string, options: SubmissionAsked): Promise<number> {
  if (!areHintsAllowed())
    throw new UsageError("Your course doesn't allow hints. docs/students/debugging.md says how to find a bug.");
  const chosen = chooseRun(text);
  const token = tokenOf(chosen.run);
  const impl = submissionFolder(options, chosen.run.protocol);
  if (existsSync(join(impl, HUNT_FILE)))
    throw new UsageError(`${impl} has a ${HUNT_FILE}: it is a bug hunt, and there are no hints about it.`);
  const { problems, scenarios } = await runAgain(chosen, impl);
  if (problems.length > 0) {
    say(problemsText(problems, impl, paintOfOutput(), width()));
    return EXIT.fail;
  }
  const [{ verdict, shown: run, trace }] = scenarios;
  if (verdict === "not-started" && run?.violation !== undefined) {
    say(notStartedText(run.violation, impl, paintOfOutput(), width()));
    return EXIT[verdict];
  }
  if (verdict !== "fail" || run === undefined) {
    say(fitted(line`${shownLine(token)} doesn't fail now, so there is no hint.`, width()));
    return EXIT[verdict];
  }
  const hints = hintsFor(run, trace);
  if (hints === undefined) say(fitted(withoutHint(run, impl), width()));
  else tell(token, hints);
  return EXIT.pass;
}

function width(): number {
  return widthOf(process.stdout, process.env);
}

/** What to do where the tester has nothing certain to say. */
function withoutHint({ violation }: RunOutcome, impl: string): Shown {
  const place = /([\w./-]+:\d+:\d+)\)?$/.exec(violation?.frames[0] ?? "")?.[1];
  return place === undefined
    ? line`The tester isn't certain which rule was broken first, so it has no hint. Replay the run, and read what each server did before it failed.`
    : line`The failure names the line in your code where the run ended. Begin there: ${pathIn(impl, place)}`;
}

/**
 * The messages of `raftlab fixed`, which compares the code before and after the student edited it, to say whether a
 * failure is really fixed or only masked.
 *
 * Three runs matter here. `failed` is the original failure, with the old code. `now` is the same run with the new code.
 * `shows` is a run, if any, that fails with the new code. A law is an invariant that the tester checks. A
 * counterexample is a shrunk failure, whose token holds a list of steps in its `edits`. A harmless run breaks a law,
 * but only gives a warning.
 */
import { counted } from "../../../base/text/counted";
import { line, paragraph, shownLine, type Shown } from "../../../base/text/shown";
import { findStepList } from "../../../engine/trace/edit";
import type { Doubt } from "../../../extra-runs/search/fixed/doubt";
import type { FixFinding, NoAnswer } from "../../../extra-runs/search/fixed/fix-check";
import { REPEATS_RULE } from "../../../report/harm-note";
import { wrapHanging } from "../../../report/terminal/wrap";
import { labName } from "../../../report/terminal/test-lines";
import { replayCommand } from "../../../report/run-commands";
import { isOwnError } from "../../../run/order/simplicity";
import { isHarmless, type RunOutcome } from "../../../run/outcome";

/** Names a run at the start of a sentence. A counterexample's token is too long for that. */
export function nameRunAsSubject({ token, edits }: Pick<RunOutcome, "token" | "edits">): Shown {
  return findStepList(edits) === undefined ? shownLine(token) : line`The counterexample`;
}

/** Names a run that fails, after a clause about the original one. */
function nameOtherRun(run: RunOutcome, failed: RunOutcome): Shown {
  if (findStepList(run.edits) === undefined) return shownLine(run.token);
  return run.edits === failed.edits ? line`with seed ${run.seed} it` : line`its counterexample`;
}

/** The reasons why passing runs may still not prove that the bug is fixed. */
const DOUBTS: Readonly<Record<Doubt, Shown>> = {
  "steps skipped": line`But some steps of the counterexample no longer apply, so your code may not have reached the state in which it failed. A real fix often has this effect, because the later steps depended on the mistake. So does an edit that only avoids the situation.`,
  "by luck": line`But your old code also passes the counterexample with most seeds, so a change of timing may be enough to pass it.`,
  "none found": line`But the tester found no counterexample for this failure, and a change of timing may be enough to pass one run.`,
};

function describeDoubt(run: RunOutcome, doubt: Doubt, runWithNewCode?: RunOutcome): Shown {
  const also = doubt === "none found" || findStepList(run.edits) !== undefined ? "" : "its counterexample and ";
  const passes =
    runWithNewCode && isHarmless(runWithNewCode)
      ? "only gives a warning now. Your code passes"
      : "passes now, and so do";
  return paragraph([
    line`Nothing fails, but the tester can't tell whether the bug is fixed.`,
    line`${nameRunAsSubject(run)} ${passes} ${also}all tests of Lab ${labName(run.lab)} on fresh seeds. ${DOUBTS[doubt]}`,
    line`If your edit corrects the mistake that the failure showed, you can go on.`,
  ]);
}

/** The message for a token whose stalls (injected delays of one thread) didn't happen in the replay. */
export function describeMissedStalls(token: string): Shown {
  return line`No result: ${shownLine(token)} lists delays that didn't happen, so this isn't the run that failed. Your code has changed, or the token is from an older tester. Run the test again.`;
}

/** Explains why the command has no verdict. `run` is the run that prevents one, and is absent after Ctrl-C. */
export function whyNoAnswer({ run, now, why }: NoAnswer): Shown {
  if (run === undefined) return line`No result: you stopped the command.`;
  if (why === "steps skipped" || why === "by luck" || why === "none found") return describeDoubt(run, why, now);
  const token = nameRunAsSubject(run);
  const reason = shownLine(run.reason ?? "");
  if (why === "other stalls") return describeMissedStalls(run.token);
  if (why === "passed before" && run.verdict === "unknown")
    return line`${token} has no verdict with the old code. ${reason}`;
  if (why === "passed before") return line`${token} also passes with the old code, so there is nothing to compare.`;
  if (why === "no failure seen")
    return line`${token} passes, and so do all tests of Lab ${labName(run.lab)}. But the tester has no saved code that fails this run, so it can't say that your edit fixed anything. To compare, first replay the run with the old code in this folder.`;
  if (run.verdict === "not-started") return line`No result: ${token} reaches code that isn't written yet.`;
  return line`No result: ${token} has no verdict with the new code. ${reason}`;
}

/**
 * Formats the verdict: a heading, an explanation, and a command that replays a run that still breaks a law.
 *
 * @param isSameCode whether the program is identical to the one that failed
 */
export function renderAnswer(found: FixFinding, impl: string, isSameCode: boolean, width = Infinity): Shown {
  const { answer, shows, isSameCause } = found;
  // "Masked" claims that the old bug is still there, so it is said only if the other run provably has the same cause.
  const head = answer === "masked" && !isSameCause ? line`Still failing.` : line`${HEADINGS[answer]}`;
  const lines = [head, wrapHanging(line`  ${explainAnswer(found)}`, width, 2)];
  if (isSameCode) lines.push(line`  The code is the same as when it failed.`);
  else if (answer === "unchanged")
    lines.push(line`  Several mistakes can break one law, so see what the replay says now.`);
  const token = shows?.token ?? found.warned;
  if (token !== undefined) lines.push(line``, line`  Replay:    ${replayCommand(token, impl)}`);
  return paragraph(lines);
}

const HEADINGS = {
  fixed: "Fixed.",
  masked: "Masked, not fixed.",
  unchanged: "Still failing.",
  "broken elsewhere": "Broken elsewhere.",
  warning: "Only a warning.",
} as const;

/** Describes a failure that isn't the original one. */
function describeOtherFailure(run: RunOutcome, failed: RunOutcome): Record<"how" | "difference", Shown> {
  if (run.violation?.law !== failed.violation?.law)
    return { how: line`breaks another law`, difference: line`${brokenLawTitle(run)}. No run had the original failure` };
  // The law is the same, but the student's code raised an error of its own, so quote that error.
  if (isOwnError(run)) {
    const what = shownLine(run.violation!.what.replace(/\.$/, ""));
    return { how: line`fails with another error`, difference: line`${what}. No run had the original error` };
  }
  return {
    how: line`fails for another reason`,
    difference: line`${brokenLawTitle(run)}. No run showed the original mistake`,
  };
}

function explainAnswer({ answer, failed, now, shows, isSameCause, runs, counterexample }: FixFinding): Shown {
  const token = nameRunAsSubject(failed);
  // If `now` has other edits, the original run passed, and an extra run that adds faults to it failed in its place.
  const isPassing = now.verdict === "pass" || now.edits !== failed.edits;
  const how = isHarmless(now) ? line`only gives a warning` : describeOtherFailure(now, failed).how;
  const originalRunClause = isPassing ? line`${token} passes now` : line`${token} ${how} now`;
  switch (answer) {
    case "unchanged":
      return line`${token} still breaks the same law: ${brokenLawTitle(failed)}.`;
    case "masked": {
      const other = nameOtherRun(shows!, failed);
      const law = brokenLawTitle(shows!);
      return isSameCause
        ? line`${originalRunClause}, but ${other} has the same mistake, and breaks the same law: ${law}.`
        : line`${originalRunClause}, but ${other} breaks a law: ${law}. The tester can't tell whether this is the same bug or another.`;
    }
    case "broken elsewhere": {
      const { how, difference } = describeOtherFailure(shows!, failed);
      const other =
        shows === now && !isPassing
          ? originalRunClause
          : line`${originalRunClause}, but ${nameOtherRun(shows!, failed)} ${how}`;
      return line`${other}: ${difference}, but the new failure may hide the old one. Fix this failure next.`;
    }
    case "warning":
      return line`A run still breaks this law: ${brokenLawTitle(failed)}. But the tester sees no harm in it, and all tests of Lab ${labName(failed.lab)} pass on fresh seeds. ${REPEATS_RULE}`;
    case "fixed": {
      const tests = line`All tests of Lab ${labName(failed.lab)} pass on fresh seeds (${counted(runs, "run")} in total).`;
      if (counterexample === undefined)
        return line`${originalRunClause}. ${tests} This kind of failure has no counterexample, so these runs are the only evidence.`;
      const also = counterexample.edits === failed.edits ? "" : ", and so does its counterexample";
      return line`${originalRunClause}${also}. Its steps still apply. ${tests}`;
    }
  }
}

function brokenLawTitle({ violation, verdict }: RunOutcome): Shown {
  return shownLine(violation?.title ?? verdict);
}

/** The messages of `raftlab fixed`, which compares the code before and after an edit. */
import { counted } from "../../../base/text/counted";
import { line, paragraph, shownLine, type Shown } from "../../../base/text/shown";
import type { FixFinding, NoAnswer } from "../../../search/fixed/fix-check";
import { wrapHanging } from "../../../report/terminal/wrap";
import { labName } from "../../../report/terminal/test-lines";
import { replayCommand } from "../../../report/run-commands";
import { isOwnError } from "../../../run/order/simplicity";
import type { RunOutcome } from "../../../run/outcome";

export function otherStallsText(token: string): Shown {
  return line`No result: ${shownLine(token)} lists stalls that didn't happen, so this isn't the run that failed. Your code has changed, or the token is from an older tester. Run the test again.`;
}

export function whyNoAnswer({ run, why }: NoAnswer): Shown {
  if (run === undefined) return line`No result: you stopped the command.`;
  const token = shownLine(run.token);
  const reason = shownLine(run.reason ?? "");
  if (why === "other stalls") return otherStallsText(run.token);
  if (why === "passed before" && run.verdict === "unknown")
    return line`${token} has no verdict with the old code. ${reason}`;
  if (why === "passed before") return line`${token} also passes with the old code, so there is nothing to compare.`;
  if (why === "no failure seen")
    return line`${token} passes, and so do similar runs and all tests of Lab ${labName(run.lab)}. But the tester has no saved code that fails this run, so it can't say that your edit fixed anything.`;
  if (run.verdict === "not-started") return line`No result: ${token} reaches code that isn't written yet.`;
  return line`No result: ${token} has no verdict with the new code. ${reason}`;
}

export function answerText(found: FixFinding, impl: string, isSameCode: boolean, width = Infinity): Shown {
  const { answer, shows, isSameCause } = found;
  const head = answer === "masked" && !isSameCause ? line`Still failing.` : line`${HEAD[answer]}`;
  const lines = [head, wrapHanging(line`  ${sentenceFor(found)}`, width, 2)];
  if (isSameCode) lines.push(line`  The code is the same as when it failed.`);
  if (shows !== undefined) lines.push(line``, line`  Replay:    ${replayCommand(shows.token, impl)}`);
  return paragraph(lines);
}

const HEAD = {
  fixed: "Fixed.",
  masked: "Masked, not fixed.",
  unchanged: "Unchanged.",
  "broken elsewhere": "Broken elsewhere.",
} as const;

/** Describes a failure that isn't the original one. */
function otherFailure(run: RunOutcome, failed: RunOutcome): Record<"how" | "difference", Shown> {
  if (run.violation?.law !== failed.violation?.law)
    return { how: line`breaks another law`, difference: line`${titleIn(run)}. No run had the original failure` };
  if (isOwnError(run)) {
    const what = shownLine(run.violation!.what.replace(/\.$/, ""));
    return { how: line`fails with another error`, difference: line`${what}. No run had the original error` };
  }
  return { how: line`fails for another reason`, difference: line`${titleIn(run)}. No run showed the original mistake` };
}

function sentenceFor({ answer, failed, now, shows, isSameCause, runs }: FixFinding): Shown {
  const token = shownLine(failed.token);
  const isPassing = now.verdict === "pass" || now.edits !== failed.edits;
  const state = isPassing ? line`${token} passes now` : line`${token} ${otherFailure(now, failed).how} now`;
  switch (answer) {
    case "unchanged":
      return line`${token} still breaks the same law: ${titleIn(failed)}.`;
    case "masked": {
      const other = shownLine(shows!.token);
      const law = titleIn(shows!);
      return isSameCause
        ? line`${state}, but ${other} has the same mistake, and breaks the same law: ${law}.`
        : line`${state}, but ${other} breaks a law: ${law}. The tester can't tell whether this is the same bug or another.`;
    }
    case "broken elsewhere": {
      const { how, difference } = otherFailure(shows!, failed);
      const other = shows === now && !isPassing ? state : line`${state}, but ${shownLine(shows!.token)} ${how}`;
      return line`${other}: ${difference}, but the new failure may hide the old one. Fix this failure next.`;
    }
    case "fixed":
      return line`${state}. No similar run fails, and all tests of Lab ${labName(failed.lab)} pass with as many seeds as grading uses (${counted(runs, "run")} in total).`;
  }
}

function titleIn({ violation, verdict }: RunOutcome): Shown {
  return shownLine(violation?.title ?? verdict);
}

/** The messages of `raftlab fixed`, which compares the code before and after an edit. */
import { counted } from "../../../base/text/counted";
import type { Finding, NoAnswer } from "../../../search/fixed/fix-check";
import { hung } from "../../../report/terminal/fitted";
import { labName } from "../../../report/terminal/test-lines";
import { replayCommand } from "../../../report/run-commands";
import type { RunOutcome } from "../../../run/outcome";
import { line, paragraph, shownLine, type Shown } from "../../../base/text/shown";

export function whyNoAnswer({ run, why }: NoAnswer): Shown {
  if (run === undefined) return line`No result: you stopped the command.`;
  const [token, reason] = [shownLine(run.token), shownLine(run.reason ?? "")];
  if (why === "passed before" && run.verdict === "unknown")
    return line`${token} has no verdict with the old code. ${reason}`;
  if (why === "passed before") return line`${token} also passes with the old code, so there is nothing to compare.`;
  if (run.verdict === "not-started") return line`No result: ${token} reaches code that isn't written yet.`;
  return line`No result: ${token} has no verdict with the new code. ${reason}`;
}

export function answerText(found: Finding, impl: string, isSameCode: boolean, width = Infinity): Shown {
  const { answer, shows } = found;
  const lines = [line`${HEAD[answer]}`, hung(line`  ${sentenceFor(found)}`, width, 2)];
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

function sentenceFor({ answer, failed, now, shows, runs }: Finding): Shown {
  const [token, law] = [shownLine(failed.token), titleIn(failed)];
  const isPassing = now.verdict === "pass" || now.edits !== failed.edits;
  const isSameLaw = (run: RunOutcome): boolean => run.violation?.law === failed.violation?.law;
  const fails = (run: RunOutcome): Shown =>
    isSameLaw(run) ? line`fails with another error` : line`breaks another law`;
  const state = isPassing ? line`${token} passes now` : line`${token} ${fails(now)} now`;
  switch (answer) {
    case "unchanged":
      return line`${token} still breaks the same law: ${law}.`;
    case "masked":
      return line`${state}, but ${shownLine(shows!.token)} still breaks the same law: ${law}.`;
    case "broken elsewhere": {
      const other = shows === now ? state : line`${state}, but ${shownLine(shows!.token)} ${fails(shows!)}`;
      const difference = isSameLaw(shows!)
        ? line`${shownLine(shows!.violation!.what.replace(/\.$/, ""))}. No run had the original error`
        : line`${titleIn(shows!)}. No run broke the original law (${law})`;
      return line`${other}: ${difference}, but the new failure may hide the old one. Fix this failure next.`;
    }
    case "fixed":
      return line`${state}. No similar run fails, and all tests of Lab ${labName(failed.lab)} pass with as many seeds as grading uses (${counted(runs, "run")} in total).`;
  }
}

function titleIn({ violation, verdict }: RunOutcome): Shown {
  return shownLine(violation?.title ?? verdict);
}

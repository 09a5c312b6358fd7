/** What `raftlab fixed` says of the code before and after an edit. */
import { CREDIBLE, type Finding, type NoAnswer } from "../../../search/fixed/fix-check";
import { hung } from "../../../report/terminal/fitted";
import { plural } from "../../../report/terminal/test-lines";
import { replayCommand } from "../../../report/run-commands";
import type { RunReply } from "../../../run/child/child-messages";
import { line, paragraph, shownLine, type Shown } from "../../../base/text/shown";

export function whyNoAnswer({ reply: { outcome }, why }: NoAnswer): Shown {
  const token = shownLine(outcome.token);
  if (why === "passed before" && outcome.verdict === "unknown")
    return line`${token} has no verdict with the old code. ${shownLine(outcome.reason ?? "")}`;
  if (why === "passed before") return line`${token} also passes with the old code, so there is nothing to compare.`;
  if (why === "too few runs")
    return line`${token} no longer fails as before, but the command ended before it had tried enough similar runs.`;
  if (outcome.verdict === "not-started") return line`${token} reaches code that isn't written yet.`;
  return line`${token} has no verdict with the new code. ${shownLine(outcome.reason ?? "")}`;
}

/** The answer in a word, what it rests on, and the run that shows it. */
export function answerText(found: Finding, impl: string, isSameCode: boolean, width = Infinity): Shown {
  const { answer, failed, shows } = found;
  const token = shownLine(failed.outcome.token);
  const head = answer === "fixed" && isDoubtful(found) ? "Perhaps fixed." : HEAD[answer];
  const lines = [line`${head}`, hung(line`  ${sentenceFor(found, token)}`, width, 2)];
  if (isSameCode) lines.push(line`  The code is the same as when it failed.`);
  if (shows !== undefined) lines.push(line``, line`  Replay:    ${replayCommand(shows.outcome.token, impl)}`);
  return paragraph(lines);
}

const HEAD = {
  fixed: "Fixed.",
  masked: "Masked, not fixed.",
  unchanged: "Unchanged.",
  "broken elsewhere": "Broken elsewhere.",
} as const;

/** Whether a failure that is gone was seen so few times that this may be luck. */
function isDoubtful({ failedBefore }: Finding): boolean {
  return failedBefore < CREDIBLE;
}

function sentenceFor(found: Finding, token: Shown): Shown {
  const { answer, runs, runsBefore, failedBefore, showsBefore } = found;
  const law = titleIn(found.failed);
  switch (answer) {
    case "unchanged":
      return line`${token} still breaks the same law: ${law}.`;
    case "masked":
      return line`${token} passes now, but a similar run still fails: ${titleIn(found.shows!)}.`;
    case "broken elsewhere": {
      const before = showsBefore?.outcome.verdict === "pass" ? "passes" : "fails";
      return line`${token} no longer breaks its law (${law}), but a similar run fails: ${titleIn(found.shows!)}. With the old code that run ${before}.`;
    }
    case "fixed": {
      const near = line`${token} passes, and so do ${plural(runs - 1, "similar run")}.`;
      const before = line`The old code fails in ${failedBefore} of the first ${runsBefore}`;
      const doubt = isDoubtful(found) ? ". That is too few to be sure, so run more seeds" : "";
      return line`${near} ${before}${doubt}.`;
    }
  }
}

function titleIn({ outcome }: RunReply): Shown {
  return shownLine(outcome.violation?.title ?? outcome.verdict);
}

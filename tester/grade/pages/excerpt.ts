/**
 * An excerpt is the diagnosis that a student's page shows for a failure: a headline, the broken rule, the story,
 * the lines of code, and a hint. It comes from replaying the run, and is stored at the end of the run's timeline file.
 */
import { cutShown, line, shownLine } from "../../base/text/shown";
import { brief } from "../../engine/trace/brief";
import { formatSeconds } from "../../engine/trace/event";
import type { NarrativeStep } from "../../report/narrative/step";
import type { ExplainedResult } from "../../explain/explain";
import type { RunReport } from "../../explain/run-report";
import { protocolOfLab } from "../../course/registry";
import { findReadmeHint } from "../../report/readme-hint";
import { chooseBestSentences } from "../../report/best-sentence";
import { buildCodeContext } from "../../report/code-context";
import { buildFrame, type Frame } from "../../report/html-frame";
import { describeBrokenRule } from "../../report/rule-text";

export interface Excerpt {
  headline: string;
  rule?: { text: string; source: string };
  /** The steps that led to the failure, each with its time. */
  story?: string[];
  frame?: Frame | undefined;
  /** The further sentences of the explanation. */
  facts?: string[];
  hint?: string | undefined;
  /** The frame as the terminal prints it, if a stored excerpt has only that. */
  frameText?: string;
}

const TEXT_MAX = 500;
const FACTS_MAX = 3;

export function buildExcerpt(result: ExplainedResult): Excerpt {
  const { runReport } = result;
  const context = buildCodeContext(result);
  const { source, sentences } = chooseBestSentences({ run: runReport!.run, failure: runReport!.failure! }, context);
  const [headline, ...facts] = sentences
    .slice(0, 1 + FACTS_MAX)
    .map((text) => cutShown(shownLine(source === "rule" ? line`${text}.` : text), TEXT_MAX));
  const { otherMistake } = runReport!.failure!;
  const frame = context.site && buildFrame(context.site);
  for (const each of frame?.lines ?? []) each.text = brief(each.text, TEXT_MAX);
  return {
    headline,
    rule: describeBrokenRule(runReport!),
    story: context.tell?.().steps.map((step) => cutShown(shownLine(describeStep(step)), 2 * TEXT_MAX)) ?? [],
    frame,
    facts: otherMistake ? [...facts, cutShown(shownLine(otherMistake.remark), TEXT_MAX)] : facts,
    hint: context.site?.isWait ? undefined : hintOf(runReport!),
  };
}

/** "At 2.410 s: S0 accepts a command.", after the faults that came before it. The last step says what failed. */
function describeStep({ faults, atUs, text, kind, finding = "" }: NarrativeStep): string {
  const end = kind === "violation" && !text.includes(finding) ? ` ${finding}` : "";
  const before = faults ? `(${faults.isSpread ? "By" : "At"} ${formatSeconds(faults.atUs)}: ${faults.text}) ` : "";
  return `${before}At ${formatSeconds(atUs)}: ${text}${end}`;
}

/** A README's hint is about one rule, so the page gives it only beside that rule. */
function hintOf({ run, failure, diagnosis }: RunReport): string | undefined {
  if (!failure?.origin?.isCertain || !diagnosis?.readAgain) return undefined;
  return findReadmeHint(diagnosis.broken[0].rule, protocolOfLab(run.lab))?.replace(/`|\*\*/g, "");
}

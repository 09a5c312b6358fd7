/** Passes the rules to a bundle's grader, and says which of them its platform can't carry. */
import { UsageError } from "../../base/usage-error";
import { argumentsOf, type Rules, choicesIn, namesWith } from "../../grade/options";
import { type Listener, noteOlderDefaults } from "../../grade/listener";
import type { GradingPlan } from "../../grade/plan";
import { lateRuleFrom, pinned } from "../../grade/rules";
import { machineZoneName, zoneNamed } from "../../grade/time/zone";
import { isWeighted } from "../../grade/settings";
import { currentCourse } from "../../course/course";

export interface Platform {
  title: string;
  /** The longest time limit that the platform allows for a job. */
  secondsMax: number;
  /** Whether the platform tells the grader when the work was submitted. */
  hasTime: boolean;
  /** What the instructor must know about late work there. */
  lateAdvice: string;
}

export const PLATFORMS = {
  gradescope: {
    title: "Gradescope",
    secondsMax: 2_400,
    hasTime: true,
    lateAdvice: "An extension counts here only if you enter it on Gradescope.",
  },
  classroom50: {
    title: "Classroom 50",
    secondsMax: 900,
    hasTime: true,
    lateAdvice: "Late days follow the commit's date, which students can set, and no extension counts here.",
  },
  prairielearn: {
    title: "PrairieLearn",
    secondsMax: 600,
    hasTime: false,
    lateAdvice:
      "PrairieLearn gives its grader no submission time, so this bundle has no late penalty. Set the credit for late work in the assessment's access rules.",
  },
} as const satisfies Record<string, Platform>;

/** @throws UsageError if the platform would kill the grader before its own time limit */
export function checkTimeout(seconds: number, { title, secondsMax }: Platform): void {
  if (seconds >= secondsMax)
    throw new UsageError(`${title} allows a job at most ${secondsMax} s, so --timeout must be less than that.`);
}

/** Returns the rules as arguments of `raftlab grade-one`. @throws UsageError */
export function ruleArguments(
  options: Rules & { isPenaltyTyped?: boolean },
  plan: GradingPlan,
  platform: Platform,
  listener: Listener,
): string[] {
  const timeZone = options.timeZone ?? machineZoneName();
  const zone = zoneNamed(timeZone);
  const rules = pinned(choicesIn(options, namesWith("rule")), lateRuleFrom(options, zone).dueMs, zone, timeZone);
  const { routesAgree } = currentCourse();
  const isLateLeftOut = Boolean(rules.latePenalty) && platform.hasTime && !options.isPenaltyTyped && !routesAgree;
  const leftOut = [
    ...(isWeighted(plan.labs) && !routesAgree ? ["the weights"] : []),
    ...(isLateLeftOut ? ["the late penalty"] : []),
  ];
  if (leftOut.length > 0)
    noteOlderDefaults(`This bundle leaves out ${leftOut.join(" and ")} that raftlab grade applies.`, listener);
  if (rules.latePenalty && !isLateLeftOut) tellLateRule(rules, platform, listener);
  return argumentsOf(isLateLeftOut ? { ...rules, latePenalty: 0 } : rules).flat();
}

function tellLateRule(
  { due = "", latePenalty = 0 }: Rules,
  { hasTime, lateAdvice }: Platform,
  listener: Listener,
): void {
  if (hasTime) listener.note(`The deadline is ${due}, and each late day costs ${latePenalty} %.`);
  listener.note(lateAdvice);
}

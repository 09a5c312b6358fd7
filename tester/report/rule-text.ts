/**
 * Phrases a protocol rule or a law as a requirement, such as "The code must ensure that a server saves its vote." On
 * its own, "a server saves its vote" reads like a report of what happened.
 */
import { withOwnNames } from "../explain/wording/own-names";
import type { RunReport } from "../explain/run-report";
import { escape } from "./html-text";

const MUST_HOLD = "This must hold: ";

/** @param words a rule, which is a clause, or a law's title, which begins with a capital letter */
export function phraseAsRequirement(words: string): string {
  if (/\bmust\b/.test(words)) return `${words[0].toUpperCase()}${words.slice(1)}.`;
  if (/^[a-z]/.test(words)) return `The code must ensure that ${words}.`;
  return `${MUST_HOLD}${words.replace(/^(?!Raft|Paxos)[A-Z](?=[a-z ])/, (first) => first.toLowerCase())}.`;
}

/** Returns a failure's first broken rule. If that rule isn't certain, returns the broken law instead. */
export function describeBrokenRule({ run, diagnosis, failure }: RunReport): { text: string; source: string } {
  // `withOwnNames` spells method names as the submission's language does, such as `GetState` for `getState`.
  const renamed = withOwnNames({ run, diagnosis });
  const { title, source } = renamed.run.violation!;
  const broken = failure?.origin?.isCertain ? renamed.diagnosis!.broken[0] : { words: title, source };
  return { text: phraseAsRequirement(broken.words), source: broken.source };
}

/** @param source the section of the paper, or "" */
export function renderRule({ text, source }: { text: string; source: string }): string {
  // The label "Rule" already says that this is a requirement.
  const words = text.replace(new RegExp(`^${MUST_HOLD}(.)`), (_, first: string) => first.toUpperCase());
  return `<p class="rule"><b>Rule</b> ${escape(words)} <small>${escape(source)}</small></p>`;
}

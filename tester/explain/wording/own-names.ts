/**
 * Rewrites the method names in a failure's texts for the submission's language, such as `GetState` for
 * `getState`.
 *
 * It finds `getState` and `kill()` in the finished text, so that a course's own laws need no markup. A method that is
 * written as a bare word must be named in the violation's field `method`.
 */
import { ENDLESS_EVENT } from "../../laws/endless-event";
import { submissionErrors } from "../../laws/submission-errors";
import type { RunOutcome } from "../../run/outcome";
import { languageWithId } from "../../submission/languages";
import type { Diagnosis, Rule } from "../diagnosis";

interface RunTexts {
  run: RunOutcome;
  diagnosis: Diagnosis | undefined;
}

export function withOwnNames({ run, diagnosis }: RunTexts): RunTexts {
  const rename = languageWithId(run.language)?.withOwnNames;
  if (rename === undefined || run.violation === undefined) return { run, diagnosis };
  const renameIn = <Key extends string, T extends Record<Key, string> & Pick<Rule, "method">>(
    value: T,
    ...keys: Key[]
  ): T => ({
    ...value,
    ...Object.fromEntries(keys.map((key) => [key, rename(value[key], value.method)])),
  });
  // These laws quote the submission, whose names are already its own.
  const isQuoted = [submissionErrors.name, ENDLESS_EVENT].includes(run.violation.law);
  const violation = isQuoted ? run.violation : renameIn(run.violation, "title", "what", "expected", "got");
  return {
    run: { ...run, violation, story: run.story.map((text) => rename(text)) },
    diagnosis: diagnosis && {
      ...diagnosis,
      broken: diagnosis.broken.map((each) => renameIn(each, "words", "what")),
      otherMistake: diagnosis.otherMistake && renameIn(diagnosis.otherMistake, "words", "what"),
      facts: diagnosis.facts?.map((each) => renameIn(each, "text")),
      waiting: diagnosis.waiting.map((each) => ({
        ...renameIn(each, "text"),
        background: each.background && rename(each.background),
      })),
    },
  };
}

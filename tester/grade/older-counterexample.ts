/** Words the counterexample that a grade from before 0.15 may have stored in place of a run that she could replay. */
import { DEFAULT_IMPL, implOption, quoteArgument } from "../report/run-commands";
import type { TestGrade } from "./result";

/** Returns no lines if the test has none. The story may quote the submission. */
export function counterexampleLines({ failure }: TestGrade, impl = DEFAULT_IMPL): string[] {
  if (failure?.counterexample === undefined) return [];
  const { story, token } = failure.counterexample;
  return [
    "Your code also fails in this simplified run, in which other messages are late or lost:",
    ...story.map((sentence, i) => `  ${i + 1}. ${sentence}`),
    `npx --no-install raftlab replay ${quoteArgument(token)}${implOption(impl)}`,
  ];
}

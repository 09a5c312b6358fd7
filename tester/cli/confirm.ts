/** Asks the user before a command does something that can't be undone. */
import { createInterface } from "node:readline";
import { line, shownLine } from "../base/text/shown";
import { printToStderr } from "./say";

export async function confirm(question: string): Promise<boolean> {
  return (await countYeses([question])) === 1;
}

/** Asks until the first answer that isn't yes. The end of the input counts as no. */
export async function countYeses(questions: readonly string[]): Promise<number> {
  using input = createInterface({ input: process.stdin });
  const answers = input[Symbol.asyncIterator]();
  for (const [i, question] of questions.entries()) {
    printToStderr(line`${shownLine(question)} (yes/no) `);
    const answer = await answers.next();
    if (answer.done || !process.stdin.isTTY) printToStderr(line`\n`);
    if (answer.done || !/^y(es)?$/i.test(answer.value.trim())) return i;
  }
  return questions.length;
}

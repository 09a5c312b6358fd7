/** Asks the user before a command does something that can't be undone. */
import { createInterface } from "node:readline";
import { line, shownLine } from "../base/text/shown";
import { printToStderr } from "./say";

/** The end of the input counts as no. */
export async function confirm(question: string): Promise<boolean> {
  printToStderr(line`${shownLine(question)} (yes/no) `);
  let answer: string | undefined;
  for await (answer of createInterface({ input: process.stdin })) break;
  if (answer === undefined || !process.stdin.isTTY) printToStderr(line`\n`);
  return /^y(es)?$/i.test(answer?.trim() ?? "");
}

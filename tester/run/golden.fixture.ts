/** Test helper that compares a command's output with a golden transcript, which holds the command and its output. */
import { readFileSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { kitRoot } from "../base/kit-root";
import { badSubmission } from "./bad-submissions.fixture";
import { raftlab } from "../cli/command.fixture";

/** The folder with one transcript per bad submission, named `NAME.txt`. */
export const TRANSCRIPTS = join(kitRoot(), "tester", "run", "bad-submissions");

/**
 * The start of a transcript's first line, as in `$ raftlab test 2a/initial-election --seed 1`. `--impl` is appended.
 */
const PROMPT = "$ raftlab ";
/** Matches real time (`in 0.3 s`), which differs from run to run. Virtual time has three decimals. */
const WALL_TIME = /\bin \d+\.\d s\b/g;
/** This number changes whenever a lab gets a test. */
const UNSELECTED = /\d+(?=\s+not\s+run\s+\(not\s+selected)/g;

/** Whether to rewrite the transcripts. Review them before committing. */
const isWriting = process.env.GOLDEN === "write";

/** Returns a command's uncolored output and its exit code. */
async function printedBy(args: readonly string[]): Promise<string> {
  const { stdout, stderr, code } = await raftlab(args);
  return `${stdout}${stderr}exit code ${code}\n`.replace(WALL_TIME, "in _ s").replace(UNSELECTED, "_");
}

/** Runs the command in the bad submission's transcript. */
export async function transcriptOf(name: string): Promise<{ expected: string; got: string }> {
  const file = join(TRANSCRIPTS, `${name}.txt`);
  const expected = readFileSync(file, "utf8");
  const command = expected.slice(0, expected.indexOf("\n"));
  // Shrinking is limited by real time, so its result differs between machines.
  const args = [
    ...command.slice(PROMPT.length).split(" "),
    ...(command.startsWith(`${PROMPT}test`) ? ["--no-shrink"] : []),
  ];
  const got = `${command}\n${await printedBy([...args, "--impl", relative(kitRoot(), badSubmission(name))])}`;
  if (!isWriting) return { expected, got };
  writeFileSync(file, got);
  return { expected: got, got };
}

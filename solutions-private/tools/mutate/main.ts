/** `npm run tools -- mutate`: plants automatically generated bugs in a correct program and scores their diagnosis. */
import { existsSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { UsageError } from "../../../tester/base/usage-error";
import { chooseSeeds } from "../../../tester/cli/choose";
import { resolveProtocol } from "../../../tester/cli/choose-protocol";
import { interruptSignal } from "../../../tester/cli/interrupt";
import { chooseScenarios } from "../../../tester/course/choose-tests";
import { labPart } from "../../../tester/course/registry";
import type { Scenario } from "../../../tester/course/scenario";
import { EXIT } from "../../../tester/run/outcome";
import { RESULTS, say } from "../commands";
import { shuffled } from "../trust/order";
import type { Mutant } from "./mutations";
import type { MutateOptions } from "./options";
import { listText, summaryText } from "./report";
import { hashOf, journalOf, Study, type Entry, type Plan } from "./study";
import { Subject } from "./subject";
import { runsOf } from "./trial";

/** The interval between progress lines when there is no terminal. */
const PROGRESS_MS = 15_000;

/** Returns the mutants of all files that the tests load. */
async function mutantsFor(subject: Subject, tests: readonly Scenario[]): Promise<Mutant[]> {
  const roles = [...new Set(tests.map(({ lab }) => labPart(lab).role))];
  const programs = await Promise.all(roles.map((role) => subject.program(role)));
  const loaded = [...new Set(programs.flatMap(({ files }) => files))].filter((file) => !file.endsWith(".json"));
  const problem = roles.map((role) => subject.typeError(role)).find((each) => each !== undefined);
  if (problem !== undefined) throw new UsageError(`The program has a type error: ${problem}`);
  return subject.mutants(loaded);
}

function named(mutants: readonly Mutant[], id: string): Mutant {
  const found = mutants.find(({ mutation }) => mutation.id === id);
  if (found !== undefined) return found;
  throw new UsageError(`There is no mutant "${id}". An id looks like ${mutants[0]?.mutation.id}.`);
}

function writeAll(subject: Subject, mutants: readonly Mutant[], out: string): void {
  for (const mutant of mutants) {
    const folder = join(out, mutant.mutation.id.replace(/[:/]/g, "-"));
    subject.with(mutant).write(folder);
    say(folder);
  }
}

function planOf(tests: readonly Scenario[], options: MutateOptions, signal: AbortSignal): Plan {
  const { seeds, base, followUps = false, effort, failing = Infinity, jobs, minutes = Infinity } = options;
  return {
    runs: runsOf(tests, chooseSeeds(undefined, seeds), base, followUps),
    effort,
    failing,
    onlyRescores: options.rescore === true,
    scores: options.verdicts !== true,
    jobs,
    deadlineMs: performance.now() + 60_000 * minutes,
    signal,
  };
}

/** Returns a function that prints a line of progress now and then, unless a terminal shows the bar. */
function progressLines(total: number): (tried: number, failed: number) => void {
  let printedAtMs = performance.now();
  return (tried, failed) => {
    if (process.stderr.isTTY || performance.now() < printedAtMs + PROGRESS_MS) return;
    printedAtMs = performance.now();
    process.stderr.write(`${tried} of ${total} mutants, ${failed} failed\n`);
  };
}

export interface Findings {
  entries: Entry[];
  /** The requested lists and the summary. */
  text: string;
  exitCode: number;
}

/** @param name the prefix of the journal's file name, unless the options name a journal */
export async function studyOf(
  subject: Subject,
  name: string,
  options: MutateOptions,
  signal: AbortSignal,
): Promise<Findings> {
  const { labs, only, seed, list = [], fresh = false } = options;
  const tests = chooseScenarios(labs);
  const all = await mutantsFor(subject, tests);
  const mutants = only?.map((id) => named(all, id)) ?? shuffled(all, ({ mutation }) => `${seed} ${mutation.id}`);
  const { journal = join(kitRoot(), RESULTS, `mutate-${name}-${hashOf([subject.files, labs])}.jsonl`) } = options;
  const plan = planOf(tests, options, signal);
  const study = new Study(subject, mutants, journalOf(journal, subject, fresh), plan);
  const isDone = await study.run(progressLines(mutants.length));
  if (!isDone) process.stderr.write("Not finished. Run the same command to resume.\n");
  const entries = study.entries();
  const parts = [...list.map((each) => listText(entries, each)), summaryText(entries, mutants.length)];
  const hasError = entries.some(({ fate }) => fate === "error");
  const exitCode = hasError ? EXIT.testerError : isDone ? EXIT.pass : EXIT.unknown;
  return { entries, text: parts.filter((part) => part !== "").join("\n\n"), exitCode };
}

export async function mutate(folder: string, options: MutateOptions): Promise<number> {
  const { labs, protocol, only, write } = options;
  if (!existsSync(folder)) throw new UsageError(`There is no folder "${folder}".`);
  const tests = chooseScenarios(labs);
  const subject = Subject.read(
    folder,
    resolveProtocol(
      tests.map(({ lab }) => lab),
      { impl: folder, protocol },
    ),
  );
  if (write !== undefined) {
    const all = await mutantsFor(subject, tests);
    writeAll(subject, only?.map((id) => named(all, id)) ?? all, write);
    return EXIT.pass;
  }
  const { text, exitCode } = await studyOf(subject, basename(resolve(folder)), options, interruptSignal());
  say(text);
  return exitCode;
}

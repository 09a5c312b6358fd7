/** Generates the instructors' page for an oral check-off. It gives answers away, so it stays in solutions-private. */
import { labPart } from "../../../tester/course/registry";
import type { RunName } from "../../../tester/course/run-name";
import { parseToken } from "../../../tester/course/token";
import { Trace } from "../../../tester/engine/trace/trace";
import type { RunReply } from "../../../tester/run/child/child-messages";
import { Pool } from "../../../tester/run/child/pool";
import { shrinkBudget, shrinkRun, WORK_PER_SECOND } from "../../../tester/extra-runs/search/shrink/counterexample";
import { allMutants } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import type { Changed } from "../../programs/change";
import { QUESTIONS, type Question } from "./questions";
import { buildRunNarrative } from "../../../tester/report/narrative/run-narrative";
import { explain } from "../../../tester/explain/explain";

export const PAGE = "solutions-private/oral-check-off.md";

/** The default of `raftlab shrink --budget`. */
const BUDGET_SECONDS = 20;

const INTRODUCTION = `# An oral check-off

A language model writes a passing Raft in minutes, so passing tests don't show that a student understands the code. Choose a few of these
questions, and let the student answer with the code open. Any run that does the same kind of harm is a good answer.

**Keep this page from students.** No handout, site or npm package has it.

Each answer is a counterexample that \`raftlab shrink\` found for a model-written program with that one bug. To see it with a diagram, run
\`npx raftlab mutants PROGRAM --write DIR\`, and then \`npx raftlab shrink TOKEN --impl DIR/PROGRAM\`, with the names below the answer.
\`make docs\` generates this page, and a test replays every answer.`;

/** Returns the counterexamples' tokens. They are long, so the page has them in comments. */
export function counterexamplesIn(page: string): string[] {
  return [...page.matchAll(/^<!-- (\S+) -->$/gm)].map(([, token]) => token);
}

async function withRunner<T>(
  program: Changed,
  token: string,
  use: (pool: Pool, name: RunName) => Promise<T>,
): Promise<T> {
  const name = parseToken(token)!;
  const pool = new Pool(await buildProgram(program, labPart(name.lab).role), 1);
  try {
    return await use(pool, name);
  } finally {
    pool.close();
  }
}

export function play(program: Changed, token: string): Promise<RunReply> {
  return withRunner(program, token, (pool, name) => pool.run({ ...name, trace: "unless passed" }));
}

function mutantOf(question: Question): Changed {
  const mutant = allMutants.find(({ name }) => name === question.mutant);
  if (mutant === undefined) throw new Error(`The bank has no ${question.mutant}.`);
  return mutant;
}

/** Returns the token of the counterexample that `raftlab shrink` finds. */
export async function counterexampleFor(question: Question): Promise<string> {
  const { counterexample } = await withRunner(mutantOf(question), question.token, (pool, name) =>
    shrinkRun(name, { run: (request) => pool.run(request), budgets: [shrinkBudget(BUDGET_SECONDS * WORK_PER_SECOND)] }),
  );
  if (counterexample === undefined) throw new Error(`${question.mutant} has no counterexample for ${question.token}.`);
  return counterexample.reply.outcome.token;
}

async function sectionOf(question: Question, number: number, counterexample: string): Promise<string> {
  const { outcome, trace } = await play(mutantOf(question), counterexample);
  if (outcome.verdict !== "fail") throw new Error(`${question.mutant} passes its counterexample. Run make docs.`);
  const story = buildRunNarrative(explain({ shown: outcome, trace: trace! }), Trace.parse(trace!).events);
  const steps = story.steps
    .map(({ text }, i) => `${i + 1}. ${text}`)
    .filter((text) => !text.endsWith(outcome.violation!.what));
  return [
    `## Question ${number} (Lab ${outcome.lab.toUpperCase()})`,
    `**Show me where your code ${question.does}. What breaks without it?**`,
    ["```text", ...steps, outcome.violation!.what, "```"].join("\n"),
    `Program \`${question.mutant}\`, token \`${question.token}\`.`,
    `<!-- ${counterexample} -->`,
  ].join("\n\n");
}

/** @param counterexamples a token for each question. Each is played, and the page tells that run. */
export async function checkOffPage(counterexamples: readonly string[]): Promise<string> {
  const sections: string[] = [];
  for (const [i, question] of QUESTIONS.entries()) sections.push(await sectionOf(question, i + 1, counterexamples[i]));
  return `${[INTRODUCTION, ...sections].join("\n\n")}\n`;
}

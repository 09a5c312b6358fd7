/**
 * Replays a run with extra environment variables for the servers. These usually enable logging and don't change the
 * run.
 */
import { line } from "../../../base/text/shown";
import { UsageError } from "../../../base/usage-error";
import type { SuiteResult } from "../../../run/result";
import { detectLanguage, readSubmissionFiles } from "../../../submission/sources";
import type { ChosenRun } from "../../choose";
import { rerunInChild } from "../../rerun";
import { sayToStderr } from "../../say";
import { renumberAudits } from "./moved-audits";

type TypedVariables = Readonly<Record<string, string>>;

export function parseVariables(typed: readonly string[]): TypedVariables {
  return Object.fromEntries(
    typed.map((each) => {
      const [, name, value] = /^([A-Za-z_]\w*)=(.*)$/s.exec(each) ?? [];
      if (name !== undefined) return [name, value];
      throw new UsageError(`--env takes a name and a value, such as VERBOSE=1, not "${each}".`);
    }),
  );
}

/** In TypeScript, only `process.env` and `debuglog` read variables. */
export function mayReadVariables(impl: string): boolean {
  if (detectLanguage(impl) !== undefined) return true;
  return readSubmissionFiles(impl).some(({ text }) => /\b(env|debuglog)\b/.test(text));
}

/**
 * Replays with the variables set, and reports the result under the original token. Warns if the variables change the
 * outcome.
 */
export async function runWithVariables(
  chosen: ChosenRun,
  impl: string,
  inspects: "failed" | "all",
  variables: TypedVariables,
): Promise<SuiteResult> {
  const plain = await rerunInChild(chosen, impl);
  const { shown: before, trace } = plain.scenarios[0] ?? {};
  if (before === undefined) return plain;
  const run = (edits: string, inspectMode?: typeof inspects): Promise<SuiteResult> =>
    rerunInChild({ ...chosen, run: { ...chosen.run, edits } }, impl, inspectMode, variables);
  // A token may name an event by number, and printed lines count as events. So with more logging, those numbers must be
  // adjusted.
  const edits = await renumberAudits(chosen.run.edits, trace, async (each) => (await run(each)).scenarios[0]?.trace);
  const suite = await run(edits, inspects);
  const after = suite.scenarios[0]?.shown;
  if (after === undefined) return suite;
  after.token = before.token;
  if (after.verdict !== before.verdict || after.violation?.what !== before.violation?.what)
    sayToStderr(line`tester: The run ends differently without these variables.`);
  return suite;
}

/**
 * Keeps a failed audit reproducible after the student adds or removes print statements. An audit is an extra run that
 * replays a passing run up to some event, and then injects faults. Its token names that event by number, and each
 * printed line counts as an event, so the number must be adjusted.
 */
import { line, shownLine } from "../../../base/text/shown";
import { tokenOf } from "../../../course/token";
import type { Program } from "../../../engine/runtime/program";
import { isAudit, parseEdits, printEdits, type Edit } from "../../../engine/trace/edit";
import { Trace } from "../../../engine/trace/trace";
import type { TraceEvent } from "../../../engine/trace/event";
import { gate } from "../../../run/gate/gate";
import { withPool } from "../../../run/child/with-pool";
import type { ChosenRun } from "../../choose";
import { interruptSignal } from "../../interrupt";
import { loadSavedFailure } from "../../saved-failure";
import { sayToStderr } from "../../say";

/**
 * Returns the run that corresponds, with the code in `impl`, to a saved failure of an audit. Any other run stays the
 * same.
 */
export async function adjustAuditForPrints(chosen: ChosenRun, impl: string): Promise<ChosenRun> {
  const { run, scenario } = chosen;
  const saved = parseEdits(run.edits).some(isAudit) ? loadSavedFailure(impl, tokenOf(run)) : undefined;
  if (saved === undefined) return chosen;
  const compiled = await gate(impl, scenario.role ?? "raft", undefined, { protocol: run.protocol });
  if ("problems" in compiled || compiled.program.hash === saved.program.hash) return chosen;
  const plan = { jobs: 1, signal: interruptSignal() };
  const traceOf = async (program: Program, edits: string): Promise<string | undefined> =>
    (await withPool(program, plan, (execute) => execute({ ...run, edits, trace: "always" })))?.trace;
  const before = await traceOf(saved.program, run.edits);
  const edits = await renumberAudits(run.edits, before, (each) => traceOf(compiled.program, each));
  if (edits === printEdits(parseEdits(run.edits))) return chosen;
  const moved = { ...run, edits };
  sayToStderr(line`tester: Your code's output has changed, so this run's token is ${shownLine(tokenOf(moved))}.`);
  return { ...chosen, run: moved };
}

/**
 * Renumbers a token's audits for a program that prints other lines. An audit keeps its number if the run differs in
 * other ways.
 *
 * @param trace the run of the original program
 */
export async function renumberAudits(
  edits: string,
  trace: string | undefined,
  traceWith: (edits: string) => Promise<string | undefined>,
): Promise<string> {
  const all = parseEdits(edits);
  const renumbered: Edit[] = all.filter((edit) => !isAudit(edit));
  for (const audit of all.filter(isAudit).sort((a, b) => a.n - b.n)) {
    // Leaving out printed lines, the audit starts at the k-th event of the old run. Use the number of the k-th event of
    // the new run, if that happens at the same time.
    const eventsUpToAudit = withoutLogs(trace).filter(({ n }) => n <= audit.n);
    const counterpart = withoutLogs(await traceWith(printEdits(renumbered))).at(eventsUpToAudit.length - 1);
    renumbered.push({
      ...audit,
      n: counterpart !== undefined && counterpart.atUs === eventsUpToAudit.at(-1)?.atUs ? counterpart.n : audit.n,
    });
  }
  return printEdits(renumbered);
}

function withoutLogs(trace: string | undefined): TraceEvent[] {
  return trace === undefined ? [] : Trace.parse(trace).events.filter(({ kind }) => kind !== "log");
}

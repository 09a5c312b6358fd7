/** Takes one sample of a buggy program, a correct one or a fake, and counts the tester's errors in it. */
import { sumBy } from "../../../tester/base/sum";
import { findScenario, labPart, scenariosOf } from "../../../tester/course/registry";
import type { Scenario } from "../../../tester/course/scenario";
import { Trace } from "../../../tester/engine/trace/trace";
import { brokenRules } from "../../../tester/explain/explainers";
import type { RunReply } from "../../../tester/run/child/child-messages";
import { collectWarnings, type RunOutcome } from "../../../tester/run/outcome";
import { isFailure } from "../../../tester/score/run";
import { buildProgram } from "../../programs/build";
import type { Changed, Fake, Mutant } from "../../programs/change";
import { BEYOND_MAX } from "../bank/earned";
import { labsFrom } from "../bank/matrix/part";
import { entryOf, keyOf, testRunner, type RunTest } from "../bank/plan/graded-runs";
import { catcherOf, storedCatchers } from "../bank/plan/margins";
import { tracedRun } from "../bank/traced-run";
import type { WarmChild } from "../bank/warm-child";
import { compare } from "../oracle/comparison";
import type { ErrorTallies, ErrorTally } from "./evidence";
import { shuffled } from "./order";
import { gradedTests, type CampaignContext } from "./points";
import type { Measured } from "./schedule";

/** Returns a name that includes the protocol or the elective, since their programs may share a name. */
export function nameOf({ name, protocol, elective }: Changed): string {
  const bank = protocol ?? elective;
  return bank === undefined ? name : `${name} (${bank})`;
}

export function casesOf(changed: Changed, runs: readonly { token: string }[]): string[] {
  return runs.map(({ token }) => `${nameOf(changed)}: ${token}`);
}

function once(isError: boolean, text: string): ErrorTally {
  return { trials: 1, cases: isError ? [text] : [] };
}

function isRaft({ protocol }: Changed, lab: string): boolean {
  return (protocol ?? labPart(lab).protocol) === "raft" && !labPart(lab).service?.interface.server.isPlain;
}

/** The oracle specifies one group of Raft servers with fixed voters. */
export function hasOracle(changed: Changed, { lab, scenario }: Pick<RunOutcome, "lab" | "scenario">): boolean {
  return isRaft(changed, lab) && !labPart(lab).changesVoters && findScenario(lab, scenario)!.groups === undefined;
}

async function traced(changed: Changed, run: RunOutcome, kit: string): Promise<RunReply | undefined> {
  return tracedRun(await buildProgram(changed, labPart(run.lab).role), run, kit);
}

function askOracle(changed: Changed, { outcome, trace }: RunReply): ErrorTally {
  return once(compare(outcome, Trace.parse(trace!).events).difference !== undefined, casesOf(changed, [outcome])[0]);
}

interface MutantRuns {
  /** The first lab part in which the mutant loses points. */
  caughtIn?: string;
  runs: RunOutcome[];
  /** The kit's internal errors. */
  faults: string[];
}

async function gradeUntilCaught(mutant: Mutant, child: WarmChild, signal: AbortSignal): Promise<MutantRuns> {
  const seen: MutantRuns = { runs: [], faults: [] };
  const runTest = testRunner(entryOf(mutant, []), child);
  const record: RunTest = async (...args) => {
    const result = await runTest(...args);
    signal.throwIfAborted();
    seen.runs.push(...result.runs);
    if (result.runs.length === 0 && !result.isFailed) seen.faults.push(result.problem!);
    return result;
  };
  const likely = storedCatchers()[keyOf(mutant)] ?? [];
  for (const lab of labsFrom(mutant.lab))
    if (await catcherOf(entryOf(mutant, scenariosOf(lab)), record, `trust ${mutant.name}`, likely))
      return { ...seen, caughtIn: lab };
  return seen;
}

export function talliesOfWrong(mutant: Mutant, { caughtIn, runs, faults }: MutantRuns): ErrorTallies {
  const isUncharged = caughtIn !== mutant.lab;
  const warnings = casesOf(mutant, collectWarnings(runs.filter(({ lab }) => lab === mutant.lab)));
  return {
    missed: once(caughtIn === undefined, nameOf(mutant)),
    uncharged: once(isUncharged, nameOf(mutant)),
    onlyWarned: once(isUncharged && warnings.length > 0, warnings[0]),
    fault: once(faults.length > 0, `${nameOf(mutant)}: ${faults[0]}`),
  };
}

/** Grades a mutant until it loses points. The oracle then checks the failed run. */
export async function sampleWrong(
  mutant: Mutant,
  { kit, signal }: CampaignContext,
  child: WarmChild,
): Promise<Measured> {
  const seen = await gradeUntilCaught(mutant, child, signal);
  const failed = seen.runs.find(isFailure);
  const reply = failed && hasOracle(mutant, failed) ? await traced(mutant, failed, kit) : undefined;
  return { findings: { ...talliesOfWrong(mutant, seen), ...(reply && { disputed: askOracle(mutant, reply) }) } };
}

/** A correct program, with the tests that it must pass in one lab part. */
export interface CorrectPart extends Changed {
  lab: string;
  tests: readonly Scenario[];
}

export function talliesOfCorrect(changed: Changed, runs: readonly RunOutcome[]): ErrorTallies {
  const failed = runs.filter(({ verdict }) => verdict !== "pass");
  const warnings = collectWarnings(runs);
  return {
    falseAlarm: once(failed.length > 0, casesOf(changed, failed)[0]),
    falseWarning: once(warnings.length > 0, casesOf(changed, warnings)[0]),
  };
}

/** Grades a lab part, with all its walks and audits. For Raft, the diagnosis and the oracle also check one run. */
export async function sampleCorrect(
  part: CorrectPart,
  salt: string,
  context: CampaignContext,
): Promise<Measured | undefined> {
  const runs = (await gradedTests(part, part.tests, salt, context))?.flatMap((test) => test.runs);
  if (runs === undefined) return undefined;
  const findings = talliesOfCorrect(part, runs);
  const extraRuns = sumBy(runs, ({ followUps = 0 }) => followUps);
  const [run] = shuffled(runs, ({ token }) => token);
  const reply = isRaft(part, part.lab) ? await traced(part, run, context.kit) : undefined;
  if (reply?.outcome.verdict !== "pass") return { findings, extraRuns };
  const invented = once(brokenRules(Trace.parse(reply.trace!).events).length > 0, casesOf(part, [run])[0]);
  const disputed = hasOracle(part, run) && { disputed: askOracle(part, reply) };
  return { findings: { ...findings, invented, ...disputed }, extraRuns };
}

/**
 * Grades a fake. It can be lucky with some seeds, so each share of a test that it doesn't deserve counts, before any
 * deduction.
 */
export async function sampleFake(fake: Fake, context: CampaignContext): Promise<Measured | undefined> {
  let isOverpaid = false;
  for (const lab of fake.labs) {
    const tests = await gradedTests(fake, scenariosOf(lab), 0, context);
    if (tests === undefined) return undefined;
    const undeserved = tests.filter(({ scenario }) => !(`${lab}/${scenario}` in fake.right));
    isOverpaid ||= sumBy(undeserved, ({ earned }) => earned) > BEYOND_MAX;
  }
  return { findings: { overpaid: once(isOverpaid, nameOf(fake)) } };
}

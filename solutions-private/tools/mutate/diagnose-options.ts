/**
 * `raftlab mutants --diagnose` and `--diagnose-folder`: check the diagnosis on the bank's programs or a folder of
 * programs.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { writeUserFile } from "../../../tester/base/user-path";
import { shownLine } from "../../../tester/base/text/shown";
import { UsageError } from "../../../tester/base/usage-error";
import type { MutantsOptions } from "../../../tester/cli/instructor/mutants";
import { interruptSignal } from "../../../tester/cli/interrupt";
import { writeJson } from "../../../tester/cli/output";
import { labNames, labPart } from "../../../tester/course/registry";
import type { Scenario } from "../../../tester/course/scenario";
import type { ExplainedResult } from "../../../tester/explain/explain";
import { EXIT } from "../../../tester/run/outcome";
import { bankOf, sourcesOf } from "../../programs/bank";
import type { Mutant, Variant } from "../../programs/change";
import { inStyle, type Style } from "../../programs/styles/style";
import { isOwed } from "../bank/matrix/matrix";
import { partsOfLabs, partsOfMutant, partsOfVariant } from "../bank/matrix/part";
import type { BankSelection } from "../bank/selection";
import { say } from "../commands";
import { shuffled } from "../trust/order";
import { runCampaign } from "../campaign";
import { falseFindingsOf, subjectOf, testsIn, type FalseFindings } from "./bank-programs";
import { bankJson, isFrozen, rowOf, stylesJson, type Row } from "./diagnosis-json";
import { studyOf, type Findings } from "./main";
import { DEFAULTS } from "./options";
import { saidLines } from "./report";
import { saidOf } from "./score";
import { Subject } from "./subject";
import { runsOf, withTrial } from "./trial";

/**
 * Default sample sizes: how many failing mutants to diagnose per program, and how many passing runs to check in total.
 */
const SAMPLE = 50;
const LISTEN = 1_000;

/** An optional file in the folder. Each line has a program's name and its lab parts. */
const LABS_FILE = "labs.txt";

function numberOf(option: string, text: string | undefined, otherwise: number): number {
  if (text !== undefined && !/^\d{1,6}$/.test(text))
    throw new UsageError(`${option} must be a whole number, not "${text}".`);
  return text === undefined ? otherwise : Number(text);
}

async function printDiagnosis(
  name: string,
  subject: Subject,
  tests: readonly Scenario[],
  { seeds, field }: BankSelection,
  signal: AbortSignal,
): Promise<{ text: string; failure: ExplainedResult | undefined }> {
  let failure: ExplainedResult | undefined;
  const lines = await withTrial(subject, signal, async (trial) => {
    try {
      failure = await trial.firstFailure(runsOf(tests, seeds, field.base, true));
      return failure === undefined ? [`${trial.runs} runs pass`] : saidLines(await saidOf(failure, trial));
    } catch (error) {
      if (error instanceof UsageError) return [error.message];
      throw error;
    }
  });
  const text = `${shownLine(name)}: ${lines.map(shownLine).join("\n  ")}`;
  say(text);
  return { text, failure };
}

/** Prints the first failure of each program in each of its lab parts. */
export async function diagnoseFolder(folder: string, selection: BankSelection): Promise<number> {
  if (!existsSync(folder)) throw new UsageError(`There is no folder "${folder}".`);
  const signal = interruptSignal();
  const lines = existsSync(join(folder, LABS_FILE)) ? readFileSync(join(folder, LABS_FILE), "utf8").split("\n") : [];
  const listed = new Map(lines.map((line) => line.trim().split(/\s+/)).map(([name, ...labs]) => [name, labs]));
  for (const name of readdirSync(folder).sort()) {
    const has = (file: string): boolean => existsSync(join(folder, name, file));
    const isFor = (lab: string): boolean =>
      listed.get(name)?.includes(lab) ??
      (!labPart(lab).isElective && (labPart(lab).role === "raft" || has("server.ts")));
    for (const lab of has("raft.ts") ? labNames().filter(isFor) : []) {
      const tests = testsIn(partsOfLabs([lab], selection.rightField));
      if (tests.length === 0) continue;
      await printDiagnosis(
        `${name}, ${lab}`,
        Subject.read(join(folder, name), selection.protocol),
        tests,
        selection,
        signal,
      );
    }
  }
  return EXIT.pass;
}

/** Looks for false findings in about `runs` passing runs, divided among the correct programs. */
async function findFalseFindings(
  { variants }: BankSelection,
  runs: number,
  signal: AbortSignal,
): Promise<FalseFindings[]> {
  const count = Math.ceil(runs / variants.length);
  const step = (variant: Variant): Promise<FalseFindings> =>
    withTrial(subjectOf(variant), signal, (trial) => falseFindingsOf(trial, variant, count));
  return runCampaign(variants, step, { bar: { unit: "correct programs", total: variants.length } });
}

/** Returns the mutants to diagnose. The whole bank takes a long time, so it is only diagnosed with `--json`. */
function mutantsToDiagnose(
  names: readonly string[],
  selection: BankSelection,
  options: MutantsOptions,
): readonly Mutant[] {
  const { mutants, variants, protocol } = selection;
  const { diagnose, json, lab, styles, sample } = options;
  if (styles === undefined && names.length > 0) return mutants;
  if (json === undefined) return variants.length === 0 ? mutants : [];
  const isInPart = (mutant: Mutant): boolean =>
    isOwed(mutant) && (diagnose === "all" || isFrozen(mutant) === (diagnose === "frozen"));
  if (styles === undefined) return mutants.filter(isInPart);
  const isAsked = (mutant: Mutant): boolean =>
    (names.length === 0 || names.includes(mutant.name)) && mutant.lab === (lab?.toLowerCase() ?? mutant.lab);
  const asked = shuffled(bankOf(protocol).mutants.filter(isInPart).filter(isAsked), ({ name }) => name);
  const count = numberOf("--sample", sample, Infinity);
  return (variants as readonly Style[]).flatMap((style) => fitting(asked, style).slice(0, count));
}

/** Returns the mutants that can be rewritten in a style. If the style has its own source files, there are none. */
function fitting(mutants: readonly Mutant[], style: Style): Mutant[] {
  if (style.folder !== undefined) return [];
  const styled = mutants.filter(({ lab }) => style.labs.includes(lab)).map((mutant) => inStyle(mutant, style));
  return styled.filter((mutant) => {
    try {
      return sourcesOf(mutant) !== undefined;
    } catch {
      return false;
    }
  });
}

/** Mutates the correct programs (by default, the reference). */
async function studiesOf(
  isNamed: boolean,
  { variants, protocol, field, rightField, jobs }: BankSelection,
  options: MutantsOptions,
  signal: AbortSignal,
): Promise<Record<string, Findings>> {
  const failing = numberOf("--sample", options.sample, SAMPLE);
  const studies: Record<string, Findings> = {};
  for (const variant of isNamed || options.styles !== undefined ? variants : variants.slice(0, 1)) {
    const labs = testsIn(partsOfVariant(variant, rightField)).map(({ lab, name }) => `${lab}/${name}`);
    if (labs.length === 0) continue;
    const asked = { ...DEFAULTS, labs, protocol, failing, jobs, base: field.base, fresh: options.fresh };
    studies[variant.name] = await studyOf(subjectOf(variant), variant.name, asked, signal);
    say(`${variant.name}: ${studies[variant.name].text}`);
  }
  return studies;
}

/** Diagnoses mutants, mutates correct programs, and checks passing runs for false findings. */
export async function diagnoseBank(
  names: readonly string[],
  selection: BankSelection,
  options: MutantsOptions,
): Promise<number> {
  const listened = numberOf("--listen", options.listen, LISTEN);
  const signal = interruptSignal();
  const texts: string[] = [];
  const rows: Row[] = [];
  for (const mutant of mutantsToDiagnose(names, selection, options)) {
    const { exempt = [] } = selection.variants.find(({ name }) => mutant.name.endsWith(`@${name}`)) ?? {};
    const tests = testsIn(partsOfMutant(mutant, selection.field)).filter(
      ({ lab, name }) => !exempt.includes(`${lab}/${name}`),
    );
    const { text, failure } = await printDiagnosis(mutant.name, subjectOf(mutant), tests, selection, signal);
    texts.push(text);
    rows.push(rowOf(mutant, failure));
  }
  const studies = await studiesOf(names.length > 0, selection, options, signal);
  texts.push(...Object.entries(studies).map(([name, { text }]) => `${name}: ${text}`));
  const silences = await findFalseFindings(selection, listened, signal);
  const alarms = silences
    .flatMap((each) => each.alarms)
    .map(({ name, token, rule, what }) => `${name}, ${token}: ${rule}: ${what}`);
  texts.push([...alarms, `${alarms.length} broken rules found in passing runs of correct programs.`].join("\n"));
  say(texts.at(-1)!);
  const json = options.styles === undefined ? bankJson(rows, silences) : stylesJson(rows, silences, selection);
  if (options.json !== undefined) writeJson(options.json, { ...json, studies });
  if (options.writePage !== undefined) writeUserFile(options.writePage, `\`\`\`text\n${texts.join("\n\n")}\n\`\`\`\n`);
  return Math.max(alarms.length > 0 ? EXIT.fail : EXIT.pass, ...Object.values(studies).map(({ exitCode }) => exitCode));
}

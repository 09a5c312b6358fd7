/** Turns the options of `raftlab mutants` into a selection of programs and runs. */
import {
  electiveLabs,
  type Lab,
  labNames,
  labsAbout,
  protocolOfLab,
  scenariosOf,
} from "../../../tester/course/registry";
import type { MutantsOptions } from "../../../tester/cli/instructor/mutants";
import { findNearestName, UsageError } from "../../../tester/base/usage-error";
import { chooseProtocol, chooseSeed } from "../../../tester/cli/choose";
import { chooseScenarios } from "../../../tester/course/choose-tests";
import { chooseJobs } from "../../../tester/run/jobs";
import { DEMANDS } from "../../../tester/laws/demands";
import { lawsOf, protocolOf } from "../../../tester/protocols/protocols";
import type { Scenario } from "../../../tester/course/scenario";
import { parseSeeds, SEED_FORMS, type SeedChoice } from "../../../tester/course/tiers";
import { allStyles } from "../../programs/styles/styles";
import type { Style } from "../../programs/styles/style";
import { bankOf, electiveBank } from "../../programs/bank";
import { nameOfCell } from "./matrix/cell";
import { readMatrix } from "./comparison";
import type { Bank, Changed, Mutant, Variant } from "../../programs/change";
import { isOwed } from "./matrix/matrix";
import { partsOfMutant, partsOfVariant, type Field } from "./matrix/part";
import { UNTIL, type Until } from "./matrix/until";
import { keyValueLaw } from "../../../tester/laws/key-value-law";

export interface BankSelection {
  mutants: readonly Mutant[];
  variants: readonly Variant[];
  /** The protocol that all selected programs implement. */
  protocol: string;
  /** The scenarios and seeds for mutants, and those for correct programs. */
  field: Field;
  rightField: Field;
  seeds: SeedChoice;
  only?: string | undefined;
  until: Until;
  without?: string | undefined;
  jobs: number;
}

export function seedsIn({ seeds, tier }: MutantsOptions): SeedChoice {
  const choice = parseSeeds(seeds ?? tier);
  if (choice === undefined)
    throw new UsageError(`"${seeds ?? tier}" isn't a valid choice of seeds. Use ${SEED_FORMS}.`);
  return choice;
}

function limitsIn({ classic, scenario, lab }: MutantsOptions): string | undefined {
  const limits = [
    ...(classic ? ["classic scenarios"] : []),
    ...(scenario === undefined ? [] : [scenario]),
    ...(lab === undefined ? [] : [`mutants of ${lab}`]),
  ];
  return limits.length === 0 ? undefined : limits.join(", ");
}

/** Returns the tests that caught each mutant in the `--start-with` matrix. */
function likelyIn({ startWith }: MutantsOptions): Field["likely"] {
  if (startWith === undefined) return undefined;
  const { mutants } = readMatrix(startWith);
  return new Map(mutants.map(({ name, cells }) => [name, cells.filter(({ kill }) => kill).map(nameOfCell)]));
}

function isUntil(word: string): word is Until {
  return UNTIL.includes(word as Until);
}

/**
 * Whether to use the elective labs' separate bank. `--elective` selects it, as does naming one of its labs or programs.
 */
function asksForElectives(names: readonly string[], { elective, lab, scenario }: MutantsOptions): boolean {
  const labs = [
    lab?.toLowerCase(),
    ...(scenario === undefined ? [] : chooseScenarios([scenario]).map((each) => each.lab)),
  ];
  const isNamed = [...electiveBank.mutants, ...electiveBank.variants].some(({ name }) => names.includes(name));
  return elective === true || isNamed || electiveLabs().some((each) => labs.includes(each));
}

/** @throws UsageError for an unknown name or value */
export function parseSelection(names: readonly string[], options: MutantsOptions): BankSelection {
  const { scenario, classic, until = "cell", without } = options;
  const lab = options.lab?.toLowerCase();
  if (lab !== undefined && !labNames().includes(lab as Lab))
    throw new UsageError(`There is no lab "${lab}". The labs are ${labNames().join(", ")}.`);
  if (!isUntil(until)) throw new UsageError(`--until must be one of ${UNTIL.join(", ")}, not "${until}".`);
  const seeds = seedsIn(options);
  const protocol = chooseProtocol(options.protocol) ?? protocolOfLab(lab ?? "");
  const isElective = asksForElectives(names, options);
  if (without !== undefined) checkLaw(without, lawNamesOf(protocol, isElective));
  const columns = chooseScenarios(
    scenario === undefined ? (isElective ? electiveLabs() : labsAbout(protocol)) : [scenario],
  );
  const isIn = (each: Scenario): boolean => columns.includes(each) && (classic !== true || each.classic === true);
  const isInLab = (each: Scenario): boolean => isIn(each) && (lab === undefined || each.lab === lab);
  const base = chooseSeed(options.base);
  const field: Field = { seeds, base, isIn, isOwnLabAlone: options.weights !== undefined, likely: likelyIn(options) };
  const rightField: Field = { seeds, base, isIn: isInLab };
  const chosen = choose(
    names,
    isElective ? electiveBank : bankOf(protocol),
    lab === undefined ? options : { ...options, lab },
  );
  if (options.styles === undefined) checkRun(names, chosen, field, rightField);
  return {
    ...chosen,
    protocol,
    field,
    rightField,
    seeds,
    only: limitsIn(options),
    until,
    without,
    jobs: chooseJobs(options.jobs),
  };
}

/** @throws UsageError if a named program wouldn't run in any scenario, which would otherwise look like a pass */
function checkRun(
  names: readonly string[],
  { mutants, variants }: Pick<BankSelection, "mutants" | "variants">,
  field: Field,
  rightField: Field,
): void {
  const run = [
    ...mutants.filter((mutant) => partsOfMutant(mutant, field).length > 0),
    ...variants.filter((variant) => partsOfVariant(variant, rightField).length > 0),
  ].map(({ name }) => name);
  const left = names.filter((name) => !run.includes(name));
  if (left.length > 0)
    throw new UsageError(
      `None of the selected scenarios applies to ${left.join(", ")}. Remove the name, or select other scenarios.`,
    );
}

/** Returns the names that `--without` accepts: the laws, and the individual demands that make up the law "demand". */
export function lawNamesOf(protocol: string, isElective = false): string[] {
  const ofLabs = isElective ? electiveLabs().flatMap((lab) => scenariosOf(lab)[0].laws ?? []) : [keyValueLaw];
  const laws = lawsOf(protocolOf(protocol), ofLabs).map(({ name }) => name);
  return [...new Set([...laws.filter((name) => name !== "demand"), ...Object.keys(DEMANDS)])];
}

function checkLaw(name: string, lawNames: readonly string[]): void {
  if (name === "demand" || lawNames.includes(name)) return;
  throw new UsageError(`There is no law "${name}"; did you mean ${findNearestName(name, lawNames)}?`);
}

function choose(
  names: readonly string[],
  bank: Bank,
  { lab, variants, owed, styles }: MutantsOptions,
): { mutants: readonly Mutant[]; variants: readonly Variant[] } {
  if (styles !== undefined) return { mutants: [], variants: chooseStyles(styles) };
  if (names.length > 0) {
    const all = [...bank.mutants, ...bank.variants].map(({ name }) => name);
    for (const name of names) {
      if (!all.includes(name))
        throw new UsageError(`The bank has no "${name}"; did you mean ${findNearestName(name, all)}?`);
    }
  }
  const isNamed = ({ name }: Changed): boolean => names.length === 0 || names.includes(name);
  const isAsked = (mutant: Mutant): boolean =>
    isNamed(mutant) && (lab === undefined || mutant.lab === lab) && (owed !== true || isOwed(mutant));
  const mutants = bank.mutants.filter(isAsked);
  return {
    mutants: variants === true ? [] : mutants,
    variants: variants === false ? [] : bank.variants.filter(isNamed),
  };
}

function chooseStyles(names: string | true): readonly Style[] {
  if (names === true) return allStyles;
  const known = allStyles.map(({ name }) => name);
  return names.split(",").map((name) => {
    const style = allStyles.find((each) => each.name === name);
    if (style === undefined)
      throw new UsageError(`There is no style "${name}"; did you mean ${findNearestName(name, known)}?`);
    return style;
  });
}

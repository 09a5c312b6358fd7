/** `raftlab mutants --diagnose --styles`: what the diagnosis says of mutants in every style that they fit. It resumes. */
import pLimit from "p-limit";
import { interruptSignal } from "../../../../tester/cli/interrupt";
import type { MutantsOptions } from "../../../../tester/cli/instructor/mutants";
import { writeAsked } from "../../../../tester/cli/output";
import { UsageError } from "../../../../tester/base/usage-error";
import { progressOn } from "../../../../tester/report/terminal/progress";
import { EXIT } from "../../../../tester/run/outcome";
import { showSeeds } from "../../../../tester/course/tiers";
import type { Style } from "../../../programs/styles/style";
import { diagnoseMutant, type DiagnosedRow } from "./diagnosed";
import { journalFile, mutantsToDiagnose } from "./diagnosing";
import { frozenKit } from "../frozen-kit";
import { MatrixJournal } from "../matrix/matrix-journal";
import { matrixJournalOf } from "../matrix/measurement";
import { listen, type Heard, type Silence } from "./silence";
import { stylesText, styleRow, type StyleRow } from "./style-table";
import { styledMutants, type StyledMutant } from "./styled-mutants";
import { chooseStyles, type BankSelection } from "../selection";
import { jsonFile } from "../../../../tester/base/text/json";

/** Passing runs of right programs that are looked at, all styles together, where it isn't said how many. */
const LISTEN = 2000;

/** What `--json` writes. */
export interface StylesReport {
  format: "raftlab/styles/1";
  seeds: { choice: string; base: number };
  styles: StyleRow[];
  /** Each mutant in each style that it fits; its name is `mutant@style`. */
  cells: DiagnosedRow[];
  alarms: Silence["alarms"];
}

/** @returns the exit code */
export async function diagnoseStyles(selection: BankSelection, options: MutantsOptions): Promise<number> {
  const signal = interruptSignal();
  const isFresh = options.fresh ?? false;
  const styles = chooseStyles(options.styles!).map((style) => ofLab(style, options.lab));
  const sample = numberOf("--sample", options.sample, Infinity);
  const listened = Math.ceil(numberOf("--listen", options.listen, LISTEN) / styles.length);
  const mutants = mutantsToDiagnose(selection.mutants, options.diagnose);
  const styled = styles.map((style) => styledMutants(mutants, style, selection.field, sample));
  const cells = await diagnoseCells(styled, selection, isFresh, signal);
  const silences = cells && (await listenTo(styles, listened, selection, isFresh, signal));
  if (cells === undefined || silences === undefined) {
    process.stderr.write("Given up; the same command goes on from here.\n");
    return EXIT.unknown;
  }
  const report = reportOf(styles, cells, silences, selection);
  process.stdout.write(`${stylesText(report.styles, report.alarms)}\n`);
  if (options.json !== undefined) writeAsked(options.json, jsonFile(report));
  return report.alarms.length > 0 ? EXIT.fail : EXIT.pass;
}

/** The bank's mutants are chosen by their lab before. */
function ofLab(style: Style, lab: string | undefined): Style {
  if (style.mutants === undefined || lab === undefined) return style;
  return { ...style, mutants: style.mutants.filter((mutant) => mutant.lab === lab) };
}

/** `cells` and `silences` are in the order of the styles. */
function reportOf(
  styles: readonly Style[],
  cells: readonly DiagnosedRow[][],
  silences: readonly Silence[],
  { seeds, field: { base } }: BankSelection,
): StylesReport {
  return {
    format: "raftlab/styles/1",
    seeds: { choice: showSeeds(seeds), base },
    styles: styles.map(({ name }, i) => styleRow(name, cells[i], silences[i])),
    cells: cells.flat(),
    alarms: silences.flatMap(({ alarms }) => alarms),
  };
}

function numberOf(option: string, text: string | undefined, otherwise: number): number {
  if (text === undefined) return otherwise;
  if (!/^\d{1,6}$/.test(text)) throw new UsageError(`${option} takes a whole number, not "${text}".`);
  return Number(text);
}

/** Diagnoses the mutants of each style. @returns `undefined` when it was given up */
async function diagnoseCells(
  styled: readonly (readonly StyledMutant[])[],
  { seeds, field: anyField, jobs }: BankSelection,
  isFresh: boolean,
  signal: AbortSignal,
): Promise<DiagnosedRow[][] | undefined> {
  const kit = frozenKit();
  const kills = matrixJournalOf({ seeds, field: anyField }, isFresh);
  const journal = new MatrixJournal<DiagnosedRow>(journalFile("styles"), isFresh);
  const progress = progressOn(process.stderr, "programs");
  const limit = pLimit(jobs);
  const total = styled.flat().length;
  let done = 0;
  const diagnoseOne = async ({ mutant, field }: StyledMutant): Promise<DiagnosedRow | undefined> => {
    const key = `${mutant.name} ${showSeeds(seeds)} ${anyField.base}`;
    const known = journal.get(key);
    if (known === undefined && signal.aborted) return undefined;
    const cell = known ?? (await diagnoseMutant(mutant, { field, kit, kills, signal }));
    if (cell === undefined || signal.aborted) return undefined;
    if (known === undefined) journal.add(key, cell);
    progress.update(++done, total);
    if (!process.stderr.isTTY) process.stderr.write(`${done}/${total} ${cell.name}\n`);
    return cell;
  };
  const cells = await Promise.all(
    styled.map((each) => Promise.all(each.map((mutant) => limit(() => diagnoseOne(mutant))))),
  );
  progress.clear();
  const isWhole = (each: (DiagnosedRow | undefined)[]): each is DiagnosedRow[] => !each.includes(undefined);
  return cells.every(isWhole) ? cells : undefined;
}

/** Runs of the reference in each style. @returns `undefined` when it was given up */
async function listenTo(
  styles: readonly Style[],
  runs: number,
  { field: { base } }: BankSelection,
  isFresh: boolean,
  signal: AbortSignal,
): Promise<Silence[] | undefined> {
  const journal = new MatrixJournal<Heard>(journalFile("styles-heard"), isFresh);
  const progress = progressOn(process.stderr, "runs of right programs");
  const silences: Silence[] = [];
  for (const [i, style] of styles.entries()) {
    const tell = (done: number): void => progress.update(i * runs + done, styles.length * runs);
    const silence = await listen([style], { runs, base: base + i, kit: frozenKit(), journal, signal, tell });
    if (silence === undefined) return undefined;
    silences.push(silence);
  }
  progress.clear();
  return silences;
}

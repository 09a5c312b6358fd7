/** `raftlab mutants --diagnose`: what the diagnosis says of wrong programs, and of right ones. It resumes. */
import { builtPath } from "../../../../tester/base/outputs";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { interruptSignal } from "../../../../tester/cli/interrupt";
import type { MutantsOptions } from "../../../../tester/cli/instructor/mutants";
import { writeAsked } from "../../../../tester/cli/output";
import { kitRoot } from "../../../../tester/base/kit-root";
import { progressOn } from "../../../../tester/report/terminal/progress";
import { EXIT } from "../../../../tester/run/outcome";
import { kitIdentity } from "../../../../tester/run/kit-identity";
import { frozen } from "../../../programs/frozen/reference-bugs";
import type { Mutant } from "../../../programs/change";
import { diagnoseMutant, type DiagnosedRow } from "./diagnosed";
import { longestText, rowText, shareText, silenceText, type DiagnosisTable } from "./diagnosis-text";
import { frozenKit, MATRIX_FOLDER } from "../frozen-kit";
import { isOwed } from "../matrix/matrix";
import { MatrixJournal } from "../matrix/matrix-journal";
import { matrixJournalOf } from "../matrix/measurement";
import { listen, type Heard } from "./silence";
import type { BankSelection } from "../selection";
import { jsonFile } from "../../../../tester/base/text/json";

/** Runs of right programs that are looked at, where it isn't said how many. */
const LISTEN = 1000;

/** The bank without the frozen ones, these alone, or both; then runs of right programs. @returns the exit code */
export async function diagnoseAll(selection: BankSelection, options: MutantsOptions): Promise<number> {
  const signal = interruptSignal();
  const isFresh = options.fresh ?? false;
  const table: DiagnosisTable = { rows: [], frozen: [], silence: { runs: 0, alarms: [] } };
  const isDone =
    (await diagnoseBank(selection, options.diagnose, isFresh, table, signal)) &&
    (await listenToVariants(selection, Number(options.listen ?? LISTEN), isFresh, table, signal));
  if (!isDone) {
    process.stderr.write("Given up; the same command goes on from here.\n");
    return EXIT.unknown;
  }
  conclude(table, options);
  return table.silence.alarms.length > 0 ? EXIT.fail : EXIT.pass;
}

const held = new Set(frozen.map(({ name }) => name));
const isFrozen = ({ name }: Mutant): boolean => held.has(name);

/** Those that a test may tell from right programs, of the bank without the frozen ones, these alone, or both. */
export function mutantsToDiagnose(mutants: readonly Mutant[], diagnose: string | true | undefined): Mutant[] {
  const which = diagnose === "all" || diagnose === "frozen" ? diagnose : "bank";
  const isIn = (mutant: Mutant): boolean => which === "all" || isFrozen(mutant) === (which === "frozen");
  return mutants.filter((mutant) => isOwed(mutant) && isIn(mutant));
}

async function diagnoseBank(
  { mutants, seeds, field }: BankSelection,
  diagnose: string | true | undefined,
  isFresh: boolean,
  table: DiagnosisTable,
  signal: AbortSignal,
): Promise<boolean> {
  const kit = frozenKit();
  const kills = matrixJournalOf({ seeds, field }, isFresh);
  const journal = new MatrixJournal<DiagnosedRow>(journalFile("diagnosed"), isFresh);
  for (const mutant of mutantsToDiagnose(mutants, diagnose)) {
    const key = `${mutant.name} ${JSON.stringify(seeds)} ${field.base}`;
    const row = journal.get(key) ?? (await diagnoseMutant(mutant, { field, kit, kills, signal }));
    if (row === undefined) return false;
    if (journal.get(key) === undefined) journal.add(key, row);
    table[isFrozen(mutant) ? "frozen" : "rows"].push(row);
    process.stdout.write(`${rowText(row)}\n`);
  }
  return true;
}

async function listenToVariants(
  { variants, field }: BankSelection,
  runs: number,
  isFresh: boolean,
  table: DiagnosisTable,
  signal: AbortSignal,
): Promise<boolean> {
  if (variants.length === 0 || runs <= 0) return true;
  const journal = new MatrixJournal<Heard>(journalFile("heard"), isFresh);
  const progress = progressOn(process.stderr, "runs");
  const silence = await listen(variants, {
    runs,
    base: field.base,
    kit: frozenKit(),
    journal,
    signal,
    tell: (done) => progress.update(done, runs),
  });
  progress.clear();
  if (silence === undefined) return false;
  table.silence = silence;
  return true;
}

/** What was found by this very diagnosis on this very kit counts again. */
export function journalFile(what: string): string {
  const code = createHash("sha256").update(readFileSync(join(kitRoot(), builtPath("bank.js"))));
  const name = [what, kitIdentity().hash.slice(0, 12), code.digest("hex").slice(0, 12)];
  return join(MATRIX_FOLDER, `${name.join("-")}.jsonl`);
}

function conclude(table: DiagnosisTable, { json, writePage }: MutantsOptions): void {
  const { rows, frozen: held, silence } = table;
  const lines = [
    ...(rows.length > 0 ? [shareText("The bank", rows)] : []),
    ...(held.length > 0 ? [shareText("Frozen", held)] : []),
    longestText([...rows, ...held]),
    ...silence.alarms.map(({ name, token, rule, n, what }) => `${name} ${token} event ${n}, ${rule}: ${what}`),
    silenceText(silence),
  ];
  process.stdout.write(`${lines.join("\n")}\n`);
  if (json !== undefined) writeAsked(json, jsonFile(table));
  if (writePage === undefined) return;
  const listed = [...rows, ...held].map((row) => `    ${rowText(row)}`).join("\n");
  writeAsked(writePage, `${["# What the diagnosis says of wrong programs", ...lines, listed].join("\n\n")}\n`);
}

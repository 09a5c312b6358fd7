/** Processes the bank's programs one by one and writes a report. Rerunning the command resumes after an interrupt. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { jsonFile } from "../../../tester/base/text/json";
import { progressOn } from "../../../tester/report/terminal/progress";
import { kitIdentity } from "../../../tester/run/kit-identity";
import { RESULTS } from "../commands";
import { openMatrixJournal } from "./matrix/matrix-journal";

const shortHash = (): string => kitIdentity().hash.slice(0, 12);

/** Returns each program's result. `name` names the journal, so it must identify the tool and its options. */
export async function resumed<Program extends { name: string }, Result>(
  name: string,
  programs: readonly Program[],
  work: (program: Program, number: number) => Promise<Result>,
): Promise<Result[]> {
  const journal = openMatrixJournal<Result>(join(kitRoot(), RESULTS, `${name}-${shortHash()}.jsonl`), false);
  const progress = progressOn(process.stderr, "programs");
  for (const [number, program] of programs.entries()) {
    progress.update(number, programs.length);
    if (journal.get(program.name) === undefined)
      journal.add({ key: program.name, played: await work(program, number) });
  }
  progress.clear();
  return programs.map((program) => journal.get(program.name)!.played);
}

export function writeReport(tool: string, report: object): void {
  writeFileSync(join(kitRoot(), RESULTS, `${tool}.json`), jsonFile({ kit: shortHash(), ...report }));
}

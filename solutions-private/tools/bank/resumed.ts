/** Processes the bank's programs one by one and writes a report. Rerunning the command resumes after an interrupt. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { formatJsonFile } from "../../../tester/base/text/json";
import { kitIdentity } from "../../../tester/run/kit-identity";
import { RESULTS } from "../commands";
import { runCampaign } from "../campaign";
import { openMatrixJournal } from "./matrix/matrix-journal";

const shortHash = (): string => kitIdentity().hash.slice(0, 12);

/** Returns each program's result. `name` names the journal, so it must identify the tool and its options. */
export async function resumed<Program extends { name: string }, Result>(
  name: string,
  programs: readonly Program[],
  work: (program: Program, number: number) => Promise<Result>,
): Promise<Result[]> {
  const journal = openMatrixJournal<Result>(join(kitRoot(), RESULTS, `${name}-${shortHash()}.jsonl`), false);
  const step = async ([number, program]: [number, Program]): Promise<Result> => {
    const key = program.name;
    if (journal.get(key) === undefined) journal.add({ key, played: await work(program, number) });
    return journal.get(key)!.played;
  };
  return runCampaign(programs.entries(), step, { bar: { unit: "programs", total: programs.length } });
}

export function writeReport(tool: string, report: object): void {
  writeFileSync(join(kitRoot(), RESULTS, `${tool}.json`), formatJsonFile({ kit: shortHash(), ...report }));
}

/** What the comparison with the oracle prints. */
import { thousands } from "../bank/markdown";
import { aligned } from "../bank/matrix/table";

export interface Tally {
  runs: number;
  failing: number;
  /** Runs that fail by a law that the specification has. */
  unsafe: number;
  /** A line for each run that is judged differently. */
  differing: string[];
}

export function oracleText({ tests, model }: Record<"tests" | "model", Tally>): string {
  const counts = ({ runs, failing, unsafe, differing }: Tally): string[] =>
    [runs, failing, unsafe, differing.length].map(thousands);
  return [
    ...aligned([
      ["schedules", "runs", "fail", "by a law that is specified", "judged differently"],
      ["the tests'", ...counts(tests)],
      ["the model's", ...counts(model)],
    ]),
    ...tests.differing,
    ...model.differing,
  ].join("\n");
}

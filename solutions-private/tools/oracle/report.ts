/** What `make oracle` writes, and its section of docs/instructors/trust.md. */
import * as z from "zod";
import { table, thousands } from "../bank/markdown";

const tally = z.strictObject({
  runs: z.number(),
  failing: z.number(),
  unsafe: z.number(),
  differing: z.array(z.string()),
});

export const oracleSchema = z.strictObject({ kit: z.string(), tests: tally, model: tally });

/** Runs; those that fail; those that fail by a specified law; and a line for each that is judged differently. */
export type Tally = z.infer<typeof tally>;

export function oracleSection({ tests, model }: z.infer<typeof oracleSchema>): string {
  const counts = ({ runs, failing, unsafe, differing }: Tally): string[] =>
    [runs, failing, unsafe, differing.length].map(thousands);
  return [
    "## An independent oracle",
    "",
    "A small specification of Raft's safety judges the same traces as the laws, and shares no code with them. Both must find the",
    "same breach at the same event. A model of Raft also generates schedules, and the reference must come to the model's state",
    "after each step.",
    "",
    table(
      ["schedules", "runs", "fail", "by a law that is specified", "judged differently"],
      [
        ["the tests", ...counts(tests)],
        ["the model's", ...counts(model)],
      ],
    ),
    "",
    ...[...tests.differing, ...model.differing].map((line) => `- ${line}`),
  ].join("\n");
}

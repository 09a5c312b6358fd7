/** What `make engines` writes, and its section of docs/instructors/trust.md. */
import * as z from "zod";
import { table, thousands } from "../bank/markdown";

const rowSchema = z.strictObject({
  host: z.string(),
  same: z.number(),
  /** Runs that end in an error, and differ only in what the engine says about it. */
  worded: z.number(),
  differing: z.array(z.string()),
});

export const enginesSchema = z.strictObject({
  kit: z.string(),
  against: z.string(),
  programs: z.number(),
  tests: z.number(),
  hosts: z.array(rowSchema),
});

export type HostRow = z.infer<typeof rowSchema>;

export function enginesSection({ against, programs, tests, hosts }: z.infer<typeof enginesSchema>): string {
  return [
    "## The same run everywhere",
    "",
    `Runs of ${programs} correct and wrong programs in ${tests} tests, compared with ${against} by the hash of their trace.`,
    "An engine words its own errors and stacks, so a run that ends in an error may differ in that text.",
    "",
    table(
      ["host", "the same", "the same but for an error's text", "different"],
      hosts.map(({ host, same, worded, differing }) => [host, ...[same, worded, differing.length].map(thousands)]),
    ),
    "",
    ...hosts.flatMap(({ host, differing }) => differing.map((line) => `- ${host}: ${line}`)),
  ].join("\n");
}

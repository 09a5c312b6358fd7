/** What the comparison of engines prints. */
import { thousands } from "../bank/markdown";
import { aligned } from "../bank/matrix/table";

export interface HostRow {
  host: string;
  same: number;
  /** Runs that end in an error, and differ only in what the engine says about it. */
  worded: number;
  differing: string[];
}

interface EnginesReport {
  against: string;
  programs: number;
  tests: number;
  hosts: readonly HostRow[];
}

export function enginesText({ against, programs, tests, hosts }: EnginesReport): string {
  return [
    `Traces of ${programs} programs in ${tests} tests, compared with those of ${against}:`,
    "",
    ...aligned([
      ["host", "the same", "the same but for an error's text", "different"],
      ...hosts.map(({ host, same, worded, differing }) => [host, ...[same, worded, differing.length].map(thousands)]),
    ]),
    ...hosts.flatMap(({ host, differing }) => differing.map((line) => `${host}: ${line}`)),
  ].join("\n");
}
